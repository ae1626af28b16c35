package dev.statefulstack.internal.systems.kafka.plan;

import dev.statefulstack.internal.plan.DataOwners;
import dev.statefulstack.internal.plan.DataOwners.DataOwner;
import dev.statefulstack.internal.systems.kafka.Acl;
import dev.statefulstack.plan.Grant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the owners of the topics, groups and transactional IDs that a grant's ACLs cover. */
final class GrantReach {
    private GrantReach() {}

    /** A topic of {@code .topic} belongs to the stack, unless a login owns its name. */
    static Stream<DataOwner> owners(Grant grant, DataOwners declared) {
        List<Acl> reached = Acl.onData(grant);
        List<DataOwner> owners = new ArrayList<>();
        List<Acl> ofOwners = new ArrayList<>();
        declared.logins().forEach((login, grants) -> {
            List<Acl> owned = Acl.ownedBy(login, grants);
            if (overlap(reached, owned)) {
                owners.add(DataOwner.login(login));
                ofOwners.addAll(owned);
            }
        });
        if (declared.arguments("topic")
                .map(arguments -> List.of(Acl.onTopic(arguments.getFirst())))
                .anyMatch(topic -> overlap(reached, topic) && !overlap(ofOwners, topic))) {
            owners.add(new DataOwner("stack", declared.stack()));
        }
        return owners.stream();
    }

    private static boolean overlap(List<Acl> some, List<Acl> others) {
        return some.stream().anyMatch(acl -> others.stream().anyMatch(acl::overlaps));
    }
}
