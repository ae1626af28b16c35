/** The checks of manifests that run etcd, for {@code lint} and for generation. Start with {@link EtcdLint}. */
@NullMarked
package dev.statefulstack.internal.systems.etcd.lint;

import org.jspecify.annotations.NullMarked;
