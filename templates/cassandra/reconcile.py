"""Makes Cassandra's keyspaces, roles and permissions match the declared logins. It changes only what differs."""

from __future__ import annotations

import glob
import importlib
import json
import os
import secrets
import shlex
import socket
import ssl
import sys
import time
import zipfile
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

STATE = Path("@{state}")
LOGINS = Path("@{logins}")
ADMIN_PASSWORD = Path("@{password}")
CA = Path("@{ca}")

ADMIN = "admin"
DEFAULT = "cassandra"
# A login's role holds its permissions, and marks its user as one of ours.
MARK = "statefulstack:"
# A new cluster rejects all passwords until it has created its default role.
REJECTED_SECONDS = 300


def load_driver() -> Any:
    """The image has the driver only for cqlsh: in zip files, and there in a directory with its version."""
    for archive in glob.glob(os.environ.get("CASSANDRA_HOME", "/opt/cassandra") + "/lib/*.zip"):
        with zipfile.ZipFile(archive) as files:
            found = [name for name in files.namelist() if ("/" + name).endswith("/cassandra/cluster.py")]
        sys.path.append(os.path.join(archive, min(found, key=len)[: -len("cassandra/cluster.py")] if found else ""))
    for module in ("cluster", "policies", "protocol", "query", "auth"):
        importlib.import_module("cassandra." + module)
    return importlib.import_module("cassandra")


driver = load_driver()
# Keyspaces whose new replicas still lack data.
incomplete: set[str] = set()


class NotReady(Exception):
    """The cluster cannot be changed yet."""


class Rejected(NotReady):
    """No password works."""


TEMPORARY = (
    NotReady,
    OSError,
    driver.DriverException,
    driver.cluster.NoHostAvailable,
    driver.protocol.ErrorMessage,
)


def text(value: str) -> str:
    return "'" + value.replace("'", "''") + "'"


def name(value: str) -> str:
    return '"' + value.replace('"', '""') + '"'


def secret(path: Path) -> str:
    try:
        return path.read_bytes().decode()
    except FileNotFoundError:
        sys.exit(f"{path} is missing; if its login was declared after this Job, a newer Job creates it")
    except UnicodeDecodeError:
        sys.exit(f"{path} is not UTF-8; replace the value in its Secret")


def users_of(login: str) -> list[tuple[str, str]]:
    """The names and passwords of a login's users. It has two during a rotation."""
    folder = LOGINS / login
    prefixes = ["", "spare-"] if (folder / "spare-username").exists() else [""]
    return [(secret(folder / f"{each}username").split("\n")[0], secret(folder / f"{each}password")) for each in prefixes]


class Node:
    """A session with one node."""

    def __init__(self, state: Any, address: str, session: Any) -> None:
        self.state = state
        self.address = address
        self.session = session

    def rows(self, query: str) -> list[Any]:
        return list(self.session.execute(query))

    def change(self, statement: str, password: str | None = None) -> None:
        self.session.execute(statement if password is None else f"{statement} AND PASSWORD = {text(password)}")
        print(statement if password is None else f"{statement} AND PASSWORD = ...", flush=True)

    def accepts(self, user: str, password: str) -> bool:
        with connect(self.state, self.address, user, password) as node:
            return node is not None

    def ring(self) -> Counter[str]:
        """The number of nodes that have joined, by datacenter."""
        nodes = self.rows("SELECT data_center, tokens FROM system.local")
        nodes += self.rows("SELECT data_center, tokens FROM system.peers")
        return Counter(node.data_center for node in nodes if node.tokens)

    def keyspaces(self) -> dict[str, dict[str, str]]:
        rows = self.rows("SELECT keyspace_name, replication FROM system_schema.keyspaces")
        return {row.keyspace_name: dict(row.replication) for row in rows}

    def tables(self, keyspace: str) -> list[str]:
        rows = self.rows(f"SELECT table_name FROM system_schema.tables WHERE keyspace_name = {text(keyspace)}")
        return [row.table_name for row in rows]


@contextmanager
def connect(state: Any, address: str, user: str = "", password: str = "") -> Iterator[Node | None]:
    """Yields None if the node rejects the password."""
    options: dict[str, Any] = {}
    if state["tlsName"]:
        context = ssl.create_default_context(cafile=CA)
        # Python 3.13 sets this flag, which rejects a CA without a key usage extension, as from a plain "openssl req -x509".
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        options.update(ssl_context=context, ssl_options={"server_hostname": state["tlsName"]})
    profile = driver.cluster.ExecutionProfile(
        load_balancing_policy=driver.policies.WhiteListRoundRobinPolicy([address]),
        consistency_level=driver.ConsistencyLevel.LOCAL_QUORUM,
        request_timeout=60,
    )
    cluster = driver.cluster.Cluster(
        [address],
        auth_provider=driver.auth.PlainTextAuthProvider(user, password) if user else None,
        execution_profiles={driver.cluster.EXEC_PROFILE_DEFAULT: profile},
        protocol_version=4,
        connect_timeout=20,
        control_connection_timeout=20,
        schema_metadata_enabled=False,
        token_metadata_enabled=False,
        **options,
    )
    try:
        try:
            node = Node(state, address, cluster.connect())
        except driver.cluster.NoHostAvailable as error:
            if "password are incorrect" not in str(error) and "not permitted to log in" not in str(error):
                raise
            node = None
        yield node
    finally:
        cluster.shutdown()


def await_ring(node: Node) -> None:
    ring = node.ring()
    for center, factor in node.state["replication"].items():
        if ring[center] < factor:
            raise NotReady(f"{ring[center]} of {factor} nodes have joined the datacenter {center}")


def replication(factors: dict[str, int]) -> str:
    centers = "".join(f", {text(center)}: {factor}" for center, factor in sorted(factors.items()))
    return "replication = {'class': 'NetworkTopologyStrategy'" + centers + "}"


def copy_to_all_replicas(node: Node, keyspace: str) -> None:
    """A read at ALL writes each row to the replicas that lack it. nodetool repair works only in a node's own pod."""
    for table in node.tables(keyspace):
        print(f"progress: copying {keyspace}.{table} to its replicas", flush=True)
        query = driver.query.SimpleStatement(
            f"SELECT * FROM {name(keyspace)}.{name(table)}",
            consistency_level=driver.ConsistencyLevel.ALL,
            fetch_size=200,
        )
        page = None
        while True:
            try:
                page = node.session.execute(query, paging_state=page).paging_state
            except driver.Timeout:
                continue
            if page is None:
                break
    incomplete.discard(keyspace)


def replicate(node: Node, keyspace: str) -> None:
    """Adds one replica at a time and fills it, so that every quorum has the data."""
    options = node.keyspaces()[keyspace]
    is_auth = keyspace == "system_auth"
    if options.pop("class").endswith(".NetworkTopologyStrategy") and all(map(str.isdigit, options.values())):
        current = {center: int(factor) for center, factor in options.items()}
    elif is_auth:
        current = {}
    else:
        return
    ring = node.ring()
    kept = {center: min(factor, ring[center]) for center, factor in current.items() if ring[center]}
    wanted = dict(kept)
    for center, factor in node.state["replication"].items():
        wanted[center] = max(factor, kept.get(center, 0))
        if center not in kept and not is_auth:
            # A datacenter has too much data to copy by reads.
            kept[center] = factor
            print(f"if {keyspace} has data, run nodetool rebuild on each node of {center} before clients use it")
    if kept and kept != current:
        node.change(f"ALTER KEYSPACE {name(keyspace)} WITH {replication(kept)}")
    while kept != wanted:
        if is_auth or sum(kept.values()) > 1:
            copy_to_all_replicas(node, keyspace)
        kept = {center: min(factor, kept.get(center, 0) + 1) for center, factor in wanted.items()}
        incomplete.add(keyspace)
        node.change(f"ALTER KEYSPACE {name(keyspace)} WITH {replication(kept)}")
    if keyspace in incomplete:
        copy_to_all_replicas(node, keyspace)


def set_permissions(node: Node, role: str, declared: dict[str, list[str]], keyspaces: set[str]) -> None:
    rows = node.rows(f"SELECT resource, permissions FROM system_auth.role_permissions WHERE role = {text(role)}")
    current = {row.resource: set(row.permissions or ()) for row in rows}
    for keyspace in sorted(keyspaces):
        has, needs = current.get("data/" + keyspace, set()), set(declared.get(keyspace, ()))
        for permission in sorted(needs - has):
            node.change(f"GRANT {permission} ON KEYSPACE {name(keyspace)} TO {text(role)}")
        for permission in sorted(has - needs):
            node.change(f"REVOKE {permission} ON KEYSPACE {name(keyspace)} FROM {text(role)}")


def set_roles(node: Node) -> None:
    roles = {row.role: row for row in node.rows("SELECT role, can_login, member_of FROM system_auth.roles")}
    if DEFAULT in roles and roles[DEFAULT].can_login:
        # It stays, because a node that finds no roles would create it again.
        node.change(f"ALTER ROLE {DEFAULT} WITH LOGIN = false AND SUPERUSER = false", secrets.token_hex(16))
    keyspaces = set(node.keyspaces())
    users = set()
    for login, declared in node.state["logins"].items():
        role = MARK + login
        if role not in roles:
            node.change(f"CREATE ROLE IF NOT EXISTS {text(role)}")
        set_permissions(node, role, declared["permissions"], keyspaces)
        for user, password in users_of(login):
            users.add(user)
            if user not in roles:
                node.change(f"CREATE ROLE IF NOT EXISTS {text(user)} WITH LOGIN = true", password)
            elif not roles[user].can_login or not node.accepts(user, password):
                node.change(f"ALTER ROLE {text(user)} WITH LOGIN = true", password)
            if user not in roles or role not in (roles[user].member_of or ()):
                node.change(f"GRANT {text(role)} TO {text(user)}")
    for user, row in sorted(roles.items()):
        if user not in users and row.can_login and MARK + user.split(".")[0] in (row.member_of or ()):
            node.change(f"ALTER ROLE {text(user)} WITH LOGIN = false")


def replication_difference(keyspace: str, options: dict[str, str], declared: dict[str, int]) -> str:
    """Returns a line of the report, or nothing. The Job lowers no factor and changes no strategy, because both take replicas away."""
    strategy = options["class"].rsplit(".", 1)[-1]
    # Transient replicas, as in 3/1, keep no data.
    factors = {
        key: int(value.partition("/")[0]) - int(value.partition("/")[2] or 0)
        for key, value in options.items()
        if value.replace("/", "").isdigit()
    }
    if strategy == "NetworkTopologyStrategy":
        wanted = {**factors, **declared}
        is_less = any(factors.get(center, 0) < factor for center, factor in declared.items())
    else:
        wanted = declared
        is_less = sum(factors.values()) < sum(declared.values())
    if factors == wanted:
        return ""
    # Cassandra also takes strings between dollar signs, which a shell's quotes leave readable.
    statement = f"ALTER KEYSPACE {name(keyspace)} WITH {replication(wanted)}".replace("'", "$$")
    return (
        f"{'error' if is_less else 'warning'}: the keyspace {keyspace} has {strategy} {factors} instead of NetworkTopologyStrategy {wanted}"
        f"; fix: run nodetool repair --full {keyspace} on each node before and after this, and expect incomplete reads in between:"
        f" statefulstack shell {{stack}} -- cqlsh -e {shlex.quote(statement)}"
    )


def report(node: Node) -> None:
    """Reports the differences that stay."""
    keyspaces, lines = node.keyspaces(), []
    for login in node.state["logins"].values():
        lines.append(replication_difference(login["keyspace"], keyspaces[login["keyspace"]], node.state["replication"]))
        for missing in sorted(login["permissions"].keys() - keyspaces.keys()) if node.state["secure"] else []:
            lines.append(f"warning: a grant names the keyspace {missing}, which does not exist; fix: create it, or remove the grant")
    differences = "".join(line + "\n" for line in lines if line)
    print(differences, end="", flush=True)
    Path("/dev/termination-log").write_text(differences, encoding="utf-8")


def reconcile(node: Node, write_roles: Callable[[Node], None] = set_roles) -> None:
    await_ring(node)
    owned = [login["keyspace"] for login in node.state["logins"].values()]
    for keyspace in sorted(set(owned) - node.keyspaces().keys()):
        node.change(f"CREATE KEYSPACE IF NOT EXISTS {name(keyspace)} WITH {replication(node.state['replication'])}")
    if node.state["secure"]:
        replicate(node, "system_auth")
        write_roles(node)
    for keyspace in owned:
        replicate(node, keyspace)
    report(node)


def create_admin(state: Any, address: str, password: str) -> None:
    """
    Replaces the default password at once, and leaves the rest until the ring has formed. A seed node joins without streaming, so rows
    can vanish until then. Cassandra creates its default role again only if no other role is left.
    """
    with connect(state, address, DEFAULT, DEFAULT) as node:
        if node:
            node.change(f"ALTER ROLE {DEFAULT} WITH LOGIN = true", password)
    with connect(state, address, DEFAULT, password) as node:
        if not node:
            raise Rejected(f"{address} rejects the password of {ADMIN}")
        await_ring(node)
        replicate(node, "system_auth")
        node.change(f"CREATE ROLE IF NOT EXISTS {ADMIN} WITH SUPERUSER = true AND LOGIN = true", password)


def attempt(state: Any, address: str) -> None:
    credentials = (ADMIN, secret(ADMIN_PASSWORD)) if state["secure"] else ()
    with connect(state, address, *credentials) as node:
        if node:
            reconcile(node)
            print("the logins are up to date")
            sys.exit()
    create_admin(state, address, secret(ADMIN_PASSWORD))
    raise NotReady(f"{ADMIN} is new")


def addresses(state: Any) -> list[str]:
    """Those of the pods whose CQL port is open."""
    found = []
    for service in state["services"]:
        try:
            pods = socket.getaddrinfo(service, 9042, type=socket.SOCK_STREAM)
        except OSError:
            continue
        for address in sorted(str(pod[4][0]) for pod in pods):
            try:
                socket.create_connection((address, 9042), timeout=2).close()
                found.append(address)
            except OSError:
                pass
    return found


def main(try_node: Callable[[Any, str], None]) -> None:
    said: set[str] = set()
    rejected_since = time.monotonic()
    while True:
        # The ConfigMap changes in place.
        state = json.loads((STATE / "state.json").read_text())
        reasons: list[Exception] = []
        for address in addresses(state):
            try:
                try_node(state, address)
            except TEMPORARY as error:
                reasons.append(error)
                if type(error) is NotReady:
                    break
        if not reasons or not all(isinstance(reason, Rejected) for reason in reasons):
            rejected_since = time.monotonic()
        elif time.monotonic() - rejected_since > REJECTED_SECONDS:
            sys.exit(
                f"Cassandra rejects the password of {ADMIN}; restore the former value of its Secret, or store the new"
                " one with ALTER ROLE in cqlsh"
            )
        messages = {str(reason) for reason in reasons} or {"no node accepts connections"}
        for message in sorted(messages - said):
            print("waiting:", message, flush=True)
        said = messages
        # While the default password may appear, every second counts.
        time.sleep(5 if any(type(reason) is NotReady for reason in reasons) else 1)


if __name__ == "__main__":
    main(attempt)
