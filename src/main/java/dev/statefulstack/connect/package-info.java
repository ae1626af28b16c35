/** The Kafka Connect stack, which joins Kafka to PostgreSQL and to other Kafka clusters. */
@NullMarked
package dev.statefulstack.connect;

import org.jspecify.annotations.NullMarked;
