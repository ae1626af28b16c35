package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.text.yaml.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One Lease in each namespace, so that two runs never interleave their steps. A Lease has expired when this process has watched
 * it stay unchanged for {@link #DURATION}, so the clocks of two machines need not agree.
 */
final class Lock implements AutoCloseable {
    static final String NAME = "statefulstack-apply";
    static final Duration DURATION = Duration.ofSeconds(30);
    static final Duration RENEWAL = Duration.ofSeconds(8);

    private static final String LEASE = "lease.coordination.k8s.io/" + NAME;
    private static final Duration POLL = Duration.ofSeconds(2);

    /** The API server's MicroTime needs exactly six digits. */
    private static final DateTimeFormatter MICRO_TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final Kube kube;
    private final Timer timer;
    private final String holder;
    private final List<String> held = new ArrayList<>();
    private String failure = "";
    private boolean isClosed;
    private Runnable alsoChecked = () -> {};

    /** @param holder unique for this run */
    Lock(Kube kube, Timer timer, String holder) {
        this.kube = kube;
        this.timer = timer;
        this.holder = holder;
    }

    /** Takes the Lease of a namespace, and waits for that of a killed run to expire. */
    void acquire(String namespace, ProgressLog log) {
        Document first = null;
        Duration since = timer.now();
        while (true) {
            List<Document> found = kube.get(namespace, LEASE);
            if (found.isEmpty()) {
                write(namespace, "create", null);
                return;
            }
            Document lease = found.get(0);
            String other = Nodes.text(lease.root(), "spec", "holderIdentity");
            if (first == null) {
                first = lease;
                since = timer.now();
                log.line("waiting up to " + DURATION.toSeconds() + " s for the lock of " + other + " to expire");
            } else if (!version(lease).equals(version(first))) {
                throw StoppedException.failed("another apply is running in this namespace: " + other + " holds " + lease
                        + "\n  fix: wait until it has finished");
            } else if (timer.hasPassed(DURATION, since)) {
                write(namespace, "replace", version(lease));
                return;
            }
            timer.sleep(POLL);
        }
    }

    private static String version(Document lease) {
        return Nodes.text(lease.root(), "metadata", "resourceVersion");
    }

    /** Both verbs fail if another run was faster. */
    private synchronized void write(String namespace, String verb, @Nullable String version) {
        Map<String, @Nullable Object> metadata = Json.object("name", NAME);
        if (version != null) {
            metadata.put("resourceVersion", version);
        }
        Object spec =
                Json.object("holderIdentity", holder, "leaseDurationSeconds", DURATION.toSeconds(), "renewTime", now());
        Object lease = Json.object(
                "apiVersion", "coordination.k8s.io/v1", "kind", "Lease", "metadata", metadata, "spec", spec);
        kube.write("take the Lease " + NAME, () -> isOurs(namespace), namespace, Json.write(lease), verb, "-f", "-");
        held.add(namespace);
    }

    private boolean isOurs(String namespace) {
        return kube.get(namespace, LEASE).stream()
                .anyMatch(lease ->
                        Nodes.text(lease.root(), "spec", "holderIdentity").equals(holder));
    }

    private static String now() {
        return MICRO_TIME.format(Instant.now());
    }

    /** Call it every {@link #RENEWAL}. A failure shows in {@link #check}. */
    synchronized void renew() {
        held.forEach(this::renew);
    }

    private boolean renew(String namespace) {
        String patch = Json.write(List.of(
                Json.object("op", "test", "path", "/spec/holderIdentity", "value", holder),
                Json.object("op", "replace", "path", "/spec/renewTime", "value", now())));
        Kube.Result result =
                kube.run(DURATION, "", Kube.in(namespace, List.of("patch", LEASE, "--type=json", "-p", patch)));
        failure = result.problem();
        return result.isSuccess();
    }

    /** Throws unless the lock is still held, such as after a laptop has slept. */
    synchronized void check() {
        if (isClosed) {
            throw StoppedException.failed("interrupted");
        }
        if (!held.stream().allMatch(this::renew)) {
            throw StoppedException.failed(
                    "the Lease " + NAME + " cannot be renewed, so another apply may have taken over: " + failure);
        }
        alsoChecked.run();
    }

    /** Sets the part of {@link #check} that keeps out other writers than statefulstack, which know no Lease. */
    synchronized void alsoCheck(Runnable check) {
        alsoChecked = check;
    }

    /** Releases the Leases that are still ours. One that cannot be deleted expires. */
    @Override
    public synchronized void close() {
        isClosed = true;
        for (String namespace : held) {
            if (renew(namespace)) {
                kube.call(namespace, "", "delete", LEASE, "--wait=false");
            }
        }
        held.clear();
    }
}
