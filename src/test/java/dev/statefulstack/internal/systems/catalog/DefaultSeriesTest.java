package dev.statefulstack.internal.systems.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A library upgrade brings patch releases, and never another series. */
class DefaultSeriesTest {
    /** Add a row for a new system, and never change one. */
    private static final Map<String, String> FROZEN = Map.of(
            "kafka", "4.4",
            "connect", "4.4",
            "cassandra", "5.0",
            "elasticsearch", "9.5",
            "zookeeper", "3.9",
            "etcd", "3.6",
            "rabbitmq", "4.3",
            "valkey", "9.1",
            "redis", "8.2",
            "postgresql", "18");

    private static String series(String image) {
        return new Releases.Series(ImageReference.parse(image).version(), "", image).toString();
    }

    @Test
    void theDefaultSeriesAreFrozen() {
        Map<String, String> defaults = new TreeMap<>();
        Systems.WITH_STACKS.forEach(system -> defaults.put(system.name(), series(system.defaultImage())));
        defaults.put("connect", series(Settings.imageOf(StatefulStack.kafkaConnect("connect"))));

        assertThat(defaults).as("add a new series with Releases.laterSeries").isEqualTo(FROZEN);
    }

    @Test
    void aLaterSeriesIsForNewProjectsAndForThoseWhoAskForIt() {
        Releases known = Releases.of("server:%s", "server", "1.0")
                .series("1.0.9", "")
                .series("1.1.4", "")
                .laterSeries("2.0.1", "")
                .laterSeries("2.1.0", "")
                .upgradePath("1.1", "2.0");

        assertThat(known.defaultImage()).isEqualTo("server:1.1.4");
        assertThat(known.newestImage()).isEqualTo("server:2.1.0");
        assertThat(known.tagOf("2.0")).isEqualTo("2.0.1");
    }
}
