/** The Apache Kafka stack, with its manifest checks, change plans and diagnostics. */
@NullMarked
package dev.statefulstack.kafka;

import org.jspecify.annotations.NullMarked;
