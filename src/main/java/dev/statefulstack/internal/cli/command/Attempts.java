package dev.statefulstack.internal.cli.command;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs independent tasks on all cores. Their results and exceptions reach the caller in the order of the input. */
final class Attempts {
    private Attempts() {}

    /** Returns the result for each item, or throws the exception of the first item that has one. */
    static <T, R> List<R> inParallel(List<T> items, Function<T, R> task) {
        List<Supplier<R>> results = items.parallelStream()
                .map(item -> Attempts.<R>run(() -> task.apply(item)))
                .toList();
        return results.stream().map(Supplier::get).toList();
    }

    /** Runs the task now. The returned supplier has its result, or throws its exception. */
    static <R> Supplier<R> run(Supplier<R> task) {
        try {
            R result = task.get();
            return () -> result;
        } catch (RuntimeException e) {
            return () -> {
                throw e;
            };
        }
    }
}
