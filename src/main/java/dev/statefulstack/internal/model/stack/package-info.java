/**
 * The model of a stack, between its options and its Kubernetes objects: members, names, ports, storage and backups. It depends on no
 * Kubernetes model class and no system.
 */
@NullMarked
package dev.statefulstack.internal.model.stack;

import org.jspecify.annotations.NullMarked;
