package dev.myriarch.myrctl.verify;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.platform.evidence.Envelope;
import dev.myriarch.platform.evidence.EvidenceException;
import dev.myriarch.platform.evidence.VerificationKey;
import dev.myriarch.platform.gen.view.EvidenceDecisionView;
import dev.myriarch.platform.gen.view.RolloutEvidenceView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks what a server has signed, without asking it. */
@Command(
        name = "verify",
        description = {
            "Verifies the signature on rollout evidence and prints a summary.",
            "myrctl verify evidence FILE --key PEM. Works offline.",
            "Exit codes: 0 verified, 1 changed or signed by another server, 2 usage or"
                    + " other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class VerifyCommand implements Callable<Integer> {
    private final CliContext cli;

    @Parameters(index = "0", paramLabel = "WHAT", description = "evidence.")
    private String what = "";

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description = "The file from myrctl rollout evidence or the rollout page.")
    private Path file = Path.of("");

    @Option(names = "--key", paramLabel = "PEM", required = true, description = KeyFile.DESCRIPTION)
    private Path keys = Path.of("");

    @Option(names = "--print", description = "Prints the full evidence as JSON.")
    private boolean print;

    public VerifyCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        if (!what.equals("evidence")) {
            throw CommandException.trouble(
                    "\"%s\" cannot be verified; only evidence can".formatted(what));
        }
        List<VerificationKey> trusted = KeyFile.read(cli, keys);
        byte[] signed = text(file).getBytes(StandardCharsets.UTF_8);
        Value evidence;
        try {
            evidence = Envelope.open(signed, Envelope.ROLLOUT, trusted);
        } catch (EvidenceException e) {
            throw CommandException.negative(
                    "%s: %s".formatted(file, plain(String.valueOf(e.getMessage()))));
        }
        if (print) {
            cli.out().println(Json.write(evidence));
        } else {
            summary(new RolloutEvidenceView(evidence))
                    .forEach(line -> cli.out().println(plain(line)));
        }
        return 0;
    }

    private String text(Path path) {
        try {
            return TextDecoder.decode(InputFiles.readAll(cli, path));
        } catch (TextException e) {
            throw CommandException.negative("%s, %s".formatted(path, e.located()));
        } catch (IOException e) {
            throw CommandException.trouble("cannot read %s: %s".formatted(path, e));
        }
    }

    private static List<String> summary(RolloutEvidenceView evidence) {
        Map<String, Integer> ends = new TreeMap<>();
        evidence.hosts().forEach(host -> ends.merge(host.status(), 1, Integer::sum));
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "OK: signed, and not changed since",
                                "rollout %s of fleet %s: %s to %s, %s"
                                        .formatted(
                                                evidence.rolloutId(),
                                                evidence.fleetName(),
                                                evidence.kind(),
                                                evidence.toRef(),
                                                evidence.status()),
                                "hosts: %d %s".formatted(evidence.hosts().size(), ends)));
        if (evidence.analysis().isPresent()) {
            lines.add(
                    "verdict: %s, %s"
                            .formatted(evidence.analysis().result(), evidence.analysis().text()));
            evidence.analysis().unproven().forEach(part -> lines.add("unproven: " + part));
        }
        for (EvidenceDecisionView decision : evidence.decisions()) {
            String name = decision.actorName();
            lines.add(
                    "%s %s: %s"
                            .formatted(
                                    decision.time(),
                                    name.isEmpty() ? decision.actor() : name,
                                    decision.message()));
        }
        return lines;
    }
}
