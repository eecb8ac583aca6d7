/**
 * Whole processes: the server as a user starts it, and real clients. {@link ClusterUnderTest} runs
 * several replicas.
 */
@NullMarked
package dev.myriarch.app.scenario;

import org.jspecify.annotations.NullMarked;
