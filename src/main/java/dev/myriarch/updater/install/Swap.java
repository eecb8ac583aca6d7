package dev.myriarch.updater.install;

import dev.myriarch.base.SemanticVersion;
import dev.myriarch.updater.install.Course.Result;
import dev.myriarch.updater.install.Course.Task;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.Optional;

/**
 * Runs the tasks that a {@link Course} selects, and reports the current step. Confined to one
 * thread and one attempt.
 */
final class Swap {
    private static final Logger LOG = System.getLogger("dev.myriarch.updater");
    private static final String CANCELLED = "the update was cancelled";

    private final Host host;
    private final Gate gate;
    private final Report report;
    private final Goal goal;

    /** What is known of the new program; a restart knows it from the journal. */
    private Journal journal;

    private HostService.Identity identity = new HostService.Identity("", Optional.empty());

    /**
     * @param offer to install; empty when a swap that was cut off is repaired
     * @param active version before
     */
    record Goal(Optional<PackageOffer> offer, Optional<SemanticVersion> active) {
        Goal {
            Objects.requireNonNull(offer, "offer");
            Objects.requireNonNull(active, "active");
        }
    }

    Swap(Host host, Gate gate, Report report, Goal goal, Journal journal) {
        this.host = host;
        this.gate = gate;
        this.goal = goal;
        this.journal = journal;
        this.report = report;
    }

    /**
     * Goes to the end; whatever fails on the way decides where that is. Empty when it was cancelled
     * while it waited for a host that is repaired: the journal stays for the next start.
     */
    Optional<Course> run(Course first) {
        Course course = first;
        while (course.task() != Task.END) {
            Result result = attempt(course);
            if (gate.isCancelled() && goal.offer().isEmpty() && isWatch(course.task())) {
                return Optional.empty();
            }
            Course next = course.after(result);
            if (result instanceof Result.Failed(String reason)
                    && !next.way().equals(course.way())) {
                report.fail(reason);
            }
            course = next;
        }
        return Optional.of(course);
    }

    private static boolean isWatch(Task task) {
        return task == Task.WATCH || task == Task.WATCH_AGAIN;
    }

    private Result attempt(Course course) {
        Task task = course.task();
        try {
            if (task != Task.TIDY) {
                report.enter(task.step());
            }
            perform(task, course.failure());
            return new Result.Done();
        } catch (IOException e) {
            // What a cancelled task says of its end is no reason.
            String reason = gate.isCancelled() ? CANCELLED : Reasons.of(e);
            LOG.log(Level.WARNING, "{0} failed: {1}", task, reason);
            return new Result.Failed(reason);
        } catch (RuntimeException e) {
            // A mistake of ours must not keep the host from going back.
            LOG.log(Level.ERROR, task + " failed", e);
            return new Result.Failed("unexpected failure; see the updater's log");
        }
    }

    private void perform(Task task, String failure) throws IOException {
        switch (task) {
            case CHECK ->
                    identity =
                            host.service()
                                    .find()
                                    .orElseThrow(() ->
                                            new IOException(
                                                    "this host has no service %s, see update.supervisorService"
                                                            .formatted(
                                                                    host.rules()
                                                                            .service()
                                                                            .name())));
            case PREPARE -> prepare(goal.offer().orElseThrow());
            case COMPARE -> compare(goal.offer().orElseThrow());
            case STORE -> host.versions().store(marker(goal.offer().orElseThrow(), goal.active()));
            case RECORD -> record();
            case STOP, STOP_AGAIN -> host.service().stop();
            case ACTIVATE -> host.versions().activate(journal.target());
            case START, START_AGAIN -> host.service().start();
            case WATCH, WATCH_AGAIN ->
                    new HealthWatch(host.health(), host.rules().health()).await(gate.cancelled());
            case GIVE_UP -> write(journal.giveUp(failure));
            case PUT_BACK -> host.versions().activate(journal.previous().orElseThrow());
            case TIDY -> tidy();
            case END -> {}
        }
    }

    private void prepare(PackageOffer offer) throws IOException {
        host.versions().discardStaging();
        String binarySha256 =
                host.preparation()
                        .prepare(
                                offer,
                                host.versions().staging(),
                                identity,
                                report.downloadListener());
        requireNotCancelled();
        journal = new Journal(journal.target(), binarySha256, journal.previous(), "");
    }

    /** A version that runs is never overwritten. */
    private void compare(PackageOffer offer) throws IOException {
        if (!host.versions().runs(journal.binarySha256())) {
            throw new IOException(
                    "v%s is already active, but the binary on this host differs from the one in the package"
                            .formatted(journal.target()));
        }
        Optional<SemanticVersion> previous =
                host.versions().marker(journal.target()).flatMap(Marker::previous);
        host.versions().mark(marker(offer, previous));
    }

    private Marker marker(PackageOffer offer, Optional<SemanticVersion> previous) {
        return new Marker(
                journal.target(),
                offer.sha256(),
                journal.binarySha256(),
                previous,
                host.clock().instant(),
                Marker.Source.PACKAGE);
    }

    private void record() throws IOException {
        write(journal);
        if (!gate.close()) {
            requireNotCancelled();
        }
    }

    private void requireNotCancelled() throws IOException {
        if (gate.isCancelled()) {
            throw new IOException(CANCELLED);
        }
    }

    private void write(Journal next) throws IOException {
        journal = next;
        Stored.write(host.disk(), host.journal(), next.toValue());
    }

    private void tidy() throws IOException {
        host.disk().delete(host.journal());
        host.disk().force(host.stateDir());
        host.versions().discardStaging();
        host.versions().prune(host.rules().place().keepVersions());
    }
}
