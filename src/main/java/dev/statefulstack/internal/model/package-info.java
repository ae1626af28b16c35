/**
 * The model of a stack, between its options and its Kubernetes objects: members, names, ports and storage. It knows no
 * Kubernetes class and no system. Start with {@link StackModel}.
 */
@NullMarked
package dev.statefulstack.internal.model;

import org.jspecify.annotations.NullMarked;
