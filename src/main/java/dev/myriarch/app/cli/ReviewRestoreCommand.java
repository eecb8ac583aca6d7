package dev.myriarch.app.cli;

import dev.myriarch.app.restore.RestoreReview;
import dev.myriarch.app.restore.ReviewReport;
import dev.myriarch.app.restore.RevocationLog;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.hold.DatabasePosition;
import dev.myriarch.platform.hold.MoveCheck;
import java.io.Console;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command line of {@link RestoreReview}. Its output must be enough without the manual. */
@Command(
        name = "review-restore",
        description = {
            "Makes a restored database safe to use, and ends the server's hold. Replicas may be running.",
            "It repeats the revocations in the log, ends all sessions, rotates the signing key, stops changes, and refuses hosts until you admit them."
        },
        mixinStandardHelpOptions = true)
public final class ReviewRestoreCommand implements Callable<Integer> {
    private static final int NEEDS_ANSWER = 2;

    private static final String QUESTION =
            "Does the log cover all the time since the backup in which a replica ran? With no, all API tokens are revoked.";

    @Mixin private SettingsDatabase database = new SettingsDatabase();

    @Option(
            names = "--log",
            paramLabel = "FILE",
            description = "The replicas' log since the backup; - is standard input. Repeatable.")
    private List<Path> logs = new ArrayList<>();

    @Option(
            names = "--complete",
            paramLabel = "yes|no",
            description = "Answers this question in advance: " + QUESTION)
    private @Nullable String complete;

    @Option(names = "--no-log", description = "The log is lost: revokes all API tokens.")
    private boolean hasNoLog;

    @Option(
            names = "--planned-move",
            description =
                    "Only ends the hold. For a copy that lacks nothing: a dump that was made after all replicas had stopped, or a lossless switchover such as blue/green. Refuses if the server ran after the copy was made.")
    private boolean isPlannedMove;

    @Option(
            names = "--accept-lost-changes",
            description =
                    "With --planned-move: ends the hold although the server ran after the copy was made. Hosts and tokens that were revoked since work again.")
    private boolean acceptsLostChanges;

    @Option(names = "--dry-run", description = "Shows the result, and changes nothing.")
    private boolean isDryRun;

    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        if (Stream.of(!logs.isEmpty(), hasNoLog, isPlannedMove).filter(given -> given).count()
                != 1) {
            choices().lines().forEach(commandLine().getErr()::println);
            return NEEDS_ANSWER;
        }
        if (complete != null && (logs.isEmpty() || answer(complete).isEmpty())) {
            throw new CommandLine.ParameterException(
                    commandLine(), "--complete takes yes or no, and needs --log");
        }
        if (acceptsLostChanges && !isPlannedMove) {
            throw new CommandLine.ParameterException(
                    commandLine(), "--accept-lost-changes needs --planned-move");
        }
        return database.use(this::review);
    }

    private int review(Database open) {
        InstantSource clock = InstantSource.system();
        database.requireCurrentSchema();
        // First, because a running replica advances both.
        Optional<DatabasePosition> seen =
                isPlannedMove ? database.seenPosition() : Optional.empty();
        RestoreReview review = RestoreReview.begin(open, clock, isDryRun);
        print(
                review.hold()
                        .map(hold -> "the database was restored: " + hold.evidence().text())
                        .orElse(
                                "the server is not on hold: it did not detect the restore, or the restore was reviewed before"));
        review.hold()
                .flatMap(_ -> review.lastUse())
                .ifPresent(time ->
                        print(
                                "the backup has the server's state of about "
                                        + time.truncatedTo(ChronoUnit.SECONDS)));
        if (isPlannedMove) {
            return confirmMove(review, review.checkMove(seen));
        }
        RevocationLog log = RevocationLog.read(logs, open, clock);
        log.coverage().lines().forEach(this::print);
        log.warning().ifPresent(this::print);
        Optional<Boolean> isComplete =
                hasNoLog ? Optional.of(false) : isComplete(review.defectOf(log));
        if (isComplete.isEmpty()) {
            return NEEDS_ANSWER;
        }
        print(review.review(log, isComplete.get()));
        if (!isDryRun) {
            nextSteps().lines().forEach(this::print);
        }
        return 0;
    }

    private int confirmMove(RestoreReview review, MoveCheck check) {
        Optional<String> objection =
                switch (check) {
                    case CONTINUES, NO_EVIDENCE -> Optional.empty();
                    case COPIED_WHILE_RUNNING ->
                            Optional.of(
                                    "A replica was running when this copy of the database was made, and artifacts.dir here does not show that the copy has its last state");
                    case LACKS_LATER_STATE ->
                            Optional.of(
                                    "The server ran after this copy of the database was made: a replica has seen a later state");
                };
        if (objection.isPresent() && !acceptsLostChanges) {
            refusedMove(objection.get()).lines().forEach(commandLine().getErr()::println);
            return NEEDS_ANSWER;
        }
        if (check == MoveCheck.CONTINUES) {
            print("the database has the last state that this replica saw");
        } else if (check == MoveCheck.NO_EVIDENCE) {
            print(
                    "warning: cannot check that the copy lacks nothing, because artifacts.dir here has no record of its state");
            print(
                    "If the server ran after the dump, hosts and tokens that were revoked since work again. Then review it as a restore:");
            reviewChoices().lines().forEach(this::print);
        }
        print(review.confirmPlannedMove(acceptsLostChanges));
        return 0;
    }

    /** Empty if the user has to run the command again; the reason is printed. */
    private Optional<Boolean> isComplete(Optional<String> defect) {
        defect.ifPresent(each -> print("the log is incomplete: " + each));
        Optional<Boolean> given =
                Optional.ofNullable(complete).flatMap(ReviewRestoreCommand::answer);
        if (isDryRun && given.isEmpty()) {
            print("this dry run assumes --complete " + (defect.isEmpty() ? "yes" : "no"));
            return Optional.of(defect.isEmpty());
        }
        Optional<Boolean> answer =
                defect.isPresent()
                        ? given.filter(yes -> !yes)
                        : given.or(ReviewRestoreCommand::askAtTerminal);
        if (answer.isEmpty()) {
            commandLine()
                    .getErr()
                    .println(
                            "myriarchd: nothing was changed. "
                                    + (defect.isPresent()
                                            ? "Give the whole log from the backup on, or add --complete no, which also revokes all API tokens."
                                            : QUESTION + " Add --complete yes or --complete no."));
        }
        return answer;
    }

    private static Optional<Boolean> askAtTerminal() {
        return Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .map(console -> console.readLine("%s [yes/no] ", QUESTION))
                .flatMap(ReviewRestoreCommand::answer);
    }

    private static Optional<Boolean> answer(String text) {
        return Optional.ofNullable(
                Map.of("yes", true, "y", true, "no", false, "n", false)
                        .get(text.strip().toLowerCase(Locale.ROOT)));
    }

    private String choices() {
        return """
        myriarchd: nothing was changed. A backup lacks later revocations, which the server's log has. Choose one:

        %s
        The copy lacks nothing: you stopped all replicas before the dump, or it was a lossless switchover, such as blue/green:
          myriarchd review-restore%s --planned-move

        Add --dry-run to see the result first.
        """
                .formatted(reviewChoices(), database.option());
    }

    private String refusedMove(String objection) {
        return """
        myriarchd: nothing was changed. %s.
        As a planned move, hosts and tokens that were revoked since would work again, and get the current secrets. Choose one:

        %s
        You know that nothing was revoked, rotated or undone since the copy was made:
          myriarchd review-restore%s --planned-move --accept-lost-changes
        """
                .formatted(objection, reviewChoices(), database.option());
    }

    private String reviewChoices() {
        return """
        You have the log since the backup (for pods, export it from your log store):
          journalctl -u myriarchd >myriarchd.log
          myriarchd review-restore%1$s --log myriarchd.log
        The log is lost. This revokes all API tokens:
          myriarchd review-restore%1$s --no-log\
        """
                .formatted(database.option());
    }

    private String nextSteps() {
        return """

        Next, with the replicas running, and after myrctl login:
          1. Wait until your hosts are listed, which can take minutes: myrctl host refused
             If one that should be gone is ready: myrctl agent revoke HOST --reason restore
          2. Admit the others: myrctl host admit --all
             Admit each host that was installed after the backup: myrctl host admit ID --token ENROLLMENT_TOKEN
          3. Revert in Git the commits that were undone, paused or aborted since the backup: myrctl get commits
          4. Wait until all secrets are published: myrctl get host-secrets
             If it says that hosts may have a newer value, put the current value into the secret's file
          5. When the hosts are online, drop the backup's version offers, and act on any warning: myriarchd drop-old-offers%s
          6. myrctl system allow-changes
        """
                .formatted(database.option());
    }

    private void print(ReviewReport report) {
        print(isDryRun ? "\nDry run, nothing was changed. The result would be:" : "\nDone:");
        report.changes().forEach(line -> print("  " + line));
        if (!report.decisions().isEmpty()) {
            print("\nDecide:");
            report.decisions().forEach(line -> print("  - " + line));
        }
    }

    private void print(String line) {
        commandLine().getOut().println(line);
    }

    private CommandLine commandLine() {
        return Objects.requireNonNull(spec).commandLine();
    }
}
