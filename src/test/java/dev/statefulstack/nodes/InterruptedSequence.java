package dev.statefulstack.nodes;

import dev.statefulstack.sequence.Event;
import dev.statefulstack.sequence.Sequence;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The stages of {@link InterruptionsNodesTest} for one installation. Each depends on those before it. */
record InterruptedSequence(SequenceStack stack, List<Operation> operations) {
    private static final String APPLY = "apply --delete-data --end-rollback";

    /** The events from one healthy state to the next, in the text of a {@link Sequence}. */
    record Operation(String name, Budget budget, String text) {
        List<Event> events() {
            return Sequence.parse(text).events();
        }

        boolean isInterrupted() {
            return text.contains(" ! ");
        }
    }

    static final InterruptedSequence POSTGRESQL = of(
            "db",
            new Operation("a disconnected change of the StorageClass, and its revert", Budget.PLANNED, """
                        edit db class=fast
                        apply --delete-data --end-rollback ! DISCONNECTED_AT 2 delete pvc data-
                        incident TIME_PASSES
                        revert
                        apply --delete-data --end-rollback
                        """),
            new Operation("a killed scale-up, and its revert", Budget.PLANNED, """
                        edit db replicas=4
                        apply --delete-data --end-rollback ! KILLED_AFTER 1 apply statefulset
                        incident TIME_PASSES
                        revert
                        apply --delete-data --end-rollback
                        """),
            edit("the upgrade", Budget.FULL_STOP, "db version=18.7"),
            edit("a fourth member", Budget.PLANNED, "db replicas=4"));

    static final InterruptedSequence POSTGRESQL_COMMANDS = of(
            "db",
            new Operation("a killed switchover, then restart", Budget.PLANNED, """
                        switchover db ! KILLED_BEFORE 1 --candidate
                        incident TIME_PASSES
                        restart db
                        """),
            new Operation("a killed rotation, then replace", Budget.PLANNED, """
                        secrets --rotate db-login-orders ! KILLED_BEFORE 3
                        incident TIME_PASSES
                        replace db-2 --delete-data
                        """),
            new Operation("a slow replace, then another", Budget.PLANNED, """
                        replace db-1 --delete-data ! SLOW_FROM 1 delete pvc data-
                        incident TIME_PASSES
                        replace db-0 --delete-data
                        """));

    static final InterruptedSequence KAFKA = of(
            "kafka",
            edit("the upgrade", Budget.PLANNED, "kafka version=4.4.0"),
            new Operation("a rejected scale-up, and its revert", Budget.PLANNED, """
                        edit kafka brokers=1
                        apply --delete-data --end-rollback ! REJECTED_AT 1 --verify
                        incident TIME_PASSES
                        revert
                        apply --delete-data --end-rollback
                        """),
            new Operation("rebalance", Budget.PLANNED, "rebalance kafka"),
            new Operation("a killed update, and its revert", Budget.PLANNED, """
                        edit kafka memory=4Gi
                        apply --delete-data --end-rollback ! KILLED_AFTER 1 apply statefulset
                        incident TIME_PASSES
                        revert
                        apply --delete-data --end-rollback
                        """));

    static final InterruptedSequence KAFKA_COMMANDS = of(
            "kafka",
            new Operation("a disconnected rotation, then replace", Budget.PLANNED, """
                        secrets --rotate kafka-login-orders ! DISCONNECTED_AT 4
                        incident TIME_PASSES
                        replace kafka-2 --delete-data
                        """),
            new Operation("a slow restart, then replace", Budget.PLANNED, """
                        restart kafka ! SLOW_FROM 2 create eviction
                        incident TIME_PASSES
                        replace kafka-2 --delete-data
                        """),
            killedStop("kafka", "replace kafka-1 --delete-data"));

    static final InterruptedSequence ETCD = of(
            "etcd",
            new Operation("a rejected expansion, and a lost pod", Budget.PLANNED, """
                        edit etcd size=90Gi
                        edit etcd memory=4Gi
                        apply --delete-data --end-rollback ! REJECTED_AT 1 apply statefulset
                        incident POD_IS_EVICTED etcd-1
                        apply --delete-data --end-rollback
                        """),
            new Operation("a killed rotation, then restart", Budget.PLANNED, """
                        secrets --rotate etcd-ca ! KILLED_BEFORE 3
                        incident TIME_PASSES
                        restart etcd
                        """),
            edit("the upgrade", Budget.PLANNED, "etcd version=3.6.17"),
            killedStop("etcd", "replace etcd-2 --delete-data"),
            edit("a fourth member", Budget.PLANNED, "etcd replicas=4"));

    static final InterruptedSequence VALKEY = of(
            "cache",
            new Operation("a killed expansion, then replace", Budget.PLANNED, """
                        edit cache size=90Gi
                        apply --delete-data --end-rollback ! KILLED_AFTER 1 delete statefulset
                        incident TIME_PASSES
                        replace cache-1 --delete-data
                        """),
            edit("the upgrade", Budget.PLANNED, "cache version=9.1.4"),
            new Operation("a killed scale-down, then replace", Budget.PLANNED, """
                        edit cache replicas=2
                        apply --delete-data --end-rollback ! KILLED_AFTER 1 apply statefulset
                        incident TIME_PASSES
                        replace cache-0 --delete-data
                        """));

    static final InterruptedSequence CASSANDRA = of(
            "ring",
            killedStop("ring", "restart ring"),
            new Operation("a killed scale-up, and its revert", Budget.PLANNED, """
                        edit ring replicas=4
                        apply --delete-data --end-rollback ! KILLED_BEFORE 1 apply statefulset
                        incident TIME_PASSES
                        revert
                        apply --delete-data --end-rollback
                        """),
            edit("the upgrade", Budget.PLANNED, "ring version=5.0.9"));

    static final InterruptedSequence RABBITMQ = of(
            "mq",
            new Operation("a killed scale-up, and its revert", Budget.PLANNED, """
                        edit mq replicas=5
                        apply --delete-data --end-rollback ! KILLED_AFTER 1 apply statefulset
                        incident TIME_PASSES
                        revert
                        apply --delete-data --end-rollback
                        """),
            new Operation("a killed upgrade, its revert, and the upgrade", Budget.PLANNED, """
                        edit mq version=4.3.8
                        apply --delete-data --end-rollback ! KILLED_AFTER 1 apply statefulset
                        incident TIME_PASSES
                        revert
                        apply --delete-data --end-rollback
                        edit mq version=4.3.8
                        apply --delete-data --end-rollback
                        """));

    static final InterruptedSequence ELASTICSEARCH = of(
            "search",
            edit("the upgrade", Budget.PLANNED, "search version=9.5.7"),
            new Operation("a rejected replace, and its repetition", Budget.PLANNED, """
                        replace search-1 --delete-data ! REJECTED_AT 1 delete pvc data-
                        incident TIME_PASSES
                        replace search-1 --delete-data
                        """),
            killedStop("search", "replace search-0 --delete-data"),
            edit("a fourth member", Budget.PLANNED, "search replicas=4"));

    static final InterruptedSequence ZOOKEEPER = of(
            "zk",
            new Operation("a killed replace, then restart", Budget.PLANNED, """
                        replace zk-1 --delete-data ! KILLED_BEFORE 1 delete pvc data-
                        incident TIME_PASSES
                        restart zk
                        """),
            new Operation("a disconnected scale-up, then replace", Budget.INTERRUPTED_STOP, """
                        edit zk replicas=4
                        apply --accept-risk sts-even-voters --delete-data --end-rollback ! DISCONNECTED_AT 1 apply statefulset
                        incident TIME_PASSES
                        replace zk-0 --delete-data
                        """),
            edit("the upgrade", Budget.PLANNED, "zk version=3.9.7"));

    static final List<InterruptedSequence> ALL = List.of(
            POSTGRESQL,
            POSTGRESQL_COMMANDS,
            KAFKA,
            KAFKA_COMMANDS,
            ETCD,
            VALKEY,
            CASSANDRA,
            RABBITMQ,
            ELASTICSEARCH,
            ZOOKEEPER);

    /** Begins with a change of the memory, which also replaces the older commit's manifests. */
    private static InterruptedSequence of(String stack, Operation... operations) {
        Operation first = edit("the first update", Budget.PLANNED, stack + " memory=6Gi");
        return new InterruptedSequence(
                SequenceStack.named(stack),
                Stream.concat(Stream.of(first), Stream.of(operations)).toList());
    }

    private static Operation edit(String name, Budget budget, String change) {
        return new Operation(name, budget, "edit " + change + "\n" + APPLY);
    }

    private static Operation killedStop(String stack, String command) {
        return new Operation("a killed stop, another command, and a start", Budget.INTERRUPTED_STOP, """
                edit %1$s stopped=yes
                %2$s ! KILLED_AFTER 1 apply statefulset
                incident TIME_PASSES
                %3$s
                edit %1$s stopped=no
                %2$s
                """.formatted(
                        stack, APPLY, command));
    }

    /** Returns the operations up to the last one whose name is selected. */
    List<Operation> upToLast(Predicate<String> isSelected) {
        int end = operations.size();
        while (end > 0 && !isSelected.test(operations.get(end - 1).name())) {
            end--;
        }
        return operations.subList(0, end);
    }
}
