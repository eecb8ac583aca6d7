package dev.myriarch.bench.verdicts;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.testing.FindingAdvice;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Does with {@code myrctl} what the manual tells the author of a change: it saves a sample, commits
 * the declaration that {@code add change} proposes, and pastes a finding's advice. It chooses no
 * figure itself. Confined to one thread.
 */
final class CaseAuthor {
    private final CaseFleet.Lab lab;
    private final Case change;
    private final CaseFiles files;
    private final Path checkout;
    private final List<String> log = new ArrayList<>();
    private int corrections;

    CaseAuthor(CaseFleet.Lab lab, CaseFiles files) {
        this.lab = lab;
        this.files = files;
        change = files.change();
        checkout = lab.directory().resolve(change.name() + "-author");
    }

    /** Checks out the files from before the change, and saves the samples of the case. */
    void sample() throws IOException {
        for (String side : List.of("base", "gitops")) {
            CommandRun.write(checkout, side + "/" + files.path(), files.before());
            CommandRun.write(checkout, side + "/samples/agents/host.yaml", files.sampleAgent());
        }
        Value tap = change.fields().at("tap");
        for (Value number : tap.at("hosts").elementsOrEmpty()) {
            String host = change.name() + "-" + (int) Case.number(number, 1);
            // Without --force, one queued request prevents the tap. Losses count only from the
            // commit.
            CommandRun run =
                    myrctl(
                            "tap %s --save %s --for 40s --summary --yes --force %s"
                                    .formatted(host, host, Case.text(tap.at("options"))),
                            List.of());
            if (run.exitCode() != 0) {
                throw new AssertionError("the tap failed: " + run.err());
            }
        }
    }

    /**
     * The proposed {@code Change} objects; empty if the command shows a total loss that the author
     * does not intend.
     */
    Optional<String> propose() throws IOException {
        CommandRun.write(
                checkout,
                "gitops/" + files.path(),
                files.after(change.has("sampledChange") ? "sampledChange" : "change"));
        Files.createSymbolicLink(
                checkout.resolve("otelcol"), lab.peers().resolve(Supervisor.COLLECTOR));
        List<String> options = new ArrayList<>(List.of("--base", "base"));
        if (change.has("tap")) {
            options.addAll(List.of("--collector", "./otelcol"));
        }
        change.fields()
                .at("dropsAll")
                .textsOrEmpty()
                .forEach(each -> options.addAll(List.of("--drops-all", each)));
        CommandRun run = addChange(options);
        if (run.exitCode() != 0 && run.transcript().contains("loses everything")) {
            return Optional.empty();
        }
        if (run.exitCode() != 0 && run.err().contains("--expect") && change.has("intent")) {
            run =
                    addChange(
                            List.of(
                                    "--fleet",
                                    change.name(),
                                    "--expect",
                                    Case.text(change.fields().at("intent"))));
        }
        log.add("declared " + FindingAdvice.entries(run.out()));
        return Optional.of(run.out());
    }

    private CommandRun addChange(List<String> options) {
        CommandRun run = myrctl("add change --dry-run", options);
        run.err().lines().forEach(line -> log.add("myrctl: " + line));
        if (run.exitCode() > CommandException.NEGATIVE) {
            throw new AssertionError("add change failed");
        }
        return run;
    }

    /** Commits what the findings advise; false if they advise nothing new. */
    boolean follow(List<String> findings) throws IOException {
        String before = files.committed();
        String after = FindingAdvice.follow(files.fleet(true), before, findings);
        if (after.equals(before)) {
            return false;
        }
        files.commit(after);
        corrections++;
        findings.forEach(each -> log.add("paused: " + each));
        return true;
    }

    Outcome.Declaring result() {
        return new Outcome.Declaring(List.copyOf(log), corrections);
    }

    private CommandRun myrctl(String words, List<String> options) {
        return CommandRun.in(
                checkout,
                Map.of(
                        "MYRCTL_SERVER", lab.server().url().toString(),
                        "MYRCTL_TOKEN", lab.server().apiToken()),
                Stream.concat(Stream.of(words.strip().split(" ", -1)), options.stream())
                        .toArray(String[]::new));
    }
}
