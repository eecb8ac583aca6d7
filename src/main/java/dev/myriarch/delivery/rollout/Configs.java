package dev.myriarch.delivery.rollout;

/**
 * The hashes of an agent's configuration before and after a change. A version or a restart has the
 * same one twice.
 *
 * @param from empty if it had none
 */
public record Configs(String from, String to) {}
