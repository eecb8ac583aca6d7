package dev.myriarch.fleet.agent;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * How an agent is, in one word: of all that is true of it, what matters most. The worst comes
 * first. The database computes it, in the column {@code state} of {@code agent_listing}.
 */
public enum AgentState implements LowerCaseEnum {
    /** The collector refused its configuration, or did not start with it. */
    CONFIG_FAILED,
    /** Several fleets match with the same priority, so it keeps the configuration that it has. */
    SEVERAL_FLEETS,
    /** Its configuration cannot be made, so it keeps the one that it has. */
    CONFIG_ERROR,
    /** A collector that no fleet matches; without a configuration it is often unhealthy too. */
    NO_FLEET,
    /** It says that it is unhealthy. */
    UNHEALTHY,
    /** Its last update failed, or was rolled back. */
    UPDATE_FAILED,
    /** It runs something else than it was offered. */
    CONFIG_DIFFERS,
    OFFLINE,
    /** Its new configuration waits for a rollout. */
    WAITING,
    /** It was offered a configuration and has not applied it yet. */
    APPLYING,
    OK;

    /** Whether a person has to act. Waiting and offline states pass by themselves. */
    public boolean isTrouble() {
        return compareTo(OFFLINE) < 0;
    }

    /** The state of that text. */
    public static AgentState of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }

    /** Every text, the worst first. */
    public static List<String> texts() {
        return Arrays.stream(values()).map(AgentState::text).toList();
    }
}
