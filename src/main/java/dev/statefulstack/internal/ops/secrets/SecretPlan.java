package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.secrets.SecretGeneration.SecretWrite;
import dev.statefulstack.internal.ops.secrets.SecretStatus.State;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * What a cluster lacks of the Secrets that manifests need, and the ways to provide it. Only the results of the methods that
 * print contain values. Methods throw {@link UnusableInputException} if kubectl fails.
 *
 * <pre>{@code
 * SecretPlan secrets = SecretPlan.of(documents, Systems.changes(), cluster);
 * secrets.in(State.MISSING, State.MANUAL, State.REFUSED).forEach(out::println);
 * if (secrets.in(State.MANUAL, State.REFUSED).isEmpty()) {
 *     secrets.create(out::println);
 * }
 * }</pre>
 */
public final class SecretPlan {
    private final SecretStore store;
    private final Instant now;
    private final SecretInspection inspection;
    private final List<SecretStatus> statuses;

    SecretPlan(List<SecretNeed> needs, SecretStore store, Collection<String> ignoredData, Instant now) {
        for (String name : ignoredData) {
            if (needs.stream()
                    .noneMatch(
                            need -> need.name().equals(name) || need.toString().equals(name))) {
                throw new UnusableInputException("--ignore-data: the manifests need no Secret '" + name + "'"
                        + "\n  fix: name one as statefulstack secrets lists it");
            }
        }
        this.store = store;
        this.now = now;
        inspection = new SecretInspection(needs, store, ignoredData, now);
        statuses = inspection.statuses();
    }

    /** Reads the cluster, and changes nothing. Manifests that need no Secret cause no call of kubectl. */
    public static SecretPlan of(List<Document> documents, List<SystemComparison> systems, Cluster cluster) {
        return of(documents, systems, cluster, List.of());
    }

    /**
     * The same, with exceptions from the check for existing data.
     *
     * @param ignoredData Secrets that are never refused, by name or as {@code namespace/name}
     */
    public static SecretPlan of(
            List<Document> documents, List<SystemComparison> systems, Cluster cluster, Collection<String> ignoredData) {
        return new SecretPlan(
                SecretNeeds.in(documents, systems), new KubectlStore(cluster), ignoredData, Instant.now());
    }

    /** The plan for a cluster that does not exist yet. It can only be printed. */
    public static SecretPlan offline(List<Document> documents, List<SystemComparison> systems) {
        return new SecretPlan(SecretNeeds.in(documents, systems), SecretStore.OFFLINE, List.of(), Instant.now());
    }

    /** Returns one or more statuses for each Secret, as they were before anything was written. */
    public List<SecretStatus> statuses() {
        return statuses;
    }

    /** Returns the statuses that have one of these states. */
    public List<SecretStatus> in(State... states) {
        List<State> wanted = List.of(states);
        return statuses.stream()
                .filter(status -> wanted.contains(status.state()))
                .toList();
    }

    /** Returns how many Secrets {@link #create} writes, with the CAs that it makes. */
    public long toWrite() {
        Set<String> names = new HashSet<>();
        for (SecretStatus status : in(State.MISSING)) {
            SecretNeed need = status.secret();
            names.add(need.toString());
            if (need.certificate() != null
                    && status.keys().contains(SecretNeed.CERTIFICATE)
                    && inspection.stored(need.namespace(), need.certificate().ca()) == null) {
                names.add(Secret.id(need.namespace(), need.certificate().ca()));
            }
        }
        return names.size();
    }

    /**
     * Returns what a person must do about the {@link State#MANUAL} values, as lines; empty if there are none.
     *
     * @param missingNamespaces those that do not exist
     */
    public String manualSteps(List<String> missingNamespaces) {
        return in(State.MANUAL).isEmpty() ? "" : ManualSteps.text(in(State.MANUAL), missingNamespaces);
    }

    /** Returns an entry for each namespace that must be created before the fix of a {@link State#MANUAL} value works. */
    public List<String> namespacesOfManual() {
        return in(State.MANUAL).stream()
                .map(status -> status.secret().namespace())
                .distinct()
                .filter(store::lacksNamespace)
                .map(namespace -> SecretStatus.line(
                        "missing",
                        "namespace " + namespace,
                        List.of(),
                        List.of("fix: " + ManualSteps.createNamespace(namespace))))
                .toList();
    }

    /** Reads the {@link State#MANUAL} values again: {@link #create} may have made their Secret, which changes their fix. */
    public List<SecretStatus> manualAfterCreate() {
        return in(State.MANUAL).isEmpty()
                ? List.of()
                : inspection.again().statuses().stream()
                        .filter(status -> status.state() == State.MANUAL)
                        .toList();
    }

    /** Returns the {@link State#MANUAL} values with the fix that follows {@link #print}. */
    public List<SecretStatus> manualAfterPrint() {
        Set<String> printed = in(State.MISSING).stream()
                .map(status -> status.secret().toString())
                .collect(Collectors.toSet());
        return in(State.MANUAL).stream()
                .map(status -> printed.contains(status.secret().toString()) ? ManualSteps.inPrinted(status) : status)
                .toList();
    }

    /**
     * Creates what is {@link State#MISSING}, and its namespace if necessary. It changes no existing value, and writes nothing
     * if a Secret is {@link State#REFUSED}.
     *
     * @param progress gets a message for each object that was written
     */
    public void create(Consumer<String> progress) {
        write(missing(), "added", progress);
    }

    /** Returns as YAML what {@link #create} would write. A Secret that exists keeps its other keys. */
    public String print(Consumer<String> progress) {
        return yaml(missing(), progress);
    }

    /**
     * Replaces the key and certificate in each Secret that a private CA has signed.
     *
     * @return whether there was one
     * @throws UnusableInputException after the others are renewed, if the CA of one is missing
     */
    public boolean renew(Consumer<String> progress) {
        Collection<SecretWrite> writes = renewed();
        for (SecretWrite write : writes) {
            Secret secret = write.secret();
            if (!secret.whyReadOnly().isEmpty()) {
                throw new UnusableInputException("nothing was renewed: the Secret " + secret + " is "
                        + secret.whyReadOnly()
                        + "\n  fix: add --print, and put the new values where the Secret comes from");
            }
        }
        write(writes, "renewed", progress);
        List<String> lost = withoutCa();
        if (!lost.isEmpty()) {
            throw new UnusableInputException("a certificate was not renewed:\n" + String.join("\n", lost));
        }
        return !writes.isEmpty();
    }

    /** Returns as YAML what {@link #renew} would write. */
    public String printRenewed(Consumer<String> progress) {
        withoutCa().forEach(progress);
        return yaml(renewed(), progress);
    }

    /** Returns the certificates that need attention before these manifests are rolled out. It makes no call of kubectl. */
    public CertificatePlan certificates(List<Document> manifests) {
        return new CertificatePlan(inspection, manifests, store, now);
    }

    private List<String> withoutCa() {
        List<String> lost = new ArrayList<>();
        for (SecretStatus status : in(State.RENEW)) {
            SecretNeed need = status.secret();
            Secret secret = inspection.stored(need.namespace(), need.name());
            if (secret != null && new CertificateCheck(inspection, need, now).lostCa(secret) != null) {
                lost.add(status.toString());
            }
        }
        return lost;
    }

    private Collection<SecretWrite> missing() {
        List<SecretStatus> refused = in(State.REFUSED);
        if (!refused.isEmpty()) {
            throw new UnusableInputException("no Secret was generated:\n"
                    + refused.stream().map(SecretStatus::toString).collect(Collectors.joining("\n")));
        }
        SecretGeneration generation = new SecretGeneration(inspection, now);
        generation.create(in(State.MISSING));
        return generation.writes();
    }

    private Collection<SecretWrite> renewed() {
        SecretGeneration generation = new SecretGeneration(inspection, now);
        generation.renew();
        return generation.writes();
    }

    private void write(Collection<SecretWrite> writes, String changed, Consumer<String> progress) {
        for (SecretWrite write : writes) {
            String namespace = store.write(write.secret());
            if (!namespace.isEmpty()) {
                progress.accept(SecretStatus.line("created", "namespace " + namespace, List.of(), List.of()));
            }
            progress.accept(line(write.secret().stored() == null ? "created" : changed, write));
        }
    }

    private static String yaml(Collection<SecretWrite> writes, Consumer<String> progress) {
        writes.forEach(write -> progress.accept(line("printed", write)));
        return YamlWriter.write(
                writes.stream().map(write -> write.secret().manifest()).toList());
    }

    private static String line(String word, SecretWrite write) {
        return SecretStatus.line(word, write.secret().toString(), write.keys(), write.notes());
    }
}
