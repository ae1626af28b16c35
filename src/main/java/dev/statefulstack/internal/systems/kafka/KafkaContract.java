package dev.statefulstack.internal.systems.kafka;

import static dev.statefulstack.internal.generate.ConfigContract.ANY;
import static dev.statefulstack.internal.generate.ConfigContract.Capacity.HEAP;
import static dev.statefulstack.internal.generate.ConfigContract.Capacity.VOLUME;
import static dev.statefulstack.internal.generate.ConfigContract.above;
import static dev.statefulstack.internal.generate.ConfigContract.below;
import static dev.statefulstack.internal.generate.ConfigContract.number;
import static dev.statefulstack.internal.generate.ConfigContract.otherThan;

import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.ConfigContract.Size;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.Map;

/** What a Kafka stack needs from the values of {@code config}. */
public final class KafkaContract {
    private KafkaContract() {}

    public static ConfigContract of(Settings settings) {
        ConfigContract contract = new ConfigContract();
        Map<String, String> custom = settings.options().sorted(KafkaOptions.CONFIG);
        contract.impairs(
                "metadata\\.log\\.dir",
                otherThan(ImageFamily.DATA + "/.+"),
                "the metadata log is not in a directory of the volume, so a controller can lose it with its pod");
        contract.impairs(
                "cordoned\\.log\\.dirs",
                ANY,
                "it applies to all brokers, so none accepts the partitions of the Job or of a reassignment");
        contract.impairs(
                "log\\.cleaner\\.(enable|threads)",
                "false|0",
                "nothing compacts the internal topics, so they fill the volume");
        contract.impairs(
                "max\\.connections(\\.per\\.ip)?",
                "0",
                "the Job, the health checks and the preStop hook cannot connect");
        String fenced = "the controller fences each broker between two heartbeats";
        contract.impairs(
                "broker\\.session\\.timeout\\.ms",
                below(number(custom.get("broker.heartbeat.interval.ms"), 2000) + 1),
                fenced);
        contract.impairs(
                "broker\\.heartbeat\\.interval\\.ms",
                above(number(custom.get("broker.session.timeout.ms"), 9000) - 1),
                fenced);
        if (settings.replicas() > 1) {
            contract.impairs(
                    "controlled\\.shutdown\\.enable",
                    "false",
                    "a broker stops without handing over its partitions, so each rolling update has downtime");
            contract.impairs(
                    "auto\\.leader\\.rebalance\\.enable",
                    "false",
                    "no step of a rolling update moves the leaders back to a restarted broker");
        }
        if (settings.monitoring() != null) {
            contract.impairs(
                    "metrics\\.jmx\\.(include|exclude)", ANY, "an alert cannot fire if its metric is hidden from JMX");
        }
        contract.limits(
                HEAP,
                75,
                "the server exits when its heap is full",
                Size.inBytes(
                        "log\\.cleaner\\.(dedupe|io)\\.buffer\\.size|queued\\.max\\.request\\.bytes|message\\.max\\.bytes"
                                + "|replica\\.fetch\\.response\\.max\\.bytes|(offsets|transaction\\.state\\.log)\\.load\\.buffer\\.size"));
        contract.limits(
                VOLUME,
                90,
                "one partition can fill the volume before retention deletes a segment",
                Size.inBytes("log\\.(retention|segment)\\.bytes"));
        if (settings.options().find(KafkaOptions.CONTROLLERS) == null) {
            contract.limits(
                    VOLUME,
                    90,
                    "the metadata log can fill the volume",
                    Size.inBytes("metadata\\.(max\\.retention|log\\.segment)\\.bytes"));
        }
        return contract;
    }
}
