package dev.myriarch.opamp;

import java.time.Instant;
import java.util.Optional;

/**
 * What an agent was asked for on its connection, and is to be asked for.
 *
 * @param fullStateWanted something was lost on our side, so the next answer asks for everything
 * @param fullStateAwaited everything was asked for, and has not come yet
 * @param fullStateAt when everything was asked for last
 * @param componentsAt when the component set was asked for and did not come yet
 */
record StateRequests(
        boolean fullStateWanted,
        boolean fullStateAwaited,
        Optional<Instant> fullStateAt,
        Optional<Instant> componentsAt) {
    static final StateRequests NOTHING =
            new StateRequests(false, false, Optional.empty(), Optional.empty());

    StateRequests withFullStateWanted(boolean wanted) {
        return wanted == fullStateWanted
                ? this
                : new StateRequests(wanted, fullStateAwaited, fullStateAt, componentsAt);
    }

    /** The next answer asks for everything. */
    StateRequests withFullState(Instant at) {
        return new StateRequests(false, true, Optional.of(at), componentsAt);
    }

    /** The agent described itself, as it does when it tells everything. */
    StateRequests withFullStateTold() {
        return new StateRequests(fullStateWanted, false, fullStateAt, componentsAt);
    }

    StateRequests withComponents(Optional<Instant> at) {
        return new StateRequests(fullStateWanted, fullStateAwaited, fullStateAt, at);
    }
}
