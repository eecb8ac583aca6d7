package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.platform.domain.FleetScope;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a revision is on its way to a fleet.
 *
 * @param changesFleet whether its own commit changes the fleet
 * @param waits at most one for each upstream fleet
 * @param expectedAt when it will be promoted if the upstream fleets stay clean
 */
public record Stage(
        String revision,
        State state,
        boolean changesFleet,
        List<Wait> waits,
        Optional<Instant> expectedAt,
        Optional<Instant> promotedAt,
        Optional<Step.Skip> skip,
        List<Remark> remarks) {
    public Stage {
        waits = List.copyOf(waits);
        remarks = List.copyOf(remarks);
    }

    public enum State {
        PROMOTED,
        WAITING,
        SOAKING,
        /** It stays where it is until an operator or a commit changes something. */
        HELD,
        /** A later commit has undone or fixed a change in it, so it is never promoted alone. */
        REPLACED;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** From the mildest to the most severe. */
    public enum Reason {
        SOAKING("soaking in fleet %s"),
        ROLLING_OUT("waiting for the change to complete in fleet %s"),
        NO_EVIDENCE("the soak is paused, because there is no current evidence from fleet %s"),
        NO_AGENTS("fleet %s has no online agents, so it proves nothing"),
        /** Missing evidence that waiting alone does not bring. */
        IDLE(
                "no agent of fleet %s has shown data going through the change during the whole soak; send data through it there, or skip the wait"),
        FAILING("fleet %s is failing, and the soak will restart when it has recovered"),
        REVERTED("the change was reverted in fleet %s"),
        FAILED("the change failed in fleet %s");

        private final String message;

        Reason(String message) {
            this.message = message;
        }

        public String text() {
            return (this == IDLE ? NO_EVIDENCE : this).name().toLowerCase(Locale.ROOT);
        }

        boolean holds() {
            return compareTo(NO_AGENTS) >= 0;
        }
    }

    /**
     * @param revision the one that has to soak, which may be an earlier commit
     * @param detail only for users who may see the upstream fleet; may be empty
     */
    public record Wait(
            String upstream,
            Reason reason,
            String revision,
            String detail,
            Optional<Instant> until) {
        public String message(boolean seesUpstream) {
            return reason.message.formatted(upstream)
                    + (seesUpstream && !detail.isEmpty() ? ": " + detail : "");
        }
    }

    /**
     * What a user should know besides the state.
     *
     * @param detail only for users who may see the upstream fleet; may be empty
     */
    public record Remark(String upstream, String text, String detail) {
        public String message(FleetScope scope) {
            return text + (scope.sees(upstream) && !detail.isEmpty() ? ": " + detail : "");
        }
    }

    /** The state, its reasons and the remarks, for a user with this scope. */
    public String message(FleetScope scope) {
        return Stream.concat(
                        Stream.of(reasons(scope)),
                        remarks.stream().map(each -> each.message(scope)))
                .collect(Collectors.joining("; "));
    }

    private String reasons(FleetScope scope) {
        return switch (state) {
            case PROMOTED ->
                    skip.isPresent() ? "promoted by an operator, without waiting" : "promoted";
            case REPLACED ->
                    "replaced by a later commit, which undoes or changes a value in this revision; the other changes go with that commit";
            case WAITING, SOAKING, HELD ->
                    waits.isEmpty()
                            ? "about to be promoted"
                            : waits.stream()
                                    .map(each -> each.message(scope.sees(each.upstream())))
                                    .collect(Collectors.joining("; "));
        };
    }
}
