package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Pruning;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.FieldValue;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.steps.Fix;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * ConfigMaps and Secrets. Source: pkg/apis/core/validation/validation.go ValidateConfigMapUpdate, ValidateSecretUpdate;
 * pkg/kubelet/kubelet_pods.go makeEnvironmentVariables.
 */
public final class ConfigChange {
    private static final Rule IMMUTABLE = Rule.fatal(
            "config-immutable",
            "an object with immutable: true can never change again, not even this field",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go ValidateConfigMapUpdate, ValidateSecretUpdate");
    private static final Rule TYPE = Rule.fatal(
            "secret-type-immutable",
            "the type of a Secret cannot change",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go ValidateSecretUpdate");
    private static final Rule KEPT = Rule.warning(
            "secret-string-data-kept",
            "the API server copied the key from stringData to data, and an apply does not remove it from there",
            "kubernetes/kubernetes pkg/apis/core/v1/conversion.go Convert_v1_Secret_To_core_Secret");
    private static final Rule LATER = Rule.warning(
            "config-not-before-restart",
            "environment variables and subPath mounts are read when a container starts, and this change does not restart it",
            "kubernetes/kubernetes pkg/kubelet/kubelet_pods.go makeEnvironmentVariables; Kubernetes documentation: ConfigMaps");

    private static final Rule RENAMED = Rule.info(
            "config-renamed",
            "the name has a hash of the content, so a pod of the old revision keeps its files when it restarts",
            "statefulstack");

    private final ChangedObject subject;
    private final RotationVerdicts credentials;
    private final boolean secret;

    public ConfigChange(ChangedObject subject, RotationVerdicts credentials) {
        this.subject = subject;
        this.credentials = credentials;
        secret = subject.pair().kind().equals("Secret");
    }

    public void check() {
        Pair pair = subject.pair();
        boolean frozen = pair.before() != null
                && Nodes.text(pair.before().root(), "immutable").equals("true");
        List<Difference> data = new ArrayList<>(subject.below("data"));
        data.addAll(subject.below("binaryData"));
        if (pair.before() != null && pair.isRenamed()) {
            renamed(pair.before(), data);
            return;
        }
        if (frozen && (!data.isEmpty() || !subject.below("immutable").isEmpty())) {
            subject.add(
                    Effect.REJECTED,
                    IMMUTABLE,
                    pair.spot("data"),
                    keys(data),
                    new ConfigUsers(subject, credentials, data)
                            .restart(Fix.steps().recreate(pair.document())));
            return;
        }
        for (Difference difference : subject.below("type")) {
            subject.add(
                    Effect.REJECTED,
                    TYPE,
                    difference,
                    difference.values(),
                    Fix.steps().recreate(pair.document()));
        }
        for (Difference difference : subject.below("immutable")) {
            subject.inPlace(difference, "from now on, the object can never be changed");
        }
        data.removeIf(this::isKept);
        if (!data.isEmpty()) {
            data(data);
        }
    }

    /** Whether the difference comes only from the content hash in the ConfigMap's name. */
    public static boolean isOfName(Pair pair, Difference difference) {
        if (!pair.isRenamed() || !difference.startsWith("metadata")) {
            return false;
        }
        if (!difference.segment(1).equals("annotations")) {
            return difference.segment(1).equals("name");
        }
        String key = difference.segment(2);
        return key.isEmpty()
                || key.equals(Labels.BASE_NAME)
                || Pruning.exemption(Collections.emptyMap()).containsKey(key);
    }

    private void renamed(Document old, List<Difference> data) {
        Pair pair = subject.pair();
        // The verdict about a credential says what changes, without its value.
        String keys = data.isEmpty() || credentials.concerns(pair) ? "" : keys(data) + "\n";
        subject.add(
                Effect.IN_PLACE,
                RENAMED,
                pair.spot("data"),
                keys + "replaces " + old.name()
                        + ", which stays for the old pods; plan --live lists it when no pod uses it",
                exempt(old));
    }

    /**
     * Old pods need the ConfigMap until the rollout has finished. Flux reverts what kubectl's own field managers set. Source:
     * Flux documentation, Kustomization, on preserving fields added with kubectl.
     */
    private static Fix exempt(Document old) {
        Map<String, String> annotations = Nodes.strings(old.root(), "metadata", "annotations");
        Map<String, String> exemption = Pruning.exemption(annotations);
        if (annotations.entrySet().containsAll(exemption.entrySet())) {
            return Fix.steps();
        }

        return Fix.steps()
                .before(
                        "exempt-from-pruning",
                        "Exempt the old ConfigMaps from pruning by Argo CD and Flux: pods need them until they are replaced.",
                        List.of(new Action(new Write.Annotate(Selection.of(old), exemption, true), old)));
    }

    /** Whether it is a key of {@code stringData} that no manifest has any more. */
    private boolean isKept(Difference difference) {
        Pair pair = subject.pair();
        String key = difference.segment(1);
        boolean kept = difference.after() == null
                && pair.before() != null
                && Nodes.find(pair.before().root(), "stringData", key) != null;
        if (kept) {
            subject.add(
                    Effect.IGNORED,
                    KEPT,
                    difference,
                    key + " was removed from stringData, but the Secret still has it",
                    Fix.steps()
                            .after(
                                    "remove-secret-keys",
                                    "Remove keys that are still in Secrets.",
                                    List.of(Actions.patch(pair.document(), FieldValue.of(null, "data", key))
                                            .deletingData())));
        }
        return kept;
    }

    private String keys(List<Difference> data) {
        if (data.isEmpty()) {
            return "immutable: true was removed";
        }
        List<String> keys = new ArrayList<>();
        for (Difference difference : data) {
            keys.add(difference.path(1) + (secret ? "" : ": " + difference.values()));
        }
        return String.join("\n", keys);
    }

    private void data(List<Difference> data) {
        ConfigUsers users = new ConfigUsers(subject, credentials, data);
        String later = users.later();
        Spot spot = subject.pair().spot("data");
        Fix ofCredential = credentials.failing(subject.pair());
        if (ofCredential != null) {
            // Where the change must not be applied, nothing has to restart.
            if (ofCredential.fix().isEmpty()) {
                users.restart(ofCredential);
            }
        } else if (later.isEmpty()) {
            if (!credentials.concerns(subject.pair())) {
                subject.add(Effect.IN_PLACE, CommonRules.IN_PLACE, spot, keys(data) + "\n" + users.soon());
            }
        } else {
            subject.add(
                    Effect.IGNORED,
                    LATER,
                    spot,
                    keys(data) + "\n" + later + ": no effect before a restart",
                    users.restart(Fix.steps()));
        }
    }
}
