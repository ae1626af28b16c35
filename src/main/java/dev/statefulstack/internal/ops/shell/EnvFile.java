package dev.statefulstack.internal.ops.shell;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.text.values.EnvFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The file of {@code port-forward --env-file}. Only its owner can read it, and it exists until this process exits. */
public final class EnvFile {
    private static final String HEADER =
            "# Written by statefulstack port-forward. It has credentials: do not commit it.\n";

    private final Path file;
    private final ApplicationVariables variables;

    /**
     * Reads the variables, and fails at once if the path cannot be used.
     *
     * @param account null for a server that admits everyone
     * @param application {@code [NAMESPACE/]NAME}
     */
    public EnvFile(Path file, Kube kube, LiveStack server, @Nullable Account account, String application) {
        this.file = file.toAbsolutePath();
        checkPath();
        variables = ApplicationVariables.read(kube, server, account, application);
    }

    private void checkPath() {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !isOurs()) {
            throw new UnusableInputException(
                    "--env-file: " + file + " exists, and port-forward has not written it\n  fix: name a new file");
        }
        if (!Files.isDirectory(folder()) || !Files.isWritable(folder())) {
            throw new UnusableInputException("--env-file: " + folder()
                    + " is not a writable directory\n  fix: create it, or name a file in another one");
        }
    }

    /** A killed run leaves its file behind. */
    private boolean isOurs() {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(HEADER.length()), StandardCharsets.UTF_8).equals(HEADER);
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Writes the variables for this local address, and returns the file's path. */
    String write(String host, String port, String ca) {
        String text = HEADER
                + EnvFiles.lines(
                        variables.at(host, port, ca, pem -> save(pem, ".pem").toString()));
        try {
            Files.move(save(text, ".tmp"), file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw failure(e);
        }
        file.toFile().deleteOnExit();
        return file.toString();
    }

    /** A temporary file has the mode 0600 from the start. */
    private Path save(String text, String suffix) {
        try {
            Path saved = Files.createTempFile(folder(), file.getFileName() + ".", suffix);
            saved.toFile().deleteOnExit();
            return Files.writeString(saved, text);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private Path folder() {
        return Objects.requireNonNull(file.getParent());
    }

    private StoppedException failure(IOException cause) {
        return StoppedException.failed("--env-file: " + file + " cannot be written: " + cause.getMessage());
    }
}
