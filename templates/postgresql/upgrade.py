"""The Jobs of a major upgrade. Each command can be killed at any line, and run again.

copy     in the old image: copies its programs, because pg_upgrade needs both versions
check    upgrades a copy of the running primary's schema, and updates its extensions
upgrade  builds the new data directory beside the old one, which stays usable
start    replaces the old data directory, and starts the new server for the first time
libs     checks only the libraries, before another image of the same major version

Source: postgres/postgres doc/src/sgml/ref/pgupgrade.sgml.
"""

import fcntl
import json
import os
import pwd
import re
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

WORK, SCRIPTS = Path("@{work}"), Path("@{scripts}")
OLD_IMAGE, OLD_BIN, SETTINGS = WORK / "image", WORK / "bin", WORK / "postgresql.conf"
DATA = Path(os.environ["PGDATA"])
NEW, REPLACED = DATA.with_name("data.new"), DATA.with_name("data.old")
# It has the old cluster's last checkpoint. Both clusters share their files, so a start of the old one ruins the new one.
STAMP = NEW / "upgraded-from"
STACK: dict[str, Any] = json.loads((SCRIPTS / "stack.json").read_text(encoding="utf-8"))
# These override ALTER SYSTEM. No client connects, and no background worker reaches another server.
OPTIONS = (
    f"-c config_file={SETTINGS} -c hba_file={WORK}/hba -c ident_file=/dev/null -c listen_addresses= -c ssl=off"
    f" -c unix_socket_directories={WORK} -c synchronous_standby_names= -c logging_collector=off -c max_worker_processes=0"
)
# TimescaleDB must not act on the statements that rebuild its hypertables and chunks.
RESTORING = " -c timescaledb.restoring=on"
OBSTACLES = """@{obstacles}"""
UPDATE_EXTENSIONS = r"""@{update-extensions}"""
# Whether the server can bring this version of an extension to its own.
UPDATABLE = """SELECT EXISTS (SELECT FROM pg_available_extensions WHERE name = :'name' AND (default_version = :'version' OR EXISTS (
    SELECT FROM pg_extension_update_paths(:'name') WHERE source = :'version' AND target = default_version AND path IS NOT NULL)))"""


def attempt(*command: object, text: str = "", **variables: str) -> "subprocess.CompletedProcess[str]":
    environment = {**os.environ, "LANGUAGE": "C", **variables}
    words = [str(word) for word in command]
    return subprocess.run(words, input=text, env=environment, capture_output=True, encoding="utf-8", errors="replace", check=False)


def run(*command: object, text: str = "", **variables: str) -> str:
    done = attempt(*command, text=text, **variables)
    if done.returncode:
        sys.exit(f"{Path(str(command[0])).name} failed: {done.stderr.strip() or done.stdout.strip()}")
    return done.stdout.strip()


def remove(directory: Path) -> None:
    if directory.exists():
        shutil.rmtree(directory)


def control(data: Path) -> dict[str, str]:
    return dict(re.findall(r"(?m)^([^:\n]+): +(.*)", run(OLD_BIN / "pg_controldata", data)))


def copy() -> None:
    """PostgreSQL finds its files relative to its programs, so the paths stay the same below another root."""
    programs, modules, shared = run("pg_config", "--bindir", "--pkglibdir", "--sharedir").splitlines()
    unused = shutil.ignore_patterns("bitcode", "llvmjit*", "pgxs", "man")
    for directory in programs, modules, shared:
        shutil.copytree(directory, f"{OLD_IMAGE}{directory}", ignore=unused, ignore_dangling_symlinks=True, dirs_exist_ok=True)
    OLD_BIN.symlink_to(f"{OLD_IMAGE}{programs}")
    binaries = [OLD_BIN / "postgres", OLD_BIN / "initdb", *Path(f"{OLD_IMAGE}{modules}").glob("*.so")]
    libraries = sorted(set(re.findall(r"=> (/\S+)", attempt("ldd", *binaries).stdout)))
    (WORK / "libraries").mkdir()
    for library in libraries:
        shutil.copy(library, WORK / "libraries")
    (WORK / "libraries.json").write_text(json.dumps(libraries))


def lift_timeouts(path: str) -> None:
    """Lifts those that the server on this path knows. Databases and roles keep their own timeouts through an upgrade."""
    os.environ["PGOPTIONS"] = run("sh", "-c", """@{no-timeouts}""", PATH=path)


def prepare() -> None:
    os.chdir(WORK)
    # The old programs get only those of their libraries that the new image lacks, such as an older ICU.
    for library in map(Path, json.loads((WORK / "libraries.json").read_text())):
        if library.exists():
            (WORK / "libraries" / library.name).unlink(missing_ok=True)
    os.environ.update(LD_LIBRARY_PATH=str(WORK / "libraries"), PGHOST=str(WORK))
    lift_timeouts(f"{OLD_BIN}:{os.environ['PATH']}")
    try:
        pwd.getpwuid(os.getuid())
    except KeyError:
        (WORK / "passwd").write_text(f"postgres:x:{os.getuid()}:{os.getgid()}::/tmp:/bin/sh\n")
        os.environ.update(LD_PRELOAD="libnss_wrapper.so", NSS_WRAPPER_PASSWD=str(WORK / "passwd"), NSS_WRAPPER_GROUP="/etc/group")
    # Without archive_command, archive_mode keeps the WAL for the member. Other parameters may not exist in both versions.
    kept = r"shared_preload_libraries|archive_mode|huge_pages|.*\..*"
    parameters = {key: value for key, value in STACK["patroni"]["postgresql"]["parameters"].items() if re.fullmatch(kept, key)}
    parameters.update(STACK["shared"]["postgresql"]["parameters"], wal_log_hints="on", jit="off", shared_buffers="32MB")
    quoted = {key: value.replace("\\", "\\\\").replace("'", "''") for key, value in parameters.items() if value is not None}
    SETTINGS.write_text("".join(f"{key} = '{value}'\n" for key, value in quoted.items()), encoding="utf-8")
    (WORK / "hba").write_text("local all all trust\n")


@contextmanager
def server(pg_ctl: object) -> Iterator[None]:
    (DATA / "postmaster.pid").unlink(missing_ok=True)
    if attempt(pg_ctl, "start", "--timeout=86400", "--log", WORK / "server.log", "-o", OPTIONS).returncode:
        sys.exit("PostgreSQL does not start:\n" + tail(WORK / "server.log"))
    try:
        yield
    finally:
        run(pg_ctl, "stop", "--timeout=86400")


def tail(file: Path) -> str:
    """Returns the last errors, or else the last lines. A long statement may follow an error."""
    lines = file.read_text(encoding="utf-8", errors="replace").strip().splitlines()
    return "\n".join(([line for line in lines if re.search("ERROR|FATAL|PANIC|from TOC entry", line)] or lines)[-8:])


def initdb(program: object, *options: object) -> None:
    """It does not read the server's parameters, and would try the node's huge pages. Its option --set came with 16."""
    pages = ["--set=huge_pages=off"] if "--set" in run(program, "--help") else []
    run(program, "-U", "postgres", "-E", "UTF8", "--no-sync", *pages, *options)


def pg_upgrade(*options: str) -> None:
    old = control(DATA)
    checksums = ["--data-checksums"]
    if old["Data page checksum version"] == "0":
        # The option came with 18, which enables checksums by default.
        checksums = re.findall("--no-data-checksums", run("initdb", "--help"))
    segment = int(old["Bytes per WAL segment"]) >> 20
    initdb("initdb", "-D", NEW, f"--wal-segsize={segment}", *checksums)
    directories = ["-b", OLD_BIN.resolve(), "-d", DATA, "-D", NEW]
    done = attempt("pg_upgrade", "--link", "--jobs=2", *directories, "-o", OPTIONS, "-O", OPTIONS + RESTORING, *options)
    if done.returncode:
        said = re.split(r"(?m) ok$", done.stdout)[-1].strip() + done.stderr
        # It names the objects only in files.
        reports = [tail(Path(file)) for file in re.findall(r"/\S+\.(?:txt|log)", said)[-1:] if Path(file).exists()]
        sys.exit("\n".join(["pg_upgrade failed:", said, *reports]))


def running(hosts: str, role: str) -> dict[str, str]:
    """Returns the variables of a connection to a running member."""
    ca = SCRIPTS / "tls/ca.crt"
    return {
        "PGHOST": hosts,
        "PGTARGETSESSIONATTRS": role,
        "PGCONNECT_TIMEOUT": "10",
        "PGOPTIONS": os.environ["PGOPTIONS"] + " -c search_path=pg_catalog -c role=none",
        "PGPASSWORD": Path(STACK["passwords"]["postgres"]).read_text(encoding="utf-8").rstrip("\r\n"),
        **({"PGSSLMODE": "verify-ca", "PGSSLROOTCERT": str(ca), "PGCHANNELBINDING": "require"} if ca.exists() else {}),
    }


def rows(query: str, **connection: str) -> list[dict[str, str]]:
    found: list[dict[str, str]] = json.loads(run("psql", "-XAtc", f"SELECT coalesce(json_agg(q), '[]') FROM ({query}) q", **connection))
    return found


def in_all_databases(query: str) -> Iterator[tuple[str, dict[str, str]]]:
    primary = running(sys.argv[2], "primary")
    for database in rows("SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2", **primary):
        for row in rows(query, PGDATABASE=database["datname"], **primary):
            yield database["datname"], row


def refuse(problems: Iterable[str]) -> None:
    if report := "\n".join(problems):
        sys.exit(report)


def obstacles() -> list[str]:
    """Asks every member, because a former primary keeps its logical slots."""
    members: dict[str, list[str]] = {}
    for host in sys.argv[2].split(","):
        for obstacle in run("psql", "-XAtc", OBSTACLES, **running(host, "any")).splitlines():
            members.setdefault(obstacle, []).append(host.split(".")[0])
    return [f"on {', '.join(names)}, {obstacle}" for obstacle, names in members.items()]


def missing_libraries() -> Iterator[str]:
    """A dump names no version of an extension, but TimescaleDB has one library for each."""
    modules = Path(run("pg_config", "--pkglibdir"))
    for database, row in in_all_databases("SELECT DISTINCT probin FROM pg_proc WHERE oid >= 16384 AND probin <> ''"):
        if not (modules / (row["probin"].removeprefix("$libdir/").removesuffix(".so") + ".so")).exists():
            yield (
                f"the database {database} uses {row['probin']}, which the new image lacks:"
                " first update its extension to a version that both images have, or choose another image"
            )


def missing_update_paths() -> Iterator[str]:
    """Asks the new server about the primary's versions, which may be older than those of the copy."""
    for database, row in in_all_databases("SELECT extname, extversion FROM pg_extension WHERE extname !~ '^(@{recreated})$'"):
        name, version = row["extname"], row["extversion"]
        if run("psql", "-XAt", "-v", "ON_ERROR_STOP=1", "-v", f"name={name}", "-v", f"version={version}", text=UPDATABLE) != "t":
            yield (
                f"the new image has no update path for {name} {version} in the database {database}:"
                " update it first. If it holds no data, you can drop it, and create it again after the upgrade"
            )


def libraries() -> None:
    lift_timeouts(os.environ["PATH"])
    refuse(missing_libraries())
    print("the new image has all libraries that the databases use")


def copy_schema() -> None:
    """The copy needs no passwords, and must not reach the publishers of subscriptions."""
    schema, primary = WORK / "schema.sql", running(sys.argv[2], "primary")
    run(OLD_BIN / "pg_dumpall", "--schema-only", "--no-role-passwords", "--no-subscriptions", "-f", schema, **primary)
    schema.write_bytes(schema.read_bytes().replace(b"\nCREATE ROLE postgres;\n", b"\n", 1))
    initdb(OLD_BIN / "initdb")
    with server(OLD_BIN / "pg_ctl"):
        options = os.environ["PGOPTIONS"] + " -c synchronous_commit=off" + RESTORING
        run("psql", "-Xq", "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=terse", "-f", schema, PGOPTIONS=options)


def check() -> None:
    refuse([*obstacles(), *missing_libraries()])
    copy_schema()
    begin = time.monotonic()
    pg_upgrade("--no-sync")
    seconds, megabytes = time.monotonic() - begin, sum(file.stat().st_size for file in NEW.rglob("*")) >> 20
    DATA.rename(REPLACED)
    NEW.rename(DATA)
    with server("pg_ctl"):
        refuse(missing_update_paths())
        # TimescaleDB's update needs the rows of its catalog, which the copy lacks.
        done = attempt("bash", "-c", UPDATE_EXTENSIONS, SKIPPED="timescaledb")
        if done.returncode:
            sys.exit("the extensions could not be updated after the upgrade:\n" + done.stderr.strip())
    print(f"pg_upgrade took {seconds:.0f} s and {megabytes} MB for this schema")


def lock_volume() -> None:
    try:
        fcntl.flock(os.open(DATA.with_name("member.lock"), os.O_CREAT | os.O_RDWR, 0o660), fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        sys.exit("a member or another Job runs on this volume")
    # fsGroup opens the directories to the group, which PostgreSQL refuses.
    for directory in DATA, NEW:
        if directory.exists():
            directory.chmod(0o700)


def has_old_data() -> bool:
    major = re.findall(r"\d+", run(OLD_BIN / "pg_config", "--version"))[0]
    return DATA.exists() and (DATA / "PG_VERSION").read_text().split() == [major]


def checkpoint() -> str:
    old = control(DATA)
    return old["Database cluster state"] + " at " + old["Latest checkpoint location"]


def is_upgraded() -> bool:
    return STAMP.exists() and STAMP.read_text() == checkpoint()


def enable_old_cluster() -> None:
    """pg_upgrade disables it, although it is safe to use until the new server has started."""
    if (DATA / "global/pg_control.old").exists() and not (DATA / "global/pg_control").exists():
        (DATA / "global/pg_control.old").rename(DATA / "global/pg_control")


def keep_settings() -> None:
    if (DATA / "postgresql.auto.conf").exists():
        shutil.copy(DATA / "postgresql.auto.conf", NEW)
    if (DATA / "patroni.dynamic.json").exists():
        dynamic = json.loads((DATA / "patroni.dynamic.json").read_text(encoding="utf-8"))
        # Commits must not wait until a standby has copied the data, unless the stack demands it. See strict_mode.py.
        dynamic["synchronous_mode_strict"] = STACK["shared"].get("synchronous_mode_strict", False)
        (NEW / "patroni.dynamic.json").write_text(json.dumps(dynamic), encoding="utf-8")


def upgrade() -> None:
    lock_volume()
    if not has_old_data():
        sys.exit("this volume has no data of the old version")
    enable_old_cluster()
    if is_upgraded():
        return
    if (DATA / "standby.signal").exists():
        sys.exit("this member stopped as a standby, and may lack commits. Apply the old manifests, and then upgrade again")
    remove(NEW)
    if control(DATA)["Database cluster state"] != "shut down" or (DATA / "postmaster.pid").exists():
        with server(OLD_BIN / "pg_ctl"):
            print("recovered from an unclean shutdown")
    try:
        pg_upgrade()
        keep_settings()
        # A parameter of ALTER SYSTEM that no longer exists must fail before the rollback ends.
        run("postgres", "-C", "port", "-D", NEW, *OPTIONS.split())
    except SystemExit as failure:
        enable_old_cluster()
        shutil.rmtree(NEW, ignore_errors=True)
        sys.exit(f"{failure}\nThe data is unchanged. To end the downtime, apply the old manifests.")
    enable_old_cluster()
    run("sync", *NEW.iterdir())
    STAMP.write_text(checkpoint())
    run("sync", STAMP, NEW)


def start() -> None:
    lock_volume()
    if has_old_data():
        if not is_upgraded():
            sys.exit("the old server has run since pg_upgrade. Apply the old manifests, and then upgrade again")
        DATA.rename(REPLACED)
    if not DATA.exists():
        NEW.rename(DATA)
    run("sync", DATA.parent)
    remove(REPLACED)
    with server("pg_ctl"):
        # A later step repeats this and reports a failure, which must not keep the server down.
        done = attempt("bash", SCRIPTS / "collations.sh", "at-primary")
        if done.returncode:
            print("warning: some indexes on text may be wrong, because they could not be rebuilt:", done.stderr.strip().split("\n")[0])
    (DATA / STAMP.name).unlink(missing_ok=True)
    # A state in ConfigMaps is deleted by kubectl, because the members may not do that.
    if "kubernetes" not in STACK["patroni"]:
        scope = os.environ["PATRONI_SCOPE"]
        Path(os.environ["PATRONICTL_CONFIG_FILE"]).write_text(json.dumps({"namespace": STACK["patroni"]["namespace"]}))
        run("patronictl", "remove", scope, text=f"{scope}\nYes I am aware\n{sys.argv[2].split('.')[0]}\n")


def main() -> None:
    for stop in signal.SIGINT, signal.SIGTERM:
        signal.signal(stop, lambda *_: sys.exit("the Job was stopped"))
    os.umask(0o077)
    if sys.argv[1] not in ("copy", "libs"):
        prepare()
    {"copy": copy, "check": check, "upgrade": upgrade, "start": start, "libs": libraries}[sys.argv[1]]()


main()
