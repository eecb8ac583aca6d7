package dev.myriarch.myrctl;

import dev.myriarch.base.Plural;
import dev.myriarch.base.Value;
import dev.myriarch.gen.Operation;
import dev.myriarch.myrctl.remote.Fields;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.Server;
import dev.myriarch.myrctl.remote.Server.Parameter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Follows something of a server until it is as wanted. A server that restarts is waited for. */
final class RolloutWatch {
    /** From these a rollout does not move any more without an operator. */
    static final Set<String> OVER =
            Set.of("completed", "failed", "aborted", "rolled_back", "superseded");

    private static final Pattern ID = Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-.{12}");
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration RESTART = Duration.ofMinutes(2);

    private final long end;

    /**
     * @param timeout after it the answer is that time is over
     */
    RolloutWatch(Duration timeout) {
        this.end = System.nanoTime() + timeout.toNanos();
    }

    /** A rollout by its id, or the newest one of a fleet. */
    static Value find(Server server, String name) {
        return ID.matcher(name).matches()
                ? server.get(Operation.GET_ROLLOUT, Map.of("id", name), List.of())
                : newest(server, name)
                        .orElseThrow(() ->
                                CommandException.negative(
                                        "there is no rollout for fleet \"%s\"; \"myrctl get fleets\" lists the fleets"
                                                .formatted(name)));
    }

    /**
     * The rollout that an action is meant for: the one of the fleet that is not over. There can be
     * one of configurations and one of versions; an action must not reach the wrong one.
     */
    static Value toSteer(Server server, String name) {
        List<Value> live =
                ID.matcher(name).matches()
                        ? List.of()
                        : listed(server, name, new Parameter("active", "true"));
        if (live.size() > 1) {
            throw CommandException.trouble(
                    "the fleet \"%s\" has %d rollouts under way, so name one by its id: %s"
                            .formatted(
                                    name,
                                    live.size(),
                                    live.stream()
                                            .map(RolloutWatch::distinctly)
                                            .collect(Collectors.joining(", "))));
        }
        return find(server, live.isEmpty() ? name : Fields.text(live.getFirst(), "id"));
    }

    private static String distinctly(Value rollout) {
        return "%s (%s, %s)"
                .formatted(
                        Fields.text(rollout, "id"),
                        Fields.text(rollout, "kind"),
                        Fields.text(rollout, "status"));
    }

    /** The newest one of a fleet that brings a revision; one of versions names none. */
    static Optional<Value> newestOfConfigurations(Server server, String fleet) {
        return newest(server, fleet, new Parameter("kind", "config"));
    }

    private static Optional<Value> newest(Server server, String fleet, Parameter... filters) {
        return listed(server, fleet, filters).stream()
                .findFirst()
                .map(item -> find(server, Fields.text(item, "id")));
    }

    private static List<Value> listed(Server server, String fleet, Parameter... filters) {
        List<Parameter> query = new ArrayList<>(List.of(filters));
        query.add(new Parameter("fleet", fleet));
        query.add(new Parameter("limit", "10"));
        return Fields.list(server.get(Operation.LIST_ROLLOUTS, Map.of(), query), "items");
    }

    /** Asks again and again until there is an answer. */
    <T> T until(String what, Supplier<Optional<T>> question) {
        return until(() -> what, question);
    }

    /** As above, with a timeout message that can name the last response. */
    <T> T until(Supplier<String> what, Supplier<Optional<T>> question) {
        long reachable = System.nanoTime();
        while (true) {
            try {
                Optional<T> answer = question.get();
                if (answer.isPresent()) {
                    return answer.get();
                }
                reachable = System.nanoTime();
            } catch (RemoteException e) {
                boolean isAway = e.kind() == RemoteException.Kind.UNREACHABLE;
                if (!isAway || System.nanoTime() - reachable > RESTART.toNanos()) {
                    throw e;
                }
            }
            if (System.nanoTime() - end >= 0) {
                throw CommandException.timeout("timed out: " + what.get());
            }
            pause();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandException.trouble("interrupted");
        }
    }

    /** Where a rollout stands, in one line. */
    static String line(Value rollout) {
        List<Value> waves = Fields.list(rollout, "waves");
        int current = (int) Fields.number(rollout, "currentWave");
        String wave =
                current < waves.size()
                        ? "wave %s (%d of %d)"
                                .formatted(
                                        Fields.text(waves.get(current), "name"),
                                        current + 1,
                                        waves.size())
                        : "";
        String status = Fields.text(rollout, "status");
        String waiting = Fields.text(rollout, "waiting.text");
        boolean isBack = status.equals("rolling_back") || status.equals("rolled_back");
        // A server of an older version sends no "failures".
        long failed =
                Math.max(
                        Fields.number(rollout, "counts.failed"),
                        Fields.number(rollout, "failures.agents"));
        String error = Fields.text(rollout, "failures.mostCommonError");
        return Answers.plain(
                "%s: %s, %s, %d of %s %s, %d failed, %d skipped%s%s"
                        .formatted(
                                Fields.text(rollout, "fleetName"),
                                status,
                                wave,
                                Fields.number(
                                        rollout, isBack ? "counts.rolledBack" : "counts.succeeded"),
                                Plural.of(Fields.number(rollout, "counts.total"), "agent"),
                                isBack ? "rolled back" : "done",
                                failed,
                                Fields.number(rollout, "counts.skipped"),
                                waiting.isEmpty() || waiting.equals(status) ? "" : "; " + waiting,
                                error.isEmpty() ? "" : "; most common error: " + error));
    }
}
