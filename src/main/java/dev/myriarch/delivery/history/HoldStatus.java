package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.HistoryEntry.OwnCommit;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A hold that Git still matches, in the words of every page, command and notification. Pure.
 *
 * @param fleets the name of its fleet at the stop, and those that the fleet has had since
 * @param by the name of the person or token that stopped the change; empty if there is none
 */
public record HoldStatus(ChangeHold hold, Set<String> fleets, String by, Hosts hosts) {
    private static final int MAX_NAMED = 3;
    private static final int MAX_REASON = 200;

    public HoldStatus {
        fleets = Set.copyOf(fleets);
    }

    /**
     * The hosts that report what the stopped rollout gave them.
     *
     * @param names the first of them
     */
    public record Hosts(List<String> names, int count) {
        public static final Hosts NONE = new Hosts(List.of(), 0);

        public Hosts {
            names = List.copyOf(names);
        }
    }

    boolean isOfRestore() {
        return hold.stop().kind() == ChangeHold.Kind.RESTORE;
    }

    /** Whether a check has failed the change, and a host still has it. */
    public boolean isFailingOnHosts() {
        return hold.stop().kind().isOfCheck() && hosts.count() > 0;
    }

    /** The entries that brought the change to the fleet, the oldest first. */
    private List<HistoryEntry> entries(FleetHistory history) {
        if (!(hold.subject() instanceof ChangeHold.Revisions change)) {
            return List.of();
        }
        int last = history.indexOf(change.stopped().id(), hold.stop().at(), Map.of());
        int good = history.indexOf(change.lastGood().id(), hold.stop().at(), Map.of());
        if (last < 0) {
            return List.of();
        }
        HistoryEntry stopped = history.entries().get(last);
        return stopped.isHotfix() || good < 0 || good >= last
                ? List.of(stopped)
                : history.after(good).stream()
                        .filter(each -> history.indexOf(each.number()) <= last)
                        .toList();
    }

    /**
     * The held commits, the newest first. Those that Git has reverted are left out, unless it has
     * reverted all: then another commit has brought their change back.
     */
    public List<OwnCommit> commits(FleetHistory history) {
        List<HistoryEntry> entries = entries(history);
        List<OwnCommit> all =
                entries.reversed().stream()
                        .flatMap(each -> CommitStates.of(each).stream())
                        .filter(each ->
                                each.sha().startsWith(hold.stop().undoneCommit().orElse("")))
                        .toList();
        List<OwnCommit> standing =
                new CommitStates(history).standing(entries).stream().filter(all::contains).toList();
        return standing.isEmpty() ? all : standing;
    }

    /**
     * Follows "Held: ", such as {@code "Shorten order numbers" (a1b2c3d), rolled back by ada. web-1
     * still runs it}.
     */
    public String text(FleetHistory history) {
        String reason =
                Ellipsis.inMiddle(UndoReason.withoutCommit(hold.stop().reason()), MAX_REASON);
        return "%s, %s%s%s"
                .formatted(
                        change(history),
                        action(),
                        reason.isEmpty() ? "" : " (%s)".formatted(reason),
                        hosts.count() == 0 ? "" : ". " + runningHosts());
    }

    private String change(FleetHistory history) {
        return switch (hold.subject()) {
            case ChangeHold.Revisions each -> names(commits(history), each.stopped());
            case ChangeHold.Rendering each ->
                    "the configuration that myriarch %s renders from %s"
                            .formatted(each.release(), ShortRevision.compact(each.stopped().id()));
            case ChangeHold.Version each -> "collector " + each.version();
            case ChangeHold.AnyChange _ -> "the next change of a host";
        };
    }

    private static String names(List<OwnCommit> commits, ChangeHold.Revision stopped) {
        return commits.isEmpty()
                ? ShortRevision.compact(stopped.id())
                : listed(commits.stream().map(OwnCommit::title).toList(), commits.size(), "commit");
    }

    private String action() {
        String who = by.isEmpty() ? "" : " by " + by;
        return switch (hold.stop().kind()) {
            case PAUSE -> "paused" + who;
            case ABORT -> "aborted" + who;
            case ROLLBACK -> "rolled back" + who;
            case UNDO -> "undone" + who;
            case AUTOMATIC_ROLLBACK -> "rolled back automatically";
            case FAILURE -> "which failed";
            case RESTORE -> "because the restored database may lack a stop";
        };
    }

    private String runningHosts() {
        return listed(hosts.names(), hosts.count(), "host")
                + (hosts.count() == 1 ? " still runs it" : " still run it");
    }

    private static String listed(List<String> names, int count, String noun) {
        List<String> named = names.stream().limit(MAX_NAMED).toList();
        if (count > named.size()) {
            return "%s and %s"
                    .formatted(
                            String.join(", ", named),
                            Plural.of(count - named.size(), "other " + noun));
        }
        return count == 1
                ? named.getFirst()
                : "%s and %s"
                        .formatted(String.join(", ", named.subList(0, count - 1)), named.getLast());
    }
}
