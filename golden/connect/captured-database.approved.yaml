apiVersion: v1
kind: ServiceAccount
metadata:
  name: db
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: db
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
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
  - db-patroni-config
  - db-patroni-failover
  - db-patroni-leader
  - db-patroni-sync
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
  - db-0
  - db-1
  - db-2
  - db-3
  - db-4
  - db-5
  - db-6
  - db-7
  - db-8
  verbs:
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: db
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
roleRef:
  name: db
  kind: Role
  apiGroup: rbac.authorization.k8s.io
subjects:
- name: db
  namespace: shop
  kind: ServiceAccount
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: db-config-programs-639e940b1e
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/content: programs
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/base-name: db-config-programs
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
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

    API_CA = "/etc/statefulstack/members-tls/ca.crt"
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
    import members_tls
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
        write(CONFIG, json.dumps(members_tls.secured(config, RUN), ensure_ascii=False))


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
                with build_opener(ProxyHandler({}), members_tls.handler()).open("https://%s:8008/patroni" % member, timeout=3) as answer:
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
            self.patroni = build_opener(ProxyHandler({}), members_tls.handler())

        def get(self, path):
            with self.patroni.open("https://127.0.0.1:8008" + path, timeout=5) as answer:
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
        import slots
        slots.start()
        while True:
            time.sleep(2)
            attempt(watcher.watch)


    if sys.argv[1:2] == ["set-passwords"]:
        set_passwords(read_secrets()[0])
    else:
        main()
  etc.patroni.members_tls.py: |
    """What member.py adds in a secure stack: members present their certificate to each other's PostgreSQL and Patroni."""

    import ssl
    from pathlib import Path
    from typing import Any
    from urllib.request import HTTPSHandler

    MEMBERS = Path("/etc/statefulstack/members-tls")
    CA = str(MEMBERS / "ca.crt")
    CLIENTS_CA = "/etc/patroni/tls/ca.crt"


    def handler() -> HTTPSHandler:
        """Verifies Patroni's REST API."""
        context = ssl.create_default_context(cafile=CA)
        # From Python 3.13 on, the default rejects a CA without a key usage, which is what "openssl req -x509" makes.
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        return HTTPSHandler(context=context)


    def copy(name: str, directory: Path) -> str:
        """libpq refuses a key that others can read, as in a Secret's volume."""
        new = directory / "members.new"
        new.write_bytes((MEMBERS / name).read_bytes())
        return str(new.replace(directory / ("members-" + name)))


    def prepared(config: dict[str, Any], directory: Path) -> dict[str, Any]:
        """Lets Patroni call the members that are secured already. The directory is private to the pod."""
        # Members are addressed by IP. Together with a certificate, "insecure" skips only the host name, and still verifies the CA.
        config["ctl"] = {"certfile": copy("tls.crt", directory), "keyfile": copy("tls.key", directory), "cacert": CA, "insecure": True}
        return config


    def secured(config: dict[str, Any], directory: Path) -> dict[str, Any]:
        """Completes Patroni's configuration."""
        client = prepared(config, directory)["ctl"]
        certificate, key = client["certfile"], client["keyfile"]
        # With "optional", only changes need a certificate. The kubelet and Prometheus have none.
        config["restapi"].update(certfile=certificate, keyfile=key, cafile=CA, verify_client="optional")
        for use in "replication", "rewind":
            # PostgreSQL serves only the clients' certificate. Channel binding proves that its holder also knows the password.
            config["postgresql"]["authentication"][use].update(
                sslmode="verify-ca", sslrootcert=CLIENTS_CA, channel_binding="require", sslcert=certificate, sslkey=key
            )
        return config
  etc.patroni.peers.py: |
    """Runs SQL as the superuser, in this member or in another."""

    import json
    import os
    import subprocess
    from pathlib import Path

    NO_TIMEOUTS = subprocess.check_output(["sh", "-c", """postgres --describe-config | awk '$1 ~ /^(statement|lock|transaction|idle_.*session)_timeout$/ { printf "-c %s=0 ", $1 }'"""], text=True)
    VERIFICATION = " PGSSLMODE=verify-ca PGSSLROOTCERT=/etc/patroni/tls/ca.crt PGCHANNELBINDING=require"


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
      export PGHOST="${PGHOST:?no member is the primary}" PGPASSWORD PGSSLMODE=verify-ca PGSSLROOTCERT=/etc/patroni/tls/ca.crt PGCHANNELBINDING=require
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
  etc.patroni.slots.py: |
    """Lets logical slots with the failover flag follow the primary. PostgreSQL copies them to the standbys, and this does the rest.

    member.py calls start(). As a program, it prints what is wrong.
    """

    import json
    import os
    import re
    import signal
    import subprocess
    import threading
    import time
    from collections.abc import Callable
    from contextlib import suppress
    from pathlib import Path
    from typing import Any

    from peers import other_members, psql

    STATE = """SELECT json_build_object(
      'isStandby', pg_is_in_recovery(),
      'receiver', (SELECT pid FROM pg_stat_wal_receiver WHERE status = 'streaming'),
      'synchronous', current_setting('synchronous_standby_names'),
      'awaited', current_setting('synchronized_standby_slots'),
      'slots', ARRAY(SELECT s FROM pg_replication_slots s WHERE NOT temporary))"""
    # Only the title of a logical sender has a database between the user and the address.
    LOGICAL_SENDER = re.compile(rb"^postgres: .*walsender \S+ .+ (\S+\(\d+\)|\[local\])")
    # While this file is new, member.py keeps the standby from promotion. It has the PID of the WAL receiver.
    AWAITS_PRIMARY = Path(os.environ["PGDATA"]).with_name("awaits-primary")


    def state(host: str = "") -> dict[str, Any]:
        return dict(json.loads(psql(STATE, host)))


    def await_primary(host: str) -> None:
        """Keeps that standby from promotion until it streams over a new connection."""
        psql(f"COPY (SELECT pid FROM pg_stat_wal_receiver) TO '{AWAITS_PRIMARY}'", host)


    def awaited_slots(own: dict[str, Any], others: list[str]) -> str:
        """Returns the slots of the members that could be promoted. A consumer must get no change that one of them lacks."""
        if not others:
            return ""
        # Patroni quotes each name, because it has a dash. A standby prepares for its own promotion.
        synchronous = [] if own["isStandby"] else re.findall(r'"([^"]+)"', own["synchronous"])
        names = {member.replace("-", "_") for member in synchronous or others} & {slot["slot_name"] for slot in own["slots"]}
        return ",".join(sorted(names)) or str(own["awaited"])


    def maintain() -> None:
        own = state()
        awaited = awaited_slots(own, list(other_members()))
        if awaited != own["awaited"]:
            psql(f"ALTER SYSTEM SET synchronized_standby_slots = '{awaited}'; SELECT pg_reload_conf()")
        # A former primary's own slot blocks the copy. Patroni also starts a crashed primary as a standby, which streams from nobody.
        for slot in own["slots"] if own["receiver"] else []:
            if slot["failover"] and not slot["synced"]:
                psql(f"SELECT pg_drop_replication_slot('{slot['slot_name']}') WHERE pg_is_in_recovery()")
                print("slots.py: dropped the former primary's slot", slot["slot_name"], flush=True)
        if own["receiver"] and AWAITS_PRIMARY.exists() and AWAITS_PRIMARY.read_text().strip() not in ("", str(own["receiver"])):
            AWAITS_PRIMARY.unlink()


    def release_shutdown() -> None:
        """A shutdown waits until each consumer confirms the end of the WAL, which it may never do. Its slot keeps the rest."""
        if "stopping" in Path(os.environ["PGDATA"], "postmaster.pid").read_text().split():
            for title in Path("/proc").glob("[0-9]*/cmdline"):
                with suppress(OSError):
                    if LOGICAL_SENDER.match(title.read_bytes()):
                        os.kill(int(title.parent.name), signal.SIGTERM)


    def repeat(step: Callable[[], None], seconds: float) -> None:
        while True:
            # The server is often down, and logs the statements that it rejects.
            with suppress(OSError, ValueError, subprocess.SubprocessError):
                step()
            time.sleep(seconds)


    def start() -> None:
        for task in (maintain, 2), (release_shutdown, 0.5):
            threading.Thread(target=repeat, args=task, daemon=True).start()


    def usable(member: dict[str, Any]) -> set[str]:
        return {
            slot["slot_name"]
            for slot in member["slots"]
            if slot["failover"] and not slot["invalidation_reason"] and (slot["synced"] or not member["isStandby"])
        }


    def missing_copies(own: dict[str, Any]) -> dict[str, set[str]]:
        """Returns the slots that each standby is not known to have. Empty unless this is a primary with such slots."""
        missing = {}
        for name, host in other_members().items() if usable(own) and not own["isStandby"] else []:
            missing[name] = usable(own)
            with suppress(subprocess.SubprocessError):
                missing[name] -= usable(state(host))
        return missing


    def check() -> None:
        own = state()
        for member, slots in missing_copies(own).items():
            for name in sorted(slots):
                print("uncopied", name, member)
        for slot in [] if own["isStandby"] else own["slots"]:
            if slot["slot_type"] == "logical" and slot["invalidation_reason"]:
                print("invalid", slot["slot_name"], slot["invalidation_reason"])
        if own["awaited"] != awaited_slots(own, list(other_members())):
            print("outdated")


    if __name__ == "__main__":
        # Patroni's health check reports a server that is down.
        if subprocess.run(["pg_isready", "-q"], check=False).returncode not in (1, 2):
            check()
        print("slots checked")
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
  name: db-config-fb1fba2623
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: db-config
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
data:
  etc.patroni.stack.json: |
    {
      "founder": "db-0",
      "passwords": {
        "postgres": "/etc/patroni/password-0/password",
        "standby": "/etc/patroni/password-1/replication-password"
      },
      "databases": {},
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
            "wal_level": "logical",
            "wal_log_hints": null
          }
        }
      },
      "patroni": {
        "kubernetes": {
          "namespace": "shop",
          "labels": {},
          "scope_label": "statefulstack.dev/patroni",
          "role_label": "statefulstack.dev/state"
        },
        "postgresql": {
          "listen": "*:5432",
          "pgpass": "/var/run/postgresql/pgpass",
          "use_unix_socket": true,
          "use_unix_socket_repl": false,
          "basebackup": {
            "checkpoint": "fast"
          },
          "pg_hba": [
            "local all,replication all trust",
            "hostssl replication,postgres standby all scram-sha-256 clientcert=verify-ca",
            "host all,replication standby all reject",
            "hostssl postgres monitoring all scram-sha-256",
            "hostssl all all all scram-sha-256"
          ],
          "parameters": {
            "effective_cache_size": "1536MB",
            "hot_standby_feedback": "on",
            "huge_pages": "off",
            "log_line_prefix": "%m [%p] %q%u@%d ",
            "maintenance_work_mem": "128MB",
            "max_slot_wal_keep_size": "2560MB",
            "max_wal_size": "1024MB",
            "shared_buffers": "512MB",
            "shared_preload_libraries": "",
            "ssl": "on",
            "ssl_ca_file": "/etc/statefulstack/members-tls/ca.crt",
            "ssl_cert_file": "/var/run/postgresql/tls.crt",
            "ssl_key_file": "/var/run/postgresql/tls.key",
            "sync_replication_slots": "on",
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
  name: db-members
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
data:
  hosts: |
    db-0.db-headless.shop.svc.cluster.local
    db-1.db-headless.shop.svc.cluster.local
    db-2.db-headless.shop.svc.cluster.local
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: db-reconcile-programs
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/content: programs
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
data:
  capture.sql: |
    -- Prepares one capture. Its schema, publication and slot have the same name.
    -- Debezium creates the slot, because only then does its snapshot end exactly where the slot begins.
    BEGIN;
    SELECT NOT EXISTS (SELECT FROM pg_namespace WHERE nspname = :'name' AND nspowner = 'postgres'::regrole) AS is_new \gset
    \if :is_new
      CREATE SCHEMA :"name";
      COMMENT ON SCHEMA :"name" IS :'mark';
      -- Debezium updates this row, so that the slot of a quiet database advances.
      CREATE TABLE :"name".heartbeat (id int PRIMARY KEY, at timestamptz);
      INSERT INTO :"name".heartbeat VALUES (1, now());
      CREATE TABLE :"name".signals (id text PRIMARY KEY, type text NOT NULL, data text);
      -- A table leaves the publication when a migration replaces it. This list notices that.
      CREATE TABLE :"name".published (name text PRIMARY KEY, has_gap boolean NOT NULL DEFAULT false);
      -- The owner's pg_dump must keep working.
      GRANT USAGE ON SCHEMA :"name" TO PUBLIC;
      GRANT SELECT ON ALL TABLES IN SCHEMA :"name" TO PUBLIC;
    \endif
    -- Connect's Job keeps its notes here. ALTER TABLE would wait for every pg_dump, so it runs only once.
    SELECT to_regproc(format('%I.snapshot', :'name')) IS NULL AS lacks_notes \gset
    \if :lacks_notes
      ALTER TABLE :"name".published ADD gap text, ADD files text, ADD horizon xid8, ADD awaits_snapshot boolean NOT NULL DEFAULT false, ADD notified text;
    \endif
    SELECT format('CREATE PUBLICATION %I WITH (publish_via_partition_root)', :'name')
    WHERE :'name' NOT IN (SELECT pubname FROM pg_publication) \gexec

    -- Migrations wait for this Job, so it cannot wait for their tables. Connect's Job does, with these functions.
    SELECT format($$
      CREATE OR REPLACE FUNCTION %1$I.tables() RETURNS TABLE (name text, id regclass, state text)
      LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $body$
        SELECT declared, c.oid, CASE
          WHEN c.oid IS NULL THEN 'missing'
          WHEN relkind NOT IN ('r', 'p') OR relpersistence <> 'p' THEN 'unlogged'
          WHEN EXISTS (
            SELECT FROM pg_class part LEFT JOIN pg_index ON indexrelid = pg_get_replica_identity_index(part.oid)
            WHERE part.oid = ANY (c.oid || ARRAY(SELECT relid::oid FROM pg_partition_tree(c.oid))) AND part.relkind = 'r'
              AND (part.relreplident <> 'f' AND indexrelid IS NULL OR EXISTS (
                SELECT FROM pg_attribute WHERE attrelid = part.oid AND attgenerated <> '' AND (indkey IS NULL OR attnum = ANY (indkey))))
          ) THEN 'anonymous'
          WHEN c.oid IN (SELECT prrelid FROM pg_publication_rel JOIN pg_publication p ON p.oid = prpubid WHERE pubname = %1$L) THEN 'published'
          ELSE 'unpublished' END
        FROM unnest(%2$L::text[]) declared
          LEFT JOIN pg_namespace n ON nspname = split_part(declared, '.', 1)
          LEFT JOIN pg_class c ON relnamespace = n.oid AND relname = split_part(declared, '.', 2)
      $body$
    $$, :'name', :'tables'), format($$
      -- Requests a copy of a table's rows. Without a slot, the first snapshot is still to come.
      CREATE OR REPLACE FUNCTION %1$I.snapshot(wanted text) RETURNS void
      LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $body$
      BEGIN
        UPDATE %1$I.published SET awaits_snapshot = EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = %1$L) WHERE name = wanted;
        IF NOT FOUND THEN
          RAISE 'the capture has no table %%', wanted USING HINT = 'Write schema.table, as in .captures(...).';
        END IF;
        INSERT INTO %1$I.signals
        SELECT gen_random_uuid(), 'execute-snapshot', json_build_object('data-collections', ARRAY[wanted], 'type',
          CASE WHEN EXISTS (
            SELECT FROM pg_index JOIN pg_class c ON c.oid = indrelid JOIN pg_namespace n ON n.oid = relnamespace
            WHERE indisprimary AND nspname = split_part(wanted, '.', 1) AND relname = split_part(wanted, '.', 2)
          ) THEN 'incremental' ELSE 'blocking' END)
        FROM %1$I.published WHERE name = wanted AND awaits_snapshot;
      END
      $body$
    $$, :'name'), format($$
      CREATE OR REPLACE FUNCTION %1$I.publish() RETURNS void
      LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '2s' AS $body$
      DECLARE
        added record;
      BEGIN
        DELETE FROM %1$I.published WHERE name NOT IN (SELECT name FROM %1$I.tables());
        FOR added IN SELECT * FROM %1$I.tables() WHERE state = 'unpublished' LOOP
          -- The rows of a transaction that is open now would be neither in the snapshot nor in the stream.
          EXECUTE 'LOCK TABLE ' || added.id || ' IN SHARE MODE';
          INSERT INTO %1$I.published VALUES (added.name) ON CONFLICT (name) DO UPDATE SET has_gap = true, gap = 'replaced', files = NULL;
          PERFORM %1$I.snapshot(added.name);
        END LOOP;
        EXECUTE concat('ALTER PUBLICATION %1$I SET TABLE %1$I.heartbeat, %1$I.signals',
          (SELECT string_agg(', ONLY ' || id, '') FROM %1$I.tables() WHERE state IN ('published', 'unpublished')));
      END
      $body$
    $$, :'name') \gexec

    -- An UPDATE logs a long value that it does not change only under REPLICA IDENTITY FULL. These tables have got that from the capture.
    CREATE TABLE IF NOT EXISTS :"name".full_identities (id regclass PRIMARY KEY);
    GRANT SELECT ON :"name".full_identities TO PUBLIC;
    SELECT format($$
      -- Returns why the full identity would make UPDATE and DELETE fail. Source: pub_contains_invalid_column in publicationcmds.c.
      CREATE OR REPLACE FUNCTION %1$I.obstacle(part regclass) RETURNS text
      LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $body$
        SELECT CASE
          WHEN EXISTS (SELECT FROM pg_attribute WHERE attrelid = part AND attgenerated <> '') THEN 'has a generated column'
          WHEN EXISTS (
            SELECT FROM pg_publication_rel
            WHERE prattrs IS NOT NULL AND prrelid = ANY (part::oid || ARRAY(SELECT relid::oid FROM pg_partition_ancestors(part)))
          ) THEN 'is in a publication with a column list' END
      $body$
    $$, :'name'), format($$
      -- The captured tables and partitions that can have long values.
      CREATE OR REPLACE FUNCTION %1$I.toasted() RETURNS TABLE (name text, id regclass, kind "char")
      LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $body$
        SELECT t.name, part.oid, part.relreplident FROM %1$I.tables() t
          JOIN pg_class part ON part.oid = ANY (t.id::oid || ARRAY(SELECT relid::oid FROM pg_partition_tree(t.id)))
        WHERE t.state IN ('published', 'unpublished') AND part.relkind = 'r' AND part.reltoastrelid <> 0
      $body$
    $$, :'name'), format($$
      -- While it waits for its lock, so do all queries of the table.
      CREATE OR REPLACE FUNCTION %1$I.set_full_identity(part regclass) RETURNS void
      LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '1s' AS $body$
      BEGIN
        IF part IN (SELECT id FROM %1$I.toasted() WHERE kind = 'd') THEN
          EXECUTE 'LOCK TABLE ONLY ' || part;
          IF %1$I.obstacle(part) IS NULL THEN
            INSERT INTO %1$I.full_identities VALUES (part) ON CONFLICT DO NOTHING;
            EXECUTE 'ALTER TABLE ONLY ' || part || ' REPLICA IDENTITY FULL';
          END IF;
        END IF;
      END
      $body$
    $$, :'name'), format($$
      -- A table that has lost its primary key since needs the full identity.
      CREATE OR REPLACE FUNCTION %1$I.reset_identity(part regclass) RETURNS void
      LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '1s' AS $body$
      BEGIN
        DELETE FROM %1$I.full_identities WHERE id = part;
        IF FOUND AND EXISTS (
          SELECT FROM pg_class c JOIN pg_index ON indrelid = c.oid WHERE c.oid = part AND relreplident = 'f' AND indisprimary AND indimmediate
        ) THEN
          EXECUTE 'ALTER TABLE ONLY ' || part || ' REPLICA IDENTITY DEFAULT';
        END IF;
      END
      $body$
    $$, :'name'), format($$
      -- Runs in a migration's own transaction, so that the application's writes never fail because of the capture.
      CREATE OR REPLACE FUNCTION %1$I.keep_tables_writable() RETURNS event_trigger
      LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$
      BEGIN
        PERFORM %1$I.reset_identity(id) FROM unnest(ARRAY(SELECT id FROM %1$I.full_identities WHERE %1$I.obstacle(id) IS NOT NULL)) id;
      END
      $body$
    $$, :'name') \gexec
    SELECT format($$
      CREATE EVENT TRIGGER %1$I ON ddl_command_end WHEN TAG IN ('ALTER TABLE', 'CREATE PUBLICATION', 'ALTER PUBLICATION')
      EXECUTE FUNCTION %1$I.keep_tables_writable()
    $$, :'name'), format('ALTER EVENT TRIGGER %I ENABLE ALWAYS', :'name')
    WHERE :'name' NOT IN (SELECT evtname FROM pg_event_trigger) \gexec

    REVOKE ALL ON FUNCTION :"name".publish, :"name".set_full_identity, :"name".reset_identity FROM PUBLIC;
    GRANT EXECUTE ON FUNCTION :"name".publish, :"name".set_full_identity, :"name".reset_identity TO :"role";
    GRANT INSERT, UPDATE, DELETE ON :"name".heartbeat, :"name".signals TO :"role";
    GRANT UPDATE ON :"name".published TO :"role";
    COMMIT;
  captures.sh: |
    # shellcheck shell=bash
    # Runs its arguments, which create the logins. Then it prepares the declared captures, and removes all others that it has prepared.
    set -euo pipefail
    "$@"
    here=${0%/*}
    PGPASSWORD=$(tr -d '\r\n' <'/etc/statefulstack/admin-password')
    PGOPTIONS="$(sh "$here/no-timeouts.sh") -c search_path=pg_catalog -c role=none -c default_transaction_read_only=off -c lock_timeout=5s"
    export PGPASSWORD PGOPTIONS="$PGOPTIONS -c client_min_messages=error" PGCONNECT_TIMEOUT=5

    sql() {
      PGDATABASE=$1 psql -XAtqw -v ON_ERROR_STOP=1 -v mark='a capture of statefulstack' "${@:2}"
    }

    databases=$(sql postgres -c 'SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate AND datconnlimit <> -2')
    while IFS= read -r database; do
      declared=
      while read -r name of role tables; do
        [ "$of" = "$database" ] || continue
        sql "$database" -v name="$name" -v role="$role" -v tables="{$tables}" <"$here/capture.sql"
        declared+=",$name"
      done <"$here/captures"
      # Without its publication, Debezium creates no new slot. The schema goes last, so that the next run finds what is left.
      sql "$database" -v declared="$declared" <<'END'
    SELECT format('DROP PUBLICATION IF EXISTS %I', nspname),
      format('SELECT pg_terminate_backend(active_pid, 10000) FROM pg_replication_slots WHERE %s', slot),
      format('SELECT ''dropped the slot '' || slot_name || pg_drop_replication_slot(slot_name)::text FROM pg_replication_slots WHERE %s', slot),
      CASE WHEN to_regclass(format('%I.full_identities', nspname)) IS NOT NULL
        THEN format('DO $$BEGIN PERFORM %1$I.reset_identity(id) FROM unnest(ARRAY(SELECT id FROM %1$I.full_identities)) id; END$$', nspname) END,
      format('DROP SCHEMA %I CASCADE', nspname)
    FROM pg_namespace, format('slot_name = %L AND database = current_database()', nspname) slot
    WHERE nspowner = 'postgres'::regrole AND obj_description(oid, 'pg_namespace') = :'mark' AND nspname <> ALL (string_to_array(:'declared', ','))
    \gexec
    END
    done <<<"$databases"
    echo "the captures are up to date"
  check-logins.sh: |
    # shellcheck shell=sh
    # Runs its arguments if the Secret of each login names a user of that login: NAME, or NAME.2 after a rotation.
    # Any other name could take over the administrator or another login. A login with a certificate has no user name.
    set -eu

    fail() {
      echo "$*" >&2
      exit 1
    }

    first_line() {
      line=
      [ ! -e "$secret/$1" ] || IFS= read -r line <"$secret/$1" || true
      printf %s "$line"
    }

    check_name() {
      user=$(first_line "$1")
      case $user in
        "$login" | "$login".[0-9] | "$login".[0-9][0-9] | "$login".[0-9][0-9][0-9]) ;;
        *) fail "the key '$1' in the Secret of the login $login must be $login, or $login.2 with any number up to 999" ;;
      esac
    }

    while read -r login; do
      secret="/etc/statefulstack/logins/$login"
      [ -d "$secret" ] || fail "the login $login was declared after this Job; a newer Job creates it"
      [ ! -e "$secret/tls.crt" ] || continue
      [ -s "$secret/password" ] || fail "the Secret of the login $login has no key 'password'; run statefulstack secrets --create"
      check_name username
      if [ -e "$secret/spare-username" ]; then
        check_name spare-username
        [ -s "$secret/spare-password" ] || fail "the Secret of the login $login has 'spare-username', but no 'spare-password'"
        [ "$user" != "$(first_line username)" ] || fail "'username' and 'spare-username' of the login $login must differ"
      fi
    done <"/etc/statefulstack/desired-state/logins"
    exec "$@"
  no-timeouts.sh: postgres --describe-config | awk '$1 ~ /^(statement|lock|transaction|idle_.*session)_timeout$/ { printf "-c %s=0 ", $1 }'
  reconcile.py: |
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
    NO_TIMEOUTS = subprocess.check_output(["sh", "-c", """postgres --describe-config | awk '$1 ~ /^(statement|lock|transaction|idle_.*session)_timeout$/ { printf "-c %s=0 ", $1 }'"""], text=True)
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
  scram.py: |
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
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: db-reconcile
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
data:
  captures: |
    capture_connect_orders orders connect:owner public.outbox
  logins: |
    connect
    orders
  state.json: |
    {
      "adminPassword": "/etc/statefulstack/admin-password",
      "members": {
        "dns": "db-headless.shop.svc.cluster.local",
        "certificateName": "db-read.shop.svc.cluster.local"
      },
      "logins": [
        {
          "secret": "/etc/statefulstack/logins/connect",
          "database": "connect",
          "owner": "connect:owner",
          "attributes": {
            "BYPASSRLS": true,
            "REPLICATION": true
          },
          "grants": [
            [
              "orders",
              "read"
            ]
          ]
        },
        {
          "secret": "/etc/statefulstack/logins/orders",
          "database": "orders",
          "owner": "orders:owner",
          "attributes": {},
          "grants": []
        }
      ],
      "monitoring": {
        "monitoring": "/etc/statefulstack/monitoring/password"
      },
      "databases": {},
      "locales": {},
      "closesAll": true,
      "pooler": {},
      "extensions": []
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: db-tls-probe-0184fdf688
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    statefulstack.dev/base-name: db-tls-probe
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
data:
  modules.yaml: |
    modules:
      certificate:
        prober: tcp
        tcp:
          query_response: [{send: !!binary AAAACQTSFi8=}, {expect_bytes: S}, {starttls: true}]
          tls_config:
            # It only reads the date, also that of a certificate which has ended.
            insecure_skip_verify: true
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: db-dashboard
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    grafana_dashboard: "1"
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
data:
  shop.db.json: |
    {
      "uid": "ad9c1afeaa0fadad5e4667fe",
      "title": "PostgreSQL shop/db",
      "tags": ["statefulstack"],
      "schemaVersion": 39,
      "graphTooltip": 1,
      "refresh": "1m",
      "time": {"from": "now-3h", "to": "now"},
      "templating": {"list": [{"name": "datasource", "label": "Prometheus", "type": "datasource", "query": "prometheus"}]},
      "panels": [
        {"title": "Pods ready","targets": [{"expr": "kube_statefulset_status_replicas_ready{namespace=\"shop\",statefulset=~\"db\"}","legendFormat": "{{statefulset}}{{deployment}}","refId": "A"}],"id": 1,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Disk used","targets": [{"expr": "1 - kubelet_volume_stats_available_bytes{namespace=\"shop\",persistentvolumeclaim=~\"data-db-[0-9]+\"}\n/ kubelet_volume_stats_capacity_bytes{namespace=\"shop\",persistentvolumeclaim=~\"data-db-[0-9]+\"}","legendFormat": "{{persistentvolumeclaim}}","refId": "A"}],"id": 2,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "percentunit","min": 0},"overrides": []}},
        {"title": "Primary","targets": [{"expr": "sum by (pod) (patroni_primary{namespace=\"shop\",service=~\"db-headless|db-metrics|db-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 3,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 0,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Replication lag","targets": [{"expr": "sum by (pod) (clamp_min(scalar(max(patroni_xlog_location{namespace=\"shop\",service=~\"db-headless|db-metrics|db-tls-probe\"})) - patroni_xlog_replayed_location{namespace=\"shop\",service=~\"db-headless|db-metrics|db-tls-probe\"}, 0) * patroni_replica{namespace=\"shop\",service=~\"db-headless|db-metrics|db-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 4,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "bytes","min": 0},"overrides": []}},
        {"title": "Connections, of max_connections","targets": [{"expr": "sum by (pod) (pg_stat_database_numbackends{namespace=\"shop\",service=~\"db-headless|db-metrics|db-tls-probe\"}) / max by (pod) (pg_settings_max_connections{namespace=\"shop\",service=~\"db-headless|db-metrics|db-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 5,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "percentunit","min": 0},"overrides": []}},
        {"title": "Commits","targets": [{"expr": "sum by (datname) (rate(pg_stat_database_xact_commit{namespace=\"shop\",service=~\"db-headless|db-metrics|db-tls-probe\",datname!~\"template.*\"}[$__rate_interval]))","legendFormat": "{{datname}}","refId": "A"}],"id": 6,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 8,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Rollbacks","targets": [{"expr": "sum by (datname) (rate(pg_stat_database_xact_rollback{namespace=\"shop\",service=~\"db-headless|db-metrics|db-tls-probe\",datname!~\"template.*\"}[$__rate_interval]))","legendFormat": "{{datname}}","refId": "A"}],"id": 7,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Longest transaction","targets": [{"expr": "max by (datname) (pg_stat_activity_max_tx_duration{namespace=\"shop\",service=~\"db-headless|db-metrics|db-tls-probe\",datname!~\"template.*\"})","legendFormat": "{{datname}}","refId": "A"}],"id": 8,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "s","min": 0},"overrides": []}},
        {"title": "Locks","targets": [{"expr": "sum by (mode) (pg_locks_count{namespace=\"shop\",service=~\"db-headless|db-metrics|db-tls-probe\"})","legendFormat": "{{mode}}","refId": "A"}],"id": 9,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 16,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "short","min": 0},"overrides": []}},
        {"title": "Blocks that were not in shared_buffers","targets": [{"expr": "sum by (datname) (rate(pg_stat_database_blks_read{namespace=\"shop\",service=~\"db-headless|db-metrics|db-tls-probe\",datname!~\"template.*\"}[$__rate_interval]))","legendFormat": "{{datname}}","refId": "A"}],"id": 10,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 0,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "ops","min": 0},"overrides": []}},
        {"title": "Size of databases","targets": [{"expr": "max by (datname) (pg_database_size_bytes{namespace=\"shop\",service=~\"db-headless|db-metrics|db-tls-probe\",datname!~\"template.*\"})","legendFormat": "{{datname}}","refId": "A"}],"id": 11,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 8,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "bytes","min": 0},"overrides": []}},
        {"title": "Size of the WAL","targets": [{"expr": "sum by (pod) (pg_wal_size_bytes{namespace=\"shop\",service=~\"db-headless|db-metrics|db-tls-probe\"})","legendFormat": "{{pod}}","refId": "A"}],"id": 12,"type": "timeseries","datasource": {"type": "prometheus","uid": "$datasource"},"gridPos": {"x": 16,"y": 24,"w": 8,"h": 8},"fieldConfig": {"defaults": {"unit": "bytes","min": 0},"overrides": []}}
      ]
    }
---
apiVersion: v1
kind: Service
metadata:
  name: db-headless
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: db-patroni
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: db
  annotations:
    statefulstack.dev/calls: |
      format=1
      .captures(db, "orders", "public.outbox")
      .login("connect")
      .login("connect", Grant.read("orders"))
      .login("orders")
      .monitoring(Prometheus.operator())
      .monitoring(...label("release", "prometheus"))
      .secure()
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop name=db-headless
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/instance: db
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: db-patroni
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
  name: db
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: db-patroni
    statefulstack.dev/state: primary
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop name=db
    statefulstack.dev/secure: "true"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: db
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: db-patroni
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
  name: db-read
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: db-patroni
    statefulstack.dev/state: replica
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop name=db-read
    statefulstack.dev/secure: "true"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: db
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: db-patroni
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
  name: db
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    app.kubernetes.io/version: pg18.7-ts2.32.1-oss
    statefulstack.dev/patroni: db-patroni
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop name=db domain=cluster.local container=db image=timescaledb-ha volume=data
    statefulstack.dev/secure: "true"
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: db
      app.kubernetes.io/name: postgresql
      statefulstack.dev/patroni: db-patroni
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: db
        app.kubernetes.io/managed-by: statefulstack
        app.kubernetes.io/name: postgresql
        statefulstack.dev/patroni: db-patroni
      annotations:
        statefulstack.dev/config-checksum: "2c8d1f1531589fd7d9d9f7d78535e5244a821536d4cf67d93ae748ef774f425c"
    spec:
      terminationGracePeriodSeconds: 300
      serviceAccountName: db
      automountServiceAccountToken: true
      enableServiceLinks: false
      containers:
      - name: db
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
          value: db-patroni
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
            ephemeral-storage: 1024Mi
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
        - name: config
          readOnly: true
          mountPath: /etc/patroni/slots.py
          subPath: etc.patroni.slots.py
        - name: config
          readOnly: true
          mountPath: /etc/patroni/members_tls.py
          subPath: etc.patroni.members_tls.py
        - name: secret-etc-patroni-tls
          readOnly: true
          mountPath: /etc/patroni/tls
        - name: password-0
          readOnly: true
          mountPath: /etc/patroni/password-0
        - name: password-1
          readOnly: true
          mountPath: /etc/patroni/password-1
        - name: members-tls
          readOnly: true
          mountPath: /etc/statefulstack/members-tls
        - name: members
          readOnly: true
          mountPath: /etc/statefulstack/members
        livenessProbe:
          failureThreshold: 6
          httpGet:
            port: patroni
            path: /liveness
            scheme: HTTPS
          periodSeconds: 10
          timeoutSeconds: 5
        readinessProbe:
          failureThreshold: 9
          httpGet:
            port: patroni
            path: /readiness?lag=64MB
            scheme: HTTPS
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
            scheme: HTTPS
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
          sizeLimit: 2Gi
      - name: config
        projected:
          sources:
          - configMap:
              name: db-config-fb1fba2623
          - configMap:
              name: db-config-programs-639e940b1e
      - name: secret-etc-patroni-tls
        secret:
          secretName: db-tls
      - name: password-0
        secret:
          items:
          - key: password
            path: password
          secretName: db
      - name: password-1
        secret:
          items:
          - key: replication-password
            path: replication-password
          secretName: db
      - name: members-tls
        secret:
          secretName: db-members
      - name: members
        configMap:
          name: db-members
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: db
                  app.kubernetes.io/name: postgresql
                  statefulstack.dev/patroni: db-patroni
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: db
                  app.kubernetes.io/name: postgresql
                  statefulstack.dev/patroni: db-patroni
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
            app.kubernetes.io/instance: db
            app.kubernetes.io/name: postgresql
            statefulstack.dev/patroni: db-patroni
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
  serviceName: db-headless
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
  name: db-reconcile-6decea15
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/force: enabled
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop domain=cluster.local container=reconcile image=timescaledb-ha
    statefulstack.dev/secure: "true"
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: db
        app.kubernetes.io/name: postgresql-reconcile
    spec:
      restartPolicy: OnFailure
      serviceAccountName: db
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: reconcile
        image: timescale/timescaledb-ha:pg18.7-ts2.32.1-oss
        command:
        - sh
        - /etc/statefulstack/desired-state/check-logins.sh
        args:
        - bash
        - /etc/statefulstack/desired-state/captures.sh
        - python3
        - -u
        - /etc/statefulstack/desired-state/reconcile.py
        env:
        - name: PGHOST
          value: db.shop.svc.cluster.local
        - name: PGTARGETSESSIONATTRS
          value: primary
        - name: PGUSER
          value: postgres
        - name: PGSSLMODE
          value: verify-full
        - name: PGSSLROOTCERT
          value: /etc/statefulstack/ca/ca.crt
        - name: DESIRED_STATE_CHECKSUM
          value: c98f0fa202167e53bfd1f87b2e38cb670245a22530443a8b04423380ebb916e0
        resources:
          limits:
            memory: 128Mi
          requests:
            cpu: 50m
            memory: 128Mi
        volumeMounts:
        - name: admin-password
          readOnly: true
          mountPath: /etc/statefulstack/admin-password
          subPath: password
        - name: ca
          readOnly: true
          mountPath: /etc/statefulstack/ca
        - name: monitoring-user
          readOnly: true
          mountPath: /etc/statefulstack/monitoring
        - name: desired-state
          readOnly: true
          mountPath: /etc/statefulstack/desired-state
        - name: login-connect
          readOnly: true
          mountPath: /etc/statefulstack/logins/connect
        - name: login-orders
          readOnly: true
          mountPath: /etc/statefulstack/logins/orders
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      volumes:
      - name: admin-password
        secret:
          items:
          - key: password
            path: password
          secretName: db
      - name: ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: db-tls
      - name: monitoring-user
        secret:
          secretName: db-monitoring
      - name: desired-state
        projected:
          sources:
          - configMap:
              name: db-reconcile
          - configMap:
              name: db-reconcile-programs
      - name: login-connect
        secret:
          secretName: db-login-connect
      - name: login-orders
        secret:
          secretName: db-login-orders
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
  name: db-resync
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop domain=cluster.local container=resync image=timescaledb-ha
    statefulstack.dev/secure: "true"
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 20
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: db
            app.kubernetes.io/name: postgresql-resync
        spec:
          restartPolicy: OnFailure
          serviceAccountName: db
          automountServiceAccountToken: false
          enableServiceLinks: false
          containers:
          - name: resync
            image: timescale/timescaledb-ha:pg18.7-ts2.32.1-oss
            command:
            - sh
            - /etc/statefulstack/desired-state/check-logins.sh
            args:
            - bash
            - /etc/statefulstack/desired-state/captures.sh
            - python3
            - -u
            - /etc/statefulstack/desired-state/reconcile.py
            env:
            - name: PGHOST
              value: db.shop.svc.cluster.local
            - name: PGTARGETSESSIONATTRS
              value: primary
            - name: PGUSER
              value: postgres
            - name: PGSSLMODE
              value: verify-full
            - name: PGSSLROOTCERT
              value: /etc/statefulstack/ca/ca.crt
            resources:
              limits:
                memory: 128Mi
              requests:
                cpu: 50m
                memory: 128Mi
            volumeMounts:
            - name: admin-password
              readOnly: true
              mountPath: /etc/statefulstack/admin-password
              subPath: password
            - name: ca
              readOnly: true
              mountPath: /etc/statefulstack/ca
            - name: monitoring-user
              readOnly: true
              mountPath: /etc/statefulstack/monitoring
            - name: desired-state
              readOnly: true
              mountPath: /etc/statefulstack/desired-state
            - name: login-connect
              readOnly: true
              mountPath: /etc/statefulstack/logins/connect
            - name: login-orders
              readOnly: true
              mountPath: /etc/statefulstack/logins/orders
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
          volumes:
          - name: admin-password
            secret:
              items:
              - key: password
                path: password
              secretName: db
          - name: ca
            secret:
              items:
              - key: ca.crt
                path: ca.crt
              secretName: db-tls
          - name: monitoring-user
            secret:
              secretName: db-monitoring
          - name: desired-state
            projected:
              sources:
              - configMap:
                  name: db-reconcile
              - configMap:
                  name: db-reconcile-programs
          - name: login-connect
            secret:
              secretName: db-login-connect
          - name: login-orders
            secret:
              secretName: db-login-orders
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
      activeDeadlineSeconds: 82800
  schedule: 3 * * * *
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: db
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: db-patroni
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: db
      app.kubernetes.io/name: postgresql
      statefulstack.dev/patroni: db-patroni
  maxUnavailable: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: db
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/patroni: db-patroni
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 5432
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: db
          app.kubernetes.io/name: postgresql
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: shop
      podSelector:
        matchLabels:
          app.kubernetes.io/instance: connect
  - ports:
    - protocol: TCP
      port: 8008
    from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  - ports:
    - protocol: TCP
      port: 8008
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: db
          app.kubernetes.io/name: postgresql
  - ports:
    - protocol: TCP
      port: 5432
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: db
          app.kubernetes.io/name: postgresql-reconcile
  - ports:
    - protocol: TCP
      port: 5432
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: db
          app.kubernetes.io/name: postgresql-resync
  - ports:
    - protocol: TCP
      port: 5432
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: db
          app.kubernetes.io/name: postgresql-metrics
  - ports:
    - protocol: TCP
      port: 5432
    from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: db
          app.kubernetes.io/name: postgresql-tls-probe
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: db
      app.kubernetes.io/name: postgresql
      statefulstack.dev/patroni: db-patroni
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: db.jobs
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
spec:
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - postgresql-reconcile
      - postgresql-resync
    matchLabels:
      app.kubernetes.io/instance: db
  policyTypes:
  - Ingress
---
apiVersion: v1
kind: Service
metadata:
  name: db-metrics
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: db
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop name=db-metrics
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/instance: db
    app.kubernetes.io/name: postgresql-metrics
  ports:
  - name: metrics
    protocol: TCP
    port: 9187
    targetPort: 9187
    appProtocol: http
  clusterIP: None
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: db-metrics
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop domain=cluster.local container=metrics image=postgres-exporter
    statefulstack.dev/secure: "true"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: db
      app.kubernetes.io/name: postgresql-metrics
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: db
        app.kubernetes.io/name: postgresql-metrics
    spec:
      serviceAccountName: db
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: metrics
        image: quay.io/prometheuscommunity/postgres-exporter:v0.19.1
        ports:
        - name: metrics
          protocol: TCP
          containerPort: 9187
        env:
        - name: DATA_SOURCE_URI
          value: db.shop.svc.cluster.local:5432/postgres?connect_timeout=3&sslmode=verify-full&sslrootcert=/etc/statefulstack/ca/ca.crt
        - name: DATA_SOURCE_USER
          value: monitoring
        - name: DATA_SOURCE_PASS_FILE
          value: /etc/statefulstack/monitoring/password
        resources:
          limits:
            memory: 128Mi
          requests:
            cpu: 20m
            memory: 128Mi
        volumeMounts:
        - name: ca
          readOnly: true
          mountPath: /etc/statefulstack/ca
        - name: monitoring-user
          readOnly: true
          mountPath: /etc/statefulstack/monitoring
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: metrics
          timeoutSeconds: 5
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      volumes:
      - name: ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: db-tls
      - name: monitoring-user
        secret:
          secretName: db-monitoring
      securityContext:
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65534
        runAsNonRoot: true
        runAsUser: 65534
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: db-metrics
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9187
    from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: db
      app.kubernetes.io/name: postgresql-metrics
  policyTypes:
  - Ingress
---
apiVersion: v1
kind: Service
metadata:
  name: db-tls-probe
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    statefulstack.dev/scrape: "true"
    statefulstack.dev/stack: db
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop name=db-tls-probe
    statefulstack.dev/secure: "true"
spec:
  selector:
    app.kubernetes.io/instance: db
    app.kubernetes.io/name: postgresql-tls-probe
  ports:
  - name: tls-probe
    protocol: TCP
    port: 9115
    targetPort: 9115
    appProtocol: http
  clusterIP: None
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: db-tls-probe
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop domain=cluster.local container=tls-probe image=blackbox-exporter
    statefulstack.dev/secure: "true"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: db
      app.kubernetes.io/name: postgresql-tls-probe
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: db
        app.kubernetes.io/name: postgresql-tls-probe
    spec:
      serviceAccountName: db
      automountServiceAccountToken: false
      enableServiceLinks: false
      containers:
      - name: tls-probe
        image: quay.io/prometheus/blackbox-exporter:v0.28.0
        args:
        - --config.file=/etc/tls-probe/modules.yaml
        ports:
        - name: tls-probe
          protocol: TCP
          containerPort: 9115
        resources:
          limits:
            memory: 128Mi
          requests:
            cpu: 20m
            memory: 128Mi
        volumeMounts:
        - name: modules
          readOnly: true
          mountPath: /etc/tls-probe
        readinessProbe:
          failureThreshold: 3
          periodSeconds: 10
          tcpSocket:
            port: tls-probe
          timeoutSeconds: 5
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      volumes:
      - name: modules
        configMap:
          name: db-tls-probe-0184fdf688
      securityContext:
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65534
        runAsNonRoot: true
        runAsUser: 65534
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: db-tls-probe
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
spec:
  ingress:
  - ports:
    - protocol: TCP
      port: 9115
    from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: db
      app.kubernetes.io/name: postgresql-tls-probe
  policyTypes:
  - Ingress
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: db
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    release: prometheus
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
spec:
  selector:
    matchLabels:
      statefulstack.dev/scrape: "true"
      statefulstack.dev/stack: db
  endpoints:
  - port: patroni
    scheme: https
    tlsConfig:
      ca:
        secret:
          name: db-members
          key: ca.crt
      serverName: db-read.shop.svc.cluster.local
  - port: metrics
  - port: tls-probe
    params:
      module:
      - certificate
      target:
      - db.shop.svc.cluster.local:5432
    path: /probe
  jobLabel: statefulstack.dev/stack
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: db
  namespace: shop
  labels:
    app.kubernetes.io/instance: db
    app.kubernetes.io/managed-by: statefulstack
    app.kubernetes.io/name: postgresql
    release: prometheus
  annotations:
    statefulstack.dev/description: format=1 stack=db system=postgresql namespace=shop
    statefulstack.dev/secure: "true"
spec:
  groups:
  - name: shop/db
    rules:
    - labels:
        namespace: shop
        severity: critical
        stack: db
      annotations:
        description: "The service is unavailable to its clients. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/db: No pod of {{ $labels.statefulset }}{{ $labels.deployment }} is ready."
      alert: PostgreSQLDown
      expr: |-
        kube_statefulset_status_replicas_ready{namespace="shop",statefulset=~"db"} == 0
        and kube_statefulset_replicas{namespace="shop",statefulset=~"db"} > 0
      for: 5m
    - labels:
        namespace: shop
        severity: warning
        stack: db
      annotations:
        description: "One more failure can stop writes or lose data. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/db: Some pods of {{ $labels.statefulset }}{{ $labels.deployment }} are not ready."
      alert: PostgreSQLMembersMissing
      expr: |-
        ((kube_statefulset_status_replicas_ready{namespace="shop",statefulset=~"db"} > 0)
        < kube_statefulset_replicas{namespace="shop",statefulset=~"db"})
        unless on () (time() - kube_pod_created{namespace="shop",pod=~"db-[0-9]+"} < 15 * 60)
      for: 5m
    - labels:
        namespace: shop
        severity: warning
        stack: db
      annotations:
        description: "Other alerts cannot fire. Check the Prometheus targets, and that .scrapedFrom(...) names the Prometheus namespace. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/db: Prometheus cannot scrape a pod or kube-state-metrics."
      alert: PostgreSQLMetricsMissing
      expr: |-
        probe_success{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe"} == 0
        or absent(up{namespace="shop",service="db-headless"})
        or absent(up{namespace="shop",service="db-metrics"})
        or absent(up{namespace="shop",service="db-tls-probe"})
        or up{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe"} == 0
        or absent(kube_statefulset_replicas{namespace="shop",statefulset=~"db"})
      for: 15m
    - labels:
        namespace: shop
        severity: warning
        stack: db
      annotations:
        description: "Writes fail when the disk is full. Delete data, or increase .storage(...): statefulstack plan prints the steps. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/db: The PVC {{ $labels.persistentvolumeclaim }} has less than 10% free space, or will be full within a day."
      alert: PostgreSQLDiskFullSoon
      expr: |-
        kubelet_volume_stats_available_bytes{namespace="shop",persistentvolumeclaim=~"data-db-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="shop",persistentvolumeclaim=~"data-db-[0-9]+"} < 0.1
        or kubelet_volume_stats_available_bytes{namespace="shop",persistentvolumeclaim=~"data-db-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="shop",persistentvolumeclaim=~"data-db-[0-9]+"} < 0.4
        and predict_linear(kubelet_volume_stats_available_bytes{namespace="shop",persistentvolumeclaim=~"data-db-[0-9]+"}[6h], 86400) < 0
      for: 30m
    - labels:
        namespace: shop
        severity: warning
        stack: db
      annotations:
        description: "Node drains and node upgrades are blocked until all pods are ready. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/db: The PodDisruptionBudget {{ $labels.poddisruptionbudget }} blocks all evictions."
      alert: PostgreSQLDrainsBlocked
      expr: |-
        (kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="shop",poddisruptionbudget=~"db"} == 0
        and kube_poddisruptionbudget_status_expected_pods{namespace="shop",poddisruptionbudget=~"db"} > 0)
        unless on () (time() - kube_pod_created{namespace="shop",pod=~"db-[0-9]+"} < 15 * 60)
      for: 60m
    - labels:
        namespace: shop
        severity: warning
        stack: db
      annotations:
        description: "Clients will reject it. Renew the certificate in its Secret, for example with statefulstack secrets --renew. If the Secret is already up to date, restart the pods. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/db: A server's TLS certificate expires in less than 30 days."
      alert: PostgreSQLCertificateEndsSoon
      expr: min by (namespace) (min_over_time(probe_ssl_earliest_cert_expiry{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe"}[15m])) - time() < 30 * 86400
      for: 15m
    - labels:
        namespace: shop
        severity: critical
        stack: db
      annotations:
        description: "Clients cannot write. To fail over, Patroni needs its DCS (the Kubernetes API or etcd) and a standby with little replication lag. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/db: No member is the primary."
      alert: PostgreSQLNoPrimary
      expr: |-
        sum(patroni_primary{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe"}) == 0
        unless on () (up{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe",service=~".*-headless"} == 0 and on (namespace, pod) kube_pod_status_ready{condition="true"} == 1)
      for: 2m
    - labels:
        namespace: shop
        severity: warning
        stack: db
      annotations:
        description: "It serves stale data, and a failover to it is slow or loses commits. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/db: {{ $labels.pod }} does not stream from the primary, or is more than 64 MB behind."
      alert: PostgreSQLReplicaBehind
      expr: |-
        (patroni_replica{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe"} > patroni_postgres_streaming{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe"}
        or scalar(max(patroni_xlog_location{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe"})) - (patroni_xlog_replayed_location{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe"} > 0) > 64 * 2^20)
        unless on () (time() - kube_pod_created{namespace="shop",pod=~"db-[0-9]+"} < 15 * 60)
      for: 10m
    - labels:
        namespace: shop
        severity: warning
        stack: db
      annotations:
        description: "At the limit, new connections are rejected. Shrink the applications' connection pools, call .pooler(), or raise .memory(...) and max_connections. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/db: More than 80% of max_connections are in use."
      alert: PostgreSQLConnectionsNearlyUsed
      expr: sum by (pod) (pg_stat_database_numbackends{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe"}) / max by (pod) (pg_settings_max_connections{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe"}) > 0.8
      for: 5m
    - labels:
        namespace: shop
        severity: warning
        stack: db
      annotations:
        description: "At the limit, it is OOM-killed. Lower work_mem or the number of connections, or raise .memory(...). To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/db: {{ $labels.pod }} uses more than 90% of the memory that shared_buffers leaves."
      alert: PostgreSQLMemoryNearlyUsed
      expr: max by (pod) (container_memory_rss{namespace="shop",pod=~"db-[0-9]+"}) > 0.9 * 1610612736
      for: 2m
    - labels:
        namespace: shop
        severity: warning
        stack: db
      annotations:
        description: "Clients may be unable to connect too. Check that the stack's Job has created the user monitoring. If its password was rotated, run the CronJob, and delete this pod. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/db: The exporter {{ $labels.pod }} cannot log in."
      alert: PostgreSQLLoginFails
      expr: pg_up{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe"} == 0
      for: 10m
    - labels:
        namespace: shop
        severity: warning
        stack: db
      annotations:
        description: "It retains WAL. Start its consumer, or wait for the end of its first snapshot. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/db: Nobody reads the logical slot {{ $labels.slot_name }}."
      alert: PostgreSQLSlotInactive
      expr: max by (slot_name) (pg_replication_slot_slot_is_active{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe",slot_type="logical"}) == 0
      for: 15m
    - labels:
        namespace: shop
        severity: critical
        stack: db
      annotations:
        description: "At the limit, PostgreSQL invalidates it, and its consumer needs a new snapshot. Let the consumer catch up, or raise the limit. To diagnose: statefulstack doctor -n shop --ask-servers"
        summary: "shop/db: The logical slot {{ $labels.slot_name }} retains more than half of max_slot_wal_keep_size."
      alert: PostgreSQLSlotRetainsWal
      expr: |-
        min by (slot_name) (pg_replication_slot_safe_wal_size_bytes{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe",slot_type="logical"})
        < scalar(max(pg_settings_max_slot_wal_keep_size_bytes{namespace="shop",service=~"db-headless|db-metrics|db-tls-probe"})) / 2
      for: 5m
