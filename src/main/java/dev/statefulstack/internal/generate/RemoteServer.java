package dev.statefulstack.internal.generate;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.plan.UsedServer;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.stack.StackValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client's reference to a server of another environment. Unlike a {@link Use}, it adds nothing to the server: that environment is
 * immutable, and its manifests must not depend on which other environments are generated with it.
 */
public interface RemoteServer {
    Option<RemoteServer> OPTION = Option.<RemoteServer>of("remoteServer")
            .recordedAs(call -> List.of(call.get().recorded()));

    /** Returns its line in the client's record of calls. */
    String recorded();

    /** Returns its entry in the client's {@code servers()}. */
    UsedServer used(Settings client);

    /** Returns null if the client cannot use the server, which the client's validator reports. */
    @Nullable
    Connection connection(Settings client);

    /**
     * Compares the environment that the call passed with the one that the project generates.
     *
     * @param project the stacks by environment name
     */
    List<Finding> checkAgainst(Map<String, List<AnyStack>> project, Settings client, Setting<?> call);

    /** Returns the findings of all references in these environments. */
    static List<Finding> check(Map<String, List<AnyStack>> project) {
        List<Finding> found = new ArrayList<>();
        for (List<AnyStack> environment : project.values()) {
            for (AnyStack stack : environment) {
                if (stack instanceof StackBase<?> client) {
                    for (Setting<RemoteServer> call :
                            StackValues.options(client).given(OPTION)) {
                        found.addAll(call.get().checkAgainst(project, new Settings(StackValues.options(client)), call));
                    }
                }
            }
        }
        return found;
    }
}
