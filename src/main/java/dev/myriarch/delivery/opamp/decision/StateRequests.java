package dev.myriarch.delivery.opamp.decision;

import java.time.Instant;
import java.util.Optional;

/**
 * What an agent was asked for on its connection, and is to be asked for.
 *
 * @param fullStateWanted something was lost on our side, so the next answer asks for everything
 * @param fullStateAwaited everything was asked for, and has not come yet
 * @param gapPending a sequence gap was seen, and the full state was not requested since
 * @param gapAt when a sequence gap last caused a request for the full state
 * @param componentsAt when the component set was asked for and did not come yet
 */
public record StateRequests(
        boolean fullStateWanted,
        boolean fullStateAwaited,
        boolean gapPending,
        Optional<Instant> gapAt,
        Optional<Instant> componentsAt) {
    static final StateRequests NOTHING =
            new StateRequests(false, false, false, Optional.empty(), Optional.empty());

    StateRequests withFullStateWanted(boolean wanted) {
        return wanted == fullStateWanted
                ? this
                : new StateRequests(wanted, fullStateAwaited, gapPending, gapAt, componentsAt);
    }

    StateRequests withGap() {
        return new StateRequests(fullStateWanted, fullStateAwaited, true, gapAt, componentsAt);
    }

    /** The next answer asks for everything. */
    StateRequests withFullState(Instant at) {
        return new StateRequests(
                false, true, false, gapPending ? Optional.of(at) : gapAt, componentsAt);
    }

    /** The agent described itself, as it does when it tells everything. */
    StateRequests withFullStateTold() {
        return new StateRequests(fullStateWanted, false, gapPending, gapAt, componentsAt);
    }

    public StateRequests withComponents(Optional<Instant> at) {
        return new StateRequests(fullStateWanted, fullStateAwaited, gapPending, gapAt, at);
    }
}
