/** The Apache Cassandra stack, with its manifest checks, change plans and diagnostics. */
@NullMarked
package dev.statefulstack.cassandra;

import org.jspecify.annotations.NullMarked;
