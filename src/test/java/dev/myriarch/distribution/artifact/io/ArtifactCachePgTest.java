package dev.myriarch.distribution.artifact.io;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ArtifactId;
import dev.myriarch.distribution.artifact.FetchRule;
import dev.myriarch.distribution.artifact.Preparation;
import dev.myriarch.distribution.artifact.pg.ArtifactStorePg;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.files.Eviction;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ReleaseMirror;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.SmallDisk;
import dev.myriarch.testing.TestCertificate;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas with real files, a real database and releases that an authority of ours signed. */
final class ArtifactCachePgTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String VERSION = "0.162.0";
    private static final String LINUX = "linux/amd64";
    private static final String ASSET = ReleaseMirror.asset(VERSION, LINUX);

    @TempDir private Path folder;

    private final TestDatabase database = TestDatabase.create();
    private final ArtifactStorePg store = new ArtifactStorePg(database.database());
    private final SettableClock clock = new SettableClock(Instant.parse("2026-12-01T10:00:00Z"));
    private final TestCertificate authority = TestCertificate.authority("authority");
    private final ReleaseMirror mirror = ReleaseMirror.start(authority.issue("server"));
    private final List<String> results = Collections.synchronizedList(new ArrayList<>());
    private final List<AutoCloseable> open = new ArrayList<>(List.of(database, mirror));

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
    }

    private ArtifactCache replica(Path files) throws IOException {
        ArtifactCache replica =
                Replicas.create(
                        mirror,
                        new Outbound.Settings(
                                List.of(Cidr.parse("127.0.0.1"), Cidr.parse("::1")),
                                Optional.of(authority.writeCertificate(folder, "authority")),
                                Optional.empty()),
                        files,
                        store,
                        clock,
                        results::add);
        open.add(replica);
        return replica;
    }

    private ArtifactCache replica() throws IOException {
        return replica(folder.resolve("one"));
    }

    private static Artifact.Key key(String platform) {
        String[] parts = platform.split("/");
        return new Artifact.Key(
                "otelcol-contrib",
                SemanticVersion.parseStrict(VERSION).orElseThrow(),
                parts[0],
                parts[1]);
    }

    private static Preparation outcome(ArtifactCache replica, String platform) {
        return Await.present(
                "the end of the download",
                SOON,
                () ->
                        Optional.of(replica.prepare(key(platform)))
                                .filter(each -> !(each instanceof Preparation.Pending)));
    }

    private static Artifact ready(ArtifactCache replica, String platform) {
        Preparation outcome = outcome(replica, platform);
        assertThat(outcome).isInstanceOf(Preparation.Ready.class);
        return ((Preparation.Ready) outcome).artifact();
    }

    private static Optional<String> content(ArtifactCache replica, Artifact artifact)
            throws Exception {
        return replica.open(artifact, SOON) instanceof ArtifactCache.Copy.Here(Path file)
                ? Optional.of(Sha256.hex(Files.readAllBytes(file)))
                : Optional.empty();
    }

    @Test
    void howeverManyAskAnArtifactIsFetchedAndCheckedOnce() throws Exception {
        byte[] archive = mirror.release(VERSION, LINUX, ReleaseMirror.program(LINUX));
        ArtifactCache one = replica();
        ArtifactCache two = replica(folder.resolve("two"));
        for (int i = 0; i < 50; i++) {
            assertThat((i % 2 == 0 ? one : two).prepare(key(LINUX)))
                    .isNotInstanceOf(Preparation.Failed.class);
        }

        Artifact artifact = ready(one, LINUX);
        Artifact.State.Ready state = (Artifact.State.Ready) artifact.state();
        assertThat(state.sha256()).isEqualTo(Sha256.hex(archive));
        assertThat(state.signer()).endsWith("base-release.yaml@refs/tags/v0.162.0");
        assertThat(mirror.requests())
                .containsExactly(
                        ASSET + ".sha256 - Bearer mirror",
                        ASSET + ".sigstore.json - Bearer mirror",
                        ASSET + " - Bearer mirror");

        // One of them did it; the other one fetches what was checked, and nothing else.
        assertThat(content(one, artifact)).contains(Sha256.hex(archive));
        assertThat(content(two, artifact)).contains(Sha256.hex(archive));
        assertThat(mirror.requests()).hasSize(4);
        assertThat(folder.resolve("one/sha256/" + Sha256.hex(archive))).exists();
        assertThat(folder.resolve("one/downloads")).isEmptyDirectory();
    }

    @Test
    void aReplicaFetchesThreeAtATimeAndLeavesThemToOthersWhenItStops() throws IOException {
        List<String> platforms = List.of(LINUX, "linux/arm64", "windows/amd64", "windows/arm64");
        Semaphore answers = new Semaphore(0);
        List<Integer> endedBefore = Collections.synchronizedList(new ArrayList<>());
        ArtifactCache replica = replica();
        for (String platform : platforms) {
            mirror.answerOnce(
                    ReleaseMirror.asset(VERSION, platform) + ".sha256",
                    exchange -> {
                        endedBefore.add(results.size());
                        answers.acquireUninterruptibly();
                        exchange.sendResponseHeaders(404, -1);
                    });
            assertThat(replica.prepare(key(platform))).isInstanceOf(Preparation.Pending.class);
        }

        Await.until("three ask", SOON, () -> endedBefore.size() >= 3);
        answers.release();
        Await.until("the fourth asks", SOON, () -> endedBefore.size() == 4);
        assertThat(endedBefore).containsExactly(0, 0, 0, 1);

        replica.close();
        answers.release(3);
        assertThat(store.list())
                .filteredOn(each -> each.state() instanceof Artifact.State.Pending)
                .hasSize(3);
    }

    /** What the source does wrong, and words of the reason that people get. */
    private List<Map.Entry<String, Consumer<byte[]>>> faults() {
        byte[] html = "<!doctype html><title>Sign in</title>".getBytes(StandardCharsets.UTF_8);
        return List.of(
                Map.entry(
                        "sha256 is not a checksum",
                        _ -> mirror.replace(ASSET + ".sha256", Optional.of(html))),
                Map.entry(
                        "does not match its checksum",
                        _ -> mirror.replace(ASSET, Optional.of(html))),
                Map.entry(
                        "amd64.tar.gz is empty",
                        _ -> mirror.replace(ASSET, Optional.of(new byte[0]))),
                Map.entry("is not a readable archive", _ -> mirror.put(ASSET, html, VERSION)),
                Map.entry(
                        "holds a program for linux/arm64, not one for linux/amd64",
                        _ ->
                                mirror.put(
                                        ASSET,
                                        ReleaseMirror.archive(
                                                "otelcol-contrib",
                                                ReleaseMirror.program("linux/arm64")),
                                        VERSION)),
                Map.entry(
                        "the archive of another distribution",
                        _ ->
                                mirror.put(
                                        ASSET,
                                        ReleaseMirror.archive(
                                                "otelcol", ReleaseMirror.program(LINUX)),
                                        VERSION)),
                Map.entry(
                        "refs/tags/v0.161.0, which is not the expected signer",
                        good -> mirror.put(ASSET, good, "0.161.0")),
                Map.entry(
                        "sigstore.json: the response from localhost is too large",
                        _ ->
                                mirror.replace(
                                        ASSET + ".sigstore.json", Optional.of(new byte[5 << 20]))),
                Map.entry(
                        "has no file otelcol-contrib_0.162.0_linux_amd64.tar.gz.sigstore.json",
                        _ -> mirror.replace(ASSET + ".sigstore.json", Optional.empty())),
                Map.entry(
                        "its address 10.1.2.3 is not public",
                        _ ->
                                mirror.answerOnce(
                                        ASSET,
                                        exchange -> {
                                            exchange.getResponseHeaders()
                                                    .set("Location", "https://10.1.2.3/x");
                                            exchange.sendResponseHeaders(302, -1);
                                        })));
    }

    @Test
    void whatIsWrongIsRefusedWithItsReasonAndTheNextGoodAttemptRecovers() throws Exception {
        ArtifactCache replica = replica();
        byte[] good = ReleaseMirror.archive("otelcol-contrib", ReleaseMirror.program(LINUX));
        for (Map.Entry<String, Consumer<byte[]>> fault : faults()) {
            mirror.put(ASSET, good, VERSION);
            fault.getValue().accept(good);

            assertThat(outcome(replica, LINUX))
                    .isInstanceOfSatisfying(
                            Preparation.Failed.class,
                            failed -> assertThat(failed.reason()).contains(fault.getKey()));
            assertThat(folder.resolve("one/sha256")).isEmptyDirectory();
            assertThat(folder.resolve("one/downloads")).isEmptyDirectory();
            int asked = mirror.requests().size();
            assertThat(replica.prepare(key(LINUX))).isInstanceOf(Preparation.Failed.class);
            assertThat(mirror.requests()).hasSize(asked);
            clock.advance(FetchRule.PAUSE.plusSeconds(1));
        }
        mirror.put(ASSET, good, VERSION);

        assertThat(content(replica, ready(replica, LINUX))).contains(Sha256.hex(good));
        // The result is counted after the file can be had.
        Await.until("it is counted", SOON, () -> results.contains("ready"));
        assertThat(results).hasSize(11).endsWith("ready");
    }

    @Test
    void aDownloadThatIsCutGoesOnWhereItEnded() throws Exception {
        byte[] archive = mirror.release(VERSION, LINUX, ReleaseMirror.program(LINUX));
        mirror.cutOnce(ASSET, 100);

        ready(replica(), LINUX);
        assertThat(mirror.requests())
                .hasSize(4)
                .endsWith(ASSET + " - Bearer mirror", ASSET + " bytes=100- Bearer mirror");
        assertThat(folder.resolve("one/sha256/" + Sha256.hex(archive))).hasBinaryContent(archive);
    }

    @Test
    void aSourceThatBreaksOffForEverIsLeft() throws Exception {
        mirror.release(VERSION, LINUX, ReleaseMirror.program(LINUX));
        breakOffAfter(1);

        assertThat(outcome(replica(), LINUX)).isInstanceOf(Preparation.Failed.class);
        assertThat(mirror.requests()).hasSize(2 + 10);
    }

    /** Each time a little later. */
    private void breakOffAfter(int bytes) {
        mirror.answerOnce(
                ASSET,
                exchange -> {
                    breakOffAfter(bytes + 1);
                    exchange.sendResponseHeaders(200, 1 << 20);
                    exchange.getResponseBody().write(new byte[bytes]);
                    exchange.getResponseBody().flush();
                    throw new IOException("cut by the test");
                });
    }

    @Test
    void onlyWhatWasCheckedFirstIsFetchedAgain() throws Exception {
        byte[] archive = mirror.release(VERSION, LINUX, ReleaseMirror.program(LINUX));
        ArtifactCache one = replica();
        Artifact artifact = ready(one, LINUX);
        byte[] other = mirror.release(VERSION, LINUX, ReleaseMirror.program("linux/other"));
        ArtifactCache two = replica(folder.resolve("two"));

        assertThat(two.open(artifact, SOON))
                .isInstanceOfSatisfying(
                        ArtifactCache.Copy.Lost.class,
                        lost -> assertThat(lost.reason()).contains("changed at the source"));
        assertThat(content(one, artifact)).contains(Sha256.hex(archive));
        assertThat(((Artifact.State.Ready) stored(artifact).state()).problem())
                .contains("changed at the source");

        mirror.put(ASSET, archive, VERSION);
        clock.advance(FetchRule.PAUSE.plusSeconds(1));
        assertThat(content(two, artifact)).contains(Sha256.hex(archive));
        assertThat(((Artifact.State.Ready) stored(artifact).state()).problem()).isEmpty();

        // Whoever trusts the new content lets the old one be forgotten.
        assertThat(store.remove(artifact.id())).isTrue();
        mirror.put(ASSET, other, VERSION);
        assertThat(content(one, ready(one, LINUX))).contains(Sha256.hex(other));
    }

    private Artifact stored(Artifact artifact) {
        return store.find(artifact.id()).orElseThrow();
    }

    /** Its size and its name say nothing of what is in it. */
    @Test
    void aFileThatWasAlteredOnTheDiskIsFetchedAgain() throws Exception {
        byte[] archive = mirror.release(VERSION, LINUX, ReleaseMirror.program(LINUX));
        Path file = folder.resolve("one/sha256/" + Sha256.hex(archive));
        ArtifactCache one = replica();
        Artifact artifact = ready(one, LINUX);
        assertThat(content(one, artifact)).contains(Sha256.hex(archive));

        alter(file, Files.getLastModifiedTime(file).toInstant().plusSeconds(1));
        assertThat(content(one, artifact)).contains(Sha256.hex(archive));
        assertThat(mirror.requests()).hasSize(4);

        // The next process has not read it yet, so the time of the file does not matter.
        alter(file, Files.getLastModifiedTime(file).toInstant());
        assertThat(content(replica(), artifact)).contains(Sha256.hex(archive));
        assertThat(mirror.requests()).hasSize(5);
    }

    private static void alter(Path file, Instant modifiedAt) throws IOException {
        byte[] content = Files.readAllBytes(file);
        content[content.length / 2] ^= 1;
        Files.write(file, content);
        Files.setLastModifiedTime(file, FileTime.from(modifiedAt));
    }

    @Test
    void theCredentialsOfAMirrorDoNotFollowItsRedirects() throws Exception {
        byte[] archive = mirror.release(VERSION, LINUX, ReleaseMirror.program(LINUX));
        try (ReleaseMirror storage = ReleaseMirror.start(authority.issue("storage"))) {
            storage.put(ASSET, archive, VERSION);
            mirror.answerOnce(
                    ASSET,
                    exchange -> {
                        exchange.getResponseHeaders().set("Location", storage.url() + "/" + ASSET);
                        exchange.sendResponseHeaders(302, -1);
                    });

            ready(replica(), LINUX);
            assertThat(mirror.requests()).hasSize(3).endsWith(ASSET + " - Bearer mirror");
            assertThat(storage.requests()).containsExactly(ASSET + " - -");
        }
    }

    @Test
    void aFullDiskIsSaidAndPasses() throws Exception {
        byte[] large = new byte[3 << 20];
        new java.util.Random(1).nextBytes(large);
        byte[] start = ReleaseMirror.program(LINUX);
        System.arraycopy(start, 0, large, 0, 64);
        byte[] archive = mirror.release(VERSION, LINUX, large);
        Path small = folder.resolve("small");
        try (SmallDisk _ = SmallDisk.on(small, "4m", getClass());
                ArtifactCache replica = replica(small)) {
            Path filler = Files.write(small.resolve("filler"), new byte[2 << 20]);
            assertThat(outcome(replica, LINUX))
                    .isInstanceOfSatisfying(
                            Preparation.Failed.class,
                            failed -> assertThat(failed.reason()).contains("needs 4 MiB"));

            Files.delete(filler);
            clock.advance(FetchRule.PAUSE.plusSeconds(1));
            assertThat(content(replica, ready(replica, LINUX))).contains(Sha256.hex(archive));
        }
    }

    @Test
    void theCacheKeepsToItsSizeButForWhatIsNeeded() throws Exception {
        ArtifactCache replica = replica();
        List<ArtifactId> ids = new ArrayList<>();
        for (String platform : List.of(LINUX, "linux/arm64", "windows/amd64")) {
            mirror.release(VERSION, platform, ReleaseMirror.program(platform));
            ids.add(ready(replica, platform).id());
            clock.advance(Duration.ofMinutes(1));
        }
        long all =
                CacheDirectory.open(Optional.of(folder.resolve("one"))).list().stream()
                        .mapToLong(Eviction.CachedFile::bytes)
                        .sum();
        clock.set(Instant.now().plus(Duration.ofHours(1)));

        replica.evict(Set.of(ids.getFirst()), all - 1);
        assertThat(kept(ids)).containsExactly(true, false, true);
        replica.evict(Set.of(ids.getFirst()), 0);
        assertThat(kept(ids)).containsExactly(true, false, false);
    }

    private List<Boolean> kept(List<ArtifactId> ids) {
        return ids.stream()
                .map(id -> (Artifact.State.Ready) store.find(id).orElseThrow().state())
                .map(state -> Files.exists(folder.resolve("one/sha256/" + state.sha256())))
                .toList();
    }
}
