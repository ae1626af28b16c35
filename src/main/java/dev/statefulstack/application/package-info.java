/**
 * Applications: Deployments, Jobs and CronJobs that use the servers of their environment. Start with
 * {@link dev.statefulstack.application.ApplicationStack}.
 */
@NullMarked
package dev.statefulstack.application;

import org.jspecify.annotations.NullMarked;
