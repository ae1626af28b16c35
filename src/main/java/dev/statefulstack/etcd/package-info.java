/**
 * The API for etcd, and the generation that nothing else needs. Start with {@link dev.statefulstack.etcd.EtcdStack}. The rest
 * is in {@code internal.systems.etcd}.
 */
@NullMarked
package dev.statefulstack.etcd;

import org.jspecify.annotations.NullMarked;
