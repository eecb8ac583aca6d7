package dev.myriarch.distribution.artifact.io;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.settings.DistributionSources;
import dev.myriarch.app.settings.InstallerRelease;
import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.FetchRule;
import dev.myriarch.distribution.artifact.Preparation;
import dev.myriarch.distribution.artifact.pg.ArtifactStorePg;
import dev.myriarch.distribution.release.Release;
import dev.myriarch.distribution.release.ReleaseSource;
import dev.myriarch.distribution.release.ReleaseTracker;
import dev.myriarch.distribution.release.pg.PendingReleases;
import dev.myriarch.distribution.release.pg.ReleaseStorePg;
import dev.myriarch.distribution.release.pg.SourceStatePg;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.sigstore.BundleVerifier;
import dev.myriarch.lib.sigstore.ReleaseWorkflow;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DistributionSite;
import dev.myriarch.testing.ReleaseMirror;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.SigningAuthority;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From the settings to verified archives, releases and component lists. */
class DeclaredDistributionPgTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final SemanticVersion VERSION =
            SemanticVersion.parseStrict("1.2.0").orElseThrow();

    @TempDir private Path folder;

    private final TestDatabase database = TestDatabase.create();
    private final ReleaseMirror mirror = ReleaseMirror.start();
    private final SettableClock clock = new SettableClock(Instant.parse("2026-05-01T12:00:00Z"));
    private final KeyPair key = DistributionSite.newKey();

    DeclaredDistributionPgTest() throws GeneralSecurityException {}

    @AfterEach
    void stop() {
        mirror.close();
        database.close();
    }

    private DistributionSources sources() throws IOException {
        Config config =
                new ConfigLoader(Mode.DEVELOPMENT, Map.of())
                        .load(
                                """
                                artifacts: {sourceBaseUrl: "%1$s"}
                                distributions:
                                  - {name: keyed, binary: collector, baseUrl: "%1$s", publicKeyFile: %2$s}
                                  - {name: keyless, baseUrl: "%1$s", certificateIdentityRegexp: "^.*/v9.9.9$", certificateOidcIssuer: "%3$s"}
                                  - {name: lab, baseUrl: "%1$s", requireSignature: false}
                                """
                                        .formatted(
                                                mirror.url(),
                                                Files.writeString(
                                                        folder.resolve("key.pub"),
                                                        DistributionSite.pem(key)),
                                                SigningAuthority.ISSUER));
        return new DistributionSources(
                config.artifacts(),
                config.distributions(),
                new Outbound(
                        new Outbound.Settings(
                                List.of(Cidr.parse("127.0.0.0/8"), Cidr.parse("::1/128")),
                                Optional.empty(),
                                Optional.empty())));
    }

    private Fetchers fetchers(CacheDirectory directory) throws IOException {
        BundleVerifier root =
                BundleVerifier.trusting(mirror.authority().writeRoot(folder.resolve("root.json")));
        return sources().fetchers(directory, () -> root);
    }

    private static String path(String distribution) {
        return "v1.2.0/%s_1.2.0_linux_amd64.tar.gz".formatted(distribution);
    }

    private byte[] publish(String distribution, String binary) {
        byte[] archive = ReleaseMirror.archive(binary, ReleaseMirror.program("linux/amd64"));
        mirror.put(path(distribution), archive, "9.9.9");
        return archive;
    }

    private void serve(String path, String text) {
        mirror.replace(path, Optional.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static String outcome(ArtifactCache cache, String distribution) {
        return Await.present(
                distribution,
                LIMIT,
                () ->
                        switch (cache.prepare(
                                new Artifact.Key(distribution, VERSION, "linux", "amd64"))) {
                            case Preparation.Pending _ -> Optional.empty();
                            case Preparation.Failed(String reason) -> Optional.of(reason);
                            case Preparation.Ready(Artifact artifact) ->
                                    Optional.of(
                                            ((Artifact.State.Ready) artifact.state()).verified()
                                                    ? "verified"
                                                    : "unverified");
                        });
    }

    @ParameterizedTest
    @CsvSource({
        "'', v1.2.0, has no source of updaters",
        "https://github.com/example/myriarch, v1.2.0, verified",
        "https://github.com/example/myriarch, v1.1.0, was rejected",
        "https://github.com/example/fork, v1.2.0, was rejected"
    })
    void updaterIsVerifiedAgainstTheReleaseWorkflowAtItsTag(
            String repository, String signedTag, String expected) throws Exception {
        byte[] archive = publish("myriarch-updater", "myriarch-updater/bin/myriarch-updater");
        String workflow = "https://github.com/example/myriarch/.github/workflows/release.yml";
        mirror.replace(
                path("myriarch-updater") + ".sigstore.json",
                Optional.of(
                        mirror.authority().signAs(workflow + "@refs/tags/" + signedTag, archive)));
        CacheDirectory directory = CacheDirectory.open(Optional.of(folder.resolve("cache")));
        Fetchers fetchers = fetchers(directory);
        if (!repository.isEmpty()) {
            BundleVerifier root = BundleVerifier.trusting(folder.resolve("root.json"));
            // The server's own installers are of another release.
            InstallerRelease installers =
                    new InstallerRelease(
                            SemanticVersion.parseStrict("1.0.0").orElseThrow(),
                            mirror.url(),
                            new Fetcher.Signature(ReleaseWorkflow.of(repository), () -> root));
            fetchers = fetchers.withUpdaters(sources().updaters(installers, directory));
        }

        try (ArtifactCache cache =
                new ArtifactCache(
                        new ArtifactStorePg(database.database()),
                        fetchers,
                        directory,
                        1,
                        clock,
                        _ -> {})) {
            assertThat(outcome(cache, "myriarch-updater"))
                    .contains(expected)
                    .isNotEqualTo("unverified");
        }
    }

    @Test
    void eachDistributionIsCheckedByItsOwnRule() throws Exception {
        String bundle =
                new String(
                        DistributionSite.sign(publish("keyed", "collector"), key),
                        StandardCharsets.UTF_8);
        serve(
                path("keyed") + ".sig",
                ApiClient.text(Json.read(bundle), "messageSignature.signature") + "\n");
        publish("keyless", "keyless");
        publish("lab", "lab");
        publish("otelcol-k8s", "otelcol-k8s");
        for (String unsigned : List.of("keyed", "lab", "otelcol-k8s")) {
            mirror.replace(path(unsigned) + ".sigstore.json", Optional.empty());
        }

        try (CacheDirectory directory = CacheDirectory.open(Optional.of(folder.resolve("cache")));
                ArtifactCache cache =
                        new ArtifactCache(
                                new ArtifactStorePg(database.database()),
                                fetchers(directory),
                                directory,
                                2,
                                clock,
                                _ -> {})) {
            assertThat(outcome(cache, "keyed")).isEqualTo("verified");
            assertThat(outcome(cache, "keyless")).isEqualTo("verified");
            assertThat(outcome(cache, "lab")).isEqualTo("unverified");
            assertThat(outcome(cache, "otelcol-k8s")).contains("has no file", ".sigstore.json");
            assertThat(outcome(cache, "typo")).startsWith("the server has no distribution typo");
        }
    }

    @Test
    void listenerFindsTheComponentListThatWasLoaded() throws Exception {
        serve("v1.2.0/keyed_1.2.0_components.yaml", "receivers: [{name: otlp}]");
        KeyValueStorePg values = new KeyValueStorePg(database.database(), clock);
        try (CacheDirectory directory = CacheDirectory.open(Optional.of(folder.resolve("cache")));
                ComponentLists lists = new ComponentLists(fetchers(directory), values, clock)) {
            var found = new CompletableFuture<ComponentLists.Result>();
            lists.onLoaded(() -> found.complete(lists.find("keyed", VERSION)));

            assertThat(lists.find("keyed", VERSION))
                    .isInstanceOf(ComponentLists.Result.Pending.class);
            assertThat(found).succeedsWithin(LIMIT).isInstanceOf(ComponentLists.Result.Known.class);
        }
    }

    @Test
    void componentListIsRetriedAndThenStored() throws Exception {
        String path = "v1.2.0/keyed_1.2.0_components.yaml";
        KeyValueStorePg values = new KeyValueStorePg(database.database(), clock);
        try (CacheDirectory directory = CacheDirectory.open(Optional.of(folder.resolve("cache")));
                ComponentLists lists = new ComponentLists(fetchers(directory), values, clock);
                ComponentLists otherReplica =
                        new ComponentLists(fetchers(directory), values, clock)) {
            serve(path, "<html>sign in</html>");
            Await.until(
                    "the rejection",
                    LIMIT,
                    () ->
                            lists.find("keyed", VERSION)
                                            instanceof ComponentLists.Result.Missing(String reason)
                                    && reason.contains("lists no components"));

            serve(path, "receivers: [{name: otlp}]");
            clock.advance(FetchRule.PAUSE);
            Await.until(
                    "the list",
                    LIMIT,
                    () -> lists.find("keyed", VERSION) instanceof ComponentLists.Result.Known);

            mirror.replace(path, Optional.empty());
            Await.until(
                    "the stored list",
                    LIMIT,
                    () ->
                            otherReplica.find("keyed", VERSION)
                                            instanceof ComponentLists.Result.Known(ComponentSet set)
                                    && set.contains(ComponentKind.RECEIVER, "otlp"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 | lab | 1.2.0 | 2026-01-01T00:00:00Z | lists another distribution",
                "2 | keyed | 1.2.0 | 2026-01-01T00:00:00Z | format",
                "1 | keyed | ../1 | 2026-01-01T00:00:00Z | must have the form 1.2.0",
                "1 | keyed | 1.2.0 | yesterday | must be a time",
            })
    void wrongListOfVersionsIsReported(
            int format, String name, String version, String time, String reason) throws Exception {
        serve(
                "versions.json",
                """
                {"format": %d, "distribution": "%s", "versions": [{"version": "%s", "publishedAt": "%s", "files": []}]}
                """
                        .formatted(format, name, version, time));
        try (CacheDirectory directory = CacheDirectory.open(Optional.of(folder.resolve("cache")))) {
            ReleaseSource source =
                    Objects.requireNonNull(
                            sources().indexes(fetchers(directory).distributions()).get("keyed"));

            assertThat(source.page(1, Optional.empty()))
                    .isInstanceOfSatisfying(
                            ReleaseSource.Page.Failed.class,
                            failed -> assertThat(failed.reason()).contains(reason));
        }
    }

    @Test
    void versionThatLeavesTheListIsWithdrawnButNotByAnUnreadableList() throws Exception {
        ReleaseStorePg releases = new ReleaseStorePg(database.database());
        try (CacheDirectory directory = CacheDirectory.open(Optional.of(folder.resolve("cache")))) {
            ReleaseTracker tracker = tracker(fetchers(directory), releases);
            listVersions("1.2.0", "1.3.0");
            lookLater(tracker);

            serve("versions.json", "<html>sign in</html>");
            lookLater(tracker);
            assertThat(releases.newestStable("keyed").orElseThrow()).hasToString("1.3.0");

            SemanticVersion withdrawn = releases.newestStable("keyed").orElseThrow();
            Release.Acknowledgement read = new Release.Acknowledgement("user:1", clock.instant());
            assertThat(releases.acknowledge("keyed", withdrawn, read.by(), read.at())).isTrue();
            listVersions("1.2.0");
            lookLater(tracker);
            assertThat(releases.list("keyed"))
                    .extracting(Release::version)
                    .containsExactly(VERSION);
            assertThat(releases.newestStable("keyed")).contains(VERSION);
            assertThat(releases.find("keyed", withdrawn)).isEmpty();
            assertThat(releases.between("keyed", VERSION, withdrawn)).isEmpty();
            assertThat(
                            releases.findWithdrawn("keyed", withdrawn)
                                    .orElseThrow()
                                    .release()
                                    .acknowledged())
                    .contains(read);

            listVersions("1.2.0", "1.3.0");
            lookLater(tracker);
            assertThat(releases.findWithdrawn("keyed", withdrawn)).isEmpty();
            assertThat(releases.find("keyed", withdrawn).orElseThrow().acknowledged())
                    .contains(read);
        }
    }

    private void lookLater(ReleaseTracker tracker) {
        clock.advance(Duration.ofDays(1));
        assertThat(tracker.look(true)).isNotEqualTo(ReleaseTracker.Outcome.NOT_DUE);
    }

    private void listVersions(String... versions) {
        String entry =
                """
                {"version": "%s", "publishedAt": "2026-01-01T00:00:00Z", "files": [{"os": "linux", "arch": "amd64", "size": 1}]}
                """;
        serve(
                "versions.json",
                "{\"format\": 1, \"distribution\": \"keyed\", \"versions\": %s}"
                        .formatted(Stream.of(versions).map(entry::formatted).toList()));
    }

    private ReleaseTracker tracker(Fetchers fetchers, ReleaseStorePg releases) throws IOException {
        return new ReleaseTracker(
                Objects.requireNonNull(sources().indexes(fetchers.distributions()).get("keyed")),
                new ReleaseTracker.Rules(
                        List.of("keyed"), false, Optional.empty(), Duration.ofHours(1)),
                releases,
                database.database()
                        .transactions(transaction ->
                                new ReleaseTracker.Writing(
                                        new ReleaseStorePg(transaction),
                                        new PendingReleases(
                                                new KeyValueStorePg(transaction, clock)))),
                new SourceStatePg(new KeyValueStorePg(database.database(), clock)),
                clock,
                _ -> {});
    }
}
