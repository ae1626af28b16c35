package dev.statefulstack.internal.ops.record;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.text.values.Sha256;
import dev.statefulstack.internal.text.yaml.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One run's share in the Lease of a namespace. The Lease's annotations say which run locks which stacks, so one write takes all locks of
 * a run, and one renews them. To the CLIs of commit 6c90cb7b and earlier, it is a Lease that somebody else holds.
 *
 * <p>A lock has expired when this process has watched it stay unchanged for {@link Lock#DURATION}, so the clocks of two machines need
 * not agree.
 */
final class JointLease {
    static final String NAME = "statefulstack-apply";

    private static final String LEASE = "lease.coordination.k8s.io/" + NAME;

    /** The holder of a Lease that runs can join. Any other holder has the whole namespace. */
    private static final String JOINT = "statefulstack (one lock for each stack)";

    private static final String HOLDER = Labels.PREFIX + "holder-";
    private static final String STACKS = Labels.PREFIX + "stacks-";
    private static final String RENEWED = Labels.PREFIX + "renewed-";

    /** A write conflicts if another run has renewed its locks since the read. */
    private static final int ATTEMPTS = 5;

    /** The API server's MicroTime needs exactly six digits. */
    private static final DateTimeFormatter MICRO_TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** Another run's last renewal, and since when this one has seen it. */
    private record Sighting(String renewal, Duration since) {}

    private final Kube kube;
    private final Timer timer;
    private final String namespace;
    private final String holder;
    private final String id;
    private final Map<String, Sighting> sightings = new HashMap<>();

    /** The holders whose locks this run waits for, each with its renewal when the wait began. */
    private final Map<String, String> awaited = new HashMap<>();

    private boolean isJoined;
    private Set<String> locked = Collections.emptySet();

    JointLease(Kube kube, Timer timer, String namespace, String holder) {
        this.kube = kube;
        this.timer = timer;
        this.namespace = namespace;
        this.holder = holder;
        id = Sha256.hex(holder + namespace, 6);
    }

    /**
     * Locks exactly these stacks. Returns false while the lock of another run may still expire.
     *
     * @throws Lock.BusyException if that run is alive
     */
    boolean tryToHold(Set<String> stacks, ProgressLog log) {
        for (int attempt = 1; !isJoined || !locked.equals(stacks); attempt++) {
            Document lease = read();
            if (isJoined && !isOurs(lease)) {
                throw Lock.lost("another run has taken it over");
            }
            Map<String, String> shares = others(lease);
            if (lease != null && mustWait(lease, shares, stacks, log)) {
                return false;
            }
            String names = String.join(" ", new TreeSet<>(stacks));
            shares.put(HOLDER + id, holder);
            shares.put(STACKS + id, names);
            shares.put(RENEWED + id, now());
            Kube.Result result = write(lease, JOINT, shares);
            Document written = read();
            if (isOurs(written)
                    && annotations(written).getOrDefault(STACKS + id, "").equals(names)) {
                isJoined = true;
                locked = stacks;
            } else if (attempt == ATTEMPTS || result.isForbidden()) {
                throw StoppedException.failed(
                        "kubectl cannot take the Lease " + NAME + ": " + Kube.withoutEffect(result));
            }
        }
        awaited.clear();
        return true;
    }

    private boolean mustWait(Document lease, Map<String, String> shares, Set<String> stacks, ProgressLog log) {
        String whole = Nodes.text(lease.root(), "spec", "holderIdentity");
        if (!whole.equals(JOINT) && !hasExpired(whole, version(lease))) {
            await(whole, version(lease), lease.toString(), log);
            return true;
        }
        for (String run : runs(shares)) {
            for (String stack : shares.getOrDefault(STACKS + run, "").split(" ", -1)) {
                if (stacks.contains(stack)) {
                    await(
                            shares.getOrDefault(HOLDER + run, ""),
                            shares.getOrDefault(RENEWED + run, ""),
                            "the lock of " + new StackName(namespace, stack),
                            log);
                    return true;
                }
            }
        }
        return false;
    }

    private void await(String other, String renewal, String what, ProgressLog log) {
        String first = awaited.putIfAbsent(other, renewal);
        if (first == null) {
            log.line("waiting up to " + Lock.DURATION.toSeconds() + " s for the lock of " + other + " to expire");
        } else if (!first.equals(renewal)) {
            awaited.clear();
            throw new Lock.BusyException(Printable.line("another command is running: " + other + " holds " + what));
        }
    }

    /** Returns the annotations without those of this run, and of runs whose locks have expired. */
    private Map<String, String> others(@Nullable Document lease) {
        Map<String, String> shares = annotations(lease);
        for (String run : runs(shares)) {
            if (run.equals(id) || hasExpired(run, shares.getOrDefault(RENEWED + run, ""))) {
                List.of(HOLDER, STACKS, RENEWED).forEach(key -> shares.remove(key + run));
            }
        }
        return shares;
    }

    private boolean hasExpired(String run, String renewal) {
        Sighting last = sightings.get(run);
        if (last == null || !last.renewal().equals(renewal)) {
            sightings.put(run, new Sighting(renewal, timer.now()));
            return false;
        }
        return timer.hasPassed(Lock.DURATION, last.since());
    }

    /** Renews this run's locks, and returns why that has failed; empty if it has not. */
    String renew() {
        if (!isJoined) {
            return "";
        }
        String patch = Json.write(List.of(
                Json.object("op", "test", "path", path(HOLDER), "value", holder),
                Json.object("op", "replace", "path", path(RENEWED), "value", now()),
                Json.object("op", "replace", "path", "/spec/renewTime", "value", now())));
        Kube.Result result =
                kube.run(Lock.DURATION, "", Kube.in(namespace, List.of("patch", LEASE, "--type=json", "-p", patch)));
        return result.isSuccess() ? "" : result.problem();
    }

    /** Whether the cluster shows that this run's locks are gone. */
    boolean isLost() {
        try {
            return !isOurs(read());
        } catch (UnusableInputException unknown) {
            return false;
        }
    }

    /** Gives up this run's locks. kubectl cannot make a deletion conditional, so the last run first closes the Lease to others. */
    void leave() {
        try {
            for (int attempt = 0; isJoined && attempt < ATTEMPTS; attempt++) {
                Document lease = read();
                Map<String, String> shares = others(lease);
                boolean isLast = runs(shares).isEmpty();
                if (!isOurs(lease)) {
                    isJoined = false;
                } else if (write(lease, isLast ? holder : JOINT, shares).isSuccess()) {
                    isJoined = false;
                    if (isLast) {
                        kube.call(namespace, "", "delete", LEASE, "--wait=false");
                    }
                }
            }
        } catch (UnusableInputException unknown) {
            // The locks expire.
        }
    }

    private @Nullable Document read() {
        return kube.get(namespace, LEASE).stream().findFirst().orElse(null);
    }

    /** Creates or replaces the Lease. Both fail if another run was faster. */
    private Kube.Result write(@Nullable Document former, String identity, Map<String, String> shares) {
        Map<String, @Nullable Object> metadata = Json.object("name", NAME, "annotations", shares);
        if (former != null) {
            metadata.put("resourceVersion", version(former));
        }
        Object spec = Json.object(
                "holderIdentity", identity, "leaseDurationSeconds", Lock.DURATION.toSeconds(), "renewTime", now());
        Object lease = Json.object(
                "apiVersion", "coordination.k8s.io/v1", "kind", "Lease", "metadata", metadata, "spec", spec);
        return kube.call(namespace, Json.write(lease), former == null ? "create" : "replace", "-f", "-");
    }

    private boolean isOurs(@Nullable Document lease) {
        return holder.equals(annotations(lease).get(HOLDER + id));
    }

    private String path(String key) {
        return "/metadata/annotations/" + key.replace("/", "~1") + id;
    }

    private static Map<String, String> annotations(@Nullable Document lease) {
        return lease == null ? new TreeMap<>() : new TreeMap<>(Nodes.strings(lease.root(), "metadata", "annotations"));
    }

    private static List<String> runs(Map<String, String> shares) {
        return shares.keySet().stream()
                .filter(key -> key.startsWith(HOLDER))
                .map(key -> key.substring(HOLDER.length()))
                .toList();
    }

    private static String version(Document lease) {
        return Nodes.text(lease.root(), "metadata", "resourceVersion");
    }

    private static String now() {
        return MICRO_TIME.format(Instant.now());
    }
}
