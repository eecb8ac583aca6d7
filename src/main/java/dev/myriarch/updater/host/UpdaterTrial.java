package dev.myriarch.updater.host;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.updater.host.UpdaterHandler.RunningUpdater;
import dev.myriarch.updater.settings.UpdateRules;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Another version of the updater that runs as a child, connected to the server in place of this
 * one. Thread-safe.
 *
 * <p>Every later release must keep this protocol, in both roles. The child is started as {@code
 * trial --config FILE}. For each line on its standard input it prints {@link #ANSWER} and either
 * {@link #CONNECTED} or a problem. It exits when its input ends.
 */
public final class UpdaterTrial {
    public static final String ANSWER = "trial: ";
    public static final String CONNECTED = "connected";

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_LINE = 300;

    private final Process child;
    private final RunningUpdater parent;
    private final Thread reader;
    private final BlockingQueue<String> answers = new ArrayBlockingQueue<>(1);
    private final AtomicBoolean isAborted = new AtomicBoolean();
    private volatile String lastLogLine = "";

    private UpdaterTrial(Process child, RunningUpdater parent) {
        this.child = child;
        this.parent = parent;
        this.reader = Thread.ofPlatform().daemon().name("updater-trial").unstarted(this::read);
    }

    static UpdaterTrial start(
            Path launcher, Path settingsFile, UpdateRules.Health health, RunningUpdater parent)
            throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(
                                launcher.toString(), "trial", "--config", settingsFile.toString())
                        .redirectErrorStream(true);
        ChildPreparation.forgetLauncher(builder.environment());
        UpdaterTrial trial = new UpdaterTrial(builder.start(), parent);
        parent.suspend();
        trial.reader.start();
        // An installation whose rollback fails ends without stopping its service.
        Duration limit =
                health.timeout()
                        .plus(
                                health.interval()
                                        .plus(ANSWER_TIMEOUT)
                                        .multipliedBy(health.successes()))
                        .plusMinutes(1);
        CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS)
                .execute(trial::abort);
        return trial;
    }

    private void read() {
        try (BufferedReader output = child.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                String text = Ellipsis.prefix(line, MAX_LINE);
                if (text.startsWith(ANSWER)) {
                    var _ = answers.offer(text.substring(ANSWER.length()));
                } else {
                    System.err.println(line);
                    // The frames of a stack trace are indented.
                    if (!text.isBlank() && !Character.isWhitespace(text.charAt(0))) {
                        lastLogLine = text;
                    }
                }
            }
        } catch (IOException closed) {
            // The exit code says how it ended.
        }
        var _ = answers.offer("it exited");
    }

    /** Empty if the child answers now, and the server has answered the child. */
    Optional<String> problem() {
        answers.clear();
        try {
            child.getOutputStream().write('\n');
            child.getOutputStream().flush();
            String answer = answers.poll(ANSWER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return answer == null
                    ? Optional.of("it does not respond")
                    : Optional.of(answer).filter(text -> !text.equals(CONNECTED));
        } catch (IOException closed) {
            return Optional.of("it exited");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("the trial was interrupted");
        }
    }

    /** Present once the child has exited. */
    Optional<String> failure() {
        if (child.isAlive()) {
            return Optional.empty();
        }
        awaitOutput();
        return Optional.of(
                "the new updater exited with code %d%s"
                        .formatted(
                                child.exitValue(),
                                lastLogLine.isEmpty() ? "" : ": " + lastLogLine));
    }

    /** Kills the child and lets the parent connect again. Only the first call has an effect. */
    void abort() {
        if (isAborted.compareAndSet(false, true)) {
            HostCommand.kill(child.toHandle());
            awaitOutput();
            parent.resume();
        }
    }

    private void awaitOutput() {
        try {
            var _ = reader.join(ANSWER_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
