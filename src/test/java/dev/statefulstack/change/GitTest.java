package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Changes;
import dev.statefulstack.internal.plan.Commit;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GitTest {
    private static final String MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: x\ndata:\n  a: ";

    @TempDir
    Path repository;

    @BeforeEach
    void commit() throws IOException, InterruptedException {
        git("init", "-q");
        Files.createDirectories(repository.resolve("deploy/sub dir"));
        Files.writeString(repository.resolve("deploy/sub dir/ümläut.yaml"), MAP + "old\n");
        Files.writeString(repository.resolve("deploy/notes.txt"), "no: [yaml");
        git("add", "-A");
        git("-c", "user.name=t", "-c", "user.email=t@example.com", "commit", "-q", "-m", "first");
        Files.writeString(repository.resolve("deploy/sub dir/ümläut.yaml"), MAP + "new\n");
    }

    private void git(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-C", repository.toString()));
        command.addAll(List.of(arguments));
        Processes.output(new ProcessBuilder(command));
    }

    @Test
    void aFolderOfARevisionIsComparedWithTheWorkingTree() {
        Change change = Changes.between(
                Snapshot.ofRevision(repository, "HEAD:deploy"), Snapshot.of(repository.resolve("deploy")));
        assertThat(change.summary()).isEqualTo("1 in place");
        assertThat(change.text()).contains("a: old -> new", "(HEAD:deploy/sub dir/ümläut.yaml:6 -> ");
        assertThat(change.hint()).isEmpty();
    }

    @Test
    void aFileOfARevisionAndTheWholeOfItCanBeRead() {
        assertThat(Snapshot.ofRevision(repository, "HEAD:deploy/sub dir/ümläut.yaml")
                        .documents())
                .hasSize(1);
        assertThat(Snapshot.ofRevision(repository, "HEAD:").documents()).hasSize(1);
        assertThat(Snapshot.ofRevision(repository.resolve("deploy"), "HEAD:./sub dir/")
                        .documents())
                .hasSize(1);
    }

    @Test
    void aReversedComparisonGetsANote() {
        Change change = Changes.between(
                Snapshot.of(repository.resolve("deploy")), Snapshot.ofRevision(repository, "HEAD:deploy"));
        assertThat(change.text()).contains("a: new -> old");
        assertThat(change.hint()).contains("for the other direction, swap the two versions");
    }

    @Test
    void gitsErrorIsQuoted(@TempDir Path elsewhere) {
        assertThatThrownBy(() -> Snapshot.ofRevision(repository, "nowhere:deploy"))
                .isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("nowhere:deploy: git cannot read it")
                .hasMessageContaining("nowhere");
        assertThatThrownBy(() -> Snapshot.ofRevision(repository, "HEAD:gone"))
                .isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("gone");
        assertThatThrownBy(() -> Snapshot.ofRevision(elsewhere, "HEAD:deploy"))
                .isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("not a git repository");
    }

    @Test
    void everyReaderThrowsTheExceptionOfTheApi() {
        assertThatThrownBy(() -> new Commit("a".repeat(40), "deploy").manifests(repository))
                .isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("git cannot read it")
                .hasNoCause();
        assertThatThrownBy(() -> Snapshot.base("deploy", "")).isInstanceOf(UnusableInputException.class);
        assertThatThrownBy(() -> Snapshot.texts("-x:deploy", List.of("a"))).isInstanceOf(UnusableInputException.class);
    }

    @Test
    void aLinkIsReadAsTheFileThatItLeadsTo() throws IOException, InterruptedException {
        Files.createSymbolicLink(repository.resolve("deploy/link.yaml"), Path.of("../shared.txt"));
        Files.writeString(repository.resolve("shared.txt"), MAP.replace("name: x", "name: linked") + "old\n");
        Files.createSymbolicLink(repository.resolve("deploy/out.yaml"), Path.of("/etc/hostname"));
        git("add", "-A");
        git("-c", "user.name=t", "-c", "user.email=t@example.com", "commit", "-q", "-m", "links");
        assertThat(Snapshot.ofRevision(repository, "HEAD:deploy").documents())
                .extracting(document -> document.name())
                .containsExactlyInAnyOrder("x", "linked");
    }

    /** What looks like an option of git is none. */
    @Test
    void aRevisionThatBeginsWithADashIsRefused() {
        assertThatThrownBy(() -> Snapshot.ofRevision(repository, "--output=x:deploy"))
                .isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("cannot start with a dash");
    }
}
