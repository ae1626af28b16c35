package dev.statefulstack.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An environment that commit 5ff3dbe6 recorded as pending in {@code .statefulstack} stays pending, and its checksum still matches. */
class OldIndexTest {
    private static final String OPTIONS = " --scripts=./scripts --output=./generated";

    private Path generated;
    private Cli cli;

    /** Generates staging again, because a later release may write other manifests for it. */
    @BeforeEach
    void upgradeStaging(@TempDir Path folder) throws IOException {
        generated = folder.resolve("generated");
        cli = new Cli(folder);
        cli.copyFrom(Path.of("src/test/compat/5ff3dbe6/pending"));
        Cli.Result result = cli.run("generate --environment=staging" + OPTIONS);
        assertThat(result.exitCode()).as(result.err()).isZero();
    }

    @Test
    void checkAcceptsThePendingFiles() throws IOException {
        Cli.Result result = cli.run("check" + OPTIONS);

        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
        assertThat(result.out() + result.err()).containsPattern("pending +production");
        assertThat(generated.resolve(".statefulstack"))
                .hasContent(StoredData.read("5ff3dbe6", "pending/generated/.statefulstack"));
    }

    @Test
    void checkNoticesAnEditOfThePendingFiles() throws IOException {
        Path file = generated.resolve("production/orders.yaml");
        Files.writeString(file, Files.readString(file).replace("orders:1.0.0", "orders:1.0.1"));

        Cli.Result result = cli.run("check" + OPTIONS);

        assertThat(result.exitCode()).isOne();
        assertThat(result.out() + result.err()).contains("production/orders.yaml");
    }
}
