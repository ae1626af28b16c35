package dev.statefulstack.deployment;

import dev.statefulstack.internal.generate.options.Option;

/** The options that headless Deployments have in addition to those of {@code ProcessBase}. */
final class DeploymentOptions {
    static final Option<Integer> DRAIN = Option.of("drain");
    static final Option<Boolean> CLIENT_SERVICE = Option.of("withoutClientService");

    private DeploymentOptions() {}
}
