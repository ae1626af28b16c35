package com.example.platform;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import java.util.List;

/** The growth team's service, which reads the checkout team's topic. */
public final class Growth implements StackProvider {
    @Override
    public List<Environment> environments() {
        var mailer = StatefulStack.deployment("mailer")
                .namespace("growth")
                .image("registry.example.com/mailer:2.0.0")
                .springBoot()
                .uses(Platform.EVENTS, Grant.read("orders"));

        return List.of(Environment.partOf("staging", mailer.replicas(1)), Environment.partOf("production", mailer));
    }
}
