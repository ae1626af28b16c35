"""Runs reconcile.py, and also maintains the extensions and the pooler's user. It drops and updates no extension."""

from typing import Any

import reconcile
from reconcile import UnavailableError, literal, name

# The pooler gets no verifier of a privileged, disabled or expired user. Source: pgbouncer/pgbouncer NEWS.md, CVE-2025-2291.
LOOKUP = """SELECT rolname::text, rolpassword FROM pg_authid
  WHERE rolname = username AND rolname <> session_user AND rolcanlogin AND NOT rolsuper AND NOT rolreplication
    AND (rolvaliduntil IS NULL OR rolvaliduntil > now())"""


class Reconciler(reconcile.Reconciler):
    def close_to_public(self, declared: list[str]) -> None:
        """Now the databases exist, and no new user can log in yet to run a migration."""
        super().close_to_public(declared)
        for user, password_file in self.state["pooler"].items():
            if self.ensure_role(user):
                self.ensure_lookup(user)
                self.admit(user, "postgres")
                self.enable(user, password_file)
        for extension in self.state["extensions"]:
            self.ensure_extension(extension)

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


reconcile.Reconciler = Reconciler  # type: ignore[misc]
reconcile.main()
