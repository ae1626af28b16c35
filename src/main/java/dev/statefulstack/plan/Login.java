package dev.statefulstack.plan;

import dev.statefulstack.annotation.Internal;
import java.util.Comparator;
import java.util.List;

/**
 * A declared user. It owns the data that bears its name.
 *
 * @param grants sorted and distinct, so that the order of calls does not change the manifests
 */
@Internal
public record Login(String name, List<Grant> grants) {
    /** The longest name that every system accepts: that of a Cassandra keyspace. */
    public static final int LONGEST_NAME = 48;

    public Login {
        grants = grants.stream()
                .distinct()
                .sorted(Comparator.comparing(Grant::name).thenComparing(Grant::writes).thenComparing(Grant::toString))
                .toList();
    }
}
