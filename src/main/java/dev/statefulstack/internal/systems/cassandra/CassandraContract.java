package dev.statefulstack.internal.systems.cassandra;

import static dev.statefulstack.internal.generate.ConfigContract.Capacity.HEAP;
import static dev.statefulstack.internal.generate.ConfigContract.Capacity.MEMORY;
import static dev.statefulstack.internal.generate.ConfigContract.Capacity.VOLUME;
import static dev.statefulstack.internal.generate.ConfigContract.below;
import static dev.statefulstack.internal.generate.ConfigContract.otherThan;

import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.ConfigContract.Size;
import dev.statefulstack.internal.generate.options.Settings;

/** What a Cassandra stack needs from the values of {@code config}. */
public final class CassandraContract {
    private CassandraContract() {}

    public static ConfigContract of(Settings settings) {
        ConfigContract contract = new ConfigContract();
        contract.breaks("start_native_transport", "false", "the probes and the start script wait for the CQL port");
        contract.impairs(
                "(disk|commit)_failure_policy",
                "ignore|best_effort|stop_commit",
                "after a write error, the node stays ready, and does not restart when its volume has room again");
        contract.impairs(
                "incremental_backups|snapshot_before_compaction",
                "true",
                "the stack never deletes these files, so they fill the volume");
        if (settings.replicas() > 1) {
            contract.impairs(
                    "hinted_handoff_enabled",
                    "false",
                    "each rolling update leaves the replicas inconsistent until the next repair");
            contract.impairs("auth_read_consistency_level", "ALL|THREE", "logins fail whenever one node restarts");
        }
        boolean managesRoles = CassandraSecurityMode.of(settings.security()).managesRoles();
        if (managesRoles || !settings.security().logins().isEmpty()) {
            contract.impairs(
                    "native_transport_allow_older_protocols", "false", "the Job for logins uses protocol version 4");
            contract.impairs(
                    "native_transport_max_concurrent_connections(_per_ip)?",
                    below(4),
                    "the Job for logins opens several connections at once");
            if (!managesRoles) {
                contract.impairs(
                        "authenticator(\\.class_name)?",
                        otherThan(".*" + CassandraConfig.ALLOW_ALL_AUTHENTICATOR),
                        "without .secure(), the Job for logins has no password");
                contract.impairs(
                        "client_encryption_options\\.enabled",
                        "true",
                        "without .tls or .secure(), the Job for logins does not use TLS");
            }
        }
        contract.limits(
                HEAP,
                75,
                "the server exits when its heap is full",
                size("memtable_heap_space|(key|counter|prepared_statements|paxos)_cache_size|repair_session_space"));
        contract.limits(
                MEMORY,
                40,
                "together with the heap, they can get the container OOM-killed",
                size("memtable_offheap_space|(row|file|networking)_cache_size|index_summary_capacity"));
        contract.limits(
                VOLUME,
                75,
                "too little is left for SSTables and compactions",
                size("(commitlog|cdc)_total_space|min_free_space_per_drive|max_hints_size_per_host"));
        return contract;
    }

    /** Includes the older names, whose values have no unit. */
    private static Size size(String keys) {
        return new Size("(" + keys + ")(_in_mb|_mb)?", Memory.MIB);
    }
}
