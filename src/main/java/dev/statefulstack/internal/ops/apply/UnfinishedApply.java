package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.StackName;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The {@code apply} in a stack's operation record, after its signature was checked. */
record UnfinishedApply(StackName stack, SigningKey key, StoredTarget storedTarget, StackProgress progress) {
    /** The id for {@code --accept-risk} that drops an operation. */
    static final String RISK = "unfinished-operation";

    private static final String SIGNATURE = "signature";

    static UnfinishedApply begin(StackName stack, StoredTarget storedTarget) {
        return new UnfinishedApply(stack, SigningKey.random(), storedTarget, StackProgress.of(Collections.emptyMap()));
    }

    /**
     * Opens a record. Returns null if it has nothing to continue: the Secret is written after the ConfigMap and before the first action,
     * and is deleted first.
     *
     * @throws StoppedException if it is damaged
     */
    static @Nullable UnfinishedApply open(OperationRecord record, @Nullable Document secret) {
        Map<String, String> data = record.section(Section.APPLY);
        StackProgress progress = StackProgress.of(data);
        if (secret == null) {
            if (!progress.needsSecret()) {
                return null;
            }
            throw damaged(record, "has lost its Secret");
        }
        try {
            SigningKey key = SigningKey.in(secret);
            if (!key.sign(signed(record.stack(), data)).equals(data.get(SIGNATURE))) {
                throw damaged(record, "was edited");
            }
            return new UnfinishedApply(record.stack(), key, StoredTarget.of(record.stack(), secret), progress);
        } catch (IOException | IllegalArgumentException | UnusableInputException e) {
            throw damaged(record, "has a damaged Secret");
        }
    }

    private static StoppedException damaged(OperationRecord record, String how) {
        return refusal(
                record.problem() + ", and its record " + OperationRecord.name(record.stack()) + " " + how,
                "restore the record");
    }

    /** Returns a refusal that {@link #RISK} overrides. */
    static StoppedException refusal(String reason, String fix) {
        return RunningStack.refusal(
                reason,
                fix + "\n  If you have ended the operation by hand, --accept-risk " + RISK + " drops its record.");
    }

    /** Whether the user accepts that an operation is dropped. */
    static boolean mayDrop(ProcedureFlags options) {
        return options.acceptedRisks().contains(RISK);
    }

    UnfinishedApply with(StackProgress other) {
        return new UnfinishedApply(stack, key, storedTarget, other);
    }

    /** Returns the signed section of the record: the progress, and the given keys, which describe it to people. */
    Map<String, String> section(Map<String, String> description) {
        Map<String, String> data = new TreeMap<>(description);
        data.putAll(progress.toData());
        data.put(SIGNATURE, key.sign(signed(stack, data)));
        return data;
    }

    Map<String, String> secret() {
        Map<String, String> data = storedTarget.toData(stack);
        data.put(SigningKey.NAME, key.base64());
        return data;
    }

    private static String signed(StackName stack, Map<String, String> data) {
        StringBuilder text = new StringBuilder(OperationRecord.FORMAT + " " + stack.name());
        new TreeMap<>(data).forEach((key, value) -> {
            if (!key.equals(SIGNATURE)) {
                text.append('\n')
                        .append(key)
                        .append(' ')
                        .append(value.length())
                        .append(' ')
                        .append(value);
            }
        });
        return text.toString();
    }
}
