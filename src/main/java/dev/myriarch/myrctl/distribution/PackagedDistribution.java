package dev.myriarch.myrctl.distribution;

import dev.myriarch.distribution.artifact.ReleasedFile;
import dev.myriarch.distribution.release.VersionIndex;
import dev.myriarch.fleet.blueprint.collector.ComponentList;
import dev.myriarch.fleet.gitops.validate.BuildComponentCheck.Build;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;

/** The directory of one distribution, which {@code myrctl distribution package} writes. */
public record PackagedDistribution(Path directory, VersionIndex index) {
    static final String INDEX = "versions.json";

    /**
     * Empty without {@code versions.json}.
     *
     * @throws CommandException when that file cannot be used
     */
    public static Optional<PackagedDistribution> read(Path directory) {
        Path file = directory.resolve(INDEX);
        try (InputStream in = Files.newInputStream(file)) {
            VersionIndex index = VersionIndex.read(in.readNBytes(VersionIndex.MAX_BYTES + 1));
            return Optional.of(new PackagedDistribution(directory, index));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be read: %s".formatted(file, FileErrors.of(e)));
        } catch (IllegalArgumentException e) {
            throw CommandException.trouble(
                    "%s is not a list of versions: %s".formatted(file, e.getMessage()));
        }
    }

    /**
     * @param wanted empty: the newest version
     */
    public Build build(Optional<SemanticVersion> wanted) {
        Optional<SemanticVersion> version =
                wanted.or(() ->
                        index.versions().stream()
                                .map(VersionIndex.Entry::version)
                                .max(Comparator.naturalOrder()));
        if (version.isEmpty()) {
            return new Build.Unlisted(INDEX + " lists no version");
        }
        String name = ReleasedFile.componentList(index.distribution(), version.get());
        Path file = directory.resolve(name);
        return Files.exists(file)
                ? new Build.Listed(version.get(), ComponentList.read(componentList(file)).toSet())
                : new Build.Unlisted("its directory has no " + name);
    }

    /**
     * @throws CommandException unless {@link ComponentList#read} accepts the text
     */
    static String componentList(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            String text = TextDecoder.decode(in.readNBytes(ComponentList.MAX_BYTES + 1));
            ComponentList.read(text);
            return text;
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be read: %s".formatted(file, FileErrors.of(e)));
        } catch (TextException e) {
            throw CommandException.trouble("%s, %s".formatted(file, e.located()));
        } catch (IllegalArgumentException e) {
            throw CommandException.trouble(
                    "%s is not the output of the components command: %s"
                            .formatted(file, e.getMessage()));
        }
    }
}
