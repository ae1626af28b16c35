package dev.statefulstack.sweep;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.sequence.Declaration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The manifests of a sequence's script, parsed once for each stack. Shell and Python files in ConfigMaps are reduced to a hash: no
 * simulated server runs them, and they are much of the text that commands read.
 */
final class ParsedManifests {
    private static final int CAPACITY = 300;
    private static final Pattern PROGRAM =
            Pattern.compile("(?m)^(  [\\w-]+\\.(?:sh|py|escript): )\\|.*\\n(?:    .*\\n|\\n)++");
    private static final Map<Declaration, List<Document>> PARSED = new ConcurrentHashMap<>();

    private ParsedManifests() {}

    static String yaml(Declaration stack) {
        return PROGRAM.matcher(stack.yaml())
                .replaceAll(file -> "$1'# " + file.group().hashCode() + "'\n");
    }

    static Snapshot of(List<Declaration> script) {
        if (PARSED.size() > CAPACITY) {
            PARSED.clear();
        }
        return Snapshot.of(
                        "",
                        script.stream()
                                .flatMap(stack -> PARSED
                                        .computeIfAbsent(
                                                stack,
                                                each -> Snapshot.ofText(each.name() + ".yaml", yaml(each))
                                                        .documents())
                                        .stream())
                                .toList())
                .withWholeStacks();
    }
}
