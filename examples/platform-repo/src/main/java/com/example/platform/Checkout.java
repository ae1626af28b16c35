package com.example.platform;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import java.util.List;

/** The checkout team's service, with its database and its topic. */
public final class Checkout implements StackProvider {
    @Override
    public List<Environment> environments() {
        var orders = StatefulStack.deployment("orders")
                .namespace("checkout")
                .image("registry.example.com/orders:1.4.2")
                .port("http", 8080)
                .clientsFrom("ingress")
                .springBoot()
                .uses(Platform.DB)
                .uses(Platform.EVENTS, Grant.ownTopic("orders", 12));

        return List.of(Environment.partOf("staging", orders.replicas(1)), Environment.partOf("production", orders));
    }
}
