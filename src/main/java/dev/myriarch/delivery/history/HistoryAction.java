package dev.myriarch.delivery.history;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.lib.base.output.ShellWords;
import dev.myriarch.platform.domain.FleetScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * An operation that can end a {@link HistoryReason}. The package {@code advice} decides whether to
 * offer it.
 *
 * @param text names no fleet but {@code fleet}, because a caller may not see the others
 * @param command empty if no single command does it
 * @param fleets all that it changes
 * @param fleet like {@code revision} and {@code rollout}, an argument of the command; may be empty
 */
public record HistoryAction(
        Kind kind,
        String text,
        String command,
        List<String> fleets,
        String fleet,
        String revision,
        Optional<RolloutId> rollout) {
    public static final String REASON = " --reason REASON";

    public HistoryAction {
        fleets = List.copyOf(fleets);
    }

    public enum Kind {
        REVERT,
        GIT_REVERT,
        ROLLBACK,
        ACCEPT,
        PROMOTE,
        HOTFIX,
        UNPIN,
        APPROVE,
        RESUME,
        RETRY,
        ABORT,
        OVERRIDE,
        COMMIT,
        OTHER
    }

    static HistoryAction manual(Kind kind, String text) {
        return new HistoryAction(kind, text, "", List.of(), "", "", Optional.empty());
    }

    /**
     * @param option takes the revision; both are empty for a command without one
     */
    static HistoryAction ofFleet(
            Kind kind, String text, String fleet, String option, String revision) {
        String verb = kind == Kind.HOTFIX ? "promote" : kind.name().toLowerCase(Locale.ROOT);
        String argument =
                option.isEmpty()
                        ? ""
                        : " %s %s".formatted(option, ShortRevision.argument(revision));
        String command =
                "myrctl fleet %s %s%s%s".formatted(verb, ShellWords.quote(fleet), argument, REASON);
        return new HistoryAction(
                kind, text, command, List.of(fleet), fleet, revision, Optional.empty());
    }

    static HistoryAction ofRollout(
            Kind kind, String text, Rollout rollout, String verb, String arguments) {
        String fleet = rollout.change().fleet();
        String command = "myrctl rollout %s %s%s".formatted(verb, rollout.id(), arguments);
        return new HistoryAction(
                kind,
                text + " in fleet " + fleet,
                command,
                List.of(fleet),
                fleet,
                "",
                Optional.of(rollout.id()));
    }

    /**
     * The text, plus the fleets that the action affects. Fleets outside the scope are only counted.
     */
    public String textFor(FleetScope scope) {
        List<String> names = new ArrayList<>(fleets.stream().filter(scope::sees).toList());
        if (names.size() < fleets.size()) {
            names.add(Plural.of(fleets.size() - names.size(), "fleet") + " that you cannot see");
        }
        boolean isNamed = names.isEmpty() || fleets.equals(List.of(fleet));
        return text + (isNamed ? "" : "; this affects " + String.join(", ", names));
    }
}
