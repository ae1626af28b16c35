package dev.statefulstack.internal.compose.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.compose.WrittenProject;
import dev.statefulstack.internal.ops.secrets.LocalCertificates;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.stack.Environment;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The project's directory, from one run to the next. */
class ComposeProjectTest {
    private static final EtcdStack ETCD = StatefulStack.etcd("etcd").namespace("shop");
    private static final ApplicationStack ORDERS =
            StatefulStack.externalApplication("orders").namespace("web").uses(ETCD);
    private static final Environment SHOP = Environment.only(ETCD, ORDERS).secure();
    private static final String PORT = "shop/etcd/2379";

    @TempDir
    private Path directory;

    private WrittenProject write() throws IOException {
        return WrittenProject.of(SHOP, directory);
    }

    /** A write replaces a file, which changes its key. */
    private static Map<String, String> stamps(Path directory) throws IOException {
        Map<String, String> stamps = new TreeMap<>();
        for (String path : WrittenProject.contents(directory).keySet()) {
            BasicFileAttributes file = Files.readAttributes(directory.resolve(path), BasicFileAttributes.class);
            stamps.put(path, file.fileKey() + " " + file.lastModifiedTime());
        }
        return stamps;
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyTheOwnerOpensItAndGitIgnoresIt() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));

        assertThat(write().read(".gitignore")).endsWith("\n*\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
                .isEqualTo("rwx------");
    }

    @Test
    void anUnchangedRunTouchesNoFile() throws IOException {
        write();
        Map<String, String> before = stamps(directory);
        write();

        assertThat(stamps(directory)).isEqualTo(before);
    }

    @Test
    void aChangeKeepsSecretsPortsAndTheUsersFilesAndDeletesWhatIsStale() throws IOException {
        WrittenProject first = write();
        Map<String, String> secrets = WrittenProject.contents(directory.resolve("secrets"));
        List<String> own = List.of("compose.override.yaml", "my.env", "notes.properties");
        for (String file : own) {
            Files.writeString(directory.resolve(file), "mine");
        }

        Files.copy(directory.resolve("orders.env"), directory.resolve("copy.env"));

        WrittenProject.of(Environment.only(StatefulStack.zookeeper("zk").namespace("shop")), directory);
        assertThat(WrittenProject.contents(directory).keySet())
                .containsAll(own)
                .contains("copy.env")
                .noneMatch(path -> path.matches("orders\\..*|files/.*(etcd|orders).*"));

        WrittenProject again = write();
        assertThat(WrittenProject.contents(directory.resolve("secrets"))).containsAllEntriesOf(secrets);
        assertThat(again.project().file().ports())
                .isEqualTo(first.project().file().ports());
        assertThat(again.project().name()).isEqualTo(first.project().name());
    }

    @Test
    void aRandomValueIsReportedUntilTheUserReplacesIt() throws IOException {
        Environment environment = Environment.only(ETCD.envFromSecret("TOKEN", "api", "token"));
        String path = "secrets/shop/api/token";
        String value = WrittenProject.of(environment, directory).read(path);

        WrittenProject again = WrittenProject.of(environment, directory);
        assertThat(again.findings()).containsExactly("compose-secret-unknown: the key token gets a random value");
        assertThat(again.read(path)).isEqualTo(value);

        Files.writeString(directory.resolve(path), "real");
        assertThat(WrittenProject.of(environment, directory).findings()).isEmpty();
    }

    @Test
    void aMountedFileCanBecomeADirectoryAndBack() throws IOException {
        for (String path : List.of("a", "a/b", "a")) {
            CustomStack own = StatefulStack.of("own")
                    .namespace("shop")
                    .image("example.com/own:1")
                    .port("http", 8080)
                    .editPods(pod -> pod.getSpec()
                            .getVolumes()
                            .add(new VolumeBuilder()
                                    .withName("keys")
                                    .withNewSecret()
                                    .withSecretName("keys")
                                    .addNewItem()
                                    .withKey("key")
                                    .withPath(path)
                                    .endItem()
                                    .endSecret()
                                    .build()));
            WrittenProject.of(Environment.only(own), directory);

            assertThat(directory.resolve("files/shop/own/keys/" + path)).isRegularFile();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"compose.yaml", ".gitignore", "src/Main.java"})
    @DisabledOnOs(OS.WINDOWS)
    void aForeignDirectoryIsRefusedAndStaysAsItIs(String file) throws IOException {
        OutputFolder folder = new OutputFolder(directory);
        folder.write(file, new byte[] {'x'});
        // Another command may be writing it.
        Files.writeString(directory.resolve(".00000000-0000-0000-0000-000000000000.tmp"), "draft");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Map<String, String> before = stamps(directory);

        assertThatThrownBy(this::write)
                .isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("--output");
        assertThat(stamps(directory)).isEqualTo(before);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
                .isEqualTo("rwxr-xr-x");
    }

    /** A directory in a file's place ends the run at that write, and nothing cleans up, as after a kill. */
    @Test
    @Tag("exhaustive")
    void aRunThatEndsAtAnyWriteCanBeRepeated() throws IOException, GeneralSecurityException {
        Set<String> files = WrittenProject.contents(
                        WrittenProject.of(SHOP, directory.resolve("whole")).directory())
                .keySet();
        int run = 0;
        for (String file : files) {
            Path project = directory.resolve("run-" + run++);
            Path obstacle = Files.createDirectories(project.resolve(file));
            assertThatThrownBy(() -> WrittenProject.of(SHOP, project)).as(file).isInstanceOf(IOException.class);
            Files.delete(obstacle);
            Files.writeString(obstacle.resolveSibling(".00000000-0000-0000-0000-000000000000.tmp"), "draft");

            WrittenProject written = WrittenProject.of(SHOP, project);
            Map<String, String> after = stamps(project);
            WrittenProject.of(SHOP, project);

            assertThat(after).as(file).containsOnlyKeys(files).isEqualTo(stamps(project));
            assertThat(written.findings()).as(file).isEmpty();
            assertThat(written.read("orders.env")).contains(written.read("secrets/shop/etcd-login-orders/password"));
            Map<String, String> all = WrittenProject.contents(project);
            for (String path : files) {
                if (path.matches("files/web/.*ca\\.crt")) {
                    LocalCertificates.verify(project.resolve("secrets/shop/etcd-tls"), all.get(path));
                }
            }
        }
        assertThat(files).anyMatch(path -> path.matches("files/web/.*ca\\.crt"));
    }

    @ParameterizedTest
    @ValueSource(ints = {360, 400, 4000})
    void anExpiringCertificateIsRenewedAndNoPasswordChanges(int daysAgo) throws IOException, GeneralSecurityException {
        WrittenProject written = write();
        LocalCertificates.reissue(
                directory.resolve("secrets"), SHOP.development().yaml(), daysAgo);
        String password = written.read("secrets/shop/etcd-login-orders/password");
        String old = written.read("secrets/shop/etcd-tls/tls.crt");
        write();
        Map<String, String> all = WrittenProject.contents(directory);

        assertThat(written.read("secrets/shop/etcd-tls/tls.crt")).isNotEqualTo(old);
        assertThat(all.values()).doesNotContain(old);
        assertThat(written.read("secrets/shop/etcd-login-orders/password")).isEqualTo(password);
        for (String path : all.keySet()) {
            if (path.matches("files/.*ca\\.crt") && !path.contains("members")) {
                LocalCertificates.verify(directory.resolve("secrets/shop/etcd-tls"), all.get(path));
            }
        }
    }

    @Test
    void aNewPortIsTheFirstFreeOne() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            ProjectState state = new ProjectState(new OutputFolder(directory), false);
            int first = state.of("shop/db", other.getLocalPort());

            assertThat(first).isGreaterThan(other.getLocalPort()).isEqualTo(state.of("shop/db", other.getLocalPort()));
            assertThat(state.of("web/db", other.getLocalPort())).isGreaterThan(first);
        }
    }

    @Test
    void theProjectKeepsItsNameAndSoItsVolumesWithoutTheNameLine() throws IOException {
        String name = write().project().name();
        Files.writeString(directory.resolve(ProjectState.FILE), PORT + "=1234");
        assertThat(write().project().name()).isEqualTo(name);

        Files.delete(directory.resolve(ProjectState.FILE));
        assertThat(write().project().name()).isEqualTo(name);
    }

    private ProjectState state(String text) throws IOException {
        Files.writeString(directory.resolve(ProjectState.FILE), text);
        return new ProjectState(new OutputFolder(directory), false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s=1234", "\uFEFF%s = 1234 \r\n", "# mine\n\n%s: 1234\n"})
    void anEditedPortIsUsed(String text) throws IOException {
        assertThat(state(text.replace("%s", PORT)).of("shop/etcd", 2379)).isEqualTo(1234);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name=My Shop                       | is not the name of a Compose project
            etcd=1234                          | is no setting
            shop/etcd/2379=65536               | is not a port
            shop/etcd/2379=1234 # mine         | is not a port
            shop/etcd/2379=                    | is not a port
            shop/etcd/2379=1234~shop/db/1=1234 | repeats a port
            name=\\u12                         | fix: write each line as KEY=VALUE
            """)
    void aWrongLineIsNamed(String text, String message) {
        assertThatThrownBy(() -> state(text.replace('~', '\n')))
                .isInstanceOf(UnusableInputException.class)
                .hasMessageContainingAll(ProjectState.FILE, message);
    }
}
