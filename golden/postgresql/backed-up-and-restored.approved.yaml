apiVersion: v1
kind: ServiceAccount
metadata:
  name: shop
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: shop
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production
rules:
- resources:
  - configmaps
  apiGroups:
  - ""
  verbs:
  - create
  - list
  - watch
- resources:
  - configmaps
  apiGroups:
  - ""
  resourceNames:
  - shop-patroni-config
  - shop-patroni-failover
  - shop-patroni-leader
  - shop-patroni-sync
  verbs:
  - get
  - patch
- resources:
  - pods
  apiGroups:
  - ""
  verbs:
  - list
  - watch
- resources:
  - pods
  apiGroups:
  - ""
  resourceNames:
  - shop-0
  - shop-1
  - shop-2
  - shop-3
  - shop-4
  - shop-5
  - shop-6
  - shop-7
  - shop-8
  verbs:
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: shop
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production
roleRef:
  name: shop
  kind: Role
  apiGroup: rbac.authorization.k8s.io
subjects:
- name: shop
  namespace: production
  kind: ServiceAccount
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-config-programs-17167d01f8
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/content: programs
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/base-name: shop-config-programs
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production
data:
  etc.patroni.before_stop.py: |
    """The preStop hook: a primary takes a checkpoint and switches over while it still serves clients.

    After SIGTERM, Patroni would write all dirty buffers during the downtime, and let its lock expire meanwhile.
    It would also choose the next primary without regard to the copies of failover slots.
    """

    import json
    import os
    import ssl
    import subprocess
    import time
    from contextlib import suppress
    from http.client import HTTPConnection, HTTPException, HTTPSConnection
    from pathlib import Path
    from typing import Any

    from peers import other_members, psql

    HAS_SLOTS = Path(__file__).with_name("slots.py").exists()
    if HAS_SLOTS:
        import slots

    API_CA = ""
    STOPPING = Path(os.environ["PATRONICTL_CONFIG_FILE"]).with_name("stopping")
    LOG = Path("/proc/1/fd/2")
    # With synchronous replication, Patroni promotes only a synchronous standby.
    STANDBYS = """SELECT application_name FROM pg_stat_replication
      WHERE state = 'streaming' AND (sync_state <> 'async' OR current_setting('synchronous_standby_names') = '')
      ORDER BY replay_lsn DESC NULLS LAST, backend_start DESC"""

    # These three count from the start of the hook. The rest of the grace period is for the shutdown.
    CHECKPOINT_SECONDS = 120
    COPY_SECONDS = 60
    HANDOVER_SECONDS = 200
    # In a full stop, the standbys' hooks start within this time.
    SETTLE_SECONDS = 2
    MAX_REFUSALS = 3


    def say(text: str) -> None:
        """Writes to the container's log, because Kubernetes discards a hook's output."""
        with suppress(OSError), LOG.open("a") as log:
            print("before_stop.py:", text, file=log)


    def patroni(path: str) -> dict[str, Any]:
        """Returns an empty answer unless the status is 200."""
        api = HTTPConnection("127.0.0.1", 8008, timeout=10)
        if API_CA:
            context = ssl.create_default_context(cafile=API_CA)
            # From 3.13 on, Python would reject a CA without the key usage extension, which the servers accept.
            context.verify_flags &= ~ssl.VERIFY_X509_STRICT
            api = HTTPSConnection("127.0.0.1", 8008, timeout=10, context=context)
        with suppress(OSError, HTTPException, ValueError):
            api.request("GET", path)
            response = api.getresponse()
            if response.status == 200:
                return dict(json.load(response))
        return {}


    def standbys() -> dict[str, str]:
        """Returns the hosts, the least lag first. Among equals, the one that connected last has probably been updated already."""
        hosts = other_members()
        return {name: hosts[name] for name in psql(STANDBYS).splitlines() if name in hosts}


    def survey() -> tuple[list[str], list[str]]:
        """Returns the standbys that can take over, and those that lack a failover slot. One that stops too is neither."""
        missing = slots.missing_copies(slots.state()) if HAS_SLOTS else {}
        fit: list[str] = []
        unfit: list[str] = []
        for name, host in standbys().items():
            stays = ""
            with suppress(subprocess.SubprocessError):
                stays = psql(f"SELECT pg_stat_file('{STOPPING}', true) IS NULL", host)
            if missing.get(name) and stays != "f":
                unfit.append(name)
            elif stays == "t":
                fit.append(name)
        return fit, unfit


    def promotable(names: list[str]) -> list[str]:
        """A standby streams for some seconds before it joins the quorum. A switchover to it would then leave no primary."""
        if patroni("/config").get("synchronous_mode") != "quorum":
            return names
        quorum = {member["name"] for member in patroni("/cluster").get("members", []) if member["role"] == "quorum_standby"}
        return [name for name in names if name in quorum]


    def switch_over(successor: str) -> bool:
        """Returns false after a refusal. Patroni reports an unknown status if it is still at work after 20 seconds."""
        say("switching over to " + successor)
        command = ["patronictl", "switchover", "--force", "--leader", os.environ["POD_NAME"], "--candidate", successor]
        output = subprocess.run(command, check=False, capture_output=True, text=True, timeout=40).stdout
        return "ed over to" in output or "status unknown" in output


    def keep_from_promotion(names: list[str]) -> None:
        say("no switchover; these standbys lack a failover slot, and wait for this primary to return: " + ", ".join(names))
        for name in names:
            with suppress(subprocess.SubprocessError):
                slots.await_primary(other_members()[name])
        for _ in range(20):
            members = patroni("/cluster").get("members", [])
            if all(member.get("tags", {}).get("nofailover") for member in members if member["name"] in names):
                return
            time.sleep(1)


    def hand_over() -> None:
        start = time.monotonic()
        status = patroni("/primary")
        if not status or status.get("pause") or not standbys():
            return
        say("taking a checkpoint")
        with suppress(subprocess.SubprocessError):
            psql("CHECKPOINT", seconds=CHECKPOINT_SECONDS)
        time.sleep(max(0, start + SETTLE_SECONDS - time.monotonic()))
        refusals = 0
        unfit: list[str] = []
        while refusals < MAX_REFUSALS and time.monotonic() < start + HANDOVER_SECONDS:
            # The server rejects sessions during the switchover's shutdown, in which Patroni must go on renewing the lock.
            with suppress(subprocess.SubprocessError):
                fit, unfit = survey()
                if successors := promotable(fit):
                    refusals += not switch_over(successors[refusals % len(successors)])
                elif not (fit or unfit) or time.monotonic() > start + COPY_SECONDS:
                    break
            if not patroni("/leader"):
                return
            time.sleep(1)
        if unfit:
            keep_from_promotion(unfit)


    if __name__ == "__main__":
        STOPPING.touch()
        with suppress(subprocess.SubprocessError):
            hand_over()
  etc.patroni.collations.sh: |
    # Another C library or ICU can sort text differently. This rebuilds the indexes of the databases that were made with one.
    set -eo pipefail
    [ "${1:-}" = at-primary ] || exec sh /etc/patroni/primary.sh bash "$0" at-primary
    psql -XAt0 -c 'SELECT datname FROM pg_database WHERE datallowconn' | while IFS= read -r -d '' name; do
      PGDATABASE=$name psql -Xq -v ON_ERROR_STOP=1 <<'SQL'
    -- The owner of the database may have functions with the same names.
    SET search_path = pg_catalog;
    CREATE TEMP VIEW stale AS
      SELECT format('ALTER DATABASE %I REFRESH COLLATION VERSION', datname) FROM pg_database
        WHERE datname = current_database() AND datcollversion <> pg_database_collation_actual_version(oid)
      UNION ALL
      SELECT format('ALTER COLLATION %s REFRESH VERSION', oid::regcollation) FROM pg_collation
        WHERE CASE WHEN oid IN (SELECT refobjid FROM pg_depend WHERE refclassid = 'pg_collation'::regclass)
          THEN collversion <> pg_collation_actual_version(oid) END;
    SELECT format('REINDEX DATABASE %I', current_database()) WHERE EXISTS (TABLE stale) \gexec
    TABLE stale \gexec
    SQL
    done
  etc.patroni.member.py: |
    """Starts Patroni, and keeps the server in line with stack.json and the Secrets."""
    import fcntl, hashlib, json, os, pwd, signal, ssl, subprocess, sys, time
    from http.client import HTTPException
    from pathlib import Path
    from urllib.error import HTTPError
    from urllib.request import HTTPSHandler, ProxyHandler, Request, build_opener

    import scram, strict_mode

    STACK = json.loads(Path(__file__).with_name("stack.json").read_text())
    NAME, SCOPE = os.environ["POD_NAME"], os.environ["PATRONI_SCOPE"]
    DATA, CONFIG = Path(os.environ["PGDATA"]), Path(os.environ["PATRONICTL_CONFIG_FILE"])
    RUN = CONFIG.parent
    MEMBERS = Path("/etc/statefulstack/members/hosts")
    ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
    STOP_SIGNALS = signal.SIGINT, signal.SIGTERM
    NO_TIMEOUTS = subprocess.check_output(["sh", "-c", """postgres --describe-config | awk '$1 ~ /^(statement|lock|transaction|idle_.*session)_timeout$/ { printf "-c %s=0 ", $1 }'"""], text=True)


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
        write(CONFIG, json.dumps(config, ensure_ascii=False))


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
                with build_opener(ProxyHandler({})).open("http://%s:8008/patroni" % member, timeout=3) as answer:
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
                if Path("/opt/statefulstack/backup/tmp/only-joins").exists():
                    self.log("this volume is empty, and so are all others; waiting for a restore. Delete this pod, so that it reads the backup store again")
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
            self.patroni = build_opener(ProxyHandler({}))

        def get(self, path):
            with self.patroni.open("http://127.0.0.1:8008" + path, timeout=5) as answer:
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
        watcher = Watcher(patroni, secrets, is_shared, gate, is_held)
        while True:
            time.sleep(2)
            attempt(watcher.watch)


    if sys.argv[1:2] == ["set-passwords"]:
        set_passwords(read_secrets()[0])
    else:
        main()
  etc.patroni.peers.py: |
    """Runs SQL as the superuser, in this member or in another."""

    import json
    import os
    import subprocess
    from pathlib import Path

    NO_TIMEOUTS = subprocess.check_output(["sh", "-c", """postgres --describe-config | awk '$1 ~ /^(statement|lock|transaction|idle_.*session)_timeout$/ { printf "-c %s=0 ", $1 }'"""], text=True)
    VERIFICATION = ""


    def psql(script: str, host: str = "", seconds: float = 10) -> str:
        variables = {"PGOPTIONS": NO_TIMEOUTS + " -c search_path=pg_catalog -c log_statement=none"}
        if host:
            stack = json.loads(Path(__file__).with_name("stack.json").read_text())
            variables.update(dict(each.split("=") for each in VERIFICATION.split()))
            variables.update(PGHOST=host, PGPASSWORD=Path(stack["passwords"]["postgres"]).read_text().rstrip("\r\n"))
        return subprocess.check_output(
            ["psql", "-XAtqw", "-v", "ON_ERROR_STOP=1", "dbname=postgres connect_timeout=3"],
            input=script,
            env={**os.environ, **variables},
            stderr=subprocess.PIPE,
            text=True,
            timeout=seconds,
        ).strip()


    def other_members() -> dict[str, str]:
        """Returns the host of each pod."""
        hosts = {host.split(".")[0]: host for host in Path("/etc/statefulstack/members/hosts").read_text().split()}
        return {name: host for name, host in hosts.items() if name != os.environ["POD_NAME"]}
  etc.patroni.primary.sh: |
    # Runs psql, pg_dump or another client as postgres at the primary, from any member. The server's timeouts do not apply.
    set -e
    export PGOPTIONS="$(postgres --describe-config | awk '$1 ~ /^(statement|lock|transaction|idle_.*session)_timeout$/ { printf "-c %s=0 ", $1 }')${PGOPTIONS-}"
    if [ "$(psql -XAtc 'SELECT pg_is_in_recovery()' 2>/dev/null)" != f ]; then
      PGHOST=$(patronictl dsn --role primary | sed -n 's/^host=\([^ ]*\).*/\1/p')
      PGPASSWORD=$(cat /etc/patroni/password-0/*)
      export PGHOST="${PGHOST:?no member is the primary}" PGPASSWORD
    fi
    exec "$@"
  etc.patroni.scram.py: |
    """Computes what PostgreSQL stores for a password, so that the server never gets the password itself."""

    import base64
    import hashlib
    import hmac
    import os
    import stringprep
    import unicodedata

    PROHIBITED = [getattr(stringprep, "in_table_" + name) for name in ("a1", "c21_c22", "c3", "c4", "c5", "c6", "c7", "c8", "c9")]


    def prepared(password: str) -> str:
        """Applies SASLprep, and keeps a password that it rejects. Source: RFC 4013; postgres/postgres src/common/saslprep.c."""
        spaced = (" " if stringprep.in_table_c12(each) else each for each in password)
        text = "".join(each for each in spaced if not stringprep.in_table_b1(each))
        if not text or any(is_in(each) for each in text for is_in in PROHIBITED):
            return password
        right_to_left = [stringprep.in_table_d1(each) for each in text]
        if any(right_to_left) and (any(map(stringprep.in_table_d2, text)) or not right_to_left[0] or not right_to_left[-1]):
            return password
        return unicodedata.normalize("NFKC", text)


    def verifier(password: str, salt: bytes = b"", iterations: int = 4096) -> str:
        """Has the format of RFC 5803, with a random salt by default."""
        salt = salt or os.urandom(16)
        salted = hashlib.pbkdf2_hmac("sha256", prepared(password).encode(), salt, iterations)
        stored = hashlib.sha256(hmac.digest(salted, b"Client Key", "sha256")).digest()
        parts = [base64.b64encode(part).decode() for part in (salt, stored, hmac.digest(salted, b"Server Key", "sha256"))]
        return f"SCRAM-SHA-256${iterations}:{parts[0]}${parts[1]}:{parts[2]}"


    def matches(stored: str, password: str) -> bool:
        if not stored.startswith("SCRAM-SHA-256$"):
            return False
        iterations, salt = stored.split("$")[1].split(":")
        return stored == verifier(password, base64.b64decode(salt), int(iterations))
  etc.patroni.strict_mode.py: |
    """Decides whether commits wait while no standby streams. member.py applies the answer on the primary.

    With three members, they do, so that no commit is on one disk only. With fewer, one member's restart would stop the writes.
    Strict mode begins when a standby streams, because a new, restored or upgraded primary is alone until its data is copied.
    This cannot be a setting in stack.json, which would restart all members when their number changes.

    Source: patroni/patroni docs/replication_modes.rst.
    """

    import re
    from typing import Any

    LEAST_MEMBERS = 3
    STRICT = "synchronous_mode_strict"
    # A scale-down sets this time, because the standbys can stop before the primary sees the new list of members.
    NOT_BEFORE = "strict_mode_not_before"
    WAITS_FOR_ANYONE = re.compile(r"(?m)^synchronous_standby_names = .*\*")


    def changes(config: dict[str, Any], status: dict[str, Any], members: list[str], postgresql_conf: str, now: float) -> dict[str, Any]:
        """Returns a patch for Patroni's dynamic configuration, given the primary's status. It is empty if nothing needs to change."""
        has_standby = any(
            each["application_name"] in members and (each["state"], each["sync_state"]) == ("streaming", "quorum")
            for each in status.get("replication", [])
        )
        has_enough = len(members) >= LEAST_MEMBERS
        is_shrinking = has_enough and now < (config.get(NOT_BEFORE) or 0)
        is_strict = has_enough and not is_shrinking and (has_standby or config.get(STRICT) is True)
        # Patroni 4.1 keeps strict mode's "*" until a standby streams. Only a cycle without synchronous mode removes it.
        is_stuck = not is_strict and not has_standby and WAITS_FOR_ANYONE.search(postgresql_conf)
        wanted = {
            "synchronous_mode": "off" if is_stuck else "quorum",
            STRICT: is_strict,
            NOT_BEFORE: config[NOT_BEFORE] if is_shrinking else None,
        }
        return {key: value for key, value in wanted.items() if config.get(key) != value}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-config-9999670af0
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: shop-config
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production
data:
  etc.patroni.stack.json: |
    {
      "founder": "shop-0",
      "passwords": {
        "postgres": "/etc/patroni/password-0/password",
        "standby": "/etc/patroni/password-1/replication-password"
      },
      "databases": {},
      "certificate": [],
      "shared": {
        "ttl": 30,
        "loop_wait": 5,
        "retry_timeout": 10,
        "failsafe_mode": true,
        "synchronous_mode": "quorum",
        "ignore_slots": [
          {
            "type": "logical"
          }
        ],
        "postgresql": {
          "use_pg_rewind": true,
          "parameters": {
            "max_connections": null,
            "max_locks_per_transaction": null,
            "max_prepared_transactions": null,
            "max_replication_slots": null,
            "max_wal_senders": null,
            "max_worker_processes": null,
            "track_commit_timestamp": null,
            "wal_keep_size": null,
            "wal_level": null,
            "wal_log_hints": null
          }
        }
      },
      "patroni": {
        "kubernetes": {
          "namespace": "production",
          "labels": {},
          "scope_label": "statefulstack.dev/patroni",
          "role_label": "statefulstack.dev/state"
        },
        "postgresql": {
          "listen": "*:5432",
          "pgpass": "/var/run/postgresql/pgpass",
          "use_unix_socket": true,
          "use_unix_socket_repl": true,
          "basebackup": {
            "checkpoint": "fast"
          },
          "pg_hba": [
            "local all,replication all trust",
            "host replication,postgres standby all scram-sha-256",
            "host all all all scram-sha-256"
          ],
          "parameters": {
            "archive_command": "/opt/statefulstack/backup/shell/busybox sh /etc/statefulstack/backup/backup.sh pgbackrest_push %p",
            "archive_mode": "on",
            "archive_timeout": "60",
            "effective_cache_size": "1536MB",
            "huge_pages": "off",
            "log_line_prefix": "%m [%p] %q%u@%d ",
            "maintenance_work_mem": "128MB",
            "max_slot_wal_keep_size": "2560MB",
            "max_wal_size": "1024MB",
            "shared_buffers": "512MB",
            "shared_preload_libraries": "",
            "unix_socket_directories": "/var/run/postgresql",
            "work_mem": "5MB"
          }
        }
      }
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-members
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production
data:
  hosts: |
    shop-0.shop-headless.production.svc.cluster.local
    shop-1.shop-headless.production.svc.cluster.local
    shop-2.shop-headless.production.svc.cluster.local
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-backup-programs
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production
data:
  agent.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # The agent runs beside a server whose backup needs its files. Its port serves no data: a signed request starts one of the
    # functions agent_NAME of system.sh, and the same request again returns the result.
    agent_port=24681

    # Runs once a minute.
    tick() { :; }

    # bounded MEBIBYTES COMMAND...: in the agent, the command gets the container's memory less this much. It then fails by itself, where
    # an OOM kill could end the whole container, and so make the server's pod unready.
    bounded() (
      if [ -n "${agent_memory-}" ]; then
        # shellcheck disable=SC3045
        ulimit -d $(((agent_memory > 2 * $1 ? agent_memory - $1 : agent_memory / 2) * 1024))
      fi
      shift
      exec "$@"
    )

    # check_memory LOG: fails if a bounded command has reached its limit.
    check_memory() {
      [ -z "${agent_memory-}" ] || ! grep -qE 'out of memory|cannot allocate memory|unable to (re)?allocate' "$1" ||
        fail "the backup needs more than the agent's ${agent_memory}Mi: raise that with .helperResources(\"backup-agent\", cpu, memory)"
    }

    sign() { printf '%s %s' "$(cat "$agent_key_file")" "$1" | sha256sum | cut -c1-64; }

    # The kubelet updates each pod's settings at its own time. An agent with the old ones would write to the old location, and the Job
    # would list that backup in the new one. So the ID of a request ends with this digest of the Job's location.
    location_digest() (store_settings && echo "$endpoint $root$bucket/$path" | sha256sum | cut -c1-12)

    # ask HOST NAME [ARGUMENT]: prints the output of agent_NAME. It polls, because proxies close idle connections.
    ask() {
      local request answer failures=0 refusals=0
      request=$(cat /proc/sys/kernel/random/uuid)
      [ "${used-}" != store ] || request=$request--$(location_digest)
      request=$request.$2.${3-}
      while :; do
        if answer=$(timeout 20 wget -q -Y off -O - "http://$1:$agent_port/cgi-bin/agent?$(sign "$request").$request" 2>&1); then
          failures=0
          case $answer in
            done*) echo "$answer" | sed 1d && return ;;
            running*) note_progress "$1" "${answer#running}" ;;
            elsewhere)
              refusals=$((refusals + 1))
              [ "$refusals" != 1 ] || say "waiting for ${1%%.*} to get this Job's location"
              [ "$refusals" -lt 600 ] || fail "${1%%.*} does not back up to $location: apply all manifests, and back up again"
              ;;
            *) fail "${1%%.*}: $(echo "$answer" | tail -n 1 | sed 's/^error: //')" ;;
          esac
        else
          failures=$((failures + 1))
          [ "$failures" -lt 3 ] || fail "the backup agent of ${1%%.*} does not answer: $answer"
        fi
        sleep 1
      done
    }

    command_agent() {
      rm -rf "$tmp/requests"
      mkdir -p "$tmp/requests" "$tmp/www/cgi-bin"
      printf '#!%s sh\nexec %s sh %s request\n' "$busybox" "$busybox" "$0" >"$tmp/www/cgi-bin/agent"
      chmod +x "$tmp/www/cgi-bin/agent"
      # The pod is not ready while this container is down, so nothing may end it.
      set +e
      while :; do
        httpd -f -p "$agent_port" -h "$tmp/www"
        sleep 5
      done &
      while sleep 60; do
        "$busybox" sh "$0" tick &
        find "$tmp/requests" -maxdepth 1 -name '*.status' -mmin +60 | while read -r old; do rm -f "${old%.status}".*; done
      done
    }

    command_tick() {
      agent_memory=$(memory_limit)
      tick
    }

    command_request() {
      local request="${QUERY_STRING#*.}" result
      printf 'Content-Type: text/plain\r\n\r\n'
      if [ "${QUERY_STRING%%.*}" != "$(sign "$request")" ] || ! echo "$request" | grep -qxE '[0-9a-f-]+\.[a-z_]+\.[A-Za-z0-9-]*'; then
        printf 'failed\nthe request has a wrong signature: the pods have different passphrases\n'
        return
      fi
      result=$tmp/requests/${request%%.*}
      if [ ! -e "$result.out" ]; then
        case ${request%%.*} in
          *--"$(location_digest)") ;;
          *--*) echo elsewhere && return ;;
        esac
        request=${request#*.}
        : >"$result.out"
        # shellcheck disable=SC2016
        setsid "$busybox" sh -c '"$0" sh "$1" run "$2" "$3" >"$4.out" 2>"$4.err"; echo $? >"$4.new"; mv "$4.new" "$4.status"' \
          "$busybox" "$0" "${request%%.*}" "${request#*.}" "$result" >/dev/null 2>&1 </dev/null &
        sleep 1
      fi
      if [ ! -e "$result.status" ]; then
        echo "running $(read_by_tools)"
      elif [ "$(cat "$result.status")" = 0 ]; then
        echo 'done'
        cat "$result.out"
      else
        echo failed
        tail -n 1 "$result.err"
      fi
    }

    command_run() {
      agent_memory=$(memory_limit)
      "agent_$1" "$2"
    }
  archive.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # The WAL archive: how files get there and back, and its gaps. pgBackRest's workers copy several files ahead of PostgreSQL's calls.

    # This file exists from a gap until a backup has closed it. It has the newest WAL file to drop. PostgreSQL ignores it in this
    # directory, which status and the exporter can list.
    gap=$data/pg_wal/archive_status/gap.open

    is_at_most() { awk -v one="$1" -v other="$2" 'BEGIN { exit one "" > other "" }'; }

    # ---- in the server

    # Succeeds if less than 15% of the volume is free, within bounds, and the WAL that waits takes more than that. The reserve is above
    # max_wal_size, because only a checkpoint frees a dropped file.
    is_short_of_space() {
      stat -f -c '%a %b %S' "$volume" | awk -v files="$1" '{
          free = $1 * $3 / 1048576; reserve = $2 * $3 / 1048576 * 0.15
          exit !(free < (reserve < 128 ? 128 : reserve > 32768 ? 32768 : reserve) && files > 4 && files * 16 > free)
        }'
    }

    # is_dropped FILE. No WAL between a gap and the next backup can be replayed, so all that waits goes at once. pgBackRest's own limit
    # would ignore the free space, and not tell the agent.
    is_dropped() {
      local last
      if [ -e "$gap" ] && is_at_most "$1" "$(cat "$gap")"; then return; fi
      set -- "${gap%/*}"/*.ready
      is_short_of_space $# || return
      for last; do :; done
      basename "$last" .ready >"$gap"
      # Its workers would still upload those files.
      pkill -f archive-push: || true
      say "dropping $# WAL files that wait for the backup store, because the volume is nearly full. A new backup will close the gap"
    }

    # PostgreSQL keeps each WAL file until this succeeds. pgBackRest requires its name in archive_command.
    # Source: pgbackrest/pgbackrest src/command/archive/push/push.c.
    command_pgbackrest_push() {
      local status
      history=$(own_history)
      # Most files of a backlog are already uploaded, and starting pgBackRest for each would take a part of their time.
      [ ! -e "$spool/archive/$history/out/${1##*/}.ok" ] || return 0
      # The code 82 is a timeout. The workers continue meanwhile, and the volume fills.
      for _ in $(seq 60); do
        if is_dropped "${1##*/}"; then return; fi
        use store
        create_stanza
        status=0
        backrest --pg1-path="$data" --compress-type=zst --archive-async --process-max="$archivers" --archive-timeout=5 \
          archive-push "$1" >"$tmp/push.log" 2>&1 || status=$?
        [ "$status" = 82 ] || break
      done
      [ "$status" = 0 ] || fail_with "$tmp/push.log"
    }

    # ---- in a restore

    # PostgreSQL takes an exit code up to 125 for the end of the archive, and would start without the remaining commits. pgBackRest
    # exits with 1 at the end, and with a higher code after an error.
    command_fetch() {
      local status=0
      # On the volume, a fetched file is renamed instead of copied.
      history=$2 spool=$volume/restoring/spool
      trap 'exit 255' EXIT
      use "$1"
      configure_backrest
      trap - EXIT
      pgbackrest --pg1-path="$PWD" --archive-async --process-max="$archivers" --archive-get-queue-max="$((archivers * 64))MiB" \
        --archive-timeout=900 archive-get "$3" "$4" || status=$?
      [ "$status" -le 1 ] || status=255
      exit "$status"
    }

    # ---- in the Jobs

    # replay START...: prints how far the archive reaches from each of these WAL files, as TIME VERSION GAP. archive_end.py explains them.
    replay() {
      configure_backrest
      backrest repo-ls --recurse --output=json "archive/$history" | tr '}' '\n' | python3 "$here/archive_end.py" "$@"
    }

    # archive_end REF: the same from a backup.
    archive_end() {
      local start
      start=$(backrest info --set="$1" | sed -n 's#.*wal start/stop: \([0-9A-F]*\) .*#\1#p')
      [ -n "$start" ] || fail "pgBackRest has no backup $1 in $location"
      replay "$start"
    }

    # list_gaps BACKUPS: prints "gap HISTORY FROM UNTIL" for the times between two backups of $history that cannot be restored.
    list_gaps() {
      local starts ends
      starts=$({ backrest info && echo "$1"; } | awk -v history="$history" '
        / backup: / { label = $3 }
        /wal start\/stop: [0-9A-F]/ { start[label] = $3 }
        $2 "" == history "" && $3 in start { print $1, start[$3] }')
      [ -n "$starts" ] || return 0
      # shellcheck disable=SC2046
      ends=$(replay $(echo "$starts" | cut -d' ' -f2)) || return
      # The first eight digits of a WAL file's name are its timeline.
      printf '%s\n' "$starts" "$ends" | awk -v history="$history" '
        NF == 2 { time[++count] = $1; start[count] = $2; next }
        ++i < count && $3 != "-" && substr($3, 9) "" < substr(start[i + 1], 9) "" {
          from = $1 > time[i] ? $1 : time[i]
          if (from < time[i + 1]) print "gap", history, from, time[i + 1]
        }'
    }

    # ---- in the agent

    is_archived() { [ "$(sql "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready' AND name <= '$1.ready'")" = 0 ]; }

    # The test recovers up to this restore point, which proves that the archive has no gap.
    agent_mark() {
      local file
      file=$(sql "SELECT pg_walfile_name(pg_create_restore_point('$1'))")
      sql 'SELECT pg_switch_wal()' >/dev/null
      await 'the WAL to be archived' is_archived "$file"
    }

    # A recovery to a time needs a commit after that time. Dropped files and a primary that died leave gaps, which only a backup closes.
    tick() {
      local state
      [ ! -d "${gap%/*}" ] || find "${gap%/*}" -name 'gap-*.closed' -mtime +6 -delete
      if ! is_primary; then
        # Whoever is promoted checks the archive.
        [ ! -e "$gap" ] || [ "$(sql 'SELECT pg_is_in_recovery()' 2>/dev/null)" != t ] || rm -f "$volume/archive-checked" "$gap"
        return
      fi
      sql 'SELECT pg_current_xact_id()' >/dev/null
      # A backup that began before the last drop would wait an hour for its WAL, and hold up the one that closes the gap.
      # shellcheck disable=SC3013
      [ ! "$gap" -nt "$tmp/backup.lock" ] || pkill -f '^pgbackrest .* backup$' || true
      exec 8>"$tmp/tick.lock"
      flock -n 8 || return 0
      state="$(own_history) $(sql 'SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)')"
      if [ -e "$gap" ] || [ "$state" != "$(cat "$volume/archive-checked" 2>/dev/null)" ]; then close_gap "$state"; fi
    }

    close_gap() {
      local dropped end
      dropped=$(cat "$gap" 2>/dev/null) || dropped=''
      use store
      history=${1% *}
      agent_mark statefulstack-check
      # After a switchover, the new primary takes the backup. One that runs already may close the gap too.
      is_primary && flock -n "$tmp/backup.lock" true || return 0
      ref=$(backups_of "$history" | tail -n 1 | cut -d' ' -f3)
      # The first backup is the Job's.
      [ -n "$ref" ] || return 0
      end=$(archive_end "$ref")
      if [ "${end##* }" != - ]; then
        : >>"$gap"
        say "the WAL archive has a gap after ${end##* }: taking a backup"
        command_backup
      fi
      if [ -e "$gap" ]; then
        # More has been dropped meanwhile.
        [ "$(cat "$gap")" = "$dropped" ] || return 0
        mv "$gap" "${gap%.open}-$(date +%s).closed"
      fi
      echo "$1" >"$volume/archive-checked"
    }
  archive_end.py: |
    """archive_end.py START...: prints how far a WAL archive can be replayed from each of these files, as TIME VERSION GAP.

    The input is pgBackRest's JSON listing, with one file on each line. GAP is the file after which something is missing, and VERSION is
    PostgreSQL's major version. TIME is the last commit before a gap, or else when the last file was uploaded. Each is a dash if there is none.
    """

    import ctypes
    import functools
    import os
    import re
    import subprocess
    import sys
    import tempfile
    import time
    from pathlib import Path
    from typing import NamedTuple

    SEGMENT = re.compile(r'"((\d+)-\d+\\?/.*/([0-9A-F]{24})-[0-9a-f]{40}[^"]*).*"time":(\d+)')
    HISTORY = re.compile(r"/([0-9A-F]{8})\.history")
    COMMIT = re.compile(r"desc: COMMIT (\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d)")
    # Of initdb's default size.
    SEGMENT_BYTES = 16 << 20
    SEGMENTS_PER_LOG = 256
    # How many files before a gap are searched for a commit.
    SEARCHED = 16


    class Segment(NamedTuple):
        number: int
        name: str
        path: str
        uploaded: int


    def number(name: str) -> int:
        """A new timeline continues the numbers of its parent."""
        return int(name[8:16], 16) * SEGMENTS_PER_LOG + int(name[16:], 16)


    def timeline(name: str) -> int:
        return int(name[:8], 16)


    @functools.cache
    def last_commit(segment: Segment) -> str | None:
        """Raises OSError if the file cannot be read, such as one of another major version."""
        path = f"archive/{os.environ.get('PGBACKREST_STANZA')}/{segment.path}"
        packed = subprocess.run(["pgbackrest", "repo-get", path], capture_output=True, check=False).stdout
        # pgBackRest needs this library too. The image may lack the program zstd.
        data = ctypes.create_string_buffer(SEGMENT_BYTES)
        size = ctypes.CDLL("libzstd.so.1").ZSTD_decompress(data, ctypes.c_size_t(SEGMENT_BYTES), packed, ctypes.c_size_t(len(packed)))
        if size != SEGMENT_BYTES:
            raise OSError(f"cannot read {path}")
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, segment.name)
            file.write_bytes(data.raw)
            # It fails at the end of the file, where a record continues.
            command = ["pg_waldump", "--rmgr=Transaction", str(file)]
            records = subprocess.run(command, capture_output=True, text=True, check=False, env={**os.environ, "TZ": "UTC"}).stdout
        return max((f"{day}T{clock}Z" for day, clock in COMMIT.findall(records)), default=None)


    def end_of(reached: list[Segment], has_gap: bool) -> str:
        if not reached:
            return "-"
        if has_gap:
            # Before a gap, the archiver has often lagged, so a file's upload can be hours later than its commits.
            try:
                return next(filter(None, map(last_commit, reversed(reached[-SEARCHED:]))), "-")
            except OSError:
                pass
        return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(max(segment.uploaded for segment in reached)))


    def replay(start: str, segments: list[Segment], histories: set[int]) -> tuple[str, str]:
        # PostgreSQL finds no timeline after one whose history file is missing.
        newest = timeline(start)
        while newest + 1 in histories:
            newest += 1
        last, position, has_gap = start, number(start), False
        reached: list[Segment] = []
        for segment in segments:
            if segment.name < start:
                continue
            if timeline(segment.name) > newest or segment.number > position + 1:
                has_gap = True
            else:
                reached.append(segment)
                if segment.number > position:
                    last, position = segment.name, segment.number
        return end_of(reached, has_gap), last if has_gap else "-"


    def main() -> None:
        segments: list[Segment] = []
        histories: set[int] = set()
        version = "-"
        for line in sys.stdin:
            if found := SEGMENT.search(line):
                version = found[2]
                segments.append(Segment(number(found[3]), found[3], found[1].replace("\\", ""), int(found[4])))
            elif found := HISTORY.search(line):
                histories.add(timeline(found[1]))
        segments.sort()
        for start in sys.argv[1:]:
            end, gap = replay(start, segments, histories)
            print(end, version, gap)


    main()
  backup.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154,SC3040
    # backup.sh COMMAND: backs up, tests, lists or restores one stack. It runs in the system's image, with copies of BusyBox and restic.
    #
    # system.sh replaces the functions below that its system needs. Each backup has a directory of files, which "take" fills and
    # "unpack" reads, and a ref, which names the data that is stored elsewhere.
    set -eu -o pipefail
    here=${0%/*} busybox=/opt/statefulstack/backup/shell/busybox tmp=/opt/statefulstack/backup/tmp only_joins=/opt/statefulstack/backup/tmp/only-joins
    # Where the data volume is mounted, or the restore test's scratch volume.
    volume=$tmp
    if [ ! -e "$tmp/bin/installed" ]; then
      "$busybox" mkdir -p "$tmp/bin"
      "$busybox" --install -s "$tmp/bin"
      : >"$tmp/bin/installed"
    fi
    export IMAGE_PATH="${IMAGE_PATH:-$PATH}" TMPDIR="$tmp"
    PATH=$tmp/bin:/opt/statefulstack/backup/restic:$IMAGE_PATH

    say() { echo "$*" >&2; }
    now() { date -u +%Y-%m-%dT%H:%M:%SZ; }
    bytes_of() { stat -c %s "$1"; }

    # doctor shows the last line of a failed container. A URL in a tool's message may have the signature of Azure's SAS token.
    fail() {
      say "error: $(echo "$*" | tr '\n' ' ' | sed 's/sig=[^&" ]*/sig=.../g' | cut -c1-900)"
      exit 1
    }

    # For what no retry repairs. apply stops waiting for a Job that keeps exiting with this code.
    misconfigured() { (fail "$@") || exit 78; }

    # Prints the container's memory limit in MiB; nothing if it has none.
    memory_limit() {
      { cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null || true; } |
        awk '/^[0-9]+$/ && length($1) < 15 && !found++ { print int($1 / 1048576) }'
    }

    # account_in FILE: prints the UID of the ServiceAccount that a token is for.
    account_in() {
      local claims
      claims=$(cut -d. -f2 "$1" | tr _- /+)
      while [ $((${#claims} % 4)) != 0 ]; do claims=$claims=; done
      echo "$claims" | base64 -d | sed -n 's/.*"serviceaccount":{[^}]*"uid":"\([0-9a-f-]*\)".*/\1/p'
    }

    # native COMMAND...: for the image's scripts, which expect its tools instead of BusyBox's.
    native() { env PATH="$IMAGE_PATH" "$@"; }

    # await WHAT COMMAND...: repeats the command for half an hour.
    await() {
      local what="$1" end=$(($(date +%s) + 1800)) said=''
      shift
      until "$@" >"$tmp/await.$$" 2>&1; do
        [ "$(date +%s)" -lt "$end" ] || fail "gave up waiting for $what: $(tail -n 1 "$tmp/await.$$")"
        [ -n "$said" ] || say "waiting for $what"
        said=yes
        sleep 3
      done
      rm -f "$tmp/await.$$"
    }

    # start_server COMMAND...: runs a server on restored data, in the background.
    start_server() {
      env PATH="$IMAGE_PATH" "$@" >"$staging/server.log" 2>&1 &
      server=$!
    }

    # await_server COMMAND...: until it succeeds. A large recovery takes hours, so only the server's exit ends the wait.
    await_server() {
      until "$@" >/dev/null 2>&1; do
        kill -0 "$server" 2>/dev/null ||
          fail "the server does not start on the restored data: $(server_errors <"$staging/server.log")"
        sleep 1
      done
    }

    stop_server() {
      kill -KILL "$server"
      wait "$server" 2>/dev/null || true
    }

    # ---- what a system replaces

    server_errors() { tail -n 5; }
    # Succeeds when the servers can be backed up.
    is_ready() { :; }
    # Fails unless the system can use the pod's workload identity.
    check_identity() { :; }
    # Clusters of the same name in different Kubernetes clusters must not expire each other's backups. The CA bundle outlives a
    # namespace, and the ServiceAccount outlives a change of that bundle, which on OpenShift also has the ingress certificate.
    current_history() {
      local known=''
      [ -z "$account" ] || known=$(tags_of "backup,account=$account" | sed -n '$s/.*history=\([^,]*\).*/\1/p') || exit
      if [ -n "$known" ]; then echo "$known"; else printf %s "${KUBERNETES_CA-}" | sha256sum | cut -c1-8; fi
    }
    # Fails if the image cannot read the chosen backup.
    check_version() { :; }
    # take DIRECTORY: sets $size, and perhaps $ref. It may set $more_tags, with a comma before each.
    take() { :; }
    # unpack DIRECTORY TARGET: turns the chosen backup into a member's data.
    unpack() { :; }
    # check TARGET: fails unless a server can use the data.
    check() { :; }
    test_backup() {
      unpack "$staging/backup" "$staging/data"
      check "$staging/data"
    }
    has_data() { [ -e "$data" ]; }
    install_data() { mv -T "$1" "$data"; }
    # Prints the refs of the current history that have data, and deletes that of some.
    stored_refs() { tags_of "history=$history" | tr ',' '\n' | sed -n 's/^ref=//p' | sort -u; }
    discard() { for unused_ref; do forget "history=$history,ref=$unused_ref"; done; }
    after_expiry() { :; }
    # These get the lines of backups_of. They choose the backup for a restore to the end, print the refs that must not expire, and add
    # to the list.
    choose_base() { :; }
    verified_refs() { :; }
    list_details() { :; }

    # state_of HOST: prints "empty", "data" or nothing. $server_port is open while a server runs, also without a quorum.
    state_of() {
      if printf 'GET /state HTTP/1.0\r\n\r\n' | timeout 3 nc "$1" 24680 | grep -E "^empty ${1%%.*}( |\$)" >/dev/null; then
        echo empty
      elif nc -z -w 3 "$1" "$server_port"; then
        echo data
      fi
    }

    a_peer_has_data() {
      local host
      for host in $members; do
        [ "${host%%.*}" = "$POD_NAME" ] || [ "$(state_of "$host" 2>/dev/null)" != data ] || return 0
      done
      return 1
    }

    # The data appears in one rename, so a killed restore starts over.
    restore_member() {
      # The kubelet updates the settings of a pod, but not its mounts.
      (source_settings && [ -e "$passphrase_file" ]) ||
        fail "this pod is older than .$restore_option: delete all pods of the stack, and the new ones restore the backup"
      restores_here || { join_only && return; }
      open_source
      unpack "$staging/backup" "$staging/data"
      sync
      install_data "$staging/data"
      say "the backup of $time is restored"
    }

    # The first member restores when all others have answered that they are empty, and they replicate from it. Until then, their
    # bootstrap gates keep them from starting.
    restores_here() {
      local first="${members%% *}" host unknown said=''
      [ "${first%%.*}" = "$POD_NAME" ] || return 1
      while :; do
        unknown=''
        for host in ${members#"$first"}; do
          case $(state_of "$host" 2>/dev/null) in
            data) return 1 ;;
            empty) ;;
            *) unknown="$unknown ${host%%.*}" ;;
          esac
        done
        [ -n "$unknown" ] || return 0
        [ "$unknown" = "$said" ] || say "waiting for$unknown to answer whether they have data"
        said=$unknown
        sleep 2
      done
    }

    # ---- commands

    command_backup() {
      use store
      create_or_await_catalog
      await 'the servers' is_ready
      history=$(current_history)
      local existing=''
      [ "${1-}" != first ] || existing=$(backups_of "$history")
      if [ -n "$existing" ]; then
        say 'the cluster already has a backup'
        return
      fi
      ref=$(date -u +%Y%m%d-%H%M%S)
      local files="${dump:-$tmp}/backup-$ref"
      mkdir "$files"
      more_tags=''
      take "$files"
      echo "$ref $size $more_tags" | grep -qxE '[0-9FD_-]+ [0-9]+ (,.*)?' || fail "the servers have not reported the backup's name and size"
      echo "$ref" >"$files/ref"
      # The time is rounded up, so that a backup never has data from after its time.
      sleep 1
      time=$(now)
      local tags="backup,format=$format,system=$system,time=$time,history=$history,ref=$ref,size=$size,version=$version"
      # apply names its Job so, and Kubernetes may cut the name.
      if hostname | grep -E -e '-before-c[hange-]*[a-z0-9]{5}$' >/dev/null; then tags=$tags,until=$(end_of_hold); fi
      hold_older_version
      upload "$files" "$system" "$tags${account:+,account=$account}$more_tags"
      rm -r "$files"
      say "the backup of $time is complete: $size bytes"
    }

    # fetch_backup [FILE]: leaves the chosen backup's files, or only one, in $staging/backup.
    # shellcheck disable=SC2120
    fetch_backup() {
      staging=$volume/restoring
      rm -rf "$staging"
      mkdir -p "$staging"
      download "backup,history=$history,ref=$ref" "$staging/backup" "$@"
    }

    choose_source() {
      local all
      use source
      open_catalog
      choose "$wanted_time" "$wanted_history"
      if [ -z "$wanted_time" ]; then
        all=$(backups_of "$history")
        choose_base "$all"
      fi
      check_version
    }

    # shellcheck disable=SC2120
    open_source() {
      choose_source
      say "restoring the backup of $time from $location"
      [ "${last_test%@*}" != failed ] || say "warning: this backup failed its restore test at ${last_test#*@}"
      fetch_backup "$@"
    }

    command_test() {
      use store
      open_catalog
      await 'the servers' is_ready
      history=$(current_history)
      choose '' "$history"
      check_version
      say "testing the backup of $time"
      # Not "if": the shell would ignore errors in all functions below it.
      set +e
      (
        set -e
        fetch_backup
        test_backup
      ) 2>&1 | tee "$tmp/test.log" >&2
      local status=$?
      set -e
      rm -rf "$volume/restoring"
      if [ "$status" != 0 ]; then
        mark "$ref" "test=failed@$(now)"
        fail "the backup of $time failed its restore test: $(tail -n 1 "$tmp/test.log" | sed 's/^error: //')"
      fi
      mark "$ref" "test=passed@$(now)"
      say "the backup of $time passed its restore test"
      expire
    }

    list_catalog() {
      local all=''
      echo "location $location $restore_option"
      [ -z "$has_catalog" ] || all=$(backups_of '')
      [ -n "$all" ] || return 0
      echo "$all" | sed 's/^/backup /'
      list_details "$all"
    }

    command_list() {
      use store
      open_catalog optional
      list_catalog
    }

    # Lists the source of the restore, and names the backup that it would start from. It changes nothing.
    command_preview() {
      choose_source
      echo "chosen $time $history"
      list_catalog
    }

    # The others may lose their data before this member has copied it. The file then keeps its bootstrap gate from starting a new cluster.
    join_only() {
      : >"$only_joins"
      say 'this member gets its data from the others: nothing is restored'
    }

    # Fails unless the store is known to have no backup of this stack. The kubelet repeats the check, with the current settings.
    check_no_backups() {
      local all=''
      say 'this volume is empty, and no other member answers with data: looking for backups'
      (store_settings && [ -e "$passphrase_file" ] && [ -e "${key_file:-/}" ] && [ -e "$ca_file" ] ||
        fail "the Secret $secret or the store's CA lacks a key: run statefulstack requirements") || exit
      use store
      open_catalog optional
      [ -z "$has_catalog" ] || all=$(backups_of '')
      [ -z "$all" ] || fail "this stack would start empty, but $location has its backups, up to $(echo "$all" | sed -n '$s/ .*//p')." \
        "If a member with data is down, start it. Otherwise, add the .$restore_option call that statefulstack backups prints," \
        'or .startsEmpty() to start without that data'
    }

    # Runs before each start of a member. One that has data never asks the store.
    command_restore() {
      rm -f "$only_joins"
      if has_data; then
        say 'this member has data: nothing is restored'
      elif [ -n "$has_source" ]; then
        restore_member
      elif [ -n "$starts_empty" ]; then
        say 'this stack may start empty'
      elif a_peer_has_data; then
        join_only
      else
        check_no_backups
      fi
      rm -rf "$volume/restoring"
    }

    . "$here/catalog.sh"
    . "$here/expiry.sh"
    . "$here/progress.sh"
    . "$here/agent.sh"
    . "$here/settings.sh"
    . "$here/system.sh"
    account=''
    [ ! -e /etc/statefulstack/account/token ] || account=$(account_in /etc/statefulstack/account/token)
    # The first process of a container gets no signal that it does not handle, and a shell handles none while a command runs.
    trap 'exit 143' TERM INT
    case $1 in backup | test) report_progress & ;; esac
    name=command_$1
    shift
    "$name" "$@" &
    wait $!
  catalog.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # The catalog is a restic repository. Each complete backup is a snapshot with the tag "backup", whose other tags describe it.
    # Exit codes: restic/restic doc/075_scripting.rst.
    format=1

    # use store|source: selects where this stack backs up to, or what it restores from. The file of each kind of store defines:
    #   connect_restic      sets $repositories, the URL that has restic's repositories, and exports the credentials
    #   connect_pgbackrest  exports pgBackRest's options for this kind
    #   check_bucket        fails if "init" could create a missing bucket
    #   $no_bucket_error and $denied_error, which match restic's messages, $no_bucket_fix, and optionally $identity_hint
    use() {
      "$1_settings"
      used=$1 location=$root$bucket/$path identity_hint=''
      . "$here/$kind.sh"
      [ -n "$key_file" ] || check_identity
      connect_restic
      export RESTIC_REPOSITORY="$repositories/catalog" RESTIC_PASSWORD_FILE="$passphrase_file" RESTIC_CACERT="$ca_file"
    }

    # A cache could outgrow its volume, and the kubelet would then evict the server.
    # restic starts a worker with its own buffers for each core of the Kubernetes node.
    catalog() { bounded 0 env GOGC=30 GOMAXPROCS=2 restic --no-cache --quiet "$@"; }

    # A killed run leaves its lock, which "unlock" removes once it is 30 minutes old.
    locked() {
      local status
      while :; do
        status=0
        catalog --retry-lock=30s "$@" 2>"$tmp/restic.$$" || status=$?
        [ "$status" = 11 ] || break
        say 'waiting for the lock of the catalog'
        catalog unlock 2>"$tmp/restic.$$" || fail "cannot unlock $location: $(tail -n 1 "$tmp/restic.$$")"
      done
      [ "$status" = 0 ] || check_memory "$tmp/restic.$$"
      [ "$status" = 0 ] || fail "restic $1 failed in $location: $(tail -n 3 "$tmp/restic.$$")"
    }

    # explain MESSAGE: fails with the cause of restic's error.
    explain() {
      if echo "$1" | grep -E "$no_bucket_error" >/dev/null; then
        misconfigured "$no_bucket_fix"
      elif echo "$1" | grep -F x509: >/dev/null; then
        misconfigured "the certificate of $endpoint is not trusted: name its CA with .ca(secret, key). $(echo "$1" | head -n 1)"
      elif echo "$1" | grep -E "$denied_error" >/dev/null; then
        [ -n "$key_file" ] || misconfigured "$endpoint denies access to $location: check the permissions of the workload identity$identity_hint"
        misconfigured "$endpoint denies access to $location: check the keys in the Secret $secret, and their permissions"
      fi
      fail "cannot reach $location at $endpoint: $(echo "${1:-no answer in 45 seconds}" | head -n 1)"
    }

    # open_catalog [create|optional]
    open_catalog() {
      local status=0 said
      has_catalog=yes
      # Without a region, restic asks S3 for the bucket's, and so learns whether it exists: "init" would create a misspelt one.
      said=$(env -u AWS_DEFAULT_REGION GOMAXPROCS=2 timeout 45 restic --no-cache --no-lock cat config 2>&1 >/dev/null) || status=$?
      case $status in
        0) ;;
        10)
          ! echo "$said" | grep -E "$no_bucket_error" >/dev/null || explain "$said"
          check_bucket
          case ${1-} in
            create) said=$(catalog init 2>&1) || explain "$said" ;;
            optional) has_catalog='' ;;
            *) fail "there is no backup in $location: check the URL, the namespace and the name" ;;
          esac
          ;;
        12) misconfigured "the passphrase in the Secret $secret does not decrypt $location: put in the one that these backups were taken with" ;;
        *) explain "$said" ;;
      esac
    }

    # Opens the stack's catalog for a backup. "restic init" takes no lock, and two at once can leave a repository that never opens. So
    # only the first backup's Job creates the catalog, and the other Jobs wait for it. Each change of the store has its own such Job,
    # but all of them read this ConfigMap.
    create_or_await_catalog() {
      if [ -n "${CREATES_CATALOG-}" ]; then
        [ "$CREATES_CATALOG" = "$store_digest" ] || fail 'this Job is for other settings of the store: apply all manifests'
        open_catalog create
        return
      fi
      local end=$(($(date +%s) + 600)) is_waiting=''
      while open_catalog optional; [ -z "$has_catalog" ]; do
        [ "$(date +%s)" -lt "$end" ] ||
          fail "$location has no catalog, which only the stack's first-backup Job creates: delete that Job, and apply the manifests again"
        [ -n "$is_waiting" ] || say 'waiting for the first-backup Job to create the catalog'
        is_waiting=yes
        sleep 5
      done
    }

    # upload DIRECTORY HOST TAGS. restic compares with the last snapshot of the same host.
    upload() { (cd "$1" && locked backup --host "$2" --group-by host --ignore-ctime --tag "$3" .); }

    # download TAGS DIRECTORY [FILE]. restic verifies the checksum of all that it reads.
    download() {
      catalog --no-lock restore latest --tag "$1" --target "$2" --exclude-xattr '*' ${3:+--include "/$3"} >/dev/null 2>"$tmp/restic.$$" ||
        fail "cannot read the backup from $location: $(head -n 2 "$tmp/restic.$$")"
    }

    forget() { locked forget --tag "$1" --unsafe-allow-remove-all >/dev/null; }

    # tags_of TAGS: a line for each snapshot that has them, with all its tags.
    tags_of() {
      local json
      json=$(catalog --no-lock snapshots --json --tag "$1" 2>"$tmp/snapshots.$$") || fail "cannot list $location: $(tail -n 1 "$tmp/snapshots.$$")"
      # restic only warns about a snapshot that it cannot read, and its data would then look unused.
      ! grep -E 'Ignoring|could not load' "$tmp/snapshots.$$" >"$tmp/unread.$$" ||
        fail "a backup in $location cannot be read, so run restic check: $(head -n 1 "$tmp/unread.$$")"
      echo "$json" | { grep -o '"tags":\[[^]]*' || true; } | sed 's/^"tags":\[//; s/"//g'
    }

    # backups_of HISTORY: prints TIME HISTORY REF SIZE TEST KEPT SYSTEM FORMAT UNTIL VERSION ORIGIN DAMAGE SAMPLE, the oldest first. An
    # empty history means all.
    backups_of() {
      tags_of "backup${1:+,history=$1}" | awk -F, '{
          split("", tag); tag["test"] = "none"; tag["kept"] = "no"; tag["until"] = "-"; tag["version"] = "-"; tag["origin"] = "-"
          tag["damage"] = "-"; tag["sample"] = "-"
          for (i = 1; i <= NF; i++) { at = index($i, "="); tag[substr($i, 1, at - 1)] = substr($i, at + 1) }
          if (!seen[tag["history"], tag["ref"]]++)
            print tag["time"], tag["history"], tag["ref"], tag["size"], tag["test"], tag["kept"], tag["system"], tag["format"],
              tag["until"], tag["version"], tag["origin"], tag["damage"], tag["sample"]
        }' | sort
    }

    # mark REF KEY=VALUE: replaces a tag of a backup.
    mark() {
      local filter="backup,history=$history,ref=$1" others
      others=$(tags_of "$filter" | sed -n 1p | tr ',' '\n' | grep -v "^${2%%=*}=" | tr '\n' ',')
      locked tag --tag "$filter" --set "$others$2" >/dev/null
    }

    # choose TIME HISTORY: sets $time, $history, $ref, $last_test and $its_format to the newest backup up to that time. Both may be empty.
    choose() {
      local all chosen rivals its_system limit="${1:-9999}"
      # A later backup would change the choice, and members could restore different ones.
      [ -z "$1" ] || [ "$(printf '%s\n' "$1" "$(now)" | sort | sed -n 1p)" = "$1" ] || fail "$1 is in the future; the time is in UTC"
      all=$(backups_of "$2")
      [ -n "$all" ] || fail "there is no backup${2:+ of the history $2} in $location: run statefulstack backups"
      chosen=$(echo "$all" | awk -v limit="$limit" '$1 "" <= limit ""' | tail -n 1)
      [ -n "$chosen" ] || fail "$location has no backup from before $1; the oldest is of ${all%% *}"
      read -r time history ref _ last_test _ its_system its_format _ <<END
    $chosen
    END
      [ "$its_system" = "$system" ] || fail "$location has backups of $its_system, and this is $system"
      [ "$its_format" -le "$format" ] || fail "the backup of $time has the format $its_format: upgrade statefulstack"
      # Two clusters wrote here in the same period.
      rivals=$(echo "$all" | awk -v limit="$limit" -v own="$history" '
        { if (!($2 in first)) first[$2] = $1; last[$2] = $1 }
        END { for (name in first) if (name "" != own "" && first[name] "" <= limit "" && last[name] > first[own]) printf " %s", name }')
      [ -z "$rivals" ] || fail "several clusters have backups of that time in $location: add .history(name) with one of $history$rivals"
    }
  expiry.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # Which backups stay, and the deletion of the others.

    days_from_now() { date -u -d "@$(($(date +%s) + $1 * 24 * 3600))" +%Y-%m-%dT%H:%M:%SZ; }

    # A backup from before a risky change does not expire until then.
    end_of_hold() { days_from_now 14; }

    # Holds the last backup of another version of the servers, or of an unknown one: Argo CD and Flux take none before an upgrade.
    hold_older_version() {
      local last
      last=$(backups_of "$history" | awk -v version="$version" '{ ref = $3; differs = $10 "" != version "" } END { if (differs) print ref }')
      [ -z "$last" ] || mark "$last" "until=$(end_of_hold)"
    }

    # Runs after $ref has passed its test, and deletes only older backups. The last backup before the data halved stays for good, so
    # that a cluster which lost its data cannot push out the backups that have it. A time within $keep_days needs the backup before it.
    expire() {
      local all action old verified
      all=$(backups_of "$history")
      verified=$(verified_refs "$all" | xargs)
      echo "$all" | awk -v keep="$keep" -v since="$(days_from_now "-$keep_days")" -v tested="$time" -v now="$(now)" -v verified=" $verified " '
        { time[NR] = $1; ref[NR] = $3; size[NR] = $4; kept[NR] = $6; held[NR] = ($9 != "-" && $9 > now) || index(verified, " " $3 " ") }
        END {
          for (i = 1; i <= NR - keep; i++) {
            if (time[i] >= tested || kept[i] != "no" || time[i + 1] > since) continue
            if (size[i + 1] * 2 < size[i] + 0) print "keep", ref[i], time[i]
            else if (!held[i]) print "expire", ref[i], time[i]
          }
        }' >"$tmp/expiry"
      while read -r action old at; do
        if [ "$action" = keep ]; then
          say "the data has halved after the backup of $at, which therefore never expires"
          mark "$old" kept=yes
        else
          say "the backup of $at expires"
          forget "backup,history=$history,ref=$old"
        fi </dev/null
      done <"$tmp/expiry"
      delete_unused
    }

    # This also removes what unfinished backups have left. The ref BASE_NAME is a differential backup, which needs the data of BASE.
    delete_unused() {
      local needed unused
      needed=$(backups_of "$history" | cut -d' ' -f3 | sed 'p; s/_.*//')
      echo "$needed" | grep -xF "$ref" >/dev/null || fail 'the tested backup is not in the catalog, so no data is deleted'
      unused=$(stored_refs)
      unused=$(echo "$unused" | awk -v tested="$ref" '$1 "" < tested ""' | { grep -vxF "$needed" || true; } | sort -r)
      # shellcheck disable=SC2086
      [ -z "$unused" ] || discard $unused
      after_expiry
      locked prune >/dev/null
    }
  member_state.py: |
    """member_state.py URL POD CA: prints whether a member is "empty" or has "data". It fails if Patroni does not answer."""

    import json
    import ssl
    import sys
    from urllib.request import HTTPSHandler, ProxyHandler, build_opener

    url, pod, ca = sys.argv[1:]
    context = ssl.create_default_context(cafile=ca if url.startswith("https:") else None)
    # From Python 3.13 on, the default rejects a CA without a key usage, which is what "openssl req -x509" makes.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    with build_opener(ProxyHandler({}), HTTPSHandler(context=context)).open(url, timeout=3) as answer:
        status = json.load(answer)
    # A stale DNS record may lead to another pod.
    if status["patroni"]["name"] == pod:
        print("empty" if status.get("role") == "uninitialized" and not status.get("database_system_identifier") else "data")
  progress.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # A Job logs how much it has copied. The commands show the last such line, and wait for as long as it changes.

    sum() { awk '{ total += $1 } END { printf "%.0f\n", total }'; }

    # Prints the bytes that the running restic and pgBackRest processes of this container have read.
    read_by_tools() {
      local pid
      for pid in $(pidof restic pgbackrest); do sed -n 's/^rchar: //p' "/proc/$pid/io" 2>/dev/null || true; done | sum
    }

    # note_progress NAME BYTES: for what a member copies.
    note_progress() { echo "$2" >"$tmp/copied.new.$1" && mv "$tmp/copied.new.$1" "$tmp/copied-$1"; }

    report_progress() {
      local copied dumped line said=''
      set +e
      while sleep 5 && kill -0 $$ 2>/dev/null; do
        copied=$(($({ read_by_tools && cat "$tmp"/copied-* 2>/dev/null; } | sum) >> 20))
        dumped=$(($(du -sk "${dump:-$tmp}"/backup-* 2>/dev/null | sum) >> 10))
        if [ "$copied" -gt 0 ]; then line="$copied MiB copied"; elif [ "$dumped" -gt 0 ]; then line="$dumped MiB dumped"; else continue; fi
        [ "$line" = "$said" ] || say "progress: $line"
        said=$line
      done
    }
  s3.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # Amazon S3, and the stores that have its API. catalog.sh describes what a store defines.
    no_bucket_error='bucket does not exist' denied_error='Access Denied|[Aa]ccess [Kk]ey|signature'
    no_bucket_fix="there is no bucket $bucket at $endpoint: create it, or correct the URL of Backup.toS3"

    is_amazon() { echo "$endpoint" | grep -E '\.amazonaws\.com(\.cn)?(:[0-9]+)?$' >/dev/null; }

    connect_restic() {
      repositories=s3:$endpoint/$bucket/$path
      export AWS_DEFAULT_REGION="$region"
      if [ -n "$key_file" ]; then
        AWS_ACCESS_KEY_ID=$(cat "$key_file")
        AWS_SECRET_ACCESS_KEY=$(cat "$secret_key_file")
        export AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
      else
        unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
        # Without one, the clients would take the role of the Kubernetes node.
        [ -n "${AWS_WEB_IDENTITY_TOKEN_FILE-}${AWS_CONTAINER_CREDENTIALS_FULL_URI-}" ] ||
          fail 'the pod has no workload identity: bind a role to the ServiceAccount of .serviceAccount(name), and restart the pod'
        # It selects the regional STS endpoint. Opt-in regions reject the tokens of the global one.
        ! is_amazon || export AWS_REGION="${AWS_REGION:-$region}"
      fi
    }

    connect_pgbackrest() {
      export PGBACKREST_REPO1_S3_ENDPOINT="${endpoint#https://}" PGBACKREST_REPO1_S3_BUCKET="$bucket"
      export PGBACKREST_REPO1_S3_REGION="$region" PGBACKREST_REPO1_S3_URI_STYLE="$uri_style"
      if [ -n "$key_file" ]; then
        export PGBACKREST_REPO1_S3_KEY="$AWS_ACCESS_KEY_ID" PGBACKREST_REPO1_S3_KEY_SECRET="$AWS_SECRET_ACCESS_KEY"
      elif [ -n "${AWS_WEB_IDENTITY_TOKEN_FILE-}" ]; then
        export PGBACKREST_REPO1_S3_KEY_TYPE=web-id
        # The option is new in 2.59.
        if [ -n "${AWS_REGION-}" ] && pgbackrest help backup repo-s3-sts-host >/dev/null 2>&1; then
          export PGBACKREST_REPO1_S3_STS_HOST="sts.$AWS_REGION.amazonaws.com"
          [ "${AWS_REGION#cn-}" = "$AWS_REGION" ] || PGBACKREST_REPO1_S3_STS_HOST=$PGBACKREST_REPO1_S3_STS_HOST.cn
        fi
      else
        export PGBACKREST_REPO1_S3_KEY_TYPE=pod-id
      fi
    }

    # restic reads the region from Amazon's host names, and then takes a missing bucket for a missing catalog. A request without a
    # signature tells them apart: a private bucket denies it. restic's REST backend sends one, and verifies the certificate.
    check_bucket() {
      local status=0 said url="$endpoint/$bucket"
      is_amazon || return 0
      [ "$uri_style" = path ] || url=${endpoint%%//*}//$bucket.${endpoint#*//}
      said=$(RESTIC_REPOSITORY="rest:$url/$path/catalog/" timeout 45 restic --no-cache --no-lock cat config 2>&1 >/dev/null) || status=$?
      case $status:$said in
        10:*) misconfigured "$no_bucket_fix" ;;
        *'HTTP response (4'*) ;;
        *) fail "cannot tell whether the bucket $bucket exists, because $url does not answer: $(echo "$said" | head -n 1)" ;;
      esac
    }
  system.sh: |
    # shellcheck shell=dash disable=SC2034,SC2154
    # pgBackRest stores the backups and the WAL. Each history is a stanza: the system identifier, or the name that a restore has
    # written into the data directory. So a restored copy never archives into the stanza of its source.
    volume=/home/postgres/pgdata data=/home/postgres/pgdata/data spool=$tmp/spool
    processes=${PGBACKREST_PROCESS_MAX:-$processes}
    # pgBackRest's session is idle while it copies the files.
    PGOPTIONS=$(postgres --describe-config | awk '$1 ~ /^(statement|lock|transaction|idle_.*session)_timeout$/ { printf "-c %s=0 ", $1 }')
    export PGUSER=postgres PGOPTIONS

    configure_backrest() {
      # The default image sets the first two for its own use.
      export PGBACKREST_STANZA="$history" PGBACKREST_CONFIG=/dev/null
      export PGBACKREST_LOG_LEVEL_FILE=off PGBACKREST_LOCK_PATH="$tmp/pgbackrest" PGBACKREST_IO_TIMEOUT=30
      # A restore clears this directory, and only the image's own user may open the default one.
      export PGBACKREST_SPOOL_PATH="$spool"
      export PGBACKREST_REPO1_TYPE="$kind" PGBACKREST_REPO1_STORAGE_CA_FILE="$ca_file"
      export PGBACKREST_REPO1_PATH="/$path/pgbackrest" PGBACKREST_REPO1_CIPHER_TYPE=aes-256-cbc PGBACKREST_REPO1_CIPHER_PASS
      PGBACKREST_REPO1_CIPHER_PASS=$(cat "$passphrase_file")
      connect_pgbackrest
    }

    # The main process grows with the number of files. Its workers do not.
    backrest() {
      configure_backrest
      bounded $((processes * 48)) pgbackrest "$@"
    }

    # fail_with LOG: makes pgBackRest's error the last line.
    fail_with() {
      check_memory "$1"
      fail "pgBackRest: $(sed -n '/ERROR/,$p' "$1" | head -n 2)"
    }

    checked() {
      backrest "$@" >"$tmp/pgbackrest.$$" 2>&1 || fail_with "$tmp/pgbackrest.$$"
      rm "$tmp/pgbackrest.$$"
    }

    # despite_checksums COMMAND: prints the option that it needs from 2.60 on. Source: pgBackRest's release notes.
    # Even the help fails without the configuration file that the image names.
    despite_checksums() { ! PGBACKREST_CONFIG=/dev/null pgbackrest help "$1" checksum-page-error >/dev/null 2>&1 || echo --no-checksum-page-error; }

    # damaged_files REF: prints the files in which that backup has found invalid page checksums.
    damaged_files() { backrest info --set="$1" | sed -n 's/^ *error list: //p' | cut -c1-200; }

    sql() { psql -XAtq -h /var/run/postgresql -v ON_ERROR_STOP=1 -c 'SET synchronous_commit = local' -c "$1" postgres; }
    control() { LC_ALL=C pg_controldata "$1" | sed -n "s/^$2: *//p"; }
    own_history() { cat "$data/backup-history" 2>/dev/null || control "$data" 'Database system identifier'; }
    is_primary() { [ "$(sql 'SELECT pg_is_in_recovery()' 2>/dev/null)" = f ]; }

    create_stanza() {
      local marker
      marker=$tmp/stanza-$(echo "$endpoint $location $history" | sha256sum | cut -c1-16)
      [ ! -e "$marker" ] || return 0
      checked --pg1-path="$data" --pg1-socket-path=/var/run/postgresql stanza-create
      : >"$marker"
    }

    . "$here/archive.sh"

    # ---- in the agent

    agent_history() { ! is_primary || own_history; }

    # A differential backup has the changes since the last full one. After a failed restore test, that one may be damaged.
    backup_type() {
      local base failed
      base=$(stored_refs | sed -n '/F$/p' | tail -n 1)
      failed=$(backups_of "$history" | awk -v base="$base" '$5 ~ /^failed/ && index($3, base) == 1')
      # A label begins with its time. The margin of half a day keeps daily backups from drifting to an eighth day.
      if [ -z "$failed" ] && is_at_most "$(date -d "@$(($(date +%s) - 156 * 3600))" +%Y%m%d-%H%M%S)" "$base"; then echo diff; else echo full; fi
    }

    # Prints the ref, the size, and more tags.
    agent_backup() {
      local type=full damaged tags=''
      exec 9>"$tmp/backup.lock"
      flock 9
      use store
      history=$(own_history)
      create_stanza
      [ -z "$is_differential" ] || type=$(backup_type)
      checked --pg1-path="$data" --pg1-socket-path=/var/run/postgresql --type="$type" --start-fast --compress-type=zst --repo1-bundle \
        ${is_differential:+--repo1-block} --process-max="$processes" --no-expire-auto --repo1-retention-full=9999999 \
        --archive-timeout=3600 backup
      ref=$(stored_refs | tail -n 1)
      damaged=$(damaged_files "$ref")
      [ -z "$damaged" ] || tags=,damage=checksums,test=failed@$(now)
      [ ! -e "$data/backup-origin" ] || tags=$tags,origin=$(cat "$data/backup-origin")
      echo "$ref $(sql 'SELECT sum(pg_database_size(oid)) FROM pg_database') $tags"
    }

    # ---- in the Jobs

    is_ready() {
      for primary in $members; do
        primary_history=$(ask "$primary" history) && [ -n "$primary_history" ] && return
      done
      echo 'no member is the primary'
      return 1
    }

    current_history() { echo "$primary_history"; }

    take() {
      local answer
      answer=$(ask "$primary" backup)
      read -r ref size more_tags <<END
    $answer
    END
      case $more_tags in *damage=*) say "warning: the backup has found page checksum errors in ${primary%%.*}" ;; esac
    }

    stored_refs() { backrest info | sed -nE 's/^ *(full|diff) backup: //p'; }

    # A later backup has passed its test, so errors in an older one need not stop the expiry.
    # shellcheck disable=SC2046
    expire_with() { checked $(despite_checksums expire) --repo1-retention-full=9999999 "$@" expire; }
    discard() { for unused_ref; do expire_with --set="$unused_ref"; done; }

    # A backup that never expires keeps only the WAL that makes it consistent.
    after_expiry() {
      local newest oldest
      oldest=$(backups_of "$history" | awk '$6 == "no" && !found++ { print $3 }')
      newest=$(stored_refs | awk -v oldest="$oldest" '$1 "" >= oldest ""' | wc -l)
      # This type counts the full backups too.
      expire_with --repo1-retention-archive-type=diff --repo1-retention-archive="$newest"
    }

    # ---- restore

    # choose_base BACKUPS: sets $time, $ref and $last_test for a restore of $history to its end. Any backup without a later gap leads to
    # the same data, so one that has failed its test is skipped if possible.
    choose_base() {
      local base usable end
      base=$(echo "$1" | awk -v history="$history" '$2 "" == history ""' | tail -n 1)
      usable=$(echo "$1" | awk -v history="$history" '$2 "" == history "" && $5 !~ /^failed/' | tail -n 1)
      if [ "${usable:-$base}" != "$base" ] && end=$(archive_end "$(echo "$usable" | cut -d' ' -f3)") && [ "${end##* }" = - ]; then
        base=$usable
      fi
      read -r time _ ref _ last_test _ <<END
    $base
    END
    }

    # An archive that cannot be read gets no line, and so hides no other history.
    list_details() {
      local end
      for history in $(echo "$1" | cut -d' ' -f2 | sort -u); do
        choose_base "$1"
        if end=$(archive_end "$ref"); then echo "archive $history $time $end"; fi
        list_gaps "$1" || true
      done
    }

    # Otherwise the restore test would mark a good backup as failed.
    check_version() {
      local was is
      was=$(backrest info --set="$ref" | sed -n 's#.*wal archive min/max (\([0-9]*\)).*#\1#p') || was=''
      is=$(postgres --version | sed -E 's/^[^0-9]*([0-9]+).*/\1/')
      [ "${was:-$is}" = "$is" ] || fail "the backup of $time is of PostgreSQL $was, and the image has $is: set .image to a tag of $was"
    }

    server_errors() { grep -E 'FATAL|PANIC|ERROR' | grep -v 'the database system is' | tail -n 3 || true; }

    # recover store|source TARGET OPTION...: leaves a server running on the recovered data. It has none of the source's settings, which
    # name its archive and its certificates, and runs no background workers, which could reach other servers.
    recover() {
      local store="$1" target="$2" damaged ignore='' memory
      shift 2
      damaged=$(damaged_files "$ref")
      if [ -n "$damaged" ]; then
        [ "$store" = source ] ||
          fail "the backup has page checksum errors in $damaged. The member that it was taken from is damaged: rebuild that with statefulstack replace"
        [ -n "${ignores_checksums-}" ] ||
          fail "the backup of $time has page checksum errors in $damaged: restore an earlier one, or add .ignoreChecksumErrors() to the source"
        say "warning: restoring despite page checksum errors in $damaged"
        ignore=yes
      fi
      memory=$(memory_limit)
      mkdir "$target"
      chmod 700 "$target"
      checked --pg1-path="$target" --set="$ref" --process-max="$processes" ${ignore:+$(despite_checksums restore)} "$@" \
        --recovery-option="restore_command=$busybox sh $0 fetch $store $history %f %p" restore
      echo 'local all all trust' >"$staging/hba"
      sed -E '/^(restore_command|recovery_target|# Recovery settings)/d' "$target/postgresql.auto.conf" >"$staging/auto.conf"
      start_server postgres -D "$target" -c config_file="$here/recovery.conf" -c hba_file="$staging/hba" -c ident_file=/dev/null \
        -c listen_addresses= -c unix_socket_directories="$tmp" -c port=5432 -c ssl=off -c archive_mode=off -c hot_standby=off \
        -c shared_buffers="$((${memory:-256} / 8))MB" ${ignore:+-c ignore_checksum_failure=on} \
        -c huge_pages=off -c max_worker_processes=0 -c max_logical_replication_workers=0 -c autovacuum=off \
        -c synchronous_standby_names= -c logging_collector=off -c wal_level="$(control "$target" 'wal_level setting')" \
        -c max_replication_slots=1000 -c max_prepared_transactions="$(control "$target" 'max_prepared_xacts setting')" \
        -c max_locks_per_transaction="$(control "$target" 'max_locks_per_xact setting')" \
        -c track_commit_timestamp="$(control "$target" 'track_commit_timestamp setting')"
      await_server pg_isready -q -h "$tmp" -p 5432
      pkill -KILL -f archive-get: || true
      grep -E 'recovery stopping|last completed transaction' "$staging/server.log" >&2 || true
    }

    # Removes the source's passwords before any client can connect. The primary and the reconcile Job set those of this stack.
    disable_logins() {
      PGOPTIONS="$PGOPTIONS -c default_transaction_read_only=off -c role=none -c search_path=pg_catalog" \
        psql -Xq -h "$tmp" -p 5432 -v ON_ERROR_STOP=1 postgres >"$tmp/log" 2>&1 <<'END' || fail "cannot disable the source's logins: $(cat "$tmp/log")"
    SELECT format('ALTER ROLE %I PASSWORD NULL', rolname) FROM pg_roles WHERE rolname IN ('postgres', 'standby') \gexec
    SELECT format('ALTER ROLE %I NOLOGIN PASSWORD NULL', rolname) FROM pg_roles
      WHERE rolcanlogin AND shobj_description(oid, 'pg_authid') = 'managed by statefulstack' \gexec
    END
    }

    unpack() {
      local end="$wanted_time"
      if [ -z "$wanted_time" ]; then
        # PostgreSQL would take a gap for the end of the archive.
        end=$(archive_end "$ref")
        [ "${end##* }" = - ] ||
          fail "the WAL archive has a gap after ${end##* }, so its end cannot be reached: restore .at(time), as statefulstack backups prints it"
        recover source "$2"
      elif [ "$wanted_time" = "$time" ]; then
        recover source "$2" --type=immediate --target-action=promote
      else
        recover source "$2" --type=time --target="$(echo "$wanted_time" | sed 's/T/ /; s/Z/+00/')" --target-action=promote
      fi
      disable_logins
      kill -INT "$server"
      wait "$server"
      cp "$staging/auto.conf" "$2/postgresql.auto.conf"
      rm -f "$2/patroni.dynamic.json"
      echo "$(date -u +%Y%m%d%H%M%S)-$(cut -c1-8 /proc/sys/kernel/random/uuid)" >"$2/backup-history"
      echo "$history@${end%% *}" >"$2/backup-origin"
    }

    test_backup() {
      local point
      point=statefulstack-test-$(date +%s)
      ask "$primary" mark "$point" >/dev/null
      recover store "$staging/data" --type=name --target="$point" --target-action=promote
      pg_amcheck -h "$tmp" -p 5432 --jobs="$processes" --all --install-missing --heapallindexed >"$tmp/log" 2>&1 ||
        fail "pg_amcheck has found damage: $(head -n 2 "$tmp/log")"
      kill -QUIT "$server"
      wait "$server" || true
    }

    has_data() { [ -n "$(ls -A "$data" 2>/dev/null)" ]; }
    state_of() { python3 "$here/member_state.py" "http://$1:8008/patroni" "${1%%.*}" /etc/statefulstack/members-tls/ca.crt; }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-backup-e3b0c44298
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: shop-backup
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production
data:
  recovery.conf: |
    shared_preload_libraries = ''
  settings.sh: |
    archivers='4'
    processes='1'
    system='postgresql'
    restore_option='restoredFrom'
    members='shop-0.shop-headless.production.svc.cluster.local shop-1.shop-headless.production.svc.cluster.local shop-2.shop-headless.production.svc.cluster.local'
    dump=''
    has_source='yes'
    agent_key_file='/etc/statefulstack/backup-store/passphrase/passphrase'
    keep='14'
    keep_days='0'
    is_differential=''
    test_seconds='14400'
    version='18.7'
    starts_empty=''
    store_digest='29fe8061c98b'
    store_settings() {
      kind='s3'
      endpoint='https://s3.example.com'
      root='s3://'
      bucket='backups'
      path='eu1/production/shop'
      secret='s3-keys'
      passphrase_file='/etc/statefulstack/backup-store/passphrase/passphrase'
      ca_file='/etc/statefulstack/backup-store/ca/ca.crt'
      key_file='/etc/statefulstack/backup-store/access-key-id/access-key-id'
      secret_key_file='/etc/statefulstack/backup-store/secret-access-key/secret-access-key'
      region='us-east-1'
      uri_style='path'
    }
    wanted_time='2026-12-26T07:44:13Z'
    wanted_history=''
    source_settings() {
      kind='s3'
      endpoint='https://s3.example.com'
      root='s3://'
      bucket='backups'
      path='eu1/production/old'
      secret='s3-keys'
      passphrase_file='/etc/statefulstack/restore-source/passphrase/passphrase'
      ca_file='/etc/statefulstack/restore-source/ca/ca.crt'
      key_file='/etc/statefulstack/restore-source/access-key-id/access-key-id'
      secret_key_file='/etc/statefulstack/restore-source/secret-access-key/secret-access-key'
      region='us-east-1'
      uri_style='path'
    }
---
apiVersion: v1
kind: Service
metadata:
  name: shop-headless
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: shop-patroni
  annotations:
    statefulstack.dev/calls: |
      format=1
      .backup(Backup.toS3("s3://backups/eu1", "s3-keys"))
      .backup(...ca("s3-ca", "ca.crt"))
      .backup(...endpoint("https://s3.example.com"))
      .restoredFrom(Backup.toS3("s3://backups/eu1", "s3-keys").of("production", "old"))
      .restoredFrom(...at("2026-12-26T07:44:13Z"))
      .restoredFrom(...ca("s3-ca", "ca.crt"))
      .restoredFrom(...endpoint("https://s3.example.com"))
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production name=shop-headless
spec:
  selector:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: shop-patroni
  ports:
  - name: postgresql
    protocol: TCP
    port: 5432
    targetPort: 5432
    appProtocol: tcp
  - name: patroni
    protocol: TCP
    port: 8008
    targetPort: 8008
    appProtocol: tcp
  - name: backup-agent
    protocol: TCP
    port: 24681
    targetPort: 24681
    appProtocol: http
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: shop
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: shop-patroni
    statefulstack.dev/state: primary
  annotations:
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production name=shop
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: shop-patroni
    statefulstack.dev/state: primary
  ports:
  - name: postgresql
    protocol: TCP
    port: 5432
    targetPort: 5432
    appProtocol: tcp
  publishNotReadyAddresses: true
---
apiVersion: v1
kind: Service
metadata:
  name: shop-read
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: shop-patroni
    statefulstack.dev/state: replica
  annotations:
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production name=shop-read
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: shop-patroni
    statefulstack.dev/state: replica
  ports:
  - name: postgresql
    protocol: TCP
    port: 5432
    targetPort: 5432
    appProtocol: tcp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: pg18.7-ts2.32.1-oss
    statefulstack.dev/patroni: shop-patroni
  annotations:
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production name=shop domain=cluster.local container=shop image=timescaledb-ha volume=data backup=s3://backups/eu1/production/shop endpoint=https://s3.example.com
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/name: postgresql
      statefulstack.dev/patroni: shop-patroni
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: postgresql
        statefulstack.dev/patroni: shop-patroni
      annotations:
        statefulstack.dev/config-checksum: "62094047efbf5974ad896c28653dcedf2d1d3d66b303e0a3cd86504d3d34f61f"
    spec:
      terminationGracePeriodSeconds: 300
      serviceAccountName: shop
      automountServiceAccountToken: true
      enableServiceLinks: false
      initContainers:
      - name: copy-backup-shell
        image: busybox:1.37.0-musl
        command:
        - cp
        - "-f"
        - /bin/busybox
        - /copy
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            memory: 2Gi
        volumeMounts:
        - name: backup-shell
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: copy-backup-restic
        image: restic/restic:0.18.1
        command:
        - cp
        - "-f"
        - /usr/bin/restic
        - /copy
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            memory: 2Gi
        volumeMounts:
        - name: backup-restic
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: restore
        image: timescale/timescaledb-ha:pg18.7-ts2.32.1-oss
        command:
        - /opt/statefulstack/backup/shell/busybox
        - sh
        - /etc/statefulstack/backup/backup.sh
        - restore
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: PATRONI_SCOPE
          value: shop-patroni
        - name: PATRONICTL_CONFIG_FILE
          value: /var/run/postgresql/patroni.yml
        - name: PGDATA
          value: /home/postgres/pgdata/data
        - name: PGUSER
          value: postgres
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            ephemeral-storage: 1352Mi
            memory: 2Gi
        volumeMounts:
        - name: data
          mountPath: /home/postgres/pgdata
        - name: scratch-tmp
          mountPath: /tmp
        - name: run
          mountPath: /var/run/postgresql
        - name: shm
          mountPath: /dev/shm
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: config
          readOnly: true
          mountPath: /etc/patroni/member.py
          subPath: etc.patroni.member.py
        - name: config
          readOnly: true
          mountPath: /etc/patroni/stack.json
          subPath: etc.patroni.stack.json
        - name: config
          readOnly: true
          mountPath: /etc/patroni/primary.sh
          subPath: etc.patroni.primary.sh
        - name: config
          readOnly: true
          mountPath: /etc/patroni/collations.sh
          subPath: etc.patroni.collations.sh
        - name: config
          readOnly: true
          mountPath: /etc/patroni/strict_mode.py
          subPath: etc.patroni.strict_mode.py
        - name: config
          readOnly: true
          mountPath: /etc/patroni/scram.py
          subPath: etc.patroni.scram.py
        - name: config
          readOnly: true
          mountPath: /etc/patroni/peers.py
          subPath: etc.patroni.peers.py
        - name: config
          readOnly: true
          mountPath: /etc/patroni/before_stop.py
          subPath: etc.patroni.before_stop.py
        - name: password-0
          readOnly: true
          mountPath: /etc/patroni/password-0
        - name: password-1
          readOnly: true
          mountPath: /etc/patroni/password-1
        - name: members
          readOnly: true
          mountPath: /etc/statefulstack/members
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: backup-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/passphrase
        - name: backup-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/access-key-id
        - name: backup-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/secret-access-key
        - name: backup-ca
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/ca
        - name: restore-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/passphrase
        - name: restore-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/access-key-id
        - name: restore-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/secret-access-key
        - name: restore-ca
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/ca
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: shop
        image: timescale/timescaledb-ha:pg18.7-ts2.32.1-oss
        command:
        - python3
        - /etc/patroni/member.py
        ports:
        - name: postgresql
          protocol: TCP
          containerPort: 5432
        - name: patroni
          protocol: TCP
          containerPort: 8008
        - name: backup-agent
          protocol: TCP
          containerPort: 24681
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: PATRONI_SCOPE
          value: shop-patroni
        - name: PATRONICTL_CONFIG_FILE
          value: /var/run/postgresql/patroni.yml
        - name: PGDATA
          value: /home/postgres/pgdata/data
        - name: PGUSER
          value: postgres
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            ephemeral-storage: 1352Mi
            memory: 2Gi
        volumeMounts:
        - name: data
          mountPath: /home/postgres/pgdata
        - name: scratch-tmp
          mountPath: /tmp
        - name: run
          mountPath: /var/run/postgresql
        - name: shm
          mountPath: /dev/shm
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: config
          readOnly: true
          mountPath: /etc/patroni/member.py
          subPath: etc.patroni.member.py
        - name: config
          readOnly: true
          mountPath: /etc/patroni/stack.json
          subPath: etc.patroni.stack.json
        - name: config
          readOnly: true
          mountPath: /etc/patroni/primary.sh
          subPath: etc.patroni.primary.sh
        - name: config
          readOnly: true
          mountPath: /etc/patroni/collations.sh
          subPath: etc.patroni.collations.sh
        - name: config
          readOnly: true
          mountPath: /etc/patroni/strict_mode.py
          subPath: etc.patroni.strict_mode.py
        - name: config
          readOnly: true
          mountPath: /etc/patroni/scram.py
          subPath: etc.patroni.scram.py
        - name: config
          readOnly: true
          mountPath: /etc/patroni/peers.py
          subPath: etc.patroni.peers.py
        - name: config
          readOnly: true
          mountPath: /etc/patroni/before_stop.py
          subPath: etc.patroni.before_stop.py
        - name: password-0
          readOnly: true
          mountPath: /etc/patroni/password-0
        - name: password-1
          readOnly: true
          mountPath: /etc/patroni/password-1
        - name: members
          readOnly: true
          mountPath: /etc/statefulstack/members
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: backup-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/passphrase
        - name: backup-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/access-key-id
        - name: backup-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/secret-access-key
        - name: backup-ca
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/ca
        - name: restore-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/passphrase
        - name: restore-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/access-key-id
        - name: restore-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/secret-access-key
        - name: restore-ca
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/ca
        livenessProbe:
          failureThreshold: 6
          httpGet:
            port: patroni
            path: /liveness
          periodSeconds: 10
          timeoutSeconds: 5
        readinessProbe:
          failureThreshold: 9
          httpGet:
            port: patroni
            path: /readiness?lag=64MB
          periodSeconds: 5
          timeoutSeconds: 5
        lifecycle:
          preStop:
            exec:
              command:
              - python3
              - /etc/patroni/before_stop.py
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 180
          httpGet:
            port: patroni
            path: /liveness
          periodSeconds: 5
          timeoutSeconds: 5
      - name: backup-agent
        image: timescale/timescaledb-ha:pg18.7-ts2.32.1-oss
        command:
        - /opt/statefulstack/backup/shell/busybox
        - sh
        - /etc/statefulstack/backup/backup.sh
        - agent
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: PATRONI_SCOPE
          value: shop-patroni
        - name: PATRONICTL_CONFIG_FILE
          value: /var/run/postgresql/patroni.yml
        - name: PGDATA
          value: /home/postgres/pgdata/data
        - name: PGUSER
          value: postgres
        resources:
          limits:
            memory: 256Mi
          requests:
            cpu: 10m
            memory: 256Mi
        volumeMounts:
        - name: data
          mountPath: /home/postgres/pgdata
        - name: scratch-tmp
          mountPath: /tmp
        - name: run
          mountPath: /var/run/postgresql
        - name: shm
          mountPath: /dev/shm
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: config
          readOnly: true
          mountPath: /etc/patroni/member.py
          subPath: etc.patroni.member.py
        - name: config
          readOnly: true
          mountPath: /etc/patroni/stack.json
          subPath: etc.patroni.stack.json
        - name: config
          readOnly: true
          mountPath: /etc/patroni/primary.sh
          subPath: etc.patroni.primary.sh
        - name: config
          readOnly: true
          mountPath: /etc/patroni/collations.sh
          subPath: etc.patroni.collations.sh
        - name: config
          readOnly: true
          mountPath: /etc/patroni/strict_mode.py
          subPath: etc.patroni.strict_mode.py
        - name: config
          readOnly: true
          mountPath: /etc/patroni/scram.py
          subPath: etc.patroni.scram.py
        - name: config
          readOnly: true
          mountPath: /etc/patroni/peers.py
          subPath: etc.patroni.peers.py
        - name: config
          readOnly: true
          mountPath: /etc/patroni/before_stop.py
          subPath: etc.patroni.before_stop.py
        - name: password-0
          readOnly: true
          mountPath: /etc/patroni/password-0
        - name: password-1
          readOnly: true
          mountPath: /etc/patroni/password-1
        - name: members
          readOnly: true
          mountPath: /etc/statefulstack/members
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: backup-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/passphrase
        - name: backup-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/access-key-id
        - name: backup-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/secret-access-key
        - name: backup-ca
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/ca
        - name: restore-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/passphrase
        - name: restore-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/access-key-id
        - name: restore-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/secret-access-key
        - name: restore-ca
          readOnly: true
          mountPath: /etc/statefulstack/restore-source/ca
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      volumes:
      - name: scratch-tmp
        emptyDir:
          sizeLimit: 1Gi
      - name: run
        emptyDir:
          medium: Memory
          sizeLimit: 16Mi
      - name: shm
        emptyDir:
          medium: Memory
          sizeLimit: 2Gi
      - name: backup-tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: backup-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-restic
        emptyDir:
          sizeLimit: 64Mi
      - name: config
        projected:
          sources:
          - configMap:
              name: shop-config-9999670af0
          - configMap:
              name: shop-config-programs-17167d01f8
      - name: password-0
        secret:
          items:
          - key: password
            path: password
          secretName: shop
      - name: password-1
        secret:
          items:
          - key: replication-password
            path: replication-password
          secretName: shop
      - name: members
        configMap:
          name: shop-members
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: shop-backup-e3b0c44298
          - configMap:
              name: shop-backup-programs
      - name: backup-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          secretName: s3-keys
      - name: backup-access-key-id
        secret:
          items:
          - key: access-key-id
            path: access-key-id
          secretName: s3-keys
      - name: backup-secret-access-key
        secret:
          items:
          - key: secret-access-key
            path: secret-access-key
          secretName: s3-keys
      - name: backup-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: s3-ca
      - name: restore-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          secretName: s3-keys
      - name: restore-access-key-id
        secret:
          items:
          - key: access-key-id
            path: access-key-id
          secretName: s3-keys
      - name: restore-secret-access-key
        secret:
          items:
          - key: secret-access-key
            path: secret-access-key
          secretName: s3-keys
      - name: restore-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: s3-ca
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: shop
                  app.kubernetes.io/name: postgresql
                  statefulstack.dev/patroni: shop-patroni
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: shop
                  app.kubernetes.io/name: postgresql
                  statefulstack.dev/patroni: shop-patroni
              topologyKey: topology.kubernetes.io/zone
            weight: 100
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: shop
            app.kubernetes.io/name: postgresql
            statefulstack.dev/patroni: shop-patroni
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      resources:
        requests:
          storage: 10Gi
      accessModes:
      - ReadWriteOnce
  serviceName: shop-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  minReadySeconds: 10
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
---
apiVersion: batch/v1
kind: Job
metadata:
  name: shop-first-backup-11815107
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production domain=cluster.local container=first-backup image=timescaledb-ha backup=s3://backups/eu1/production/shop endpoint=https://s3.example.com
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/name: postgresql-first-backup
    spec:
      restartPolicy: OnFailure
      serviceAccountName: shop
      automountServiceAccountToken: false
      enableServiceLinks: false
      initContainers:
      - name: copy-backup-shell
        image: busybox:1.37.0-musl
        command:
        - cp
        - "-f"
        - /bin/busybox
        - /copy
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: backup-shell
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - name: copy-backup-restic
        image: restic/restic:0.18.1
        command:
        - cp
        - "-f"
        - /usr/bin/restic
        - /copy
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        volumeMounts:
        - name: backup-restic
          mountPath: /copy
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      containers:
      - name: first-backup
        image: timescale/timescaledb-ha:pg18.7-ts2.32.1-oss
        command:
        - /opt/statefulstack/backup/shell/busybox
        - sh
        - /etc/statefulstack/backup/backup.sh
        args:
        - backup
        - first
        env:
        - name: KUBERNETES_CA
          valueFrom:
            configMapKeyRef:
              name: kube-root-ca.crt
              key: ca.crt
              optional: true
        - name: CREATES_CATALOG
          value: "29fe8061c98b"
        - name: RESTORE_FROM
          value: production/old time=2026-12-26T07:44:13Z first-ordinal=0
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            ephemeral-storage: 328Mi
            memory: 512Mi
        volumeMounts:
        - name: backup-tmp
          mountPath: /opt/statefulstack/backup/tmp
        - name: backup-shell
          readOnly: true
          mountPath: /opt/statefulstack/backup/shell
        - name: backup-restic
          readOnly: true
          mountPath: /opt/statefulstack/backup/restic
        - name: backup-scripts
          readOnly: true
          mountPath: /etc/statefulstack/backup
        - name: backup-passphrase
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/passphrase
        - name: backup-access-key-id
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/access-key-id
        - name: backup-secret-access-key
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/secret-access-key
        - name: backup-ca
          readOnly: true
          mountPath: /etc/statefulstack/backup-store/ca
        - name: account
          readOnly: true
          mountPath: /etc/statefulstack/account
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      volumes:
      - name: backup-tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: backup-shell
        emptyDir:
          sizeLimit: 8Mi
      - name: backup-restic
        emptyDir:
          sizeLimit: 64Mi
      - name: backup-scripts
        projected:
          sources:
          - configMap:
              name: shop-backup-e3b0c44298
          - configMap:
              name: shop-backup-programs
      - name: backup-passphrase
        secret:
          items:
          - key: passphrase
            path: passphrase
          secretName: s3-keys
      - name: backup-access-key-id
        secret:
          items:
          - key: access-key-id
            path: access-key-id
          secretName: s3-keys
      - name: backup-secret-access-key
        secret:
          items:
          - key: secret-access-key
            path: secret-access-key
          secretName: s3-keys
      - name: backup-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: s3-ca
      - name: account
        projected:
          sources:
          - serviceAccountToken:
              audience: statefulstack-backup-history
              path: token
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: shop-backup
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production domain=cluster.local container=backup image=timescaledb-ha backup=s3://backups/eu1/production/shop endpoint=https://s3.example.com
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: shop
            app.kubernetes.io/name: postgresql-backup
        spec:
          restartPolicy: Never
          serviceAccountName: shop
          automountServiceAccountToken: false
          enableServiceLinks: false
          initContainers:
          - name: copy-backup-shell
            image: busybox:1.37.0-musl
            command:
            - cp
            - "-f"
            - /bin/busybox
            - /copy
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 512Mi
            volumeMounts:
            - name: backup-shell
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          - name: copy-backup-restic
            image: restic/restic:0.18.1
            command:
            - cp
            - "-f"
            - /usr/bin/restic
            - /copy
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 512Mi
            volumeMounts:
            - name: backup-restic
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          containers:
          - name: backup
            image: timescale/timescaledb-ha:pg18.7-ts2.32.1-oss
            command:
            - /opt/statefulstack/backup/shell/busybox
            - sh
            - /etc/statefulstack/backup/backup.sh
            args:
            - backup
            env:
            - name: KUBERNETES_CA
              valueFrom:
                configMapKeyRef:
                  name: kube-root-ca.crt
                  key: ca.crt
                  optional: true
            resources:
              limits:
                memory: 512Mi
              requests:
                cpu: 100m
                ephemeral-storage: 328Mi
                memory: 512Mi
            volumeMounts:
            - name: backup-tmp
              mountPath: /opt/statefulstack/backup/tmp
            - name: backup-shell
              readOnly: true
              mountPath: /opt/statefulstack/backup/shell
            - name: backup-restic
              readOnly: true
              mountPath: /opt/statefulstack/backup/restic
            - name: backup-scripts
              readOnly: true
              mountPath: /etc/statefulstack/backup
            - name: backup-passphrase
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/passphrase
            - name: backup-access-key-id
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/access-key-id
            - name: backup-secret-access-key
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/secret-access-key
            - name: backup-ca
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/ca
            - name: account
              readOnly: true
              mountPath: /etc/statefulstack/account
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          volumes:
          - name: backup-tmp
            emptyDir:
              sizeLimit: 256Mi
          - name: backup-shell
            emptyDir:
              sizeLimit: 8Mi
          - name: backup-restic
            emptyDir:
              sizeLimit: 64Mi
          - name: backup-scripts
            projected:
              sources:
              - configMap:
                  name: shop-backup-e3b0c44298
              - configMap:
                  name: shop-backup-programs
          - name: backup-passphrase
            secret:
              items:
              - key: passphrase
                path: passphrase
              secretName: s3-keys
          - name: backup-access-key-id
            secret:
              items:
              - key: access-key-id
                path: access-key-id
              secretName: s3-keys
          - name: backup-secret-access-key
            secret:
              items:
              - key: secret-access-key
                path: secret-access-key
              secretName: s3-keys
          - name: backup-ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: s3-ca
          - name: account
            projected:
              sources:
              - serviceAccountToken:
                  audience: statefulstack-backup-history
                  path: token
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 40 2 * * *
  timeZone: Etc/UTC
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: shop-restore-test
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production domain=cluster.local container=restore-test image=timescaledb-ha backup=s3://backups/eu1/production/shop endpoint=https://s3.example.com
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: shop
            app.kubernetes.io/name: postgresql-restore-test
        spec:
          restartPolicy: Never
          serviceAccountName: shop
          automountServiceAccountToken: false
          enableServiceLinks: false
          initContainers:
          - name: copy-backup-shell
            image: busybox:1.37.0-musl
            command:
            - cp
            - "-f"
            - /bin/busybox
            - /copy
            resources:
              limits:
                memory: 2Gi
              requests:
                cpu: 100m
                memory: 2Gi
            volumeMounts:
            - name: backup-shell
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          - name: copy-backup-restic
            image: restic/restic:0.18.1
            command:
            - cp
            - "-f"
            - /usr/bin/restic
            - /copy
            resources:
              limits:
                memory: 2Gi
              requests:
                cpu: 100m
                memory: 2Gi
            volumeMounts:
            - name: backup-restic
              mountPath: /copy
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          containers:
          - name: restore-test
            image: timescale/timescaledb-ha:pg18.7-ts2.32.1-oss
            command:
            - /opt/statefulstack/backup/shell/busybox
            - sh
            - /etc/statefulstack/backup/backup.sh
            args:
            - test
            env:
            - name: KUBERNETES_CA
              valueFrom:
                configMapKeyRef:
                  name: kube-root-ca.crt
                  key: ca.crt
                  optional: true
            resources:
              limits:
                memory: 2Gi
              requests:
                cpu: 100m
                ephemeral-storage: 328Mi
                memory: 2Gi
            volumeMounts:
            - name: data
              mountPath: /home/postgres/pgdata
            - name: backup-tmp
              mountPath: /opt/statefulstack/backup/tmp
            - name: backup-shell
              readOnly: true
              mountPath: /opt/statefulstack/backup/shell
            - name: backup-restic
              readOnly: true
              mountPath: /opt/statefulstack/backup/restic
            - name: backup-scripts
              readOnly: true
              mountPath: /etc/statefulstack/backup
            - name: backup-passphrase
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/passphrase
            - name: backup-access-key-id
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/access-key-id
            - name: backup-secret-access-key
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/secret-access-key
            - name: backup-ca
              readOnly: true
              mountPath: /etc/statefulstack/backup-store/ca
            - name: account
              readOnly: true
              mountPath: /etc/statefulstack/account
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          volumes:
          - name: backup-tmp
            emptyDir:
              sizeLimit: 256Mi
          - name: backup-shell
            emptyDir:
              sizeLimit: 8Mi
          - name: backup-restic
            emptyDir:
              sizeLimit: 64Mi
          - name: backup-scripts
            projected:
              sources:
              - configMap:
                  name: shop-backup-e3b0c44298
              - configMap:
                  name: shop-backup-programs
          - name: backup-passphrase
            secret:
              items:
              - key: passphrase
                path: passphrase
              secretName: s3-keys
          - name: backup-access-key-id
            secret:
              items:
              - key: access-key-id
                path: access-key-id
              secretName: s3-keys
          - name: backup-secret-access-key
            secret:
              items:
              - key: secret-access-key
                path: secret-access-key
              secretName: s3-keys
          - name: backup-ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: s3-ca
          - name: account
            projected:
              sources:
              - serviceAccountToken:
                  audience: statefulstack-backup-history
                  path: token
          - name: data
            ephemeral:
              volumeClaimTemplate:
                spec:
                  resources:
                    requests:
                      storage: 10Gi
                  accessModes:
                  - ReadWriteOnce
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
      ttlSecondsAfterFinished: 259200
      activeDeadlineSeconds: 82800
  schedule: 10 5 * * *
  successfulJobsHistoryLimit: 0
  timeZone: Etc/UTC
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: shop-patroni
  annotations:
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/name: postgresql
      statefulstack.dev/patroni: shop-patroni
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: shop-patroni
  annotations:
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production clients=namespace
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 5432
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: shop
          app.kubernetes.io/name: postgresql
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: production
  - ports:
    - protocol: TCP
      port: 8008
    - protocol: TCP
      port: 24681
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: shop
          app.kubernetes.io/name: postgresql
  - ports:
    - protocol: TCP
      port: 24681
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: shop
          app.kubernetes.io/name: postgresql-first-backup
  - ports:
    - protocol: TCP
      port: 24681
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: shop
          app.kubernetes.io/name: postgresql-backup
  - ports:
    - protocol: TCP
      port: 24681
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: shop
          app.kubernetes.io/name: postgresql-restore-test
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/name: postgresql
      statefulstack.dev/patroni: shop-patroni
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop.jobs
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - postgresql-first-backup
      - postgresql-backup
      - postgresql-restore-test
    matchLabels:
      app.kubernetes.io/instance: shop
  policyTypes:
  - Ingress
