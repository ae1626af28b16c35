package dev.statefulstack.internal.ops.record;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.StackName;
import java.util.Collections;
import java.util.Map;

/**
 * One command's section of a stack's operation record. It has no signature, so it must not decide that a check is skipped before data
 * is deleted.
 *
 * @param header is stored with the first note, so that a command that has changed nothing leaves no record
 */
@Internal
public record Notes(RecordStore store, StackName stack, Section section, Map<String, String> header) {
    public Notes(RecordStore store, StackName stack, Section section) {
        this(store, stack, section, Collections.emptyMap());
    }

    public String namespace() {
        return stack.namespace();
    }

    /** Returns an empty string if nothing is stored. */
    public String get(String key) {
        return store.of(stack).get(section, key);
    }

    public void put(String key, String value) {
        Map<String, String> keys = store.of(stack).section(section);
        keys.putAll(header);
        keys.put(key, value);
        store.put(stack, section, keys);
    }

    public void delete() {
        store.put(stack, section, Collections.emptyMap());
    }
}
