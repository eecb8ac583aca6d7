package dev.myriarch.delivery.promotion;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.FleetScope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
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
 * @param goesWith of a replaced revision whose own change still waits, the one that will bring it;
 *     of a waiting one, the later revision whose masking it needs
 * @param remedies what ends the wait, the undo first
 */
public record Stage(
        String revision,
        State state,
        boolean changesFleet,
        List<Wait> waits,
        Optional<Instant> promotedAt,
        Optional<PromotionStep.Skip> skip,
        List<Remark> remarks,
        Optional<String> goesWith,
        List<Remedy> remedies) {
    public Stage {
        waits = List.copyOf(waits);
        remarks = List.copyOf(remarks);
        remedies = List.copyOf(remedies);
    }

    public enum State implements LowerCaseEnum {
        PROMOTED,
        WAITING,
        SOAKING,
        /** It stays where it is until an operator or a commit changes something. */
        HELD,
        /** A later commit has undone or fixed a change in it, so it is never promoted alone. */
        REPLACED
    }

    /** From the mildest to the most severe. */
    public enum Reason {
        SOAKING("soaking in fleet %s", "which is soaking in fleet %s"),
        ROLLING_OUT(
                "waiting for the change to complete in fleet %s",
                "which has not completed in fleet %s"),
        NO_EVIDENCE(
                "the soak is paused while there is no current evidence from fleet %s",
                "whose soak is paused while there is no current evidence from fleet %s"),
        NO_AGENTS(
                "fleet %s has no online agents, so it proves nothing",
                "which cannot soak, because fleet %s has no online agents"),
        /** The soak confirmed no part of the change, and waiting alone will not. */
        IDLE(
                "the checks in fleet %s could confirm no part of the change during the whole soak",
                "of which the checks in fleet %s could confirm no part during the whole soak"),
        FAILING(
                "fleet %s has an open failure or finding, and nothing soaks there until that ends",
                "which has an open failure or finding in fleet %s"),
        /** The change came after the revert, so nothing is known against it. */
        PINNED(
                "fleet %s is pinned after the undo of an earlier change",
                "which cannot soak, because fleet %s is pinned"),
        REVERTED("the change was undone in fleet %s", "which was undone or edited in fleet %s"),
        FAILED("the change failed in fleet %s", "which failed in fleet %s");

        private final String ofItself;
        private final String ofAnother;

        Reason(String ofItself, String ofAnother) {
            this.ofItself = ofItself;
            this.ofAnother = ofAnother;
        }

        public String text() {
            Reason released =
                    switch (this) {
                        case IDLE -> NO_EVIDENCE;
                        case PINNED -> REVERTED;
                        default -> this;
                    };
            return released.name().toLowerCase(Locale.ROOT);
        }

        public boolean holds() {
            return compareTo(NO_AGENTS) >= 0;
        }
    }

    /**
     * Narrows a {@link Reason}. It is a separate enum, because older replicas could not read a new
     * stored reason.
     */
    public enum Qualifier {
        NONE,
        /** The wait ends when the destination of the upstream fleet recovers. */
        OUTAGE,
        /** No further data can end the wait. */
        UNCONFIRMABLE,
        /** The values that failed or were reverted differ from the fleet's own. */
        OTHER_VALUE
    }

    /**
     * @param revision the one that blocks, which may be another commit
     * @param detail only for users who may see the upstream fleet, as are the hosts and commands of
     *     its {@link Upstream.Condition}; may be empty
     */
    public record Wait(
            String upstream,
            Reason reason,
            String revision,
            String detail,
            Optional<Instant> until,
            List<String> hosts,
            List<String> commands,
            Qualifier qualifier) {
        static final Comparator<Wait> SEVERITY =
                Comparator.comparing(Wait::reason)
                        .thenComparing(each -> each.until().orElse(Instant.MAX));

        public Wait {
            hosts = List.copyOf(hosts);
            commands = List.copyOf(commands);
        }

        public Wait(
                String upstream,
                Reason reason,
                String revision,
                String detail,
                Optional<Instant> until) {
            this(upstream, reason, revision, detail, until, List.of(), List.of(), Qualifier.NONE);
        }

        static Wait afterRename(String upstream, String revision) {
            return new Wait(upstream, Reason.IDLE, revision, "", Optional.empty())
                    .qualified(Qualifier.UNCONFIRMABLE, Proof.ENDED_BY_RENAME.outlook());
        }

        private boolean isAfterRename() {
            return detail.equals(Proof.ENDED_BY_RENAME.outlook());
        }

        public Wait qualified(Qualifier next, String nextDetail) {
            return new Wait(upstream, reason, revision, nextDetail, until, hosts, commands, next);
        }

        public boolean isForDestination() {
            return qualifier == Qualifier.OUTAGE;
        }

        public boolean isUnconfirmable() {
            return qualifier == Qualifier.UNCONFIRMABLE;
        }

        private String ofItself() {
            if (qualifier == Qualifier.OTHER_VALUE) {
                return "the change " + ofOtherValue();
            }
            if (isAfterRename()) {
                return "fleet %s was renamed while the change waited".formatted(upstream);
            }
            // Replicas of 0.6.0 could read neither a new reason nor a new qualifier.
            return detail.equals(UpstreamBlockers.EDITED)
                    ? "the change was undone or edited in fleet " + upstream
                    : reason.ofItself.formatted(upstream);
        }

        private String ofAnother() {
            if (isAfterRename()) {
                return "which is held, because fleet %s was renamed while it waited"
                        .formatted(upstream);
            }
            return qualifier == Qualifier.OTHER_VALUE
                    ? "which " + ofOtherValue()
                    : reason.ofAnother.formatted(upstream);
        }

        private String ofOtherValue() {
            return "affects a setting for which fleet %s %s"
                    .formatted(
                            upstream,
                            reason == Reason.REVERTED
                                    ? "has undone or replaced its own value"
                                    : "had its own value when it failed");
        }
    }

    /** An action on a fleet and a revision. */
    public record Remedy(Kind kind, String fleet, String revision) {
        public enum Kind {
            /** Undo the revision in Git; a {@code git revert} may conflict. */
            UNDO,
            /** Accept the open failures of the upstream fleet. */
            ACCEPT,
            /** Promote only this revision, if {@link HotfixCheck} accepts it. */
            HOTFIX,
            /** Promote it with all earlier ones, which ends any wait. */
            PROMOTE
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

    /** One of its waits, with the detail if the user may see that. */
    public String message(Wait wait, FleetScope scope) {
        return sentence(wait)
                + (scope.sees(wait.upstream()) && !wait.detail().isEmpty()
                        ? ": " + wait.detail()
                        : "");
    }

    private String reasons(FleetScope scope) {
        return waits.isEmpty()
                ? sentence()
                : waits.stream()
                        .map(each -> message(each, scope))
                        .collect(Collectors.joining("; "));
    }

    /** The later revision without whose masking this one is not promoted; see {@link MaskOrder}. */
    public Optional<String> awaitedMask() {
        return goesWith.filter(_ -> state != State.REPLACED);
    }

    /** When it will be promoted if the upstream fleets stay clean. */
    public Optional<Instant> expectedAt() {
        return blocker().flatMap(Wait::until);
    }

    /** The most severe wait, or the last one to end. */
    public Optional<Wait> blocker() {
        return waits.stream().max(Wait.SEVERITY);
    }

    /** The reason for its state, which every user of the fleet may see. */
    public String sentence() {
        return switch (state) {
            case PROMOTED ->
                    skip.isPresent() ? "promoted by an operator, without waiting" : "promoted";
            case REPLACED ->
                    goesWith.map(later ->
                                    "it cannot be promoted alone, and goes with revision "
                                            + ShortRevision.of(later))
                            .orElse(
                                    "replaced by a later commit, which undoes or changes a value in this revision; the other changes go with that commit");
            case WAITING, SOAKING, HELD ->
                    blocker().map(this::sentence).orElse("about to be promoted");
        };
    }

    String sentence(Wait wait) {
        return sentence(wait, "");
    }

    /**
     * @param commit the one that blocks, if its revision ends with another; may be empty
     */
    public String sentence(Wait wait, String commit) {
        return wait.revision().equals(revision)
                ? wait.ofItself()
                : "blocked by revision %s, %s"
                        .formatted(
                                ShortRevision.withLabel(
                                        wait.revision(), ShortRevision.compact(commit)),
                                wait.ofAnother());
    }

    /** What {@link #sentence()} leaves out. */
    public List<String> details(FleetScope scope) {
        List<String> details = new ArrayList<>();
        blocker()
                .ifPresent(blocker -> {
                    if (scope.sees(blocker.upstream()) && !blocker.detail().isEmpty()) {
                        details.add(blocker.detail());
                    }
                    waits.stream()
                            .filter(each -> !each.equals(blocker))
                            .forEach(each -> details.add(message(each, scope)));
                });
        remarks.forEach(each -> details.add(each.message(scope)));
        return details;
    }

    boolean offers(Remedy.Kind kind) {
        return remedies.stream().anyMatch(each -> each.kind() == kind);
    }

    public Stage without(Remedy.Kind kind) {
        return new Stage(
                revision,
                state,
                changesFleet,
                waits,
                promotedAt,
                skip,
                remarks,
                goesWith,
                remedies.stream().filter(each -> each.kind() != kind).toList());
    }
}
