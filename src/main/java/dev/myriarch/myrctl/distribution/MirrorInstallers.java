package dev.myriarch.myrctl.distribution;

import dev.myriarch.delivery.install.BundleName;
import dev.myriarch.delivery.install.Platform;
import dev.myriarch.delivery.install.io.ReleaseBundles;
import dev.myriarch.distribution.artifact.io.FetchException;
import dev.myriarch.distribution.artifact.io.Fetcher;
import dev.myriarch.distribution.artifact.io.ListedRelease;
import dev.myriarch.distribution.artifact.io.ReleaseDownloadSite;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.files.AtomicFile;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.files.FileDigest;
import dev.myriarch.lib.outbound.HttpCaller;
import dev.myriarch.lib.sigstore.TrustedRoot;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.InputFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The installers of a mirror: those of a release, or those that the user built. */
final class MirrorInstallers {
    private static final String LIST = "checksums.txt";

    @Option(
            names = "--installer",
            paramLabel = "FILE",
            description =
                    "An archive of scripts/package/updater, in place of a release's; repeatable.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--installer-version",
            paramLabel = "VERSION",
            description = "Release of the installers (default: that of myrctl).")
    private @Nullable String version;

    @Option(
            names = "--installer-repository",
            paramLabel = "URL",
            description = "Whose release workflow signed them (default: that of myrctl).")
    private @Nullable String repository;

    @Option(
            names = "--installer-source",
            paramLabel = "URL",
            description = "Default: the releases of that repository.")
    private @Nullable String source;

    /** What was asked for. */
    sealed interface Choice {
        record None() implements Choice {}

        record Released(SemanticVersion version, String repository, ReleaseDownloadSite site)
                implements Choice {
            void copyTo(
                    Path root,
                    List<Platform> platforms,
                    CacheDirectory downloads,
                    TrustedRoot keys,
                    Consumer<String> progress)
                    throws FetchException, IOException {
                Fetcher.Signature signature =
                        new Fetcher.Signature(ReleaseBundles.signer(repository, version), keys);
                ListedRelease release =
                        new ListedRelease(site, downloads, signature, "v" + version);
                List<BundleName> names =
                        platforms.stream().map(each -> new BundleName(version, each)).toList();
                release.copyTo(root, names.stream().map(BundleName::toString).toList())
                        .forEach(name -> progress.accept("downloaded " + name));
                for (BundleName name : names.stream().filter(each -> !each.isZip()).toList()) {
                    try {
                        release.copySignature(root, name.toString());
                    } catch (FetchException e) {
                        if (e.isRefused()) {
                            throw e;
                        }
                        progress.accept(
                                "myrctl: warning: the signature of %s was not downloaded, so it installs new hosts, but cannot be rolled out"
                                        .formatted(name));
                    }
                }
            }
        }

        record Built(SemanticVersion version, List<Path> archives) implements Choice {
            /**
             * The list names only these archives, so that the key signs nothing that was found in
             * the mirror.
             */
            void copyTo(Path root, SigningKeyOption.Signing signing) throws IOException {
                Path directory = root.resolve("v" + version);
                Map<String, String> lines = new TreeMap<>();
                for (Path archive : archives) {
                    String name = name(archive).toString();
                    String sha256 = FileDigest.sha256(archive);
                    lines.put(name, "%s  %s\n".formatted(sha256, name));
                    Path copy = directory.resolve(name);
                    if (dropOutdatedSignatures(copy, sha256)) {
                        AtomicFile.copy(archive, copy);
                    }
                    if (!name(archive).isZip()) {
                        signing.sign(copy);
                    }
                }
                byte[] content = String.join("", lines.values()).getBytes(StandardCharsets.UTF_8);
                Path list = directory.resolve(LIST);
                if (dropOutdatedSignatures(list, Sha256.hex(content))) {
                    AtomicFile.write(list, content);
                }
                signing.sign(list);
            }

            /** Returns whether the file is missing or has another content. */
            private static boolean dropOutdatedSignatures(Path file, String sha256)
                    throws IOException {
                if (Files.exists(file) && FileDigest.sha256(file).equals(sha256)) {
                    return false;
                }
                Files.deleteIfExists(Path.of(file + ".sigstore.json"));
                Files.deleteIfExists(Path.of(file + ".sig"));
                return true;
            }

            List<Platform> platforms() {
                return archives.stream().map(each -> name(each).platform()).distinct().toList();
            }
        }
    }

    /** Whether the options ask for particular installers, which are also the updaters. */
    boolean areNamed() {
        return !files.isEmpty() || version != null;
    }

    Choice choose(CliContext cli, HttpCaller http) {
        boolean namesRelease = version != null || repository != null || source != null;
        if (!files.isEmpty()) {
            if (namesRelease) {
                throw CommandException.trouble(
                        "give either --installer or the options of a release");
            }
            return built(
                    files.stream()
                            .map(file ->
                                    InputFiles.requireFile(
                                            cli, file, "--installer", "its name has the version"))
                            .toList());
        }
        Package build = MirrorInstallers.class.getPackage();
        String from =
                repository != null ? repository : String.valueOf(build.getImplementationVendor());
        Optional<SemanticVersion> released =
                ReleaseBundles.released(
                        version != null
                                ? version
                                : String.valueOf(build.getImplementationVersion()),
                        from);
        if (released.isPresent()) {
            String url = source != null ? source : from + "/releases/download";
            return new Choice.Released(
                    released.get(), from, MirrorSources.site(http, "--installer-source", url));
        }
        if (namesRelease) {
            throw CommandException.trouble(
                    "a release needs --installer-version, such as 1.2.0, and the https URL of its repository in --installer-repository");
        }
        return new Choice.None();
    }

    private static Choice built(List<Path> archives) {
        List<SemanticVersion> versions =
                archives.stream().map(each -> name(each).version()).distinct().toList();
        if (versions.size() > 1) {
            throw CommandException.trouble("all --installer files must have one version");
        }
        for (Path archive : archives) {
            if (!Files.isRegularFile(archive) || !Files.isReadable(archive)) {
                throw CommandException.trouble(
                        "--installer %s is not a readable file".formatted(archive));
            }
        }
        return new Choice.Built(versions.getFirst(), archives);
    }

    private static BundleName name(Path archive) {
        return BundleName.parse(String.valueOf(archive.getFileName()))
                .orElseThrow(() ->
                        CommandException.trouble(
                                "--installer %s must be named like myriarch-updater_1.2.0_linux_amd64.tar.gz"
                                        .formatted(archive)));
    }
}
