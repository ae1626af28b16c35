package dev.statefulstack.stack;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.generate.ServerUse;
import dev.statefulstack.internal.generate.Use;
import dev.statefulstack.internal.generate.options.ApplicationOptions;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.plan.Grant;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The base class of built-in systems that store no data, and work for the servers of their environment.
 *
 * @param <S> the concrete stack type, which each option returns
 */
@CheckReturnValue
@Internal
public abstract class WorkerBase<S extends WorkerBase<S>> extends BuiltInBase<S> {
    protected WorkerBase(Options options) {
        super(options.orElse(CommonOptions.REPLICAS, 2));
    }

    /** Returns the options of a new stack, which has no volume. */
    protected static Options options(String name, String image, String cpu, String memory) {
        return options(name, cpu, memory).orElse(CommonOptions.IMAGE, image);
    }

    /** Declares that the workers' API needs no authentication. It opens no NetworkPolicy. */
    public S insecure() {
        return record(CommonOptions.INSECURE, true);
    }

    /** Returns the work that a Job gives to the workers. */
    protected abstract DesiredState desiredState(Settings settings);

    /** The CronJob also restarts failed work, which cannot wait for an hour. */
    @Override
    final StackModel completeModel(Settings settings) {
        return ServerModeler.withJobs(
                model(settings), desiredState(settings), false, settings, settings.minute() % 10 + "-59/10");
    }

    /**
     * Records the use of a server.
     *
     * @param arguments those of the user's call after the server
     */
    protected final S use(
            String method, StackBase<?> server, List<Grant> grants, ServerUse purpose, List<?> arguments) {
        List<@Nullable Object> all = Use.arguments(server, arguments);
        return unset(ApplicationOptions.WIRING)
                .add(
                        ApplicationOptions.USES.called(method),
                        all.contains(null) ? null : Use.of(server, grants, purpose),
                        all.toArray());
    }

    /** Records the use of a server under another name, which is the call's first argument. */
    protected final S useAs(String name, StackBase<?> server, List<Grant> grants, ServerUse purpose) {
        List<@Nullable Object> all = Use.arguments(server, grants);
        all.addFirst(name);
        return unset(ApplicationOptions.WIRING)
                .add(
                        ApplicationOptions.USES,
                        all.contains(null)
                                ? null
                                : Use.of(server, grants, purpose).named(name),
                        all.toArray());
    }

    /** Undoes {@link #use} and {@link #useAs}. */
    protected final S withoutUse(
            String method, StackBase<?> server, Predicate<@Nullable ServerUse> matches, List<?> arguments) {
        return unset(ApplicationOptions.WIRING)
                .unsetMatching(
                        ApplicationOptions.USES,
                        use -> use.isOf(server) && matches.test(use.purpose()),
                        method,
                        Use.arguments(server, arguments).toArray());
    }
}
