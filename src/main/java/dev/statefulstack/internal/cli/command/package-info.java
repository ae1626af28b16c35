/**
 * The command line: one class for each command, with its flags and its help. A command only parses, and calls the folder of its
 * job. Start with {@link Commands}.
 */
@NullMarked
package dev.statefulstack.internal.cli.command;

import org.jspecify.annotations.NullMarked;
