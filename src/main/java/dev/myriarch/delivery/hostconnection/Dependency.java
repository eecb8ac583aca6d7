package dev.myriarch.delivery.hostconnection;

import dev.myriarch.lib.base.names.LowerCaseEnum;

/**
 * Whether a host still needs an old URL, CA bundle or token.
 *
 * @param detail the evidence, or why there is none; empty for {@link State#CURRENT}
 */
public record Dependency(State state, String detail) {
    static final Dependency CURRENT = new Dependency(State.CURRENT, "");

    /** The most urgent first. */
    public enum State implements LowerCaseEnum {
        OLD,
        UNKNOWN,
        CURRENT,
        /** The server's settings have no value to compare with. */
        UNMANAGED
    }

    static Dependency old(String detail) {
        return new Dependency(State.OLD, detail);
    }

    static Dependency unknown(String detail) {
        return new Dependency(State.UNKNOWN, detail);
    }
}
