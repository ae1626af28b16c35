"""Starts Patroni, and keeps the server in line with stack.json and the Secrets."""
import fcntl, hashlib, json, os, pwd, signal, ssl, subprocess, sys, time@{import-tls}
from http.client import HTTPException
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import HTTPSHandler, ProxyHandler, Request, build_opener

import scram, strict_mode

STACK = json.loads(Path(__file__).with_name("stack.json").read_text())
NAME, SCOPE = os.environ["POD_NAME"], os.environ["PATRONI_SCOPE"]
DATA, CONFIG = Path(os.environ["PGDATA"]), Path(os.environ["PATRONICTL_CONFIG_FILE"])
RUN = CONFIG.parent
MEMBERS = Path("@{members}")
ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
STOP_SIGNALS = signal.SIGINT, signal.SIGTERM
NO_TIMEOUTS = subprocess.check_output(["sh", "-c", """@{no-timeouts}"""], text=True)


def say(text):
    print("member.py:", text, file=sys.stderr, flush=True)


def run(*command, text="", **variables):
    return subprocess.run(command, input=text, env=dict(os.environ, **variables), capture_output=True, text=True)


def host(address):
    return "[" + address + "]" if ":" in address else address


def write(path, text):
    new = path.with_suffix(".new")
    new.write_text(text)
    new.replace(path)


def read_secrets():
    passwords = {role: Path(file).read_text().rstrip("\r\n") for role, file in STACK["passwords"].items()}
    return passwords, {Path(file).name: Path(file).read_text() for file in STACK["certificate"]}


def configure(passwords, certificate, is_held, bootstraps=False):
    # Copies, because PostgreSQL refuses a key that others can read.
    for name, text in certificate.items():
        write(RUN / name, text)
    address = host(os.environ["POD_IP"])
    config = dict(STACK["patroni"], name=NAME)
    # An empty member that bootstraps a cluster would lock out those with data.
    if NAME == STACK["founder"] or (DATA / "PG_VERSION").exists():
        shared = json.loads(json.dumps(STACK["shared"]), object_hook=lambda part: {k: v for k, v in part.items() if v is not None})
        # initdb does not read the server's parameters, and would try the node's huge pages. Its option came with 16.
        pages = [{"set": "huge_pages=off"}] if "--set" in run("initdb", "--help").stdout else []
        config["bootstrap"] = {"dcs": shared, "initdb": [{"encoding": "UTF8"}, "data-checksums", *pages]}
        # Patroni removes its own variables from the environment.
        config["bootstrap"]["post_bootstrap"] = "env PATRONI_SCOPE=%s python3 %s set-passwords" % (SCOPE, __file__)
    # Patroni never runs initdb with this tag, and still copies a primary. It reads bootstrap.dcs only at its start.
    config["tags"] = {"nofailover": is_held}
    both = hashlib.sha256((passwords["postgres"] + "\n" + passwords["standby"]).encode()).hexdigest()
    config["restapi"] = {
        "listen": "[::]:8008" if ":" in address else "0.0.0.0:8008",
        "connect_address": address + ":8008",
        "authentication": {"username": "patroni", "password": both},
    }
    roles = {"superuser": "postgres", "replication": "standby", "rewind": "standby"}
    # After initdb, Patroni would send each password that it knows to the server in plaintext.
    known = {} if bootstraps else {role: {"password": password} for role, password in passwords.items()}
    config["postgresql"].update(
        data_dir=str(DATA),
        connect_address=address + ":5432",
        authentication={use: {"username": role, **known.get(role, {})} for use, role in roles.items()},
    )
    write(CONFIG, json.dumps(@{config}, ensure_ascii=False))


def share(settings):
    """Patroni reads these settings from its file only at the bootstrap, and from its store ever after."""
    return run("timeout", "60", "patronictl", "edit-config", "--force", "--apply", "-", text=json.dumps(settings)).returncode == 0


def sql(script, **values):
    """Values reach psql as variables, which it quotes. No log shows the statements, and none waits for a replica."""
    quiet = "log_min_messages=panic pg_stat_statements.track_utility=off synchronous_commit=local lock_timeout=5s search_path=pg_catalog"
    script = "".join("\\getenv %s %s\n" % (name, name) for name in values) + script
    done = run("psql", "-Xq", "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=terse", "postgres", text=script,
               PGOPTIONS=NO_TIMEOUTS + " ".join("-c " + each for each in quiet.split()), **values)
    if done.returncode:
        raise RuntimeError(done.stderr.strip())


def set_passwords(passwords: dict[str, str]) -> None:
    for role, password in passwords.items():
        sql("""SELECT format('CREATE ROLE %I LOGIN', :'role') WHERE :'role' NOT IN (SELECT rolname FROM pg_roles) \\gexec
            ALTER ROLE :"role" PASSWORD :'verifier';""", role=role, verifier=scram.verifier(password))


def provide(passwords):
    set_passwords(passwords)
    # The functions are those that pg_rewind calls.
    sql("""ALTER ROLE standby REPLICATION;
        GRANT CONNECT ON DATABASE postgres TO standby;
        GRANT EXECUTE ON FUNCTION pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean),
            pg_read_binary_file(text), pg_read_binary_file(text, bigint, bigint, boolean) TO standby;""")
    for name, owner in STACK["databases"].items():
        sql("""SELECT format('CREATE DATABASE %I OWNER %I', :'name', :'owner')
            WHERE :'name' NOT IN (SELECT datname FROM pg_database) \\gexec""", name=name, owner=owner)


def trusting(ca):
    """From Python 3.13 on, the default rejects a CA without a key usage, and a certificate that does not name its issuer's key."""
    context = ssl.create_default_context(cafile=ca)
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context


def unlabel_others(store):
    """A primary that is dead or cut off cannot remove its own label, and would stay in the Service."""
    api = build_opener(ProxyHandler({}), HTTPSHandler(context=trusting(ACCOUNT / "ca.crt")))
    pods = "https://%s:%s/api/v1/namespaces/%s/pods" % (
        host(os.environ["KUBERNETES_SERVICE_HOST"]), os.environ["KUBERNETES_SERVICE_PORT"], store["namespace"])
    headers = {"Authorization": "Bearer " + (ACCOUNT / "token").read_text(), "Content-Type": "application/merge-patch+json"}
    query = "?labelSelector=%s=%s,%s=primary" % (store["scope_label"], SCOPE, store["role_label"])
    patch = json.dumps({"metadata": {"labels": {store["role_label"]: None}}}).encode()
    with api.open(Request(pods + query, headers=headers), timeout=5) as answer:
        others = {pod["metadata"]["name"] for pod in json.load(answer)["items"]} - {NAME}
    for other in others:
        api.open(Request(pods + "/" + other, patch, headers, method="PATCH"), timeout=5).close()
        say(other + " is no longer labelled as the primary")


def attempt(step, *arguments):
    try:
        step(*arguments)
        return True
    except Exception as error:
        say("%s failed, and is tried again: %s" % (step.__name__, error))
        time.sleep(5)
        return False


class Gate:
    """Keeps the first member from running initdb until all others have answered that they are empty."""

    def __init__(self) -> None:
        self.is_active = NAME == STACK["founder"] and not (DATA / "PG_VERSION").exists()
        self.logged, self.next_log, self.open_since = "", 0.0, 0.0

    def log(self, text: str) -> None:
        """Repeats itself, because doctor reads only the end of the log."""
        if text != self.logged or time.monotonic() >= self.next_log:
            print("bootstrap gate:", text, file=sys.stderr, flush=True)
            self.logged, self.next_log = text, time.monotonic() + 60

    @staticmethod
    def state_of(member: str) -> str:
        try:
            with build_opener(ProxyHandler({})@{tls-handler}).open("@{scheme}://%s:8008/patroni" % member, timeout=3) as answer:
                status = json.load(answer)
            # A stale DNS record may lead to another pod.
            if status["patroni"]["name"] != member.split(".")[0]:
                return "unknown"
        except (OSError, HTTPException, ValueError, KeyError):
            return "unknown"
        return "empty" if status.get("role") == "uninitialized" and not status.get("database_system_identifier") else "data"

    def holds(self) -> bool:
        if NAME != STACK["founder"]:
            return False
        if (DATA / "PG_VERSION").exists():
            if self.is_active:
                self.log("this member has joined")
            self.is_active = False
            return False
        self.is_active = True
        if (RUN / "bootstrap").exists():
            return False
        hosts = {member.split(".")[0]: member for member in MEMBERS.read_text().split()}
        states = {name: self.state_of(member) for name, member in hosts.items() if name != NAME}
        unknown, data = ([name for name in states if states[name] == state] for state in ("unknown", "data"))
        if not unknown and not data:
            if Path("@{only-joins}").exists():
                self.log("@{all-empty}")
                return True
            self.open_since = self.open_since or time.monotonic()
            # Patroni runs initdb in its next cycle, unless its store knows a cluster.
            is_stuck = time.monotonic() > self.open_since + 30
            self.log("this volume is empty, and so are all others" + (", but Patroni does not bootstrap" if is_stuck else ""))
            return False
        self.open_since = 0.0
        if unknown and not data and not self.logged:
            self.log("if a member is gone for good, this skips the wait, and can lose its data: touch %s/bootstrap" % RUN)
        self.log("this volume is empty; waiting for %s; has data: %s" % (", ".join(unknown) or "a primary", ", ".join(data) or "none"))
        return True


def awaits_primary():
    """A stopping primary asks this of a standby that lacks a failover slot. After five minutes, writes matter more than the slot."""
    try:
        return time.time() < DATA.with_name("awaits-primary").stat().st_mtime + 300
    except FileNotFoundError:
        return False


class Watcher:
    def __init__(self, pid, secrets, is_shared, gate, is_held):
        self.pid, self.secrets, self.is_shared = pid, secrets, is_shared
        self.gate, self.is_held, self.bootstraps = gate, is_held, False
        self.provided, self.next_look = None, 0
        self.patroni = build_opener(ProxyHandler({})@{tls-handler})

    def get(self, path):
        with self.patroni.open("@{scheme}://127.0.0.1:8008" + path, timeout=5) as answer:
            return json.load(answer)

    def adjust_strict_mode(self, status):
        members = [member.split(".")[0] for member in MEMBERS.read_text().split()]
        conf = (DATA / "postgresql.conf").read_text(errors="replace")
        patch = strict_mode.changes(self.get("/config"), status, members, conf, time.time())
        if patch:
            say("%s %s" % ("has set" if share(patch) else "could not set", json.dumps(patch)))

    def watch(self):
        try:
            status = self.get("/primary")
            is_primary = True
        except HTTPError as answer:
            status, is_primary = json.load(answer), False
        except OSError:
            return
        secrets, is_held = read_secrets(), self.gate.holds() or awaits_primary()
        if secrets != self.secrets:
            say("a Secret has changed")
        # It lasts from the opening of the gate until a member holds the leader lock.
        bootstraps = (self.gate.is_active or self.bootstraps) and not is_held and status.get("cluster_unlocked", False)
        if (secrets, is_held, bootstraps) != (self.secrets, self.is_held, self.bootstraps):
            configure(*secrets, is_held, bootstraps)
            os.kill(self.pid, signal.SIGHUP)
            self.secrets, self.is_held, self.bootstraps = secrets, is_held, bootstraps
        if not is_primary:
            self.provided, self.next_look = None, 0
            return
        store = STACK["patroni"].get("kubernetes")
        if store and time.monotonic() >= self.next_look and attempt(unlabel_others, store):
            self.next_look = time.monotonic() + 30
        if self.provided != secrets[0] and attempt(provide, secrets[0]):
            self.provided = secrets[0]
        self.is_shared = self.is_shared or share(STACK["shared"])
        if strict_mode.STRICT not in STACK["shared"]:
            attempt(self.adjust_strict_mode, status)


def prepare_volume():
    # After a forced deletion, the old pod may still run on this volume. PostgreSQL's own lock does not see other pods.
    lock = os.open(DATA.with_name("member.lock"), os.O_CREAT | os.O_RDWR, 0o660)
    os.set_inheritable(lock, True)
    say("locking the volume")
    fcntl.flock(lock, fcntl.LOCK_EX)
    if DATA.exists():
        # fsGroup opens the directory to the group, which PostgreSQL refuses.
        DATA.chmod(0o700)
    if (DATA / "PG_VERSION").exists():
        was, server = (DATA / "PG_VERSION").read_text().strip(), run("postgres", "--version").stdout.split()[2]
        if not server.startswith(was):
            sys.exit("The data directory was initialized by PostgreSQL version %s, and the image has %s" % (was, server))
        (DATA / "postmaster.pid").unlink(missing_ok=True)
        # A killed pg_upgrade leaves the old cluster disabled. It is safe to use until the upgrade has renamed data.new.
        control = DATA / "global/pg_control"
        if DATA.with_name("data.new").exists() and control.with_suffix(".old").exists() and not control.exists():
            say("rolling back an interrupted pg_upgrade")
            control.with_suffix(".old").rename(control)
        # Bitnami's images keep these elsewhere.
        for name in "postgresql.conf", "pg_hba.conf", "pg_ident.conf":
            (DATA / name).touch()


def name_user():
    """initdb wants a name for the user, and the image has none for an id that the cluster chose."""
    try:
        pwd.getpwuid(os.getuid())
    except KeyError:
        write(RUN / "passwd", "postgres:x:%d:%d::/tmp:/bin/sh\n" % (os.getuid(), os.getgid()))
        os.environ.update(LD_PRELOAD="libnss_wrapper.so", NSS_WRAPPER_PASSWD=str(RUN / "passwd"), NSS_WRAPPER_GROUP="/etc/group")


def let_primary_go_first():
    """After a full stop, it may be the only member with the last writes. At a takeover, it may still be pulling its image."""
    seconds = 60 if (DATA / "patroni.dynamic.json").exists() else 600
    say("waiting up to %d s for the former primary" % seconds)
    end = time.monotonic() + seconds
    while time.monotonic() < end and '"Leader"' not in run("timeout", "30", "patronictl", "list", "-f", "json").stdout:
        time.sleep(5)


def supervise(patroni: int) -> None:
    """Stays the container's first process: as that, Patroni hides its exit code, and passes the image's SIGINT on unchanged.

    Patroni has no handler for SIGINT, and remembers only SIGTERM.
    """
    for stop in STOP_SIGNALS:
        signal.signal(stop, lambda *_: os.kill(patroni, signal.SIGTERM))
    signal.signal(signal.SIGHUP, lambda *_: os.kill(patroni, signal.SIGHUP))
    while True:
        pid, status = os.wait()
        if pid == patroni:
            sys.exit(os.WEXITSTATUS(status) if os.WIFEXITED(status) else 128 + os.WTERMSIG(status))


def main():
    for stop in STOP_SIGNALS:
        signal.signal(stop, lambda *_: sys.exit())
    os.umask(0o077)
    # The mark of before_stop.py outlives a container.
    (RUN / "stopping").unlink(missing_ok=True)
    prepare_volume()
    name_user()
    secrets = read_secrets()
    for role in "postgres", "standby":
        if not secrets[0][role]:
            sys.exit("The password of %s is empty: put one into its Secret" % role)
    gate = Gate()
    is_held = gate.is_active or awaits_primary()
    configure(*secrets, is_held)
    is_shared = share(STACK["shared"])
    if (DATA / "standby.signal").exists():
        let_primary_go_first()
    patroni = os.fork()
    if not patroni:
        os.execvp("patroni", ["patroni", str(CONFIG)])
    if os.fork():
        supervise(patroni)
    watcher = Watcher(patroni, secrets, is_shared, gate, is_held)@{start-slots}
    while True:
        time.sleep(2)
        attempt(watcher.watch)


if sys.argv[1:2] == ["set-passwords"]:
    set_passwords(read_secrets()[0])
else:
    main()
