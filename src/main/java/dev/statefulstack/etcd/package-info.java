/**
 * The API for etcd. Start with {@link dev.statefulstack.etcd.EtcdStack}. The rest is in {@code internal.systems.etcd}.
 */
@NullMarked
package dev.statefulstack.etcd;

import org.jspecify.annotations.NullMarked;
