package dev.statefulstack.internal.ops.apply;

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
record Notes(RecordStore store, StackName stack, Section section, Map<String, String> header) {
    Notes(RecordStore store, StackName stack, Section section) {
        this(store, stack, section, Collections.emptyMap());
    }

    String namespace() {
        return stack.namespace();
    }

    /** Returns an empty string if nothing is stored. */
    String get(String key) {
        return store.of(stack).get(section, key);
    }

    void put(String key, String value) {
        Map<String, String> keys = store.of(stack).section(section);
        keys.putAll(header);
        keys.put(key, value);
        store.put(stack, section, keys);
    }

    void delete() {
        store.put(stack, section, Collections.emptyMap());
    }
}
