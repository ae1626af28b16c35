package dev.statefulstack.internal.systems.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.valkey.ValkeyStack;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValkeyProxyTest {
    private static final ValkeyStack PROXIED =
            StatefulStack.valkey("cache").namespace("shop").proxy("haproxy:3.2");

    @ParameterizedTest
    @CsvSource({", 5000, 128Mi", "2000, 5000, 128Mi", "10000, 5000, 128Mi", "10001, 10000, 256Mi", "30000, 15000, 384Mi"
    })
    void twoProxiesAcceptAsManyClientsAsThePrimaryAndHaveTheMemoryForThem(String maxclients, int each, String memory) {
        assertThat((maxclients == null ? PROXIED : PROXIED.config("maxclients", maxclients)).yaml())
                .containsSubsequence("global\n", "maxconn " + (each + 100), "listen primary", "maxconn " + each)
                .contains("memory: " + memory);
    }

    @Test
    void clientsStayWithOneServerWhereAFormerPrimaryPassesTheCheck() {
        assertThat(PROXIED.withoutDisk().yaml()).contains("stick on");
        assertThat(PROXIED.replicas(2).yaml()).contains("stick on");
        assertThat(PROXIED.yaml()).contains("min_slaves_good_slaves").doesNotContain("stick on");
    }
}
