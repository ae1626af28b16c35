/**
 * Deployments with a headless Service, for client-side load balancing. Start with
 * {@link dev.statefulstack.deployment.DeploymentStack}.
 */
@NullMarked
package dev.statefulstack.deployment;

import org.jspecify.annotations.NullMarked;
