"""Programs with redis-py. The argument names a function."""

import sys

import redis
import rq
from checks import ENV, expect
from django.conf import settings
from django.core.cache import cache

URL = "{CACHE_PROTOCOL}://{CACHE_USERNAME}:{CACHE_PASSWORD}@{CACHE_ADDRESS}?ssl_ca_certs={CACHE_CA_FILE}".format(**ENV)
PREFIX = ENV["CACHE_KEY_PREFIX"]
SERVER = redis.Redis.from_url(URL)


def pattern():
    def receive():
        subscription = SERVER.pubsub()
        subscription.psubscribe(PREFIX + "events.*")
        subscription.get_message(timeout=30)
        SERVER.publish(PREFIX + "events.paid", "3")
        return subscription.get_message(timeout=30)["data"]

    expect("message", b"3", receive)
    expect("other key", None, lambda: SERVER.get("payments:price"))
    expect("settings", {}, lambda: SERVER.config_get("notify-keyspace-events"))


def jobs():
    queue = rq.Queue(PREFIX + "jobs", connection=SERVER)
    good, bad = (queue.enqueue("operator.truediv", 6, divisor, retry=rq.Retry(1)) for divisor in (3, 0))
    rq.Worker([queue], connection=SERVER).work(burst=True)
    expect("job", 2, good.return_value)
    expect("failed job", True, lambda: bad in queue.failed_job_registry)


def django_cache():
    backend = "django.core.cache.backends.redis.RedisCache"
    settings.configure(CACHES={"default": {"BACKEND": backend, "LOCATION": URL, "KEY_PREFIX": PREFIX}})
    expect("set", None, lambda: cache.set("tea", 3))
    expect("get", 3, lambda: cache.get("tea"))
    expect("clear", True, cache.clear)


globals()[sys.argv[1]]()
