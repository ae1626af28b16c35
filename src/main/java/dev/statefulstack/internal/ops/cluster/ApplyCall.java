package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.ServerSideApply;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** One {@code kubectl apply} of manifests on standard input. */
public record ApplyCall(List<Document> manifests, boolean isServerSide) {
    /** Returns the calls that apply the manifests in their order. Large ones are applied on the server side, and so are the given ones. */
    public static List<ApplyCall> of(List<Document> manifests, Predicate<Document> alsoServerSide) {
        List<Boolean> sides = manifests.stream()
                .map(each -> ServerSideApply.isNeeded(each) || alsoServerSide.test(each))
                .toList();
        List<ApplyCall> calls = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= manifests.size(); end++) {
            if (end == manifests.size() || !sides.get(end).equals(sides.get(start))) {
                calls.add(new ApplyCall(List.copyOf(manifests.subList(start, end)), sides.get(start)));
                start = end;
            }
        }
        return List.copyOf(calls);
    }

    public Kube.Result run(Kube kube, Duration timeout, String... options) {
        List<String> arguments = new ArrayList<>(List.of("apply"));
        arguments.addAll(isServerSide ? ServerSideApply.OPTIONS : List.of());
        arguments.addAll(List.of(options));
        arguments.addAll(List.of("-f", "-"));
        String yaml = YamlWriter.write(manifests.stream()
                .map(each -> isServerSide ? ServerSideApply.asStored(each.root()) : each.root())
                .toList());
        return kube.run(timeout, yaml, arguments);
    }
}
