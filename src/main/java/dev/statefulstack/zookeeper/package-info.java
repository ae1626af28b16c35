/** The Apache ZooKeeper stack, with its manifest checks, change plans and diagnostics. */
@NullMarked
package dev.statefulstack.zookeeper;

import org.jspecify.annotations.NullMarked;
