/** What {@code import} reads from manifests that run etcd. Start with {@link EtcdImport}. */
@NullMarked
package dev.statefulstack.internal.systems.etcd.importer;

import org.jspecify.annotations.NullMarked;
