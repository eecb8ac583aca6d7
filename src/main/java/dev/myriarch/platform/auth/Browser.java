package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.Ellipsis;

/**
 * Where a session is used from, as people recognize it.
 *
 * @param address IP address of the client
 * @param agent what the browser calls itself, shortened; it may say anything
 */
public record Browser(String address, String agent) {
    private static final int LONGEST_AGENT = 300;

    public Browser {
        agent = Ellipsis.prefix(agent, LONGEST_AGENT);
    }
}
