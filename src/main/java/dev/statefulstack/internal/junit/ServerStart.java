package dev.statefulstack.internal.junit;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.compose.ComposeRules;
import dev.statefulstack.internal.compose.LocalEnvironment;
import dev.statefulstack.internal.compose.project.ComposeProject;
import dev.statefulstack.internal.compose.project.ComposeProject.ComposeRequest;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.values.Sha256;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Starts the servers of one declaration, once in a JVM.
 *
 * <ol>
 *   <li>Write the Compose project into a private temporary directory.
 *   <li>Find the engine, and tell Ryuk the project's label.
 *   <li>Run {@code docker compose up --wait}. If it fails, read the logs, and remove the containers at once.
 *   <li>Save the outcome in the directory. {@link ExitCleanup} removes everything when the JVM exits.
 * </ol>
 *
 * <p>Quarkus loads this class several times, so static fields would not be shared. A system property names the directory instead, and
 * its interned name is the lock. It holds no password, because test reports list system properties.
 */
public final class ServerStart {
    private static final System.Logger LOG = System.getLogger("dev.statefulstack.junit.LocalServers");

    private final ComposeRequest request;
    private final LocalEnvironment environment;

    /** Generates the manifests, which identify the declaration. */
    public ServerStart(ComposeRequest request) {
        this.request = request;
        environment = new LocalEnvironment(request.environment(), request.applications());
        checkSecretsAreRead();
    }

    private void checkSecretsAreRead() {
        if (request.secrets().isEmpty()) {
            return;
        }
        List<String> known = SecretNeeds.in(environment.documents(), Systems.changes()).stream()
                .map(SecretNeed::toString)
                .sorted()
                .toList();
        for (String path : request.secrets().keySet()) {
            String secret = path.substring(0, path.lastIndexOf('/'));
            if (!known.contains(secret)) {
                throw new UnusableInputException("no selected stack reads the Secret " + secret
                        + "\n  fix: remove the call of .secret"
                        + (known.isEmpty() ? "" : ", or name one of " + String.join(", ", known)));
            }
        }
    }

    /** Returns the selected applications as {@code NAMESPACE/NAME}. */
    public List<String> applications() {
        return environment.applicationIds();
    }

    /** Returns the outcome of this declaration's first start, which may be this call. */
    public StartOutcome once(Supplier<DockerEngine> engines, Duration timeout) {
        String manifests = YamlWriter.write(
                environment.documents().stream().map(Document::root).toList());
        String property =
                "statefulstack.localServers." + Sha256.hex(Json.write(List.of(manifests, request.secrets())), 16);
        synchronized (property.intern()) {
            try {
                String started = System.getProperty(property);
                if (started != null) {
                    return StartOutcome.read(Path.of(started));
                }
                Path directory = Files.createTempDirectory("statefulstack-").toRealPath();
                StartOutcome outcome = start(directory, engines, timeout);
                outcome.write(directory);
                System.setProperty(property, directory.toString());
                return outcome;
            } catch (IOException e) {
                throw new UncheckedIOException(
                        "the local servers' files cannot be used: " + e
                                + "\n  fix: set java.io.tmpdir to a writable directory that outlasts the tests",
                        e);
            }
        }
    }

    private StartOutcome start(Path directory, Supplier<DockerEngine> engines, Duration timeout) throws IOException {
        ExitCleanup cleanup = new ExitCleanup(directory);
        try {
            ComposeProject project = write(directory.resolve("compose"));
            project.findings().forEach(ServerStart::log);
            DockerEngine engine = engines.get();
            engine.checkCanRun(Files.readString(project.path()));
            ComposeRun run = new ComposeRun(engine, project, new LogRedactor(project, environment.documents()));
            engine.reaper().accept(project.name());
            cleanup.setRemoval(run.removal());
            LOG.log(System.Logger.Level.INFO, "Starting the local servers as the Compose project " + project.name());
            run.up(timeout);
            return StartOutcome.of(project.file().applications());
        } catch (StartFailure e) {
            cleanup.removeContainers();
            return StartOutcome.of(e);
        }
    }

    private static void log(Finding finding) {
        LOG.log(
                System.Logger.Level.WARNING,
                Printable.text(ComposeRules.inTest(finding).toString()));
    }

    private ComposeProject write(Path directory) throws IOException {
        try {
            ComposeProject project = new ComposeProject(request, directory, Systems.stackOps(), Systems.changes());
            TestDependency.check(List.of(TestDependency.TESTCONTAINERS));
            return project;
        } catch (UnusableInputException e) {
            if (String.valueOf(e.getMessage()).contains("Bouncy Castle")) {
                TestDependency.check(List.of(TestDependency.values()));
            }
            throw e;
        }
    }
}
