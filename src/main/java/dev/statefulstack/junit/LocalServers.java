package dev.statefulstack.junit;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.compose.project.ComposeProject.ComposeRequest;
import dev.statefulstack.internal.generate.DeclaredEnvironment;
import dev.statefulstack.internal.junit.DockerEngine;
import dev.statefulstack.internal.junit.ServerStart;
import dev.statefulstack.internal.junit.StartOutcome;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Environments;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that runs an environment's servers in Docker, with their declared topics, databases, logins and grants.
 *
 * <pre>{@code
 * @RegisterExtension
 * static LocalServers servers = LocalServers.of(Platform.staging()).forApplication("orders");
 * }</pre>
 *
 * <p>The servers start on free ports when a test or a getter first needs them, and are removed with their data when the JVM exits. Equal
 * declarations share their servers, also across test classes and class loaders. They share a failed start too, which is not repeated.
 *
 * <p>Add {@code org.testcontainers:testcontainers} to your tests, and {@code org.bouncycastle:bcpkix-jdk18on} for secure servers.
 *
 * <p>It is immutable: each option returns a modified copy.
 */
@CheckReturnValue
public final class LocalServers implements BeforeAllCallback, BeforeEachCallback {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

    private final DeclaredEnvironment environment;
    private final List<String> applications;

    /** By {@code NAMESPACE/NAME/KEY}. */
    private final Map<String, String> secrets;

    private final Duration timeout;

    /** Saves generating the manifests at each call. Threads that race get the same servers. */
    private volatile @Nullable StartOutcome outcome;

    private LocalServers(
            DeclaredEnvironment environment, List<String> applications, Map<String, String> secrets, Duration timeout) {
        this.environment = environment;
        this.applications = applications;
        this.secrets = secrets;
        this.timeout = timeout;
    }

    /**
     * Declares all servers of an environment. Nothing starts yet.
     *
     * @throws IllegalArgumentException if it is only a {@linkplain Environment#partOf(String, java.util.Collection) part}
     */
    public static LocalServers of(Environment environment) {
        DeclaredEnvironment declared = Environments.declared(environment);
        if (declared.isPart()) {
            throw new IllegalArgumentException("Environment.partOf(\"" + declared.name()
                    + "\", ...) lacks the servers and settings of its environment"
                    + "\n  fix: pass Environment.join(\"" + declared.name() + "\", providers...)");
        }
        return new LocalServers(declared, List.of(), Collections.emptyMap(), DEFAULT_TIMEOUT);
    }

    /**
     * Runs only the servers that this application uses, and selects it for {@link #properties()}. It replaces an earlier call.
     *
     * @param name such as {@code orders}, or {@code checkout/orders} with its namespace
     */
    public LocalServers forApplication(String name) {
        return new LocalServers(environment, List.of(name), secrets, timeout);
    }

    /**
     * Sets one key of a Secret that only you have, such as a license. The start fails if no selected stack reads the Secret.
     *
     * @param secret as {@code NAMESPACE/NAME}
     * @throws IllegalArgumentException if the name or the key is invalid
     */
    public LocalServers secret(String secret, String key, String value) {
        if (!secret.matches("[a-z0-9][a-z0-9-]*/[a-z0-9][a-z0-9.-]*")) {
            throw new IllegalArgumentException(
                    "the first argument of .secret is not a Secret's name\n  fix: write NAMESPACE/NAME, such as data/license");
        }
        if (!key.matches("(?!\\.$|\\.\\.)[\\w.-]+")) {
            throw new IllegalArgumentException("the second argument of .secret is not a key of the Secret " + secret
                    + "\n  fix: use letters, digits, dots, dashes and underscores");
        }
        Map<String, String> more = new TreeMap<>(secrets);
        more.put(
                secret + "/" + key,
                Objects.requireNonNull(value, () -> "the value of " + key + " in the Secret " + secret + " is null"));
        return new LocalServers(environment, applications, more, timeout);
    }

    /**
     * Sets how long the start may take, including image pulls. Default: 10 minutes.
     *
     * @throws IllegalArgumentException if it is under a second
     */
    public LocalServers startTimeout(Duration timeout) {
        if (timeout.toSeconds() < 1) {
            throw new IllegalArgumentException(
                    "the start timeout is under a second\n  fix: pass a longer one, such as Duration.ofMinutes(20)");
        }
        return new LocalServers(environment, applications, secrets, timeout);
    }

    /**
     * Returns the variables of the application's pods, with local addresses and paths. Starts the servers if needed.
     *
     * @throws IllegalStateException if the start fails, or there is not exactly one application
     */
    public Map<String, String> variables() {
        return started(true).variables();
    }

    /**
     * Returns the {@link #variables()}, and each again as the property that the application's framework reads from it. In Quarkus,
     * return them from {@code QuarkusTestProfile.getConfigOverrides()}.
     */
    public Map<String, String> properties() {
        return started(true).properties();
    }

    /** Passes on each of the {@link #properties()}. In Spring's {@code @DynamicPropertySource}, call {@code addTo(registry::add)}. */
    public void addTo(BiConsumer<String, Supplier<Object>> registry) {
        properties().forEach((name, value) -> registry.accept(name, () -> value));
    }

    /** Starts the servers if needed. JUnit calls it. */
    @Override
    public void beforeAll(ExtensionContext context) {
        var _ = started(false);
    }

    /** Starts the servers if needed, for a field that is not static. JUnit calls it. */
    @Override
    public void beforeEach(ExtensionContext context) {
        beforeAll(context);
    }

    private StartOutcome started(boolean needsApplication) {
        StartOutcome known = outcome;
        if (known == null) {
            ServerStart start = new ServerStart(new ComposeRequest(environment, applications, secrets, true));
            if (needsApplication) {
                StartOutcome.checkOneApplication(start.applications());
            }
            known = start.once(DockerEngine::find, timeout);
            outcome = known;
        }
        known.checkStarted();
        return known;
    }
}
