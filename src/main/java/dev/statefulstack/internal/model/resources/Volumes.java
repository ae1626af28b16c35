package dev.statefulstack.internal.model.resources;

import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.Storage.Files.Source;
import io.fabric8.kubernetes.api.model.ConfigMapVolumeSource;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.EphemeralVolumeSource;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimTemplate;
import io.fabric8.kubernetes.api.model.ProjectedVolumeSource;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecretProjection;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.VolumeResourceRequirements;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds a pod's volumes and volume mounts. The StatefulSet controller adds the volumes of PVCs. */
final class Volumes {
    /** The volume with the Secrets that only init containers see. */
    private static final String SECRETS = "secrets";

    private Volumes() {}

    static List<Volume> of(Storage storage) {
        List<Volume> volumes = new ArrayList<>();
        for (Storage.Scratch scratch : storage.scratch()) {
            Volume volume = empty(scratch.name(), scratch.sizeLimit());
            volume.getEmptyDir().setMedium(scratch.inMemory() ? "Memory" : null);
            volumes.add(volume);
        }
        for (Storage.Copy copy : storage.copies()) {
            volumes.add(empty(copy.name(), copy.sizeLimit()));
        }
        Set<String> names = new HashSet<>();
        for (Storage.Files files : storage.files()) {
            if (names.add(files.name())) {
                volumes.add(files(files));
            }
        }
        List<VolumeProjection> secrets = secrets(storage);
        if (!secrets.isEmpty()) {
            ProjectedVolumeSource projected = new ProjectedVolumeSource();
            projected.setSources(secrets);
            Volume volume = named(SECRETS);
            volume.setProjected(projected);
            volumes.add(volume);
        }
        return volumes;
    }

    /** A PVC that is deleted with its pod. */
    static Volume ephemeral(Storage.Claim claim) {
        PersistentVolumeClaimTemplate template = new PersistentVolumeClaimTemplate();
        template.setSpec(claimSpec(claim));
        Volume volume = named(claim.name());
        volume.setEphemeral(new EphemeralVolumeSource(template));
        return volume;
    }

    static PersistentVolumeClaimSpec claimSpec(Storage.Claim claim) {
        VolumeResourceRequirements resources = new VolumeResourceRequirements();
        resources.setRequests(new LinkedHashMap<>(Collections.singletonMap("storage", new Quantity(claim.size()))));
        PersistentVolumeClaimSpec spec = new PersistentVolumeClaimSpec();
        spec.setAccessModes(new ArrayList<>(List.of("ReadWriteOnce")));
        spec.setResources(resources);
        spec.setStorageClassName(claim.storageClass());
        return spec;
    }

    static List<VolumeMount> mounts(Storage storage) {
        List<VolumeMount> mounts = new ArrayList<>();
        for (Storage.Claim claim : storage.claims()) {
            VolumeMount mount = mount(claim.name(), claim.mountPath());
            mount.setSubPath(claim.subPath());
            mounts.add(mount);
        }
        for (Storage.Scratch scratch : storage.scratch()) {
            mounts.add(mount(scratch.name(), scratch.mountPath()));
        }
        for (Storage.Copy copy : storage.copies()) {
            VolumeMount mount = mount(copy.name(), copy.mountPath());
            mount.setReadOnly(true);
            mounts.add(mount);
        }
        for (Storage.Files files : storage.files()) {
            VolumeMount mount = mount(files.name(), files.mountPath());
            mount.setReadOnly(true);
            if (files.source() != Source.WATCHED_SECRET
                    && files.source() != Source.INIT_SECRET
                    && files.source() != Source.TOKEN) {
                mount.setSubPath(
                        files.source() == Source.PRIVATE_SECRET ? Storage.Files.flat(files.mountPath()) : files.key());
            }
            mounts.add(mount);
        }
        return mounts;
    }

    /** Where init containers find the Secrets. */
    static VolumeMount secretsMount() {
        VolumeMount mount = mount(SECRETS, Storage.SECRETS);
        mount.setReadOnly(true);
        return mount;
    }

    /** Projects each key under the file name that its copy will have. */
    private static List<VolumeProjection> secrets(Storage storage) {
        List<VolumeProjection> sources = new ArrayList<>();
        for (Storage.Files files : storage.files(Source.PRIVATE_SECRET)) {
            sources.add(secret(files.object(), files.key(), Storage.Files.flat(files.mountPath())));
        }
        if (storage.keystore() != null) {
            storage.keystore().secrets().forEach((file, key) -> sources.add(secret(key.secret(), key.key(), file)));
        }
        return sources;
    }

    private static VolumeProjection secret(String name, @Nullable String key, String file) {
        VolumeProjection source = new VolumeProjection();
        source.setSecret(new SecretProjection(only(key, file), name, null));
        return source;
    }

    private static List<KeyToPath> only(@Nullable String key, String path) {
        KeyToPath item = new KeyToPath();
        item.setKey(key);
        item.setPath(path);
        return new ArrayList<>(List.of(item));
    }

    static VolumeMount mount(String name, String path) {
        VolumeMount mount = new VolumeMount();
        mount.setName(name);
        mount.setMountPath(path);
        return mount;
    }

    private static Volume empty(String name, String sizeLimit) {
        EmptyDirVolumeSource emptyDir = new EmptyDirVolumeSource();
        emptyDir.setSizeLimit(new Quantity(sizeLimit));
        Volume volume = named(name);
        volume.setEmptyDir(emptyDir);
        return volume;
    }

    private static Volume files(Storage.Files files) {
        if (files.source() == Source.PRIVATE_SECRET) {
            Volume memory = empty(files.name(), "1Mi");
            memory.getEmptyDir().setMedium("Memory");
            return memory;
        }
        Volume volume = named(files.name());
        if (files.source() == Source.SECRET
                || files.source() == Source.WATCHED_SECRET
                || files.source() == Source.INIT_SECRET) {
            SecretVolumeSource secret = new SecretVolumeSource();
            secret.setSecretName(files.object());
            secret.setOptional(files.source() == Source.INIT_SECRET ? true : null);
            if (files.key() != null) {
                // The other keys may be private, such as the server's TLS key.
                secret.setItems(only(files.key(), files.key()));
            }
            volume.setSecret(secret);
        } else if (files.source() == Source.TOKEN) {
            volume.setProjected(token(files));
        } else {
            ConfigMapVolumeSource configMap = new ConfigMapVolumeSource();
            configMap.setName(files.object());
            volume.setConfigMap(configMap);
        }
        return volume;
    }

    private static ProjectedVolumeSource token(Storage.Files files) {
        ServiceAccountTokenProjection token = new ServiceAccountTokenProjection();
        token.setAudience(files.object());
        token.setPath(files.key());
        VolumeProjection source = new VolumeProjection();
        source.setServiceAccountToken(token);
        ProjectedVolumeSource projected = new ProjectedVolumeSource();
        projected.setSources(new ArrayList<>(List.of(source)));
        return projected;
    }

    private static Volume named(String name) {
        Volume volume = new Volume();
        volume.setName(name);
        return volume;
    }
}
