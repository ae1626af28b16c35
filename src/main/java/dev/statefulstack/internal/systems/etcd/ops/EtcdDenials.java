package dev.statefulstack.internal.systems.etcd.ops;

import dev.statefulstack.internal.ops.health.Denial;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.internal.systems.etcd.EtcdLogins;
import dev.statefulstack.plan.Grant;
import java.util.Objects;

/** Reads the writes that a member has refused to apply. etcd logs no denied read. */
final class EtcdDenials {
    static final DenialCheck CHECK = DenialCheck.inLog(
            "username:\\\\\"([\\w.-]+)\\\\\".{0,200}?key:\\\\\"(?:/([\\w.-]+)/)?.{0,5000}?auth: permission denied",
            line -> denial(line.group(1), Objects.requireNonNullElse(line.group(2), "")));

    private EtcdDenials() {}

    /** @param owner the first segment of the first key. In a transaction, another key may be the denied one */
    private static Denial denial(String user, String owner) {
        Denial denial = Denial.needing(user, "write the keys " + EtcdLogins.keyPrefix(owner) + "*", Grant.write(owner));
        return Denial.isPlainWord(owner) && !owner.equals(denial.login())
                ? denial
                : new Denial(
                        user,
                        "write a key outside its prefixes",
                        "begin its keys with " + EtcdLogins.keyPrefix(denial.login()));
    }
}
