package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** The Secrets of a Compose project, as files {@code NAMESPACE/NAME/KEY}. The caller keeps their directory private. */
public final class LocalSecrets {
    /** Marks a Secret whose files are being written. It is no key, because those cannot start with two dots. */
    private static final String UNFINISHED = "..unfinished";

    /** Starts a value that stands in for one that only a person has, so that each later run can report it again. */
    private static final String INVENTED = "Invented";

    private final OutputFolder folder;
    private final Instant now;

    /** By {@code NAMESPACE/NAME}, and key. */
    private final Map<String, Map<String, byte[]>> values = new TreeMap<>();

    public LocalSecrets(Path directory) throws IOException {
        this(directory, Instant.now());
    }

    LocalSecrets(Path directory, Instant now) throws IOException {
        this.now = now;
        folder = new OutputFolder(directory);
        folder.removeDrafts();
        for (String file : folder.list()) {
            int slash = file.lastIndexOf('/');
            Optional<byte[]> bytes = folder.read(file);
            if (slash > 0 && bytes.isPresent()) {
                keys(file.substring(0, slash)).put(file.substring(slash + 1), bytes.get());
            }
        }
        // A killed run may have left a certificate without its key. No server has seen it.
        for (String id : List.copyOf(values.keySet())) {
            if (keys(id).containsKey(UNFINISHED)) {
                for (String key : keys(id).keySet()) {
                    if (!key.equals(UNFINISHED)) {
                        folder.delete(id + "/" + key);
                    }
                }
                folder.delete(id + "/" + UNFINISHED);
                values.remove(id);
            }
        }
    }

    private Map<String, byte[]> keys(String id) {
        return values.computeIfAbsent(id, _ -> new TreeMap<>());
    }

    /**
     * Generates what these manifests lack, and renews the certificates that expire or lack a name. No password changes.
     *
     * @param runs whether a workload runs locally. A value that only a person has is random for these, and absent for others
     * @param invented is told each Secret and key that has such a value; an empty key if the keys are unknown
     */
    public void provide(
            List<Document> manifests,
            List<SystemComparison> systems,
            Predicate<Workload> runs,
            BiConsumer<SecretNeed, String> invented) {
        List<SecretNeed> needs = SecretNeeds.in(manifests, systems);
        SecretPlan plan = new SecretPlan(needs, new Store(), List.of(), now);
        boolean hasInvented = false;
        for (SecretStatus status : plan.in(SecretStatus.State.MANUAL)) {
            SecretNeed need = status.secret();
            if (need.readers().stream().anyMatch(runs)) {
                Map<String, byte[]> keys = keys(need.toString());
                if (status.keys().isEmpty()) {
                    invented.accept(need, "");
                }
                for (String key : status.keys()) {
                    if (Objects.requireNonNull(need.keys().get(key)).original().isEmpty() && !keys.containsKey(key)) {
                        String value = INVENTED + RandomValues.password().substring(INVENTED.length());
                        put(need.toString(), key, value.getBytes(StandardCharsets.UTF_8));
                        hasInvented = true;
                    }
                }
            }
        }
        needs.forEach(need -> need.keys().forEach((key, use) -> {
            if (use.original().isEmpty() && isInvented(need.toString(), key)) {
                invented.accept(need, key);
            }
        }));
        // Copies in other namespaces can now be made.
        plan = hasInvented ? new SecretPlan(needs, new Store(), List.of(), now) : plan;
        plan.create(_ -> {});
        if (!plan.in(SecretStatus.State.RENEW).isEmpty()) {
            new SecretPlan(needs, new Store(), List.of(), now).renew(_ -> {});
        }
    }

    private boolean isInvented(String id, String key) {
        byte[] value = values.getOrDefault(id, Collections.emptyMap()).get(key);
        return value != null && new String(value, StandardCharsets.UTF_8).startsWith(INVENTED);
    }

    /** Sets one value of the Secret {@code NAMESPACE/NAME}. */
    public void put(String id, String key, byte[] value) {
        try {
            if (!folder.hasContent(id + "/" + key, value)) {
                folder.write(id + "/" + key, value);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        keys(id).put(key, value);
    }

    /** Returns all values by {@code NAMESPACE/NAME}, and key. */
    public Map<String, Map<String, byte[]>> values() {
        return values;
    }

    private final class Store implements SecretStore {
        @Override
        public List<Secret> read(String namespace, Collection<String> names) {
            List<Secret> found = new ArrayList<>();
            for (String name : names) {
                Map<String, String> data = new TreeMap<>();
                values.getOrDefault(Secret.id(namespace, name), Collections.emptyMap())
                        .forEach((key, bytes) ->
                                data.put(key, Base64.getEncoder().encodeToString(bytes)));
                if (!data.isEmpty()) {
                    MapNode root = Trees.map("kind", "Secret", "metadata", Trees.map("name", name), "data", data);
                    found.add(Secret.stored(namespace, new Document(root, "")));
                }
            }
            return found;
        }

        @Override
        public boolean hasOneReader() {
            return true;
        }

        @Override
        public List<Document> claimsAndPods(String namespace) {
            return List.of();
        }

        @Override
        public String write(Secret secret) {
            String id = secret.toString();
            // A certificate can be issued again, unlike a password that a server has stored.
            boolean isCertificate = secret.has(SecretNeed.PRIVATE_KEY);
            try {
                if (isCertificate) {
                    folder.write(id + "/" + UNFINISHED, new byte[0]);
                }
                secret.data()
                        .forEach(
                                (key, value) -> put(id, key, Base64.getDecoder().decode(value)));
                folder.delete(id + "/" + UNFINISHED);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return "";
        }
    }
}
