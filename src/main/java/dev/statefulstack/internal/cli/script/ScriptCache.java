package dev.statefulstack.internal.cli.script;

import dev.statefulstack.internal.text.files.FileNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Caches compiled scripts, so that an unchanged script does not start the compiler.
 *
 * <p>A successful run is recorded under a key of everything that affects compilation: the script's text, the class path
 * and the JDK. The cache is not used if other users can write to its folder, or the file system has no Unix permissions.
 * After any cache error, the script is compiled normally.
 */
public final class ScriptCache {
    /** The folder, or {@link #OFF}. */
    public static final String VARIABLE = "STATEFULSTACK_CACHE";

    /** The value that disables the cache. */
    public static final String OFF = "off";

    /** A dedicated subfolder, so that eviction never deletes other files. */
    private static final String SCRIPTS = "scripts";

    private final @Nullable PrivateFolder folder;

    private ScriptCache(@Nullable PrivateFolder folder) {
        this.folder = folder;
    }

    /** A disabled cache. */
    public static ScriptCache none() {
        return new ScriptCache(null);
    }

    /** A cache in this folder, which is created on the first write. */
    public static ScriptCache in(Path folder) {
        return new ScriptCache(new PrivateFolder(folder.resolve(SCRIPTS)));
    }

    /**
     * The current user's cache: the folder in {@link #VARIABLE}; else {@code statefulstack} below {@code $XDG_CACHE_HOME}
     * where that is set, {@code ~/Library/Caches} on macOS and {@code ~/.cache} elsewhere.
     */
    public static ScriptCache ofUser() {
        String named = System.getenv(VARIABLE);
        if (OFF.equals(named)) {
            return none();
        }
        try {
            if (named != null && !named.isEmpty()) {
                return in(Path.of(named));
            }
            Path caches = caches();
            // A user without a home directory has "?" there.
            return caches.isAbsolute() ? in(caches.resolve("statefulstack")) : none();
        } catch (InvalidPathException e) {
            return none();
        }
    }

    /** XDG Base Directory Specification: a relative path is to be ignored. */
    private static Path caches() {
        String configured = System.getenv("XDG_CACHE_HOME");
        if (configured != null && Path.of(configured).isAbsolute()) {
            return Path.of(configured);
        }
        boolean isMac = System.getProperty("os.name").startsWith("Mac");
        return Path.of(System.getProperty("user.home"), isMac ? "Library/Caches" : ".cache");
    }

    /** One script's cache file and cache key. */
    final class Entry {
        private final String name;
        private final byte[] key;

        private Entry(String name, byte[] key) {
            this.name = name;
            this.key = key;
        }

        /** Returns the cached recording, or null on a cache miss. */
        @Nullable
        Recording find() {
            try {
                return folder == null ? null : Recording.read(folder.read(name), key);
            } catch (IOException e) {
                return null;
            }
        }

        void keep(Recording recording) {
            try {
                if (folder != null) {
                    folder.write(name, recording.write(key));
                }
            } catch (IOException e) {
                // The next run compiles the script again.
            }
        }

        void forget() {
            try {
                if (folder != null) {
                    folder.delete(name);
                }
            } catch (IOException e) {
                // The next run fails with the same message.
            }
        }
    }

    /** Returns null if the script cannot be cached. */
    @Nullable
    Entry entry(Script script) {
        String classPath = folder == null ? null : ClassPath.fingerprint();
        if (classPath == null) {
            return null;
        }
        // A changed script replaces its old entry.
        String place = FileNames.path(script.file()).toAbsolutePath() + "\n"
                + script.file() + "\n"
                + System.getProperty("java.home") + "\n"
                + ClassPath.ofThisLibrary() + "\n";
        // The locale is the language of the compiler's warnings.
        String key = place
                + System.getProperty("java.vm.version") + "\n"
                + Locale.getDefault() + "\n"
                + classPath + "\n"
                + script.text();
        return new Entry(name(place), key.getBytes(StandardCharsets.UTF_8));
    }

    /** A collision only causes cache misses, because the whole key is compared. */
    private static String name(String place) {
        CRC32 sum = new CRC32();
        sum.update(place.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(sum.getValue());
    }
}
