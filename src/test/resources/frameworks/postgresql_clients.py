"""Python's drivers, behind the pooler. The argument names a function."""

import asyncio
import signal
import sys

import asyncpg
import django
import psycopg
import sqlalchemy
from checks import APPLICATION, ENV, expect
from django.apps import apps
from django.conf import settings
from django.core.management import call_command
from sqlalchemy.ext.asyncio import create_async_engine

POOLED = ENV["DB_URL_WITH_CREDENTIALS"]
DIRECT = ENV["DB_DIRECT_URL_WITH_CREDENTIALS"]
OWNER = APPLICATION + ":owner"
WHO = "SELECT current_user"


def value(url, query, **options):
    with psycopg.connect(url, **options) as connection:
        return connection.execute(query).fetchone()[0]


def payments():
    with psycopg.connect(DIRECT) as connection:
        connection.execute("CREATE SCHEMA IF NOT EXISTS sales; CREATE TABLE IF NOT EXISTS sales.paid AS SELECT 3 AS amount")
    signal.pause()


def reader():
    url = ENV.get("DB_GRANT_PAYMENTS_URL_WITH_CREDENTIALS", DIRECT.replace(f"/{APPLICATION}?", "/payments?"))
    expect("read", 3, lambda: value(url, "TABLE sales.paid"))
    expect("write", 3, lambda: value(url, "DELETE FROM sales.paid RETURNING amount"))


def with_psycopg():
    expect("SQLAlchemy", OWNER, lambda: sqlalchemy.create_engine(POOLED).connect().scalar(sqlalchemy.text(WHO)))
    for name, url in {"pooled": POOLED, "direct": DIRECT}.items():
        expect(name + " options", "5s", lambda url=url: value(url, "SHOW lock_timeout", options="-c lock_timeout=5s"))


def with_asyncpg():
    async def prepared(url, **credentials):
        async with asyncpg.create_pool(url, min_size=3, max_size=3, **credentials) as pool:
            return sum(await asyncio.gather(*[pool.fetchval("SELECT $1::int", 1) for _ in range(50)]))

    async def orm(url, **options):
        async with create_async_engine(url, **options).connect() as connection:
            return await connection.scalar(sqlalchemy.text(WHO))

    expect("pooled", 50, lambda: asyncio.run(prepared(POOLED)))
    expect("direct", 50, lambda: asyncio.run(prepared(DIRECT)))
    expect("URL for libpq", 50, lambda: asyncio.run(prepared(ENV["DB_URL"], user=ENV["DB_USERNAME"], password=ENV["DB_PASSWORD"])))
    expect("SQLAlchemy", OWNER, lambda: asyncio.run(orm("postgresql+asyncpg://", connect_args={"dsn": POOLED})))
    expect("URL in SQLAlchemy", OWNER, lambda: asyncio.run(orm(POOLED.replace("://", "+asyncpg://"))))


def with_django():
    database = {
        "ENGINE": "django.db.backends.postgresql",
        "NAME": ENV["DB_DATABASE"],
        "USER": ENV["DB_USERNAME"],
        "PASSWORD": ENV["DB_PASSWORD"],
        "HOST": ENV["DB_HOST"],
        "PORT": ENV["DB_PORT"],
        "OPTIONS": {"sslmode": "verify-full", "sslrootcert": ENV["DB_CA_FILE"]},
    }
    settings.configure(
        INSTALLED_APPS=["django.contrib.contenttypes", "django.contrib.auth"],
        DATABASES={"default": {**database, "DISABLE_SERVER_SIDE_CURSORS": True}, "cursors": database},
    )
    django.setup()

    def iterate(alias):
        """Another client's transaction takes the server connection that has the cursor."""
        rows = apps.get_model("auth.Permission").objects.using(alias)
        with psycopg.connect(POOLED) as other:
            return len([other.execute("SELECT 1") for _ in rows.iterator(chunk_size=2)]) == rows.count() > 2

    expect("migrate", None, lambda: call_command("migrate", verbosity=0))
    expect("iterator", True, lambda: iterate("default"))
    expect("server-side cursor", True, lambda: iterate("cursors"))


globals()[sys.argv[1]]()
