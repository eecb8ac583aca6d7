package dev.myriarch.sim.agent;

import dev.myriarch.lib.proto.RemoteConfigStatuses;

/**
 * What a supervisor keeps in its storage directory.
 *
 * @param config the last offered configuration
 * @param error why it failed; empty when it did not
 * @param version of the collector
 */
public record SupervisorStorage(
        RemoteConfig config, RemoteConfigStatuses status, String error, String version) {}
