package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.platform.gen.view.RolloutView;
import dev.myriarch.platform.gen.view.RolloutWaveView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Follows something of a server until it is as wanted. A server that restarts is waited for. */
public final class RolloutWatch {
    /** From these a rollout does not move any more without an operator. */
    static final Set<String> OVER =
            Set.of("completed", "failed", "aborted", "rolled_back", "superseded");

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration RESTART = Duration.ofMinutes(2);

    private final long end;

    /**
     * @param timeout after it the answer is that time is over
     */
    public RolloutWatch(Duration timeout) {
        this.end = System.nanoTime() + timeout.toNanos();
    }

    /** Asks again and again until there is an answer. */
    public <T> T until(String what, Supplier<Optional<T>> question) {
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
    static String line(RolloutView rollout) {
        List<RolloutWaveView> waves = rollout.waves();
        String status = rollout.status();
        // A completed rollout has passed all waves, but currentWave omits empty ones at the end.
        int current =
                status.equals("completed") && !waves.isEmpty()
                        ? waves.size() - 1
                        : (int) rollout.currentWave();
        String wave =
                current < waves.size()
                        ? "wave %s (%d of %d)"
                                .formatted(waves.get(current).name(), current + 1, waves.size())
                        : "";
        String waiting = rollout.waiting().text();
        boolean isBack = status.equals("rolling_back") || status.equals("rolled_back");
        // The server sends "failures" only with an error message.
        long failed = Math.max(rollout.counts().failed(), rollout.failures().agents());
        String error = rollout.failures().mostCommonError();
        String references =
                rollout.newReferences().stream()
                        .map(each -> each.reference())
                        .collect(Collectors.joining(", "));
        return OutputText.plain(
                "%s: %s, %s, %d of %s %s, %d failed, %d skipped%s%s%s"
                        .formatted(
                                rollout.fleetName(),
                                status,
                                wave,
                                isBack
                                        ? rollout.counts().rolledBack()
                                        : rollout.counts().succeeded(),
                                Plural.of(rollout.counts().total(), "agent"),
                                isBack ? "rolled back" : "done",
                                failed,
                                rollout.counts().skipped(),
                                waiting.isEmpty() || waiting.equals(status) ? "" : "; " + waiting,
                                error.isEmpty() ? "" : "; most common error: " + error,
                                references.isEmpty()
                                        ? ""
                                        : "; newly needed on the hosts: " + references));
    }
}
