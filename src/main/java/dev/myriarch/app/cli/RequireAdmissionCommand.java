package dev.myriarch.app.cli;

import dev.myriarch.app.restore.RestoreReview;
import dev.myriarch.app.restore.ReviewReport;
import dev.myriarch.app.restore.RevocationLog;
import dev.myriarch.lib.db.Database;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The step of a restore that keeps revoked hosts out; see ADR 0029. */
@Command(
        name = "require-admission",
        description = {
            "Refuses the host credentials and enrollment tokens of a restored backup until an administrator admits them.",
            "Run it after stop-changes, before the replicas start. It also drops the backup's requests.",
            "review-restore does all of this and more."
        },
        mixinStandardHelpOptions = true)
public final class RequireAdmissionCommand implements Callable<Integer> {

    @Mixin private SettingsDatabase database = new SettingsDatabase();

    @Option(
            names = "--revocations",
            paramLabel = "LOG",
            description = "The replicas' log since the backup; its revocations are applied again.")
    private @Nullable Path log;

    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        database.use(this::requireAdmission)
                .forEach(Objects.requireNonNull(spec).commandLine().getOut()::println);
        return 0;
    }

    private List<String> requireAdmission(Database open) {
        InstantSource clock = InstantSource.system();
        RevocationLog logged = RevocationLog.read(Stream.ofNullable(log).toList(), open, clock);
        ReviewReport report = RestoreReview.begin(open, clock, false).requireAdmission(logged);
        List<String> lines = new ArrayList<>(report.changes());
        if (logged.credentials().isEmpty() && logged.unverified().isEmpty()) {
            lines.add(
                    "warning: no revocation was read from a log; before you admit hosts, revoke those that you revoked or decommissioned since the backup");
        }
        logged.warning().ifPresent(lines::add);
        report.decisions().forEach(each -> lines.add("warning: " + each));
        lines.add(
                "warning: the backup's sessions are valid again, and so are its API tokens and signing key unless the log ended them; to review those: myriarchd review-restore"
                        + database.option());
        return lines;
    }
}
