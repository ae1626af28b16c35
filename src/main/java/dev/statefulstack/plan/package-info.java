/**
 * The intermediate model of a stack, between its options and its Kubernetes objects: members, names, ports, storage and probes. It also
 * has the value types that options take, such as {@link dev.statefulstack.plan.Probe}. It depends on no Kubernetes model class and no
 * system.
 *
 * <p>The command {@code statefulstack plan} is not here: it is in the package {@code dev.statefulstack.change}.
 */
@NullMarked
package dev.statefulstack.plan;

import org.jspecify.annotations.NullMarked;
