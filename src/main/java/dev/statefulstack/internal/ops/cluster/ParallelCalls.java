package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.change.UnusableInputException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs calls to pods in parallel, so that the timeouts of hung servers do not add up. */
public final class ParallelCalls {
    private static final int THREADS = 8;

    /** For a command that a person waits for. Each call is a kubectl process, so there is still a limit. */
    private static final int MANY = 32;

    /** The CPU time that the start of a kubectl takes on a slow machine. */
    private static final Duration START = Duration.ofMillis(200);

    private ParallelCalls() {}

    /** Returns the results in the order of the inputs. */
    public static <T, R> List<R> map(List<T> inputs, Function<T, R> call) {
        return map(inputs, THREADS, call);
    }

    /**
     * Runs calls that a person waits for. Processes that start together all start late, so if there are slow calls, these come first,
     * and the calls start only as fast as the CPUs allow.
     */
    public static void run(List<Runnable> slow, List<Runnable> quick) {
        List<Runnable> all = Stream.concat(slow.stream(), quick.stream()).toList();
        int cpus = Runtime.getRuntime().availableProcessors();
        long pause = slow.isEmpty() ? 0 : START.toNanos();
        long begin = System.nanoTime();
        map(IntStream.range(0, all.size()).boxed().toList(), MANY, index -> {
            int round = Math.min(index, MANY) / cpus;
            LockSupport.parkNanos(begin + round * pause - System.nanoTime());
            all.get(index).run();
            return index;
        });
    }

    private static <T, R> List<R> map(List<T> inputs, int limit, Function<T, R> call) {
        ExecutorService threads = Executors.newFixedThreadPool(limit);
        try {
            List<Callable<R>> calls = new ArrayList<>();
            for (T input : inputs) {
                calls.add(() -> call.apply(input));
            }
            List<R> results = new ArrayList<>();
            for (Future<R> result : threads.invokeAll(calls)) {
                results.add(result.get());
            }
            return results;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnusableInputException("interrupted while querying the servers");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof UnusableInputException known ? known : new IllegalStateException(e);
        } finally {
            threads.shutdownNow();
        }
    }
}
