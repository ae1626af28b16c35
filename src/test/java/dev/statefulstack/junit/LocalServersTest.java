package dev.statefulstack.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.valkey.ValkeyStack;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What fails before an engine is needed. */
class LocalServersTest {
    private static final ValkeyStack CACHE = StatefulStack.valkey("cache").namespace("shop");

    private static final LocalServers SERVERS = LocalServers.of(Environment.only(
                    CACHE,
                    StatefulStack.externalApplication("cart").namespace("shop").uses(CACHE),
                    StatefulStack.externalApplication("search")
                            .namespace("shop")
                            .uses(CACHE))
            .secure());

    static List<Arguments> mistakes() {
        LocalServers cart = SERVERS.forApplication("cart");
        return List.of(
                mistake(() -> LocalServers.of(Environment.partOf("staging", CACHE)), "Environment.join(\"staging\""),
                mistake(SERVERS::properties, ".forApplication(name) with one of shop/cart, shop/search"),
                mistake(() -> LocalServers.of(Environment.only(CACHE)).variables(), "has no application"),
                mistake(() -> SERVERS.forApplication("card").variables(), "name one of shop/cart, shop/search"),
                mistake(() -> cart.startTimeout(Duration.ofMillis(300)), "under a second"),
                mistake(() -> cart.secret("license", "key", "v"), "write NAMESPACE/NAME"),
                mistake(() -> cart.secret("../license", "key", "v"), "write NAMESPACE/NAME"),
                mistake(() -> cart.secret("shop/license", "..", "v"), "is not a key"),
                mistake(() -> cart.secret("shop/license", "a/b", "v"), "is not a key"),
                mistake(() -> cart.secret("shop/cash", "key", "v").variables(), "no selected stack reads the Secret"));
    }

    private static Arguments mistake(Supplier<?> call, String expected) {
        return arguments(expected, call);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void aMistakeGetsItsFix(String expected, Supplier<?> call) {
        assertThatThrownBy(call::get).hasMessageContaining(expected).hasMessageContaining("\n  fix: ");
    }

    /** Runs in another class loader. */
    public static final class Start implements Supplier<Object> {
        @Override
        public Object get() {
            return SERVERS.forApplication("cart").variables();
        }
    }

    @Test
    void missingDependenciesAreNamedWithTheVersionsOfThisBuild() throws Exception {
        String pom = Files.readString(Path.of("pom.xml"));
        assertThatThrownBy(() -> OtherLoader.call(Start.class, "testcontainers|bouncycastle"))
                .hasMessageStartingWith("the class path lacks testcontainers and bcpkix-jdk18on")
                .hasMessageFindingMatch("testcontainers</artifactId>\\s+<version>" + version(pom, "testcontainers"))
                .hasMessageFindingMatch("bcpkix-jdk18on</artifactId>\\s+<version>" + version(pom, "bouncycastle"));
        // This loader has Bouncy Castle, so the same message shows that the start was not repeated.
        assertThatThrownBy(() -> OtherLoader.call(Start.class, "testcontainers"))
                .hasMessageStartingWith("the class path lacks testcontainers and bcpkix-jdk18on");
    }

    private static String version(String pom, String library) {
        Matcher version = Pattern.compile("<" + library + ".version>([^<]+<)").matcher(pom);
        assertThat(version.find()).isTrue();
        return Pattern.quote(version.group(1));
    }
}
