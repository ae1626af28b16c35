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
  name: shop-config-9461385980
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
        "postgres": "/etc/patroni/password-0/superuser",
        "standby": "/etc/patroni/password-1/replication",
        "orders": "/etc/patroni/password-2/password"
      },
      "databases": {
        "orders": "orders"
      },
      "certificate": [
        "/etc/patroni/tls/tls.crt",
        "/etc/patroni/tls/tls.key"
      ],
      "shared": {
        "ttl": 30,
        "loop_wait": 5,
        "retry_timeout": 10,
        "failsafe_mode": true,
        "synchronous_mode": "quorum",
        "synchronous_mode_strict": true,
        "ignore_slots": [
          {
            "type": "logical"
          }
        ],
        "postgresql": {
          "use_pg_rewind": true,
          "parameters": {
            "max_connections": "200",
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
            "hostssl replication,postgres standby all scram-sha-256",
            "hostnossl all,replication all all reject",
            "hostssl postgres pooler:auth all scram-sha-256",
            "host orders reports all reject",
            "hostssl all all all scram-sha-256"
          ],
          "parameters": {
            "effective_cache_size": "6144MB",
            "huge_pages": "off",
            "log_line_prefix": "%m [%p] %q%u@%d ",
            "log_min_duration_statement": "500ms",
            "maintenance_work_mem": "512MB",
            "max_slot_wal_keep_size": "25600MB",
            "max_wal_size": "10240MB",
            "shared_buffers": "2048MB",
            "shared_preload_libraries": "",
            "ssl": "on",
            "ssl_cert_file": "/var/run/postgresql/tls.crt",
            "ssl_key_file": "/var/run/postgresql/tls.key",
            "unix_socket_directories": "/var/run/postgresql",
            "work_mem": "10MB"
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
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: shop-tls
  namespace: production
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production
spec:
  commonName: shop
  dnsNames:
  - "*.shop-headless.production.svc.cluster.local"
  - "*.shop-headless.production.svc"
  - shop.production.svc.cluster.local
  - shop.production.svc
  - shop.production
  - shop
  - shop-read.production.svc.cluster.local
  - shop-read.production.svc
  - shop-read.production
  - shop-read
  issuerRef:
    name: company-ca
    kind: Issuer
  secretName: shop-tls
  usages:
  - server auth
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
      .adminPassword("shop-admin", "superuser")
      .certificateFrom(Issuer.named("company-ca"))
      .config("log_min_duration_statement", "500ms")
      .config("max_connections", "200")
      .database("orders", "orders", "orders-db", "password")
      .hba("host orders reports all reject")
      .memory("8Gi")
      .replicationPassword("shop-admin", "replication")
      .storage("100Gi", "fast-ssd")
      .synchronousReplication()
      .tls("shop-tls")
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
    statefulstack.dev/description: format=1 stack=shop system=postgresql namespace=production name=shop domain=cluster.local container=shop image=timescaledb-ha volume=data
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
        statefulstack.dev/config-checksum: c9248a8dbd943de1c32727b852c4453aec6cee7dd27a37a1941ebd7c0dd6e78c
    spec:
      terminationGracePeriodSeconds: 300
      serviceAccountName: shop
      automountServiceAccountToken: true
      enableServiceLinks: false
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
            memory: 8Gi
          requests:
            cpu: 500m
            ephemeral-storage: 1024Mi
            memory: 8Gi
        volumeMounts:
        - name: data
          mountPath: /home/postgres/pgdata
        - name: scratch-tmp
          mountPath: /tmp
        - name: run
          mountPath: /var/run/postgresql
        - name: shm
          mountPath: /dev/shm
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
        - name: secret-etc-patroni-tls
          readOnly: true
          mountPath: /etc/patroni/tls
        - name: password-0
          readOnly: true
          mountPath: /etc/patroni/password-0
        - name: password-1
          readOnly: true
          mountPath: /etc/patroni/password-1
        - name: password-2
          readOnly: true
          mountPath: /etc/patroni/password-2
        - name: members
          readOnly: true
          mountPath: /etc/statefulstack/members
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
          sizeLimit: 8Gi
      - name: config
        projected:
          sources:
          - configMap:
              name: shop-config-9461385980
          - configMap:
              name: shop-config-programs-17167d01f8
      - name: secret-etc-patroni-tls
        secret:
          secretName: shop-tls
      - name: password-0
        secret:
          items:
          - key: superuser
            path: superuser
          secretName: shop-admin
      - name: password-1
        secret:
          items:
          - key: replication
            path: replication
          secretName: shop-admin
      - name: password-2
        secret:
          items:
          - key: password
            path: password
          secretName: orders-db
      - name: members
        configMap:
          name: shop-members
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
          storage: 100Gi
      accessModes:
      - ReadWriteOnce
      storageClassName: fast-ssd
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
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: shop
          app.kubernetes.io/name: postgresql
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/name: postgresql
      statefulstack.dev/patroni: shop-patroni
  policyTypes:
  - Ingress
