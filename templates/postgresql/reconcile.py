"""Makes the roles, databases, privileges and extensions match state.json. It changes only what differs, and drops nothing."""

import json
import os
import shlex
import socket
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

import scram

STATE = Path(__file__).with_name("state.json")
# The comment on each role that this program created. It changes no other role.
MARK = "managed by statefulstack"
# This role has no members. Its privilege on a database records that PUBLIC has lost its own.
CLOSED = "statefulstack:closed"
# Database owners can set other defaults, or define functions with the names of built-in ones. No log shows a statement.
SESSION = (
    "search_path=pg_catalog role=none default_transaction_read_only=off lock_timeout=5s"
    " log_min_messages=panic pg_stat_statements.track_utility=off"
)
NO_TIMEOUTS = subprocess.check_output(["sh", "-c", """@{no-timeouts}"""], text=True)
# The variables of the Job have the address. A dead node closes no connection.
CONNECTION = "connect_timeout=5 keepalives_idle=10 keepalives_interval=5 tcp_user_timeout=30000"
# The privileges of a grant, by the kind of object.
PRIVILEGES = {
    "read": {"SCHEMA": ["USAGE"], "TABLE": ["SELECT"], "SEQUENCE": ["SELECT"]},
    "write": {"SCHEMA": ["USAGE"], "TABLE": ["SELECT", "INSERT", "UPDATE", "DELETE"], "SEQUENCE": ["SELECT", "USAGE"]},
}
# The pooler gets no verifier of a privileged, disabled or expired user. Source: pgbouncer/pgbouncer NEWS.md, CVE-2025-2291.
LOOKUP = """SELECT rolname::text, rolpassword FROM pg_authid
  WHERE rolname = username AND rolname <> session_user AND rolcanlogin AND NOT rolsuper AND NOT rolreplication
    AND (rolvaliduntil IS NULL OR rolvaliduntil > now())"""
# The attributes that a login can declare, each with its column in pg_roles and its default.
ATTRIBUTES = {
    "BYPASSRLS": ("rolbypassrls", False),
    "CONNECTION LIMIT": ("rolconnlimit", -1),
    "CREATEDB": ("rolcreatedb", False),
    "CREATEROLE": ("rolcreaterole", False),
    "REPLICATION": ("rolreplication", False),
    "SUPERUSER": ("rolsuper", False),
}
# This setting of a role lists its declared attributes. Only those are ever revoked, so one that an administrator gave stays.
DECLARED = "statefulstack.attributes"
# After this time the container restarts, and reads its Secrets again.
PATIENCE_SECONDS = 600


class UnavailableError(Exception):
    """Another attempt may succeed."""


def name(identifier: str) -> str:
    return '"' + identifier.replace('"', '""') + '"'


def literal(text: str) -> str:
    return "E'" + text.replace("\\", "\\\\").replace("'", "''") + "'"


def in_shell(statement: str) -> str:
    return "statefulstack shell {stack} -- psql -c " + shlex.quote(statement)


def read_secret(path: str) -> str:
    return Path(path).read_bytes().decode().rstrip("\r\n")


def are_locale(names: set[str], locale: str) -> bool:
    """Returns whether all names are spellings of the locale, as en_US.utf8 is of en_US.UTF-8."""
    return len({each.replace("POSIX", "C").lower().replace("utf-8", "utf8") for each in (*names, locale)}) == 1


class Reconciler:
    """One attempt. A login has a user, and a role that cannot log in, which owns its database and holds its grants."""

    def __init__(self, state: dict[str, Any]) -> None:
        self.state = state
        self.differences: list[str] = []
        self.roles = {
            role["rolname"]: role
            for role in self.rows(
                f"""SELECT rolname, rolcanlogin, rolpassword, rolsuper,
                      shobj_description(oid, 'pg_authid') = {literal(MARK)} AS is_ours,
                      ARRAY(SELECT pg_get_userbyid(roleid) FROM pg_auth_members WHERE member = a.oid) AS member_of
                    FROM pg_authid a"""
            )
        }
        self.owners = {
            row["datname"]: row["owner"]
            for row in self.rows("SELECT datname, pg_get_userbyid(datdba) AS owner FROM pg_database")
        }

    def report(self, severity: str, what: str, fix: str) -> None:
        """Notes a difference that stays. An error fails the Job, so that applications wait for what they need."""
        self.differences.append(f"{severity}: {what}; fix: {fix}".replace("\n", " "))

    def psql(self, script: str, database: str = "postgres", **variables: str) -> str:
        done = subprocess.run(
            ["psql", "-XAtqw", "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=terse", CONNECTION],
            input=script,
            env={
                **os.environ,
                "PGDATABASE": database,
                "PGPASSWORD": read_secret(self.state["adminPassword"]),
                "PGOPTIONS": NO_TIMEOUTS + " ".join("-c " + setting for setting in SESSION.split()),
                "PGCLIENTENCODING": "UTF8",
                **variables,
            },
            capture_output=True,
            encoding="utf-8",
            check=False,
        )
        if done.returncode:
            raise UnavailableError(done.stderr.strip())
        return done.stdout

    def rows(self, query: str, database: str = "postgres") -> list[dict[str, Any]]:
        rows: list[dict[str, Any]] = json.loads(self.psql(f"SELECT coalesce(json_agg(q), '[]') FROM ({query}) q", database))
        return rows

    def change(self, statements: list[str], database: str = "postgres") -> None:
        """Runs the statements in one transaction."""
        if statements:
            self.psql(";\n".join(["BEGIN", *statements, "COMMIT"]), database)
            print("\n".join(f"{database}: {statement}" for statement in statements))

    def ensure_role(self, role: str) -> bool:
        """Returns whether the role is ours."""
        if role not in self.roles:
            self.change([f"CREATE ROLE {name(role)}", f"COMMENT ON ROLE {name(role)} IS '{MARK}'"])
            self.roles[role] = {"rolcanlogin": False, "rolpassword": None, "is_ours": True, "member_of": []}
        if not self.roles[role]["is_ours"]:
            self.report(
                "error",
                f"somebody else created the role {role}, so it is unchanged",
                "use another name, or hand it over: " + in_shell(f"COMMENT ON ROLE {name(role)} IS $${MARK}$$"),
            )
        return bool(self.roles[role]["is_ours"])

    def set_memberships(self, role: str, declared: list[str]) -> None:
        current = self.roles[role]["member_of"]
        ours = [group for group in current if self.roles[group]["is_ours"]]
        self.change(
            [f"GRANT {name(group)} TO {name(role)}" for group in declared if group not in current]
            + [f"REVOKE {name(group)} FROM {name(role)}" for group in ours if group not in declared]
        )

    def set_attributes(self, logins: dict[str, Any]) -> None:
        """PostgreSQL checks some attributes of the user, and others of the owner that it acts as. So both get them."""
        by_role = {role: login["attributes"] for user, login in logins.items() for role in (user, login["owner"])}
        for row in self.rows(f"SELECT * FROM pg_roles WHERE shobj_description(oid, 'pg_authid') = {literal(MARK)}"):
            role, changes = row["rolname"], []
            declared = by_role.get(role, {})
            settings = dict(setting.split("=", 1) for setting in row["rolconfig"] or [])
            former = settings.get(DECLARED, "")
            for keyword, (column, default) in ATTRIBUTES.items():
                value = declared.get(keyword, default)
                if row[column] != value and (keyword in declared or keyword in former.split(",")):
                    changes.append(keyword if value is True else "NO" + keyword if value is False else f"{keyword} {value:d}")
            if former != ",".join(declared):
                changes.append(f"SET {DECLARED} = {literal(','.join(declared))}" if declared else f"RESET {DECLARED}")
            # The tables in the databases that it creates must outlast a rotation of the user too.
            if "CREATEDB" in declared and role in logins and "role" not in settings:
                changes.append(f"SET role = {name(logins[role]['owner'])}")
            self.change([f"ALTER ROLE {name(role)} {change}" for change in changes])

    def canonical_locale(self, database: str) -> str:
        """Returns the server's name for the database's declared locale, or reports that it has none."""
        locale = self.state["locales"][database]
        try:
            return self.psql(
                f"""BEGIN;
                CREATE COLLATION pg_temp.probe (PROVIDER = {locale["provider"]}, LOCALE = {literal(locale["name"])});
                SELECT coalesce(to_json(c)->>'colllocale', to_json(c)->>'colliculocale', collcollate)
                  FROM pg_collation c WHERE collnamespace = pg_my_temp_schema();
                ROLLBACK"""
            ).strip()
        except UnavailableError as error:
            if "locale" not in str(error).partition("ERROR:")[2]:
                raise
            self.report(
                "error",
                f"the primary has no locale {locale['name']} for the database {database}",
                "call .icuLocale with a language tag such as de-DE, or use an image that has the locale",
            )
            return ""

    def create_database(self, database: str, owner: str) -> bool:
        """Returns whether the database exists now."""
        statement, locale = f"CREATE DATABASE {name(database)} OWNER {name(owner)}", self.state["locales"].get(database)
        if locale:
            if not self.canonical_locale(database):
                return False
            option = "icu ICU_LOCALE" if locale["provider"] == "icu" else "libc LOCALE"
            statement += f" TEMPLATE template0 ENCODING 'UTF8' LOCALE_PROVIDER {option} {literal(locale['name'])}"
        self.psql(statement)
        print("created the database", database)
        self.owners[database] = owner
        return True

    def compare_locale(self, database: str, declared: dict[str, str]) -> None:
        for row in self.rows(f"SELECT * FROM pg_database WHERE datname = {literal(database)}"):
            provider = {"c": "libc", "i": "icu"}.get(row["datlocprovider"], "builtin")
            # The column has its shorter name from PostgreSQL 17 on.
            names = {row["datcollate"], row["datctype"]} if provider == "libc" else {row.get("datlocale") or row["daticulocale"]}
            if provider != declared["provider"] or not (
                are_locale(names, declared["name"]) or are_locale(names, self.canonical_locale(database))
            ):
                self.report(
                    "error",
                    f"the database {database} has the {provider} locale {' and '.join(sorted(names))} instead of {declared['name']}",
                    "PostgreSQL cannot change that. Remove the call, or declare another database and copy the data there with pg_dump",
                )

    def ensure_database(self, database: str, owner: str, user: str) -> bool:
        """Returns whether the database belongs to the owner."""
        if database not in self.owners and not self.create_database(database, owner):
            return False
        if self.owners[database] not in (owner, user):
            self.report(
                "error",
                f"the database {database} belongs to {self.owners[database]}, so {user} gets no access",
                "use another name, or hand it over: " + in_shell(f"ALTER DATABASE {name(database)} OWNER TO {name(owner)}"),
            )
            return False
        # A user owns objects if it was handed over, or after SET ROLE NONE.
        strays = self.rows(
            f"""SELECT DISTINCT pg_get_userbyid(refobjid) AS role FROM pg_shdepend, pg_database d
                WHERE deptype = 'o' AND datname = current_database() AND (dbid = d.oid OR classid = d.tableoid AND objid = d.oid)
                  AND refobjid IN (SELECT member FROM pg_auth_members WHERE pg_get_userbyid(roleid) = {literal(owner)}
                    UNION SELECT oid FROM pg_roles WHERE rolname = {literal(user)})""",
            database,
        )
        ours = [row["role"] for row in strays if self.roles[row["role"]]["is_ours"]]
        self.change([f"REASSIGN OWNED BY {name(role)} TO {name(owner)}" for role in ours], database)
        self.owners[database] = owner
        return True

    def close_to_public(self, declared: list[str]) -> None:
        """Closes each database once, so one that is opened again stays open. A secure stack closes all, and others only new ones."""
        databases = self.rows(
            f"""SELECT datname, datacl IS NULL AS is_new, ARRAY(
                  SELECT privilege_type FROM aclexplode(coalesce(datacl, acldefault('d', datdba))) WHERE grantee = 0 ORDER BY 1) AS public
                FROM pg_database WHERE datallowconn AND NOT EXISTS (
                  SELECT FROM aclexplode(datacl) WHERE pg_get_userbyid(grantee) = {literal(CLOSED)})"""
        )
        others = [role for role, row in self.roles.items() if not (row["is_ours"] or row["rolsuper"] or role.startswith("pg_"))]
        for row in databases:
            is_declared, database = row["datname"] in declared, name(row["datname"])
            if not (self.state["closesAll"] or (is_declared and row["is_new"])) or not self.ensure_role(CLOSED):
                continue
            # Where somebody else has chosen the database or its privileges, only the logins lose their access.
            keep = [] if not row["public"] or (is_declared and row["public"] == ["CONNECT", "TEMPORARY"]) else others
            self.change(
                [f"GRANT {', '.join(row['public'])} ON DATABASE {database} TO {name(role)}" for role in keep]
                + [f"REVOKE ALL ON DATABASE {database} FROM PUBLIC", f"GRANT CONNECT ON DATABASE {database} TO {name(CLOSED)}"]
            )

    def admit(self, role: str, database: str) -> None:
        if not self.rows(
            f"SELECT FROM pg_database, aclexplode(datacl) WHERE datname = {literal(database)} AND pg_get_userbyid(grantee) = {literal(role)}"
        ):
            self.change([f"GRANT CONNECT ON DATABASE {name(database)} TO {name(role)}"])

    def share(self, database: str, access: str) -> None:
        """Gives the role of a grant its privileges on all that the database's owner has created, and will create."""
        role, owner = f"{database}:{access}", self.owners[database]
        declared = ", ".join(f"('{kind}', '{each}')" for kind, many in PRIVILEGES[access].items() for each in many)
        missing = self.rows(
            f"""WITH declared (kind, privilege) AS (VALUES {declared}),
                roles AS (SELECT {literal(name(role))}::regrole AS grantee, {literal(name(owner))}::regrole AS owner),
                schemas AS (SELECT * FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)'),
                objects (kind, object, owner, acl) AS (
                  SELECT 'SCHEMA', quote_ident(nspname), nspowner, nspacl FROM schemas
                  UNION ALL
                  SELECT CASE relkind WHEN 'S' THEN 'SEQUENCE' ELSE 'TABLE' END, c.oid::regclass::text, relowner, relacl
                  FROM pg_class c JOIN schemas s ON s.oid = relnamespace WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S'))
                SELECT format('GRANT CONNECT ON DATABASE %I TO %s', datname, grantee) AS statement FROM pg_database, roles r
                WHERE datname = current_database() AND NOT EXISTS (SELECT FROM aclexplode(datacl) a WHERE a.grantee = r.grantee)
                UNION ALL
                SELECT format('ALTER DEFAULT PRIVILEGES FOR ROLE %s GRANT %s ON %sS TO %s', owner, privilege, kind, grantee)
                FROM declared, roles r
                WHERE NOT EXISTS (
                  SELECT FROM pg_default_acl, aclexplode(defaclacl) a
                  WHERE defaclrole = owner AND defaclnamespace = 0 AND a.grantee = r.grantee AND privilege_type = privilege
                    AND defaclobjtype::text = CASE kind WHEN 'SCHEMA' THEN 'n' WHEN 'TABLE' THEN 'r' ELSE 'S' END)
                UNION ALL
                SELECT format('GRANT %s ON %s %s TO %s', string_agg(privilege, ', '), kind, object, grantee)
                FROM declared JOIN objects o USING (kind), roles r
                WHERE pg_has_role(r.owner, o.owner, 'USAGE')
                  AND NOT EXISTS (SELECT FROM aclexplode(acl) a WHERE a.grantee = r.grantee AND privilege_type = privilege)
                GROUP BY kind, object, grantee""",
            database,
        )
        self.change([row["statement"] for row in missing], database)

    def enable(self, user: str, password_file: str) -> None:
        role, password = self.roles[user], read_secret(password_file)
        if not password or "\0" in password:
            self.report("error", f"the password of {user} is empty or has a null byte", "put another into its Secret")
        elif not role["rolcanlogin"] or not scram.matches(role["rolpassword"] or "", password):
            self.psql(f"ALTER ROLE {name(user)} LOGIN PASSWORD {literal(scram.verifier(password))}")
            print("enabled the user", user, "with the password in its Secret")

    def act_as_owner(self, user: str, login: dict[str, Any]) -> None:
        """Makes the user's new tables belong to the owner."""
        self.set_memberships(user, [login["owner"]])
        if not self.rows(
            f"""SELECT FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase
                WHERE datname = {literal(login["database"])} AND pg_get_userbyid(setrole) = {literal(user)}
                  AND {literal("role=" + login["owner"])} = ANY (setconfig)"""
        ):
            self.change([f"ALTER ROLE {name(user)} IN DATABASE {name(login['database'])} SET role = {name(login['owner'])}"])

    def disable(self, users: list[str]) -> None:
        self.change([f"ALTER ROLE {name(user)} NOLOGIN PASSWORD NULL" for user in users if self.roles[user]["rolcanlogin"]])
        if not users:
            return
        # NOLOGIN ends no session, and standbys have sessions too.
        names = ", ".join(literal(user) for user in users)
        terminate = f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename IN ({names})"
        self.psql(terminate)
        members = self.state["members"]
        for address in {str(found[4][0]) for found in socket.getaddrinfo(members["dns"], None)}:
            try:
                self.psql(terminate, PGHOST=members["certificateName"], PGHOSTADDR=address, PGTARGETSESSIONATTRS="any")
            except UnavailableError as error:
                print(f"the sessions at {address} are left to the next run: {error}")

    def ensure_lookup(self, user: str) -> None:
        function = f"{name(user)}.lookup"
        if not self.rows(f"SELECT FROM pg_proc WHERE oid = to_regproc({literal(function)}) AND prosrc = {literal(LOOKUP)}"):
            self.change(
                [
                    f"CREATE SCHEMA IF NOT EXISTS {name(user)}",
                    f"""CREATE OR REPLACE FUNCTION {function}(username text) RETURNS TABLE (login text, verifier text)
                        LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS {literal(LOOKUP)}""",
                    f"REVOKE ALL ON FUNCTION {function} FROM PUBLIC",
                    f"GRANT USAGE ON SCHEMA {name(user)} TO {name(user)}",
                    f"GRANT EXECUTE ON FUNCTION {function} TO {name(user)}",
                ]
            )

    def ensure_extension(self, declared: dict[str, Any]) -> None:
        database, extension = declared["in"], declared["name"]
        if database not in self.owners:
            self.report("warning", f"the database {database} for {extension} does not exist", "create it, or remove the .extension")
            return
        if self.rows(f"SELECT FROM pg_extension WHERE extname = {literal(extension)}", database):
            return
        if not self.rows(f"SELECT FROM pg_available_extensions WHERE name = {literal(extension)}"):
            self.report("error", f"the primary's image has no extension {extension}", "use an image that has it, or remove the .extension")
            return
        loaded = self.psql("SHOW shared_preload_libraries")
        for library in declared["libraries"]:
            if library not in loaded:
                raise UnavailableError(f"the primary has not restarted with the library {library} yet")
        try:
            # The session's own search path would put the extension into pg_catalog.
            self.change(["SET LOCAL search_path = public", f"CREATE EXTENSION IF NOT EXISTS {name(extension)} CASCADE"], database)
        except UnavailableError as error:
            # The logins must not wait for an extension that the server rejects.
            self.report("error", f"cannot create the extension {extension} in {database}: {error}", "remove the cause, or the .extension")

    def run(self) -> None:
        # During a rotation, a login has two users.
        logins = {
            read_secret(keys + "username"): {**login, "password": keys + "password"}
            for login in self.state["logins"]
            for keys in (login["secret"] + "/", login["secret"] + "/spare-")
            if not keys.endswith("-") or Path(keys + "username").exists()
        }
        monitoring = self.state["monitoring"]
        declared = [*logins, *monitoring]
        # Roles with a colon are no users. This comes first, so that no other problem delays it.
        self.disable([role for role, row in self.roles.items() if row["is_ours"] and ":" not in role and role not in declared])
        for database, locale in self.state["locales"].items():
            self.compare_locale(database, locale)
        # The primary creates these owners, and their databases unless they have a locale.
        for database, owner in self.state["databases"].items():
            if database not in self.owners:
                if database not in self.state["locales"] or owner not in self.roles:
                    raise UnavailableError(f"the primary has not created the database {database} or its owner yet")
                self.create_database(database, owner)
        logins = {
            user: login
            for user, login in logins.items()
            if self.ensure_role(user)
            and self.ensure_role(login["owner"])
            and self.ensure_database(login["database"], login["owner"], user)
        }
        monitoring = {user: password_file for user, password_file in monitoring.items() if self.ensure_role(user)}
        for user in monitoring:
            self.admit(user, "postgres")
        self.close_to_public(
            [*(self.state["databases"] if self.state["closesAll"] else []), *(login["database"] for login in logins.values())]
        )
        # Now the databases exist, and no new user can log in yet to run a migration.
        for user, password_file in self.state["pooler"].items():
            if self.ensure_role(user):
                self.ensure_lookup(user)
                self.admit(user, "postgres")
                self.enable(user, password_file)
        for extension in self.state["extensions"]:
            self.ensure_extension(extension)
        shared = set()
        for database, access in sorted({tuple(grant) for login in logins.values() for grant in login["grants"]}):
            if database not in self.owners:
                self.report("warning", f"a grant names the database {database}, which does not exist", "create it, or remove the grant")
            elif self.ensure_role(f"{database}:{access}"):
                self.share(database, access)
                shared.add((database, access))
        for login in logins.values():
            self.set_memberships(login["owner"], [":".join(grant) for grant in login["grants"] if tuple(grant) in shared])
        self.set_attributes(logins)
        # Users come last, so that the default privileges exist before an application creates its first table.
        for user, login in logins.items():
            self.act_as_owner(user, login)
            self.enable(user, login["password"])
        for user, password_file in monitoring.items():
            self.set_memberships(user, ["pg_monitor"])
            self.enable(user, password_file)


def main() -> None:
    text = STATE.read_text(encoding="utf-8")
    deadline, said = time.monotonic() + PATIENCE_SECONDS, ""
    while STATE.read_text(encoding="utf-8") == text:
        try:
            reconciler = Reconciler(json.loads(text))
            reconciler.run()
        except (UnavailableError, socket.gaierror) as error:
            if time.monotonic() > deadline:
                sys.exit(f"giving up: {error}")
            if str(error) != said:
                print("waiting for PostgreSQL:", error)
            said = str(error)
            time.sleep(3)
        else:
            report = "\n".join(reconciler.differences)
            print(report or "the logins are up to date")
            Path("/dev/termination-log").write_text(report, encoding="utf-8")
            sys.exit(1 if any(line.startswith("error") for line in reconciler.differences) else 0)
    sys.exit("the declared logins have changed; the next attempt reads them again")


main()
