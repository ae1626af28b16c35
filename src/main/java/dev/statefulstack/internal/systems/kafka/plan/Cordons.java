package dev.statefulstack.internal.systems.kafka.plan;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.kafka.KafkaDistribution;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import java.util.Map;

/**
 * Keeps new partitions off brokers while they are drained, from Kafka 4.3 on. A cordon ends with the drain: the setting belongs to the
 * broker's id, so a later broker with that id would inherit it.
 */
public record Cordons(Console console, BrokerTools tools) {
    private static final Version FIRST = Version.of(4, 3, 0);
    private static final String SETTING = "cordoned.log.dirs";

    /** A line with the id of each broker that we have cordoned. */
    private static final String NOTE = "cordoned";

    public static boolean areOwed(Console console) {
        return !console.recall(NOTE).isEmpty();
    }

    /** Cordons these running brokers, except those on which the user has cordoned a directory. */
    void set(List<Integer> brokers) {
        KafkaDistribution image = tools.broker().running();
        Version version = image == null ? null : image.kafka();
        if (brokers.isEmpty() || version == null || !version.isAtLeast(FIRST)) {
            return;
        }
        Map<String, String> present = tools.overrides("brokers");
        for (int id : brokers) {
            if (!present.getOrDefault(key(id), "").isEmpty()) {
                continue;
            }
            console.remember(NOTE, console.recall(NOTE) + id + "\n");
            try {
                tools.override(key(id), "*");
                console.say("cordoned broker " + id);
            } catch (UnusableInputException refused) {
                // Kafka refuses it until metadata.version is 4.3. The drain also moves partitions that arrive
                // meanwhile.
                console.say(
                        "warning: broker " + id + " cannot be cordoned, so it may get new partitions during the drain");
            }
        }
    }

    /** Removes our cordons. */
    public void lift() {
        List<Integer> brokers = console.recall(NOTE)
                .lines()
                .filter(id -> Names.isDecimal(id, 9))
                .map(Integer::valueOf)
                .distinct()
                .toList();
        if (brokers.isEmpty()) {
            return;
        }
        Map<String, String> present = tools.overrides("brokers");
        for (int id : brokers) {
            if (present.containsKey(key(id))) {
                tools.override(key(id), "");
                console.say("uncordoned broker " + id);
            } else if (!tools.racks().containsKey(id)) {
                console.say("warning: broker " + id
                        + " is down, so it stays cordoned. If it returns, run kafka-configs.sh --alter --broker " + id
                        + " --delete-config " + SETTING + " in statefulstack shell");
            }
        }
        console.remember(NOTE, "");
    }

    private static String key(int broker) {
        return "brokers " + broker + " " + SETTING;
    }
}
