package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.spec.ProbeAdvice;
import dev.statefulstack.internal.systems.spec.Standalone;
import dev.statefulstack.internal.systems.spec.SystemRule;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Version;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** MongoDB, with the official image. */
public final class MongoDb extends OtherServerBase {
    /** A router has no data, and is not a member of a replica set. */
    private static final Pattern ROUTER = Pattern.compile("\\bmongos\\b");

    public MongoDb() {
        super("mongodb", "mongo", "mongodb");
    }

    // docker-library/mongo 8.0/Dockerfile.
    @Override
    public Data data() {
        return new Data("/data/db", List.of("--dbpath", "dbPath"));
    }

    // helm/charts issue 7075.
    @Override
    public List<String> identities() {
        return List.of("MONGODB_ADVERTISED_HOSTNAME");
    }

    @Override
    public Standalone standalone() {
        return new Standalone(
                "replSet|REPLICA_SET|configsvr|shardsvr|\\bmongos\\b",
                "keep one pod: without --replSet, each pod is a separate database. Start this one with --replSet=rs0,"
                        + " run rs.initiate() in it, and then add pods");
    }

    @Override
    public List<Credential> credentials(MapNode container) {
        Nodes.Argument keyFile = Nodes.argument(container, "--keyFile");
        return List.of(
                Credential.initialPassword(
                        "MONGO_INITDB_ROOT_PASSWORD|MONGODB_ROOT_PASSWORD",
                        "The command prompts for the old password, and then for the new one. In a replica set, run it in the primary's"
                                + " pod.",
                        "sh",
                        "-c",
                        "user=${MONGO_INITDB_ROOT_USERNAME:-root}; mongosh admin -u \"$user\" -p --eval"
                                + " \"db.changeUserPassword(\\\"$user\\\", passwordPrompt())\""),
                Credential.of("key file", Credential.Read.START)
                        .variables("MONGODB_REPLICA_SET_KEY")
                        .files(keyFile == null ? List.of() : List.of(keyFile.value()))
                        .shared((old, now) -> !Collections.disjoint(keys(old), keys(now))));
    }

    @Override
    public List<SystemRule> serverRules() {
        return List.of(
                ProbeAdvice.unsuitable(
                        Rule.warning(
                                "mongodb-ready-only-as-primary",
                                "the secondaries are never ready, so a rolling restart stops at the first of them",
                                "MongoDB documentation: hello"),
                        ProbeAdvice.READINESS,
                        "^(?!.*secondary).*(isWritablePrimary|\\bismaster\\b)",
                        "the probe checks that the member is the primary",
                        "probe with db.adminCommand('ping').ok, or use tcpSocket"),
                ProbeAdvice.unsuitable(
                        Rule.warning(
                                "mongodb-state-to-live",
                                "a member in initial sync, or waiting for rs.initiate(), is neither primary nor"
                                        + " secondary, so Kubernetes keeps restarting it",
                                "MongoDB documentation: replica set member states"),
                        ProbeAdvice.LIVENESS,
                        "isWritablePrimary|\\bismaster\\b|\\.secondary|rs\\.status",
                        "the probe checks the member's replica set state",
                        "probe with db.adminCommand('ping').ok, or use tcpSocket"),
                new SystemRule(
                        Rule.warning(
                                "mongodb-key-file-open",
                                "fsGroup makes a Secret's files group-readable, and mongod exits with \"permissions are too open\"",
                                "mongodb/mongo src/mongo/db/auth/security_file.cpp; kubernetes/kubernetes issue 57923"),
                        server -> isKeyOpen(server) ? "volumeMounts" : "",
                        "the key file is mounted from a Secret, and the pod has an fsGroup",
                        "copy it to an emptyDir in an init container, with chmod 400 and the server's user as owner"));
    }

    /** A key file may be a YAML sequence, and members need one key in common. Source: MongoDB manual: rotate keys for replica sets. */
    private static List<String> keys(String file) {
        return Arrays.stream(file.replaceAll("[\\s\"']", "").split("-", -1))
                .filter(key -> !key.isEmpty())
                .toList();
    }

    private static boolean isKeyOpen(Server server) {
        String key = server.argument("--keyFile");
        if (key.isEmpty() || server.podText("securityContext", "fsGroup").isEmpty()) {
            return false;
        }
        for (MapNode mount : Nodes.maps(server.container(), "volumeMounts")) {
            MapNode volume = Nodes.named(server.set().volumes(), Nodes.text(mount, "name"));
            if ((key + "/").startsWith(Nodes.text(mount, "mountPath") + "/")) {
                return volume != null && volume.get("secret") != null;
            }
        }
        return false;
    }

    record Running(SystemSpec spec) implements PlanAndOps {
        @Override
        public Fix scaleUp(StatefulSetPair set) {
            return hasRouter(set)
                    ? Fix.steps()
                    : manualSteps(set, "", "Run rs.add on the primary, with the address of %s.");
        }

        @Override
        public Fix scaleDown(StatefulSetPair set) {
            return hasRouter(set)
                    ? Fix.steps()
                    : manualSteps(set, "Run rs.remove on the primary, with the address of %s, one at a time.", "");
        }

        // MongoDB documentation: release notes, upgrade a replica set; setFeatureCompatibilityVersion.
        @Override
        public Fix upgrade(StatefulSetPair set) {
            Version was = release(Objects.requireNonNull(spec.version(set.before())));
            Version is = release(Objects.requireNonNull(spec.version(set.after())));
            Version next = releaseAfter(was);
            if (is.isBeyond(next) && (is.major() != was.major() || was.major() < 5)) {
                return Fix.of("upgrade to " + next
                        + " first: MongoDB starts only on data of the previous major version. When all"
                        + " members run it, run " + setFeatures(next) + " on the primary, and continue");
            }
            return Fix.steps()
                    .before(
                            "check-features",
                            "Run " + setFeatures(was) + " on the primary: MongoDB " + is
                                    + " does not start without it.",
                            List.of())
                    .after(
                            "finalize-upgrade",
                            "When all members run MongoDB " + is + " without problems, run " + setFeatures(is)
                                    + " on the primary. After that, you cannot roll back to " + was + ".",
                            List.of());
        }

        @Override
        public List<FatalMessage> fatalMessages() {
            return List.of(
                    // mongodb/mongo mongod_main.cpp.
                    new FatalMessage(
                            "Wrong mongod version|Invalid feature compatibility version value|\"exitCode\":62",
                            "the data belongs to another major version. Roll back to the old image. Upgrade one major version at a"
                                    + " time, and run setFeatureCompatibilityVersion after each. To downgrade, lower"
                                    + " that value first, in the newer version",
                            "mongosh",
                            "--quiet",
                            "--eval",
                            "db.version()"),
                    // docker-library/mongo docker-entrypoint.sh.
                    new FatalMessage(
                            "requires a CPU with AVX support",
                            "this node's CPU has no AVX, which MongoDB 5.0 and later require. Choose other nodes with"
                                    + " nodeSelector. If it is a virtual machine, give it the CPU type \"host\". Only mongo:4.4"
                                    + " runs without AVX, and it is no longer supported"),
                    // logs of MongoDB 5 and newer; a Secret's files with fsGroup have mode 0440 at least.
                    new FatalMessage(
                            "permissions on .* are too open",
                            "other users can read the key file: with fsGroup, Kubernetes makes a Secret's files group-readable."
                                    + " Copy it to an emptyDir in an init container, with chmod 400 and the server's user 999 as owner,"
                                    + " and pass that path to --keyFile"));
        }

        /** {@code db.hello()} needs no authentication. */
        @Override
        public @Nullable HealthCheck health(Server server) {
            if (isRouter(server)) {
                return null;
            }
            return new HealthCheck(
                            server.text("name"),
                            List.of(
                                    "mongosh",
                                    "--quiet",
                                    "--eval",
                                    "const h = db.hello(); 'set ' + h.setName + ', primary ' + h.primary"),
                            "(?m)^set \\S+, primary ",
                            answer -> answer.contains("set undefined")
                                    ? server.replicas() > 1
                                            ? "it runs standalone, not as a member of a replica set"
                                            : ""
                                    : answer.contains("primary undefined") ? "it sees no primary, so writes fail" : "")
                    .unlessToolFails();
        }

        private boolean hasRouter(StatefulSetPair set) {
            return spec.servers(set.after()).stream().anyMatch(Running::isRouter);
        }

        private static boolean isRouter(Server server) {
            return ROUTER.matcher(server.command("command") + " " + server.command("args"))
                    .find();
        }

        /** For a tag with only a major version, assumes a release that each of its minor versions supports. */
        private static Version release(Version version) {
            boolean isSeen = version.text().contains(".");
            return release(version.major(), isSeen ? version.minor() : version.major() == 4 ? 4 : 0);
        }

        private static Version release(int major, int minor) {
            return new Version(major, minor, 0, major + "." + minor);
        }

        /** Up to 4.4, a major version had two numbers. */
        private static Version releaseAfter(Version release) {
            return release.major() == 4 && release.minor() < 4
                    ? release(4, release.minor() + 2)
                    : release(release.major() + 1, 0);
        }

        private static String setFeatures(Version release) {
            return "db.adminCommand({setFeatureCompatibilityVersion: \"" + release + "\""
                    + (release.major() >= 7 ? ", confirm: true})" : "})");
        }
    }
}
