package dev.statefulstack.internal.systems.etcd.ops;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.systems.etcd.Etcd;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Interprets an etcd member's status and log for {@code doctor}: alarms, empty members, and diverged data. */
final class EtcdHealth {
    /** Only a member without a write-ahead log prints these. Source: etcd-io/etcd server/etcdserver/bootstrap.go. */
    static final String BOOTSTRAPPED = "has already been bootstrapped";

    private static final String NO_PEER = "cannot fetch cluster info from peer urls";

    private static final String DIVERGED =
            "the members have different data, as after empty members have bootstrapped a second"
                    + " cluster. Keep all volumes, and follow 'Members have different data' in the manual's etcd page";

    /** Source: etcd-io/raft raft.go campaign. */
    private static final Pattern CAMPAIGN =
            Pattern.compile("\\[logterm: (\\d{1,18}), index: (\\d{1,18})] sent Msg(?:Pre)?Vote request");

    private static final Fact NO_SPACE = Fact.cause(
                    "the alarm NOSPACE blocks all writes: the database has reached its quota")
            .aboutCluster()
            .why("raise .quota(...) or --quota-backend-bytes, or free space with etcdctl compact and etcdctl defrag"
                    + " --cluster. Then run etcdctl alarm disarm")
            .next("etcdctl", "endpoint", "status", "--cluster", "--write-out=table");

    private static final Fact CORRUPT = diverged("the alarm CORRUPT blocks all requests");

    /** etcdctl has no password, or the former one: a rotation changes it in the cluster before the pods restart. */
    private static final String REJECTED = "etcdserver: (authentication failed|user name is empty)";

    /** The read has succeeded. This alarm must not block the rollout that raises the quota. Source: etcdctl ep_command.go. */
    private static final Pattern ONLY_NO_SPACE = Pattern.compile("(?m)Active Alarm\\(s\\):( NOSPACE)+ *$");

    /** Beyond this, a member rejects requests. Source: etcd-io/etcd, maxGapBetweenApplyAndCommitIndex. */
    private static final long MAX_UNAPPLIED = 5000;

    private EtcdHealth() {}

    /** The check is a linearizable read, which a member that lags cannot serve. Without the certificates, "unhealthy" is meaningless. */
    static HealthCheck serves(Server server) {
        boolean lacksCertificates = Etcd.lacksCertificates(server);
        HealthCheck check = new HealthCheck(
                        server.text("name"),
                        List.of("etcdctl", "endpoint", "health"),
                        lacksCertificates ? "is healthy" : "is healthy|is unhealthy(?!.*" + REJECTED + ")",
                        answer -> answer.contains("is unhealthy")
                                        && !ONLY_NO_SPACE.matcher(answer).find()
                                ? answer
                                : "")
                .unless(REJECTED);
        return lacksCertificates ? check.unlessToolFails() : check;
    }

    static LogMessage[] logMessages() {
        return new LogMessage[] {
            LogMessage.of(BOOTSTRAPPED + "|" + NO_PEER, Fact.empty()).until("starting local member"),
            LogMessage.of(
                            NO_PEER,
                            Fact.cause("it has no data, and no other member responds")
                                    .why("start a member that has the data. A first apply needs"
                                            + " --initial-cluster-state=new, or a stack without .bootstrapped()"))
                    .until("starting local member"),
            // etcd-io/etcd server/etcdserver/corrupt.go InitialCheck.
            LogMessage.of(
                            "found data inconsistency with peers",
                            diverged("its data differs from that of the others").about(""))
                    .until("initial corruption checking passed"),
            LogMessage.of(CAMPAIGN.pattern(), EtcdHealth::campaign),
            LogMessage.of("message exceeded backend quota|mvcc: database space exceeded", NO_SPACE),
            LogMessage.of("alarm activated: CORRUPT", CORRUPT)
        };
    }

    /** Ignores term 1, which has only the entries that a new member writes while it bootstraps. */
    private static List<Fact> campaign(String line) {
        Matcher found = CAMPAIGN.matcher(line);
        return found.find() && Long.parseLong(found.group(1)) > 1
                ? List.of(Fact.hasData(Long.parseLong(found.group(2)), ""))
                : List.of();
    }

    /**
     * One pod compares the members' revisions. None asks for hashes, because a member applies no write while it hashes its database.
     * Source: etcd-io/etcd mvcc/kvstore.go hashByRev, backend/batch_tx.go Unlock.
     */
    static List<HealthCheck> questions(Workload set, String pod) {
        List<HealthCheck> questions = new ArrayList<>();
        for (Server server : Etcd.SPEC.servers(set)) {
            if (Etcd.lacksCertificates(server)) {
                continue;
            }
            String container = server.text("name");
            questions.add(statusCheck(server));
            if (set.replicas() > 1 && pod.equals(set.firstPod())) {
                questions.add(HealthCheck.of(
                                container,
                                List.of("etcdctl", "endpoint", "status", "--cluster", "--write-out=json"),
                                "\"Status\"",
                                EtcdHealth::revisions)
                        // It needs the other members, whose URLs change while a cluster is being secured.
                        .optional());
            }
        }
        return questions;
    }

    static HealthCheck statusCheck(Server server) {
        return HealthCheck.of(
                        server.text("name"),
                        List.of("etcdctl", "endpoint", "status", "--write-out=json"),
                        "\"Status\"",
                        EtcdHealth::status)
                .unless(REJECTED);
    }

    /** etcd reports its quota from 3.6 on.  */
    static List<Usage> usage(String status) {
        return List.of(new Usage(
                Usage.Resource.QUOTA,
                number(status, "dbSize"),
                number(status, "dbSizeQuota"),
                ".quota(size) and .storage(size)"));
    }

    /** Member IDs are unsigned, and do not fit into a long. */
    static List<Role> role(String status) {
        Matcher id = Pattern.compile("\"member_id\":(\\d+)").matcher(status);
        if (!id.find()) {
            return List.of();
        }
        return List.of(
                Pattern.compile("\"leader\":" + id.group(1) + "\\b")
                                .matcher(status)
                                .find()
                        ? Role.leader("leader").at(number(status, "raftIndex"))
                        : Role.follower(status.contains("\"isLearner\":true") ? "learner" : "follower")
                                .at(number(status, "raftAppliedIndex")));
    }

    /** Without authentication, the status is available without a quorum; otherwise {@link #campaign} proves the data. Revision 1 is the empty store. */
    private static List<Fact> status(String answer) {
        List<Fact> facts = new ArrayList<>();
        if (answer.contains("alarm:NOSPACE")) {
            facts.add(NO_SPACE);
        }
        if (answer.contains("alarm:CORRUPT")) {
            facts.add(CORRUPT);
        }
        long applied = number(answer, "raftAppliedIndex");
        long unapplied = number(answer, "raftIndex") - applied;
        if (applied > 0 && unapplied > MAX_UNAPPLIED) {
            facts.add(Fact.degraded("it has more than " + MAX_UNAPPLIED + " committed entries left to apply")
                    .behind(unapplied));
        }
        if (number(answer, "revision") > 1) {
            facts.add(Fact.hasData(number(answer, "raftIndex"), ""));
        }
        return facts;
    }

    /** Members that have applied the same log have the same revision. One that is still applying entries is not comparable. */
    private static List<Fact> revisions(String answer) {
        Map<Long, String> firstByIndex = new HashMap<>();
        for (String member : answer.split("\\{\"Endpoint\":\"", -1)) {
            long index = number(member, "raftAppliedIndex");
            if (index == 0 || index != number(member, "raftIndex")) {
                continue;
            }
            String other = firstByIndex.putIfAbsent(index, member);
            if (other != null && number(other, "revision") != number(member, "revision")) {
                return List.of(diverged(
                        host(other) + " and " + host(member) + " have different revisions at Raft index " + index));
            }
        }
        return List.of();
    }

    private static Fact diverged(String what) {
        return Fact.cause(what).aboutCluster().why(DIVERGED).next("etcdctl", "endpoint", "hashkv", "--cluster");
    }

    /** The pod's name in an endpoint's URL, or else its address. */
    private static String host(String member) {
        String url = member.substring(0, member.indexOf('"'));
        return url.replaceFirst("^\\w+://([a-z][^.:]*).*", "$1");
    }

    /** Zero for a field that is missing, as protobuf's JSON omits it. */
    private static long number(String json, String field) {
        Matcher found = Pattern.compile("\"" + field + "\":(-?\\d{1,18})").matcher(json);
        return found.find() ? Long.parseLong(found.group(1)) : 0;
    }
}
