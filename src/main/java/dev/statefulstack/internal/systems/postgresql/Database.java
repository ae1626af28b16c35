package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.SecretKeys;
import java.util.List;

/** A database, and the role that owns it. */
public record Database(String name, String owner, Env.SecretKey password) implements SecretKeys {
    @Override
    public List<Env.SecretKey> secretKeys() {
        return List.of(password);
    }
}
