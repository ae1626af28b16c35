package dev.statefulstack.internal.systems.valkey;

import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Template;

/** The size and the configuration of the HAProxy pods. */
public final class ValkeyProxy {
    public static final int REPLICAS = 2;

    /** The variable with the password of a secure stack's health checks. */
    public static final String PASSWORD = "MONITORING_PASSWORD";

    /** With so many connections that all hold both buffers, HAProxy 3.2 used 103 MiB. */
    private static final int CONNECTIONS_PER_UNIT = 5000;

    private static final int MEBIBYTES_PER_UNIT = 128;

    /** For probes and scrapes. */
    private static final int SPARE_CONNECTIONS = 100;

    private final Settings settings;
    private final ValkeyFiles files;

    public ValkeyProxy(Settings settings, ValkeyFiles files) {
        this.settings = settings;
        this.files = files;
    }

    /** Together, the proxies accept as many connections as the primary. One unit covers the default of maxclients. */
    private int units() {
        int clients = 0;
        for (KeyValue line : settings.options().values(ValkeyOptions.CONFIG)) {
            if (line.key().equals("maxclients") && Names.isDecimal(line.value(), 9)) {
                clients = Integer.parseInt(line.value());
            }
        }
        return 1 + Math.max(0, clients - 1) / (REPLICAS * CONNECTIONS_PER_UNIT);
    }

    public String memory() {
        return units() * MEBIBYTES_PER_UNIT + "Mi";
    }

    public String configuration() {
        ValkeySecurityMode mode = ValkeySecurityMode.of(settings.security());
        int connections = units() * CONNECTIONS_PER_UNIT;
        return Template.load("valkey/haproxy.cfg")
                .fill(
                        "connections",
                        Integer.toString(connections),
                        "all-connections",
                        Integer.toString(connections + SPARE_CONNECTIONS),
                        "second-address",
                        settings.hasIpv6() ? "::" : "${POD_IP}",
                        "expected",
                        choiceOfPrimary(),
                        "credentials",
                        mode.hasMonitoringUser()
                                ? Security.MONITORING_USER + " ${" + PASSWORD + "}"
                                : "${REDISCLI_AUTH}",
                        "tls",
                        mode.hasTls() ? " check-ssl verify required ca-file " + files.clientsCa() : "",
                        "servers",
                        // Spare slots, so that scaling up to nine servers does not change this file.
                        Integer.toString(Math.max(9, settings.replicas())),
                        "headless",
                        settings.dns().service(Identity.headless(settings.name())));
    }

    /** A former primary that returns from a freeze or a partition keeps its role for some seconds, but has no replica in sync. */
    private String choiceOfPrimary() {
        if (files.requiresReplica()) {
            return "  tcp-check expect rstring \"role:master\\r\\nconnected_slaves:[0-9]+\\r\\nmin_slaves_good_slaves:[1-9]\"";
        }
        return """
                  tcp-check expect string role:master
                  # A former primary passes this check until Sentinel demotes it, so all clients stay with the server that is in use.
                  stick-table type integer size 1
                  stick on int(1)\
                """;
    }
}
