package dev.myriarch.myrctl.distribution;

import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ProgramHeader;
import dev.myriarch.distribution.artifact.ReleasedFile;
import dev.myriarch.distribution.release.VersionIndex;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.collector.ComponentList;
import dev.myriarch.fleet.blueprint.collector.RequiredComponent;
import dev.myriarch.lib.files.AtomicFile;
import dev.myriarch.lib.files.FileDigest;
import dev.myriarch.lib.files.ProgramArchive;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.collector.ScratchDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a collector build in the layout that a declared distribution needs. */
@Command(
        name = "package",
        description = {
            "Adds a build to the directory that a server downloads a distribution from: archives,"
                    + " checksums, signatures, component list and versions.json. Runs the binary for"
                    + " this machine to get its name, version and components.",
            "Exit codes: 0 done, 1 the version exists with other content, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class PackageCommand implements Callable<Integer> {
    private final CliContext cli;

    @Parameters(
            arity = "1..*",
            paramLabel = "BINARY",
            description = "From the collector builder, one per platform.")
    private List<Path> binaries = new ArrayList<>();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            required = true,
            description = "The directory that the distribution's baseUrl serves.")
    private Path directory = Path.of("");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Of the distribution (default: as the binary reports).")
    private @Nullable String name;

    @Option(
            names = "--collector-version",
            paramLabel = "VERSION",
            description = "Default: as the binary reports.")
    private @Nullable String version;

    @Option(
            names = "--components",
            paramLabel = "FILE",
            description = "Output of the components command, if no binary runs here.")
    private @Nullable Path components;

    @Mixin private final SigningKeyOption key = new SigningKeyOption();

    public PackageCommand(CliContext cli) {
        this.cli = cli;
    }

    private record Archive(ProgramHeader platform, Path built, Path target, String sha256) {}

    @Override
    public Integer call() {
        SigningKeyOption.Signing signing = key.read(cli);
        CollectorBuild build =
                CollectorBuild.of(
                        binaries.stream()
                                .map(file ->
                                        InputFiles.requireFile(
                                                cli,
                                                file,
                                                "BINARY",
                                                "it is read repeatedly and may be run"))
                                .toList(),
                        Optional.ofNullable(name),
                        Optional.ofNullable(version),
                        Optional.ofNullable(components).map(file -> InputFiles.onDisk(cli, file)));
        Path root = cli.resolve(directory);
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            OutputDirectory.update(root, () -> write(build, root, scratch, signing));
        }
        return 0;
    }

    private void write(
            CollectorBuild build,
            Path root,
            ScratchDirectory scratch,
            SigningKeyOption.Signing signing)
            throws IOException {
        VersionIndex index =
                PackagedDistribution.read(root)
                        .map(PackagedDistribution::index)
                        .orElse(new VersionIndex(build.name(), List.of()));
        if (!index.distribution().equals(build.name())) {
            throw CommandException.trouble(
                    "%s holds the distribution %s; each needs its own --dir"
                            .formatted(root, Quote.of(index.distribution())));
        }
        // All archives are checked before the first is published.
        List<Archive> archives = new ArrayList<>();
        for (Map.Entry<ProgramHeader, Path> binary : build.binaries().entrySet()) {
            archives.add(archive(build, binary.getKey(), binary.getValue(), root, scratch));
        }
        Instant now = InstantSource.system().instant().truncatedTo(ChronoUnit.SECONDS);
        for (Archive archive : archives) {
            AtomicFile.copy(archive.built(), archive.target());
            AtomicFile.write(
                    Path.of(archive.target() + ".sha256"),
                    archive.sha256().getBytes(StandardCharsets.US_ASCII));
            signing.sign(archive.target());
            cli.out().println(cli.shown(archive.target()));
            // Listed as signed also without --key, because cosign signs it next.
            VersionIndex.File file =
                    new VersionIndex.File(
                            archive.platform().os(),
                            archive.platform().arch(),
                            Files.size(archive.built()),
                            true);
            index = index.with(build.version(), file, now);
        }
        writeComponents(
                build, root.resolve(ReleasedFile.componentList(build.name(), build.version())));
        AtomicFile.write(
                root.resolve(PackagedDistribution.INDEX),
                Json.writeIndented(index.toValue()).getBytes(StandardCharsets.UTF_8));
    }

    private static Archive archive(
            CollectorBuild build,
            ProgramHeader platform,
            Path binary,
            Path root,
            ScratchDirectory scratch)
            throws IOException {
        Artifact.Key key =
                new Artifact.Key(build.name(), build.version(), platform.os(), platform.arch());
        ReleasedFile file =
                ReleasedFile.declared(key, build.name())
                        .orElseThrow(() ->
                                CommandException.trouble(
                                        "%s is for %s, which no host can install"
                                                .formatted(binary, platform)));
        Path built = scratch.path().resolve(file.name());
        ProgramArchive.write(built, file.program(), binary);
        Archive archive =
                new Archive(
                        platform,
                        built,
                        root.resolve(file.tag(), file.name()),
                        FileDigest.sha256(built));
        if (Files.exists(archive.target())
                && !FileDigest.sha256(archive.target()).equals(archive.sha256())) {
            throw CommandException.negative(
                    "%s exists with other content, and servers keep the first; build a new version"
                            .formatted(archive.target()));
        }
        return archive;
    }

    /** The first list of a version stays, as on the server. */
    private void writeComponents(CollectorBuild build, Path file) throws IOException {
        if (Files.exists(file)) {
            return;
        }
        if (build.components().isEmpty()) {
            cli.err()
                    .println(
                            "myrctl: warning: no binary runs here, so this version has no component list; give --components");
            return;
        }
        String text = build.components().get();
        RequiredComponent.missingIn(ComponentList.read(text).toSet())
                .forEach(missing -> cli.err().println("myrctl: warning: " + missing.problem()));
        AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8));
    }
}
