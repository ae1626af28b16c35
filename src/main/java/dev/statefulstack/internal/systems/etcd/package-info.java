/**
 * The facts and the generation of etcd that its stack shares with the folders {@code lint}, {@code plan} and {@code ops}. Start
 * with {@link Etcd}.
 */
@NullMarked
package dev.statefulstack.internal.systems.etcd;

import org.jspecify.annotations.NullMarked;
