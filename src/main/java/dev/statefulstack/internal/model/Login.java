package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.OptionValues;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A declared user. It owns the data that bears its name.
 *
 * @param grants sorted and distinct, so that the order of calls does not change the manifests
 * @param generation that of its client certificate; null if it has the system's usual credentials
 */
public record Login(
        String name, List<Grant> grants, @Nullable Integer generation) {
    /** The longest name that every system accepts: that of a Cassandra keyspace. */
    public static final int LONGEST_NAME = 48;

    public Login {
        grants = grants.stream()
                .distinct()
                .sorted(Comparator.comparing(Grant::name)
                        .thenComparing(Grant::writes)
                        .thenComparing(Grant::toString))
                .toList();
    }

    public Login(String name, List<Grant> grants) {
        this(name, grants, null);
    }

    /** Returns the grants that name some data. */
    public List<Grant> namedGrants() {
        return grants.stream()
                .filter(grant -> OptionValues.kind(grant).hasName())
                .toList();
    }

    /** Returns the arguments of {@link Grant#permission}. */
    public List<String> permissions() {
        return grants.stream()
                .filter(grant -> OptionValues.kind(grant) == GrantKind.PERMISSION)
                .map(grant -> Objects.requireNonNullElse(OptionValues.argument(grant), ""))
                .toList();
    }

    public boolean hasCertificate() {
        return generation != null;
    }

    /** Returns the common name of its certificate, such as {@code orders.1}. */
    public String commonName() {
        return name + "." + generation;
    }
}
