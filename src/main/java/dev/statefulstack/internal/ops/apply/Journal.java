package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.plan.Labels;
import dev.statefulstack.plan.Names;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The progress of an unfinished procedure, in the cluster.
 *
 * <p>A ConfigMap has the position, and for people the titles of the remaining steps. A Secret of the same name has the
 * {@link Baseline}, because workloads may contain passwords, and a key that signs the position. So the permission to write
 * ConfigMaps is not enough to make {@code apply} run or skip a step.
 */
final class Journal {
    private static final String LABEL = Labels.PREFIX + "apply";
    private static final String HMAC = "HmacSHA256";
    private static final int KEY_BYTES = 32;

    /** The API server allows 1 MiB. */
    private static final int MOST_BYTES = 1_000_000;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final Kube kube;
    private final Target target;
    private final Baseline baseline;
    private final byte[] key;
    private boolean isStored;

    private Journal(Kube kube, Target target, Baseline baseline, byte[] key, boolean isStored) {
        this.kube = kube;
        this.target = target;
        this.baseline = baseline;
        this.key = key;
        this.isStored = isStored;
    }

    /** Nothing is written before the first {@link #save}. */
    static Journal create(Kube kube, Target target, Baseline baseline) {
        byte[] key = new byte[KEY_BYTES];
        RANDOM.nextBytes(key);
        return new Journal(kube, target, baseline, key, false);
    }

    /** The ConfigMaps of unfinished procedures for these manifests, or for any of their workloads. */
    static List<Document> entries(Kube kube, Target target, List<String> namespaces) {
        return namespaces.stream()
                .flatMap(namespace -> kube.get(namespace, "configmaps", "--selector=" + LABEL).stream())
                .filter(entry -> isFor(entry, target)
                        || data(entry, "workloads").lines().anyMatch(target.workloadNames()::contains))
                .toList();
    }

    static boolean isFor(Document entry, Target target) {
        return entry.name().equals(name(target));
    }

    /** The titles of the steps that an entry has left. Anybody may have written them. */
    static List<String> remaining(Document entry) {
        return data(entry, "remaining").lines().toList();
    }

    /** Returns what data an entry has yet to move, although its manifests are applied. */
    static List<String> moves(Document entry) {
        return data(entry, "moves").lines().toList();
    }

    /** Null if the Secret is missing or damaged. */
    static @Nullable Journal load(Kube kube, Target target) {
        for (Document secret : kube.get(target.home(), "secret/" + name(target))) {
            try {
                byte[] key = Base64.getDecoder().decode(data(secret, "key"));
                Baseline baseline = Baseline.of(Base64.getDecoder().decode(data(secret, "baseline")));
                return key.length == KEY_BYTES ? new Journal(kube, target, baseline, key, true) : null;
            } catch (IOException | IllegalArgumentException | UnusableInputException damaged) {
                return null;
            }
        }
        return null;
    }

    Baseline baseline() {
        return baseline;
    }

    /** Null unless this journal has written the entry, for the same steps. */
    @Nullable
    Position position(Document entry, Schedule schedule) {
        Position position = new Position(number(entry, "step") - 1, number(entry, "command") - 1);
        return signature(schedule, position).equals(data(entry, "signature")) ? position : null;
    }

    void save(Schedule schedule, Position position) {
        Map<String, @Nullable Object> data = Json.object(
                "step", String.valueOf(position.step() + 1),
                "command", String.valueOf(position.action() + 1),
                "signature", signature(schedule, position),
                "remaining", String.join("\n", schedule.titlesFrom(position.step())),
                "workloads", String.join("\n", target.workloadNames()));
        // Once the manifests are in the cluster, no new plan shows that the data has yet to follow them.
        Set<String> moves = schedule.movesFrom(position.step());
        if (position.step() >= schedule.firstApply() && !moves.isEmpty()) {
            data.put("moves", String.join("\n", moves));
        }
        if (!isStored) {
            storeBaseline();
        }
        write(isStored ? "replace" : "create", "ConfigMap", data);
        isStored = true;
    }

    private void storeBaseline() {
        byte[] bytes = baseline.toBytes();
        if (bytes.length > MOST_BYTES) {
            throw StoppedException.failed(
                    "the current objects do not fit into one Secret, so an interrupted run could not"
                            + " continue\n  fix: apply fewer stacks at a time");
        }
        Base64.Encoder base64 = Base64.getEncoder();
        // A run that was killed between the two writes has left a Secret.
        delete(kube, target.home(), name(target));
        write(
                "create",
                "Secret",
                Json.object("key", base64.encodeToString(key), "baseline", base64.encodeToString(bytes)));
    }

    private void write(String verb, String kind, Map<String, @Nullable Object> data) {
        Object metadata = Json.object("name", name(target), "labels", Json.object(LABEL, "progress"));
        String json = Json.write(Json.object("apiVersion", "v1", "kind", kind, "metadata", metadata, "data", data));
        BooleanSupplier isSaved =
                () -> kube.get(target.home(), kind.toLowerCase(Locale.ROOT) + "/" + name(target)).stream()
                        .anyMatch(saved -> Nodes.strings(saved.root(), "data").equals(data));
        kube.write(
                "save the progress in the " + kind + " " + name(target), isSaved, target.home(), json, verb, "-f", "-");
    }

    /** The procedure is complete. */
    void delete() {
        delete(kube, target.home(), name(target));
    }

    /** Deletes an entry with its Secret. The label keeps a forged entry from naming any other Secret. */
    static void delete(Kube kube, String namespace, String name) {
        String kinds = "configmaps,secrets";
        String label = "--selector=" + LABEL;
        String named = "--field-selector=metadata.name=" + name;
        kube.write(
                "delete the progress " + name,
                () -> kube.readAs("name", namespace, kinds, label, named).text().isBlank(),
                namespace,
                "",
                "delete",
                kinds,
                label,
                named,
                "--wait=false");
    }

    private String signature(Schedule schedule, Position position) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            String signed = position.step() + " " + position.action() + "\n" + schedule.outline();
            return HexFormat.of().formatHex(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + HMAC, e);
        }
    }

    private static String name(Target target) {
        return Lock.NAME + "-" + target.digest();
    }

    private static int number(Document entry, String key) {
        String text = data(entry, key);
        return Names.isDecimal(text, 9) ? Integer.parseInt(text) : 0;
    }

    private static String data(Document object, String key) {
        return Nodes.text(object.root(), "data", key);
    }
}
