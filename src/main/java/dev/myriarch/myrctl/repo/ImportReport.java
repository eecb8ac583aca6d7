package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.HostSecretNames;
import dev.myriarch.myrctl.adopt.Adoption;
import dev.myriarch.myrctl.adopt.EquivalenceProof;
import dev.myriarch.myrctl.adopt.ExtractedSecret;
import dev.myriarch.myrctl.adopt.Source;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.report.Report;
import dev.myriarch.myrctl.report.TextReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints what an import made of each configuration, and what is left to do. */
final class ImportReport {
    private final CliContext cli;
    private final List<Adoption.Member> members;
    private final boolean areHosts;

    ImportReport(CliContext cli, List<Adoption.Member> members, boolean areHosts) {
        this.cli = cli;
        this.members = List.copyOf(members);
        this.areHosts = areHosts;
    }

    /** Runs the proof for every configuration, and returns how many failed it. */
    int prove(Snapshot snapshot) {
        List<String> failures = new ArrayList<>();
        int failed = 0;
        for (Adoption.Member member : members) {
            String file = member.source().file();
            List<String> problems = problems(snapshot, member);
            if (problems.isEmpty()) {
                print(
                        "%s: fleet %s renders the same configuration%s, plus self-telemetry"
                                .formatted(file, member.fleet(), agent(member.source())));
            } else {
                failed++;
                problems.forEach(each -> failures.add(file + ": " + each));
            }
        }
        failures.forEach(this::print);
        print(
                "self-telemetry adds a metric reader and a log exporter that report to the server, and"
                        + " with contents also pipelines that count logs; delete selfTelemetry from a fleet to get exactly the original");
        return failed;
    }

    private static List<String> problems(Snapshot snapshot, Adoption.Member member) {
        List<String> problems = new ArrayList<>();
        member.source().differences().forEach(each -> problems.add("not the same: " + each));
        EquivalenceProof.problem(snapshot, member).ifPresent(problems::add);
        return problems;
    }

    private String agent(Source source) {
        if (!areHosts) {
            return "";
        }
        return (source.isWorkload() ? " for the token label workload=" : " for host ")
                + source.name();
    }

    /** Each note once, however many files it applies to. */
    void notes() {
        Map<String, List<String>> files = new LinkedHashMap<>();
        for (Adoption.Member member : members) {
            for (String note : member.source().notes()) {
                files.computeIfAbsent(note, _ -> new ArrayList<>()).add(member.source().file());
            }
        }
        files.forEach((note, each) ->
                print(
                        "%s%s: %s"
                                .formatted(
                                        each.getFirst(),
                                        each.size() > 1
                                                ? " and %d more".formatted(each.size() - 1)
                                                : "",
                                        note)));
    }

    /**
     * @param directory where their values were written
     */
    void secrets(Optional<String> directory) {
        List<Source> sources = withSecrets();
        if (sources.isEmpty()) {
            return;
        }
        print("secrets were replaced by ${env:…}; set these variables before the hosts connect:");
        for (Source source : sources) {
            print(
                    "  %s: %s"
                            .formatted(
                                    source.name(),
                                    source.secrets().stream()
                                            .map(ExtractedSecret::toString)
                                            .collect(Collectors.joining(", "))));
        }
        print(
                directory
                        .map("wrote their values to %s, one .env file for each host"::formatted)
                        .orElse(
                                "their values are in the original files; --secrets-dir DIR extracts them"));
        print(
                "if one of them is no secret, delete the written files and import again with --keep VARIABLE");
        print(
                "to rotate a fleet's secret from the server, list it in hosts.secrets and reference it as "
                        + HostSecretNames.reference("NAME"));
    }

    List<Source> withSecrets() {
        return members.stream()
                .map(Adoption.Member::source)
                .filter(each -> !each.secrets().isEmpty())
                .toList();
    }

    /** The errors and warnings of the validation, and the totals. */
    void summary(int failed, Report validation) {
        cli.out().print(TextReport.issues(validation));
        if (!validation.issues().isEmpty()) {
            print(TextReport.EXPLAIN_HINT);
        }
        print(
                "imported %s into %s: %s; validation: %s"
                        .formatted(
                                Plural.of(members.size(), "configuration"),
                                Plural.of(
                                        members.stream()
                                                .map(Adoption.Member::fleet)
                                                .distinct()
                                                .count(),
                                        "fleet"),
                                failed == 0
                                        ? "all match their originals"
                                        : failed + " failed the comparison",
                                validation.counts()));
    }

    /** Names of files and keys may hold anything. */
    private void print(String line) {
        cli.out().println(line.replaceAll("\\p{Cc}", "?"));
    }
}
