package dev.statefulstack.internal.model;

import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The volumes of a pod: PVCs, emptyDir scratch volumes, and files from ConfigMaps, Secrets and other images.
 *
 * @param keystore null for none
 */
public record Storage(
        List<Claim> claims,
        List<Scratch> scratch,
        List<Files> files,
        List<Copy> copies,
        @Nullable Keystore keystore) {
    /** The directory where init containers find the Secret keys that only they mount. */
    public static final String SECRETS = "/secrets";

    /**
     * A volumeClaimTemplate: one PVC for each member.
     *
     * @param storageClass null for the cluster's default
     * @param subPath the subPath to mount; null for the whole volume
     */
    public record Claim(
            String name,
            String mountPath,
            String size,
            @Nullable String storageClass,
            @Nullable String subPath) {
        /** The whole volume. */
        public Claim(String name, String mountPath, String size, @Nullable String storageClass) {
            this(name, mountPath, size, storageClass, null);
        }

        /** Returns a copy that mounts only this subPath. */
        public Claim withSubPath(String name) {
            return new Claim(this.name, mountPath, size, storageClass, name);
        }
    }

    /**
     * A writable emptyDir volume in an otherwise read-only file system.
     *
     * @param seeded whether it starts with a copy of the image's files at this path
     * @param additions text to append to the seeded files, by file name
     * @param inMemory whether it is a tmpfs, which counts as container memory and uses no node disk
     */
    public record Scratch(
            String name,
            String mountPath,
            String sizeLimit,
            boolean seeded,
            Map<String, String> additions,
            boolean inMemory) {
        /** A JVM flag. A heap dump exceeds a log volume's size limit, and the kubelet then evicts the pod with its logs. */
        public static final String NO_HEAP_DUMP = "-XX:-HeapDumpOnOutOfMemoryError";

        public Scratch {
            additions = Collections.unmodifiableMap(new TreeMap<>(additions));
        }

        /** On the node's disk. */
        public Scratch(String name, String mountPath, String sizeLimit, boolean seeded, Map<String, String> additions) {
            this(name, mountPath, sizeLimit, seeded, additions, false);
        }

        /** An empty one in memory. */
        public static Scratch ofMemory(String name, String mountPath, String sizeLimit) {
            return new Scratch(name, mountPath, sizeLimit, false, Collections.emptyMap(), true);
        }

        /** On the node's disk, without additions. */
        public Scratch(String name, String mountPath, String sizeLimit, boolean seeded) {
            this(name, mountPath, sizeLimit, seeded, Collections.emptyMap());
        }
    }

    /**
     * A read-only mount of a ConfigMap or Secret: all keys as a directory, or one key as a file next to the image's files. Several mounts
     * can share a volume name.
     *
     * @param key the key to mount as a file, or null for a directory. The kubelet updates directory mounts, but not file mounts
     */
    public record Files(
            String name,
            String mountPath,
            Source source,
            String object,
            @Nullable String key) {
        public enum Source {
            CONFIG_MAP,
            SECRET,
            /** A directory with one key of a Secret, which the kubelet keeps up to date. */
            WATCHED_SECRET,
            /** Like {@link #WATCHED_SECRET}, but only init containers mount it, and the pod also starts without it. */
            INIT_SECRET,
            /**
             * A Secret key that an init container copies to a tmpfs, so that only the member's user can read it. A directly mounted key
             * is owned by root and readable by the group. The image must contain {@code install}.
             */
            PRIVATE_SECRET,
            /** A directory with a token of the pod's ServiceAccount, in the file that the key names. The object is its audience. */
            TOKEN
        }

        /** Converts a path to a key without slashes: {@code conf.zoo.cfg} for {@code /conf/zoo.cfg}. */
        public static String flat(String path) {
            return path.substring(1).replace('/', '.');
        }

        /** A directory of all keys. */
        public Files(String name, String mountPath, Source source, String object) {
            this(name, mountPath, source, object, null);
        }
    }

    /**
     * A read-only directory with files of another image, copied there before the member starts. The image needs the
     * command {@code cp}.
     *
     * @param file absolute path in the image; it keeps its name. Or patterns with {@code *}, separated by spaces, which need {@code sh}.
     *     With {@code /.} at its end, all that a directory contains
     */
    public record Copy(String name, String mountPath, String sizeLimit, String image, String file) {
        /** Returns the command that copies, without its last argument: the target. Without -R, cp follows symbolic links. */
        public String[] command() {
            return file.indexOf('*') < 0
                    ? new String[] {"cp", file.endsWith("/.") ? "-RLf" : "-f", file}
                    : new String[] {"sh", "-c", "cp -f " + file + " \"$1\"", "copy"};
        }

        /** The musl variant is linked statically, so its program runs in any image. */
        public static final String BUSYBOX = "busybox:1.37.0-musl";

        /** A copy of {@code busybox}. */
        public static Copy ofShell(String name, String mountPath) {
            return new Copy(name, mountPath, "8Mi", BUSYBOX, "/bin/busybox");
        }
    }

    /**
     * A keystore that an init container builds from Secret keys, in a scratch volume, with a program of the image.
     *
     * @param command the program with its arguments
     * @param secrets the keys, by their file names in {@link #SECRETS}
     */
    public record Keystore(List<String> command, Map<String, Env.SecretKey> secrets) {
        public Keystore {
            command = List.copyOf(command);
            secrets = Collections.unmodifiableMap(new TreeMap<>(secrets));
        }
    }

    public Storage {
        claims = List.copyOf(claims);
        scratch = List.copyOf(scratch);
        files = List.copyOf(files);
        copies = List.copyOf(copies);
    }

    /** Returns the mounts with this source. */
    public List<Files> files(Files.Source source) {
        List<Files> found = new ArrayList<>();
        for (Files file : files) {
            if (file.source() == source) {
                found.add(file);
            }
        }
        return found;
    }

    /** Returns what the containers mount that run after the init containers. */
    public Storage afterInit() {
        List<Files> kept = new ArrayList<>(files);
        kept.removeAll(files(Files.Source.INIT_SECRET));
        return new Storage(claims, scratch, kept, copies, keystore);
    }

    /** Returns a copy that also has the volumes of the other, which has no keystore. */
    public Storage with(Storage other) {
        return new Storage(
                Lists.concat(claims, other.claims),
                Lists.concat(scratch, other.scratch),
                Lists.concat(files, other.files),
                Lists.concat(copies, other.copies),
                keystore);
    }

    /** Without a keystore. */
    public Storage(List<Claim> claims, List<Scratch> scratch, List<Files> files, List<Copy> copies) {
        this(claims, scratch, files, copies, null);
    }

    /** Without files of other images. */
    public Storage(List<Claim> claims, List<Scratch> scratch, List<Files> files) {
        this(claims, scratch, files, List.of());
    }

    /** Without files of ConfigMaps or Secrets. */
    public Storage(List<Claim> claims, List<Scratch> scratch) {
        this(claims, scratch, List.of());
    }
}
