/** Deployments with a headless Service, for client-side load balancing. */
@NullMarked
package dev.statefulstack.deployment;

import org.jspecify.annotations.NullMarked;
