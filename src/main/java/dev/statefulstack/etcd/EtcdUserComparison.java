package dev.statefulstack.etcd;

import dev.statefulstack.internal.model.health.UserComparison;
import dev.statefulstack.internal.model.manifest.Nodes;
import java.util.List;

/** An etcd user has nothing but roles. */
final class EtcdUserComparison implements UserComparison {
    @Override
    public List<Loss> inServers(Users users) {
        List<String> kept = roles(users.server(), users.next());
        return roles(users.server(), users.old()).stream()
                .filter(role -> !kept.contains(role))
                .map(role -> Loss.fixedBy(
                        "the role " + role, List.of("etcdctl", "user", "grant-role", "--", users.next(), role)))
                .toList();
    }

    private static List<String> roles(Member member, String user) {
        String answer = member.ask(List.of("etcdctl", "user", "get", user, "--write-out=json"), "", "\"header\"");
        return Nodes.items(member.parse(answer), "roles").stream()
                .map(Nodes::text)
                .toList();
    }
}
