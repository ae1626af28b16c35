package dev.statefulstack.internal.systems.etcd.ops;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.health.UserComparison;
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
