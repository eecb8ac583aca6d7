package dev.myriarch.delivery.history;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.lib.base.Ellipsis;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why an entry, a fleet or an agent is in its state.
 *
 * @param text one sentence that can follow "because"; anyone who sees the fleet may read it
 * @param upstreamDetails replace {@code details} for a caller who sees all upstream fleets
 * @param actions the operations that can end the reason, whether or not they are advisable
 */
public record HistoryReason(
        Code code,
        String text,
        Outlook outlook,
        Cause cause,
        List<String> details,
        List<String> upstreamDetails,
        List<HistoryAction> actions,
        Circumstances circumstances) {
    static final int MAX_ITEMS = 10;
    private static final int MAX_TEXT = 500;

    public HistoryReason {
        text = Ellipsis.inMiddle(text, MAX_TEXT);
        details = limited(details);
        upstreamDetails = limited(upstreamDetails);
        actions = actions.stream().limit(MAX_ITEMS).toList();
    }

    public enum Code {
        RUNNING,
        REGRESSION,
        CATCH_UP,
        ROLLOUT,
        ROLLOUT_PAUSED,
        APPROVAL,
        STOPPED_ROLLOUT,
        REVERTED,
        PINNED,
        PROMOTION,
        PREVIOUS_ROLLOUT,
        CHANGES_STOPPED,
        PENDING,
        RENDER_ERROR,
        NO_AGENTS,
        UNMANAGED_VERSION,
        LATER_COMMIT,
        UNDONE,
        NO_CHANGE,
        REJECTED,
        HELD_BACK,
        NOT_SYNCED,
        TOO_OLD,
        NOT_APPLIED,
        UNAVAILABLE;

        public HistoryReason because(String text) {
            return new HistoryReason(
                    this,
                    text,
                    Outlook.COMING,
                    Cause.NONE,
                    List.of(),
                    List.of(),
                    List.of(),
                    Circumstances.NONE);
        }
    }

    /** Whether it is worth waiting for a change that has not run. */
    public enum Outlook {
        COMING,
        /** An upstream fleet holds it, and can recover. */
        HELD,
        /** It needs a commit, an unpin or a similar decision. */
        BLOCKED,
        NEVER
    }

    /**
     * A text is empty if it does not apply. The hosts are those of {@code fleet}, if that is given.
     */
    public record Cause(
            String detailCode,
            String revision,
            String fleet,
            List<String> hosts,
            Optional<RolloutId> rollout,
            Optional<Instant> until) {
        static final Cause NONE = of("");

        public Cause {
            hosts = limited(hosts);
        }

        static Cause of(String revision) {
            return new Cause("", revision, "", List.of(), Optional.empty(), Optional.empty());
        }
    }

    private static List<String> limited(List<String> texts) {
        return texts.stream()
                .filter(each -> !each.isEmpty())
                .distinct()
                .limit(MAX_ITEMS)
                .map(each -> Ellipsis.inMiddle(each, MAX_TEXT))
                .toList();
    }

    HistoryReason with(Outlook next) {
        return new HistoryReason(
                code, text, next, cause, details, upstreamDetails, actions, circumstances);
    }

    HistoryReason with(Cause next) {
        return new HistoryReason(
                code, text, outlook, next, details, upstreamDetails, actions, circumstances);
    }

    HistoryReason withDetails(List<String> next) {
        return new HistoryReason(
                code, text, outlook, cause, next, upstreamDetails, actions, circumstances);
    }

    /** Puts what is wrong with the running revision before this reason's own details. */
    public HistoryReason withFindingOf(HistoryReason failure) {
        String finding =
                "the running revision has failed: "
                        + failure.details().stream().findFirst().orElse(failure.text());
        return new HistoryReason(
                code,
                text,
                outlook,
                cause,
                Stream.concat(Stream.of(finding), details.stream()).toList(),
                upstreamDetails.isEmpty()
                        ? upstreamDetails
                        : Stream.concat(Stream.of(finding), upstreamDetails.stream()).toList(),
                actions,
                circumstances);
    }

    HistoryReason withActions(List<HistoryAction> next) {
        return new HistoryReason(
                code, text, outlook, cause, details, upstreamDetails, next, circumstances);
    }

    HistoryReason with(Circumstances next) {
        return new HistoryReason(
                code, text, outlook, cause, details, upstreamDetails, actions, next);
    }

    HistoryReason with(HostFault fault) {
        return with(circumstances.with(fault));
    }

    public boolean has(Circumstances.Fact fact) {
        return circumstances.facts().contains(fact);
    }

    /** The first possible operation of this kind. */
    public Optional<HistoryAction> action(HistoryAction.Kind kind) {
        return actions.stream().filter(each -> each.kind() == kind).findFirst();
    }

    /**
     * The {@code git revert} of the commits up to the action's revision, or an edit in its place.
     */
    public Optional<HistoryAction> undoInGit() {
        return action(HistoryAction.Kind.GIT_REVERT)
                .or(() -> action(HistoryAction.Kind.COMMIT))
                .filter(each -> !each.revision().isEmpty());
    }
}
