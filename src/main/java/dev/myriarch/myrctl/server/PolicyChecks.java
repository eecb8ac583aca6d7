package dev.myriarch.myrctl.server;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ParsedRepository;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.WaveCheck;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.repo.RepositoryFiles;
import dev.myriarch.myrctl.report.Report;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The checks that policies in files have. */
final class PolicyChecks {
    private PolicyChecks() {}

    /** A check and where it stands. */
    record Found(String policy, String wave, WaveCheck check) {
        String place() {
            return "%s, wave %s, %s".formatted(policy, wave, check.name());
        }
    }

    /**
     * @param file one with a policy, or the folder of a repository
     * @throws CommandException when something is wrong in a policy, or none has such a check
     */
    static List<Found> find(
            CliContext cli, Path file, Optional<String> wave, Optional<String> check) {
        boolean isFolder = Files.isDirectory(cli.resolve(file));
        List<RepositoryFile> files =
                isFolder
                        ? RepositoryFiles.read(cli, file).files()
                        : List.of(RepositoryFiles.argument(cli, file));
        ParsedRepository parsed = RepositoryParser.parse(files, () -> false);
        List<Issue> errors =
                parsed.issues().stream()
                        .filter(Issue::isError)
                        .filter(issue -> !isFolder || issue.object().startsWith("RolloutPolicy/"))
                        .toList();
        if (!errors.isEmpty()) {
            String folder = isFolder ? cli.shown(file) : "";
            throw CommandException.invalid(
                    new Report(
                            new Report.Source("rollout check", folder, ""),
                            false,
                            errors,
                            List.of()));
        }
        List<Found> found = new ArrayList<>();
        for (RepositoryObject object : parsed.objects()) {
            List<Wave> waves = object instanceof RolloutPolicy policy ? policy.waves() : List.of();
            for (Wave each : waves) {
                each.checks().stream()
                        .filter(_ -> wave.isEmpty() || wave.get().equals(each.name()))
                        .filter(one -> check.isEmpty() || check.get().equals(one.name()))
                        .map(one -> new Found(object.meta().name(), each.name(), one))
                        .forEach(found::add);
            }
        }
        if (found.isEmpty()) {
            throw CommandException.trouble(
                    wave.isEmpty() && check.isEmpty()
                            ? "%s has no policy with checks".formatted(file)
                            : "%s has no such check".formatted(file));
        }
        return found;
    }
}
