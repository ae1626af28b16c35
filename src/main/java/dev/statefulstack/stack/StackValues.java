package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.generate.Use;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.manifest.Document;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads this package's API types for internal code, so that they need no public getters, which users' code completion would show. */
@Internal
public final class StackValues {
    public static final Option<LoadBalancer> EXTERNAL = LoadBalancer.OPTION;
    public static final Option<LoadBalancer> EXTERNAL_POOLER = LoadBalancer.OF_POOLER;

    private StackValues() {}

    public static Options options(StackBase<?> stack) {
        return stack.options();
    }

    /** Returns a warning if the copy of the server that a client's call passed has calls that this stack lacks. */
    public static Optional<Finding> lostCalls(StackBase<?> server, String client, Setting<?> call, Use use) {
        Option<Use> method = Option.of(call.methodName());
        return new ServerCopies(server)
                .check(client, new Setting<>(method, use, call.arguments(), call.origin(), true));
    }

    public static List<Document> documents(Manifests manifests) {
        return manifests.documents();
    }

    /** Returns the text of {@code requirements} for these environments. */
    public static String checklist(Map<String, List<Requirement>> environments) {
        return Checklist.text(environments);
    }

    /** Returns the documents by the names of {@link Manifests#files()}. */
    public static Map<String, Document> documentsByFile(Manifests manifests) {
        return manifests.documentsByFile();
    }
}
