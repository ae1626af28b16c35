package com.example;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import java.util.List;

public final class Platform implements StackProvider {
    @Override
    public List<Environment> environments() {
        var kafka = StatefulStack.kafka("kafka").namespace("shop");
        return List.of(
                Environment.of("staging", kafka).context("no-such-staging").stopped(),
                Environment.of("production", kafka).context("no-such-production"));
    }
}
