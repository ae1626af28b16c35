/**
 * How commands work with a running etcd: health checks, roles, clients, and the steps that replace a member. Start with
 * {@link EtcdOps}.
 */
@NullMarked
package dev.statefulstack.internal.systems.etcd.ops;

import org.jspecify.annotations.NullMarked;
