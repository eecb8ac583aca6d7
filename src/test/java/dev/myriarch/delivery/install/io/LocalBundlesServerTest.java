package dev.myriarch.delivery.install.io;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.install.Bundle;
import dev.myriarch.delivery.install.Bundle.State;
import dev.myriarch.delivery.install.Bundles;
import dev.myriarch.delivery.install.Platform;
import dev.myriarch.distribution.artifact.io.Fetcher;
import dev.myriarch.distribution.artifact.io.ListedRelease;
import dev.myriarch.distribution.artifact.io.ReleaseDownloadSite;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.sigstore.BundleVerifier;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ReleaseMirror;
import dev.myriarch.testing.SettableClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installers of a release, fetched from a real server and checked against a real signature. */
final class LocalBundlesServerTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String REPOSITORY = "https://github.com/example/myriarch";
    private static final String IDENTITY =
            REPOSITORY + "/.github/workflows/release.yml@refs/tags/v";
    private static final SemanticVersion VERSION = new SemanticVersion(0, 1, 0, "", "");
    private static final Platform LINUX = new Platform("linux", "amd64");
    private static final String NAME = "myriarch-updater_0.1.0_linux_amd64.tar.gz";
    private static final byte[] ARCHIVE = "the installer".getBytes(StandardCharsets.UTF_8);

    @TempDir private Path folder;
    private final ReleaseMirror mirror = ReleaseMirror.start();
    private final SettableClock clock = new SettableClock(Instant.parse("2026-12-01T10:00:00Z"));
    private final List<AutoCloseable> open = new ArrayList<>();
    private CacheDirectory cache;

    @BeforeEach
    void openCache() throws IOException {
        cache = CacheDirectory.open(Optional.of(folder.resolve("cache")));
        release(Sha256.hex(ARCHIVE) + "  " + NAME + "\n", "0.1.0");
        mirror.replace("v0.1.0/" + NAME, Optional.of(ARCHIVE));
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
        mirror.close();
    }

    /** Publishes the list of a release. */
    private void release(String checksums, String signedFor) {
        byte[] list = checksums.getBytes(StandardCharsets.UTF_8);
        mirror.replace("v0.1.0/checksums.txt", Optional.of(list));
        mirror.replace(
                "v0.1.0/checksums.txt.sigstore.json",
                Optional.of(mirror.authority().signAs(IDENTITY + signedFor, list)));
    }

    private LocalBundles bundles() throws IOException {
        BundleVerifier verifier =
                BundleVerifier.trusting(
                        mirror.authority().writeRoot(folder.resolve("trusted_root.json")));
        ReleaseDownloadSite source =
                new ReleaseDownloadSite(
                        new Outbound(
                                        new Outbound.Settings(
                                                List.of(Cidr.parse("127.0.0.1"), Cidr.parse("::1")),
                                                Optional.empty(),
                                                Optional.empty()))
                                .http(),
                        new ReleaseDownloadSite.Settings(
                                mirror.url(), Optional::empty, Duration.ofSeconds(20), 1 << 20));
        return bundles(
                new ReleaseBundles(
                        VERSION,
                        Set.of(LINUX),
                        new ListedRelease(
                                source,
                                cache,
                                new Fetcher.Signature(
                                        ReleaseBundles.signer(REPOSITORY, VERSION), () -> verifier),
                                "v0.1.0")));
    }

    private LocalBundles bundles(BundleSource source) {
        LocalBundles bundles = new LocalBundles(source, cache, clock);
        open.add(bundles);
        return bundles;
    }

    private static Bundle settled(LocalBundles bundles) {
        bundles.prepare();
        return Await.present(
                "a result",
                LIMIT,
                () ->
                        bundles.shelf().bundles().stream()
                                .filter(each ->
                                        each.state() instanceof State.Ready
                                                || each.state() instanceof State.Failed)
                                .findFirst());
    }

    private static String failure(LocalBundles bundles) {
        return ((State.Failed) settled(bundles).state()).reason();
    }

    private byte[] content(LocalBundles bundles) throws IOException {
        Bundle bundle = settled(bundles);
        CacheDirectory.OpenFile file =
                bundles.open(bundle, (State.Ready) bundle.state()).orElseThrow();
        try (var channel = file.channel()) {
            return java.nio.channels.Channels.newInputStream(channel).readAllBytes();
        }
    }

    @Test
    void whatTheSignedListNamesIsFetchedOnceAndLookedAtBeforeEachDelivery() throws Exception {
        LocalBundles bundles = bundles();
        assertThat(bundles.shelf().bundles().getFirst().state()).isInstanceOf(State.Pending.class);
        assertThat(content(bundles)).isEqualTo(ARCHIVE);
        assertThat(mirror.requests())
                .as("no credential leaves, and the signature comes before the archive")
                .containsExactly(
                        "v0.1.0/checksums.txt - -",
                        "v0.1.0/checksums.txt.sigstore.json - -",
                        "v0.1.0/" + NAME + " - -");

        // After a restart the two small files are enough.
        assertThat(content(bundles())).isEqualTo(ARCHIVE);
        assertThat(mirror.requests()).hasSize(5);

        Path stored = folder.resolve("cache/sha256").resolve(Sha256.hex(ARCHIVE));
        Files.writeString(stored, "another one!!");
        Bundle bundle = bundles.shelf().bundles().getFirst();
        assertThat(bundles.open(bundle, (State.Ready) bundle.state())).isEmpty();
        assertThat(content(bundles)).as("it was fetched again").isEqualTo(ARCHIVE);

        Files.delete(stored);
        Files.createSymbolicLink(stored, Path.of("/etc/passwd"));
        assertThat(cache.open(Sha256.hex(ARCHIVE))).as("a link is not followed").isEmpty();
    }

    @Test
    void nothingIsDeliveredThatTheReleaseDoesNotVouchFor() throws Exception {
        String line = Sha256.hex(ARCHIVE) + "  " + NAME + "\n";
        Map<String, Runnable> wrong =
                Map.of(
                        "does not have one line", () -> release("", "0.1.0"),
                        "does not have one line for", () -> release(line + line, "0.1.0"),
                        "signature", () -> release(line, "0.2.0"),
                        "the checksum in checksums.txt",
                                () -> release(line.replaceAll("^.{4}", "abcd"), "0.1.0"));
        for (Map.Entry<String, Runnable> each : wrong.entrySet()) {
            each.getValue().run();
            assertThat(failure(bundles())).contains(each.getKey());
        }
        assertThat(cache.list()).isEmpty();
    }

    @Test
    void aFailureIsNotRepeatedWithinAMinute() throws Exception {
        mirror.replace("v0.1.0/checksums.txt", Optional.empty());
        LocalBundles bundles = bundles();
        assertThat(failure(bundles)).contains("checksums.txt");
        bundles.prepare();
        bundles.prepare();
        assertThat(mirror.requests()).hasSize(1);

        release(Sha256.hex(ARCHIVE) + "  " + NAME + "\n", "0.1.0");
        clock.advance(Duration.ofMinutes(1));
        bundles.prepare();
        Await.until(
                "the next attempt",
                LIMIT,
                () -> bundles.shelf().bundles().getFirst().state() instanceof State.Ready);
    }

    @Test
    void aFolderGivesItsHighestVersionAndWhatWasBuiltAgain() throws Exception {
        Path built = Files.createDirectories(folder.resolve("built"));
        LocalBundles bundles =
                bundles(new FolderBundles(built, Set.of(LINUX), cache, (_, _) -> {}));
        assertThat(bundles.shelf().reason()).isEqualTo(Bundles.NO_BUNDLE);

        Files.writeString(built.resolve(NAME), "old");
        Path next = built.resolve(NAME.replace("0.1.0", "0.2.0-SNAPSHOT"));
        Files.writeString(next, "new");
        Files.writeString(built.resolve(NAME.replace("linux", "windows")), "no such platform");
        Files.createSymbolicLink(built.resolve(NAME.replace("0.1.0", "9.0.0")), next);
        assertThat(content(bundles)).asString().isEqualTo("new");

        Files.writeString(next, "newer");
        assertThat(content(bundles)).asString().isEqualTo("newer");
    }

    @Test
    void onlyABuildOfAReleaseHasInstallersOfOne() {
        assertThat(ReleaseBundles.released("0.1.0", REPOSITORY)).contains(VERSION);
        assertThat(ReleaseBundles.released("0.1.0-rc.1", REPOSITORY)).isPresent();
        for (String version : List.of("0.1.0-SNAPSHOT", "0.1.0-3-gabcdef", "0.1.0+1", "dev", "")) {
            assertThat(ReleaseBundles.released(version, REPOSITORY)).as(version).isEmpty();
        }
        assertThat(ReleaseBundles.released("0.1.0", "local")).isEmpty();
        assertThat(bundles(BundleSource.none()).shelf().reason()).isEqualTo(Bundles.LOCAL_BUILD);
    }
}
