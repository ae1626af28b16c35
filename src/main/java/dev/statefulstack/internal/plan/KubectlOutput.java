package dev.statefulstack.internal.plan;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.diff.ParseCache;
import java.util.ArrayList;
import java.util.List;

/** Parses what {@code kubectl get -o yaml} prints, object by object, so that a poll parses only the objects that have changed. */
public final class KubectlOutput {
    private static final String LIST_START = "apiVersion: v1\nitems:\n";
    private static final String LIST_END = "kind: List\nmetadata:\n  resourceVersion: \"\"\n";

    /** kubectl indents all other lines of an item. */
    private static final String ITEM = "- ";

    private static final ParseCache ITEMS = new ParseCache(item ->
            whole(LIST_START + item + LIST_END).stream().map(Document::root).toList());

    private KubectlOutput() {}

    /**
     * Returns the objects.
     *
     * @throws UnusableInputException if the output is not valid YAML
     */
    public static List<Document> documents(String printed) {
        if (printed.length() > ParseCache.CAPACITY
                || !printed.startsWith(LIST_START + ITEM)
                || !printed.endsWith("\n" + LIST_END)) {
            return whole(printed);
        }
        List<Document> documents = new ArrayList<>();
        int start = LIST_START.length();
        int end = printed.length() - LIST_END.length();
        while (start < end) {
            int feed = printed.indexOf("\n" + ITEM, start);
            int next = feed < 0 ? end : feed + 1;
            ITEMS.parse(printed.substring(start, next)).forEach(root -> documents.add(new Document(root, "")));
            start = next;
        }
        return List.copyOf(documents);
    }

    private static List<Document> whole(String printed) {
        return Snapshot.ofText("kubectl", printed).documents();
    }
}
