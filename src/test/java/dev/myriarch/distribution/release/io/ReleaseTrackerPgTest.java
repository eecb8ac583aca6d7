package dev.myriarch.distribution.release.io;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.distribution.release.PublishedRelease;
import dev.myriarch.distribution.release.Release;
import dev.myriarch.distribution.release.ReleaseSource;
import dev.myriarch.distribution.release.ReleaseTracker;
import dev.myriarch.distribution.release.ReleaseTracker.Outcome;
import dev.myriarch.distribution.release.pg.PendingReleases;
import dev.myriarch.distribution.release.pg.ReleaseStorePg;
import dev.myriarch.distribution.release.pg.SourceStatePg;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.testing.FakeGithub;
import dev.myriarch.testing.FakeGithub.Trouble;
import dev.myriarch.testing.Samples;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Looks at a list of releases over HTTPS; {@link FakeGithub} says what is not real about it. */
class ReleaseTrackerPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final String COLLECTOR = "otelcol-contrib";
    private static final String LIST = "/api/v3/repos/" + FakeGithub.RELEASES + "/releases";
    private static final String BREAKING =
            "## v%s\n\n### Breaking changes\n\n- `receiver/filelog`: Stops (#1)\n\n";

    @TempDir private Path folder;

    private final SettableClock clock = new SettableClock(Instant.parse("2026-09-03T12:00:00Z"));
    private final ReleaseStorePg releases = new ReleaseStorePg(DATABASE.database());
    private final SourceStatePg states =
            new SourceStatePg(new KeyValueStorePg(DATABASE.database(), clock));
    private final Transactions<ReleaseTracker.Writing> writing =
            DATABASE.database()
                    .transactions(transaction ->
                            new ReleaseTracker.Writing(
                                    new ReleaseStorePg(transaction),
                                    new PendingReleases(new KeyValueStorePg(transaction, clock))));
    private final List<String> news = new ArrayList<>();
    private FakeGithub github;
    private ReleaseTracker tracker;

    @BeforeEach
    void start() throws IOException {
        github = new FakeGithub(folder);
        tracker = tracker(github(Optional.empty()));
    }

    @AfterEach
    void stop() {
        github.close();
        DATABASE.clear(List.of("releases", "kv"));
    }

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    private GithubReleases github(Optional<String> token) {
        return new GithubReleases(
                new GithubReleases.Settings(
                        github.api(),
                        github.raw(),
                        FakeGithub.RELEASES,
                        FakeGithub.CORE,
                        FakeGithub.CONTRIB,
                        token.map(text -> () -> new Secret(text))),
                new Outbound(
                                new Outbound.Settings(
                                        List.of(Cidr.parse("127.0.0.1"), Cidr.parse("::1")),
                                        Optional.of(github.caFile()),
                                        Optional.empty()))
                        .http(),
                clock);
    }

    private ReleaseTracker tracker(ReleaseSource source) {
        return new ReleaseTracker(
                source,
                new ReleaseTracker.Rules(
                        List.of(COLLECTOR, "opampsupervisor"),
                        false,
                        SemanticVersion.parseStrict("0.120.0"),
                        Duration.ofHours(1)),
                releases,
                writing,
                states,
                clock,
                release ->
                        news.add(
                                "%s %s%s"
                                        .formatted(
                                                release.distribution(),
                                                release.version(),
                                                release.hasBreakingChanges() ? " breaks" : "")));
    }

    /** A release as the API describes it, published on a day of September. */
    private static String release(String version, int day, String... endings) {
        return """
        {"tag_name": "v%s", "draft": false, "prerelease": false,
         "published_at": "2026-09-%02dT10:00:00Z", "html_url": "https://example.com/%s",
         "body": "text", "author": {"name": "somebody"},
         "assets": [%s]}
        """
                .formatted(
                        version,
                        day,
                        version,
                        Stream.of(endings)
                                .map(ending ->
                                        "{\"name\": \"otelcol-contrib_%s_linux_amd64.tar.gz%s\", \"size\": 1}"
                                                .formatted(version, ending))
                                .collect(Collectors.joining(",")));
    }

    private static String complete(String version, int day) {
        return release(version, day, "", ".sha256", ".sigstore.json");
    }

    private static String list(String... all) {
        return "[" + String.join(",", all) + "]";
    }

    private void changelogs(String tag, String core, String contrib) {
        github.changelog(FakeGithub.CORE, tag, core);
        github.changelog(FakeGithub.CONTRIB, tag, contrib);
    }

    private Release stored(String version) {
        return releases.find(COLLECTOR, SemanticVersion.parseStrict(version).orElseThrow())
                .orElseThrow();
    }

    private Outcome lookAfter(Duration pause) {
        clock.advance(pause);
        return tracker.look(false);
    }

    @Test
    void theFirstLookReadsAllPagesAndTellsOfTheNewestAlone() {
        github.publish(
                list(complete("0.160.0", 1), complete("0.159.0", 1)),
                list(complete("0.158.0", 1), complete("0.119.0", 1)),
                list(complete("0.118.0", 1)));
        changelogs(
                "v0.160.0",
                "## v1.66.0/v0.160.0\n## v1.65.0/v0.159.0\n## v1.64.0/v0.158.0\n",
                BREAKING.formatted("0.160.0") + "## v0.159.0\n## v0.158.0\n");

        assertThat(tracker.look(false)).isEqualTo(Outcome.READ);

        assertThat(releases.list(COLLECTOR))
                .extracting(release -> release.version().toString())
                .containsExactly("0.160.0", "0.159.0", "0.158.0");
        assertThat(news).containsExactly("otelcol-contrib 0.160.0 breaks");
        assertThat(new PendingReleases(new KeyValueStorePg(DATABASE.database(), clock)).list())
                .as("stored until somebody has said it")
                .extracting(each -> each.version().toString())
                .containsExactly("0.160.0");
        assertThat(github.requests())
                .as("one changelog tells of all versions")
                .containsExactly(
                        LIST + "?per_page=30",
                        LIST + "?per_page=30&page=2",
                        "/raw/" + FakeGithub.CORE + "/v0.160.0/CHANGELOG.md",
                        "/raw/" + FakeGithub.CONTRIB + "/v0.160.0/CHANGELOG.md");
        assertThat(states.load().rateLimit().orElseThrow().remaining()).isEqualTo(41);
    }

    @Test
    void laterLooksAreConditionalAndTellOfWhatIsNew() {
        github.publish(list(complete("0.159.0", 1)));
        changelogs("v0.159.0", "## v0.159.0\n", "## v0.159.0\n");
        assertThat(tracker.look(false)).isEqualTo(Outcome.READ);

        assertThat(lookAfter(Duration.ofMinutes(59))).isEqualTo(Outcome.NOT_DUE);
        assertThat(lookAfter(Duration.ofMinutes(1))).isEqualTo(Outcome.UNCHANGED);

        github.publish(list(release("0.160.0", 3), complete("0.159.0", 1)));
        changelogs("v0.160.0", "## v0.160.0\n", BREAKING.formatted("0.160.0"));
        assertThat(lookAfter(Duration.ofHours(1))).isEqualTo(Outcome.READ);
        assertThat(releases.newestStable(COLLECTOR)).hasToString("Optional[0.159.0]");
        assertThat(news).as("nobody can install it yet").hasSize(1);

        github.publish(list(release("0.160.0", 3, "", ".sha256"), complete("0.159.0", 1)));
        assertThat(lookAfter(Duration.ofMinutes(10))).as("soon again").isEqualTo(Outcome.READ);
        assertThat(stored("0.160.0").program("linux", "amd64").orElseThrow().isComplete())
                .isFalse();
        assertThat(news)
                .containsExactly("otelcol-contrib 0.159.0", "otelcol-contrib 0.160.0 breaks");

        github.publish(list(complete("0.160.0", 3), complete("0.159.0", 1)));
        assertThat(lookAfter(Duration.ofMinutes(10))).isEqualTo(Outcome.READ);
        assertThat(stored("0.160.0").program("linux", "amd64").orElseThrow().isComplete()).isTrue();
        assertThat(lookAfter(Duration.ofMinutes(10))).isEqualTo(Outcome.NOT_DUE);
        assertThat(news).hasSize(2);
    }

    /** As when a page failed at the first look, or when the settings want older ones as well. */
    @Test
    void oldReleasesThatComeLaterAreNoNews() {
        github.publish(list(complete("0.160.0", 2)));
        changelogs("v0.160.0", "## v0.160.0\n## v0.159.0\n", "## v0.160.0\n## v0.159.0\n");
        assertThat(tracker.look(false)).isEqualTo(Outcome.READ);

        github.publish(list(complete("0.160.0", 2), complete("0.159.0", 1)));
        assertThat(lookAfter(Duration.ofHours(1))).isEqualTo(Outcome.READ);
        assertThat(releases.list(COLLECTOR)).hasSize(2);
        assertThat(news).containsExactly("otelcol-contrib 0.160.0");
    }

    /** Of the source only its size is not real: the names are one text in memory. */
    @Test
    void aListWithoutAnEndDoesNotFillTheMemory() {
        PublishedRelease.File file = new PublishedRelease.File("x".repeat(1 << 20), 1, "");
        PublishedRelease endless =
                new PublishedRelease(
                        PublishedRelease.Tag.parse("v0.160.0").orElseThrow(),
                        false,
                        clock.instant(),
                        "",
                        Collections.nCopies(10, file));
        AtomicInteger pages = new AtomicInteger();
        ReleaseSource real = github(Optional.empty());
        ReleaseSource source =
                new ReleaseSource() {
                    @Override
                    public String name() {
                        return real.name();
                    }

                    @Override
                    public Page page(int number, Optional<String> etag) {
                        pages.incrementAndGet();
                        return new Page.Listed(
                                List.of(endless), true, Optional.empty(), Optional.empty());
                    }

                    @Override
                    public Text changelog(Repository repository, String tag) {
                        return real.changelog(repository, tag);
                    }

                    @Override
                    public String nameOf(Repository repository) {
                        return real.nameOf(repository);
                    }
                };
        assertThat(tracker(source).look(false)).isEqualTo(Outcome.FAILED);
        assertThat(pages).hasValue(7);
        assertThat(states.load().problem().orElseThrow()).contains("more files");
    }

    @Test
    void whatTheSourceDoesWrongIsSaidAndTheNextGoodAnswerCounts() {
        github.publish(list(complete("0.159.0", 1)));
        changelogs("v0.159.0", "## v0.159.0\n", "## v0.159.0\n");
        github.fail(new Trouble(200, "text/html", "<html>sign in</html>", Map.of()));

        assertThat(tracker.look(false)).isEqualTo(Outcome.FAILED);
        assertThat(states.load().problem().orElseThrow()).contains("web page", "githubApiUrl");

        github.fail(Trouble.status(401, Map.of()));
        assertThat(lookAfter(Duration.ofMinutes(10))).isEqualTo(Outcome.FAILED);
        assertThat(states.load().problem().orElseThrow()).contains("releases.tokenFile");
        assertThat(states.load().failingSince())
                .contains(clock.instant().minus(Duration.ofMinutes(10)));

        github.fail(new Trouble(200, "application/json", "[{\"tag_name\": 7}]", Map.of()));
        assertThat(lookAfter(Duration.ofHours(24))).isEqualTo(Outcome.FAILED);
        assertThat(states.load().problem().orElseThrow()).contains("tag_name");

        github.recover();
        assertThat(lookAfter(Duration.ofMinutes(10))).isEqualTo(Outcome.READ);
        assertThat(states.load().problem()).isEmpty();
        assertThat(releases.list(COLLECTOR)).hasSize(1);
    }

    @Test
    void whoTakesNoMoreRequestsIsLeftAloneUntilThen() {
        Instant reset = clock.instant().plus(Duration.ofMinutes(40));
        github.fail(
                Trouble.status(
                        403,
                        Map.of(
                                "X-RateLimit-Limit", "60",
                                "X-RateLimit-Remaining", "0",
                                "X-RateLimit-Reset", String.valueOf(reset.getEpochSecond()))));
        assertThat(tracker.look(false)).isEqualTo(Outcome.FAILED);
        assertThat(states.load().problem().orElseThrow())
                .contains("2026-09-03T12:40:00Z", "releases.tokenFile");
        github.recover();

        clock.advance(Duration.ofMinutes(39));
        assertThat(tracker.look(true)).as("even when asked").isEqualTo(Outcome.NOT_DUE);
        assertThat(github.requests()).hasSize(1);
        clock.advance(Duration.ofMinutes(1));
        assertThat(tracker.look(false)).isEqualTo(Outcome.READ);
    }

    @Test
    void aChangelogThatIsMendedLaterIsReadThen() {
        github.publish(list(complete("0.159.0", 3)));
        changelogs("v0.159.0", "## v0.159.0\n", "- `receiver/filelog`: Stops (#1)\n");
        assertThat(tracker.look(false)).isEqualTo(Outcome.READ);
        assertThat(stored("0.159.0").changelogProblem().orElseThrow())
                .isEqualTo(
                        "the changelog of %s has no heading for 0.159.0"
                                .formatted(FakeGithub.CONTRIB));
        assertThat(news).containsExactly("otelcol-contrib 0.159.0");

        changelogs("v0.159.0", "## v0.159.0\n", BREAKING.formatted("0.159.0"));
        assertThat(lookAfter(Duration.ofMinutes(10))).isEqualTo(Outcome.UNCHANGED);
        assertThat(stored("0.159.0").changelogProblem()).isEmpty();
        assertThat(news).last().isEqualTo("otelcol-contrib 0.159.0 breaks");
    }

    @Test
    void theTokenGoesToTheServerOfTheApi() {
        tracker = tracker(github(Optional.of("secret")));
        github.publish(list(complete("0.159.0", 3)));
        assertThat(tracker.look(false)).isEqualTo(Outcome.READ);
        assertThat(github.requests())
                .isNotEmpty()
                .allMatch(each -> each.endsWith(" Bearer secret"));
    }

    @Test
    void releasesAndChangelogsComeFromAFolder() throws IOException {
        Files.writeString(
                folder.resolve("releases.json"),
                list(release("0.160.0", 2, "", ".sha256"), complete("0.159.0", 1)));
        Path changelogs = Files.createDirectory(folder.resolve("changelogs"));
        Files.writeString(
                changelogs.resolve("opentelemetry-collector.md"), "## v1.65.0/v0.159.0\n");
        Files.writeString(
                changelogs.resolve("opentelemetry-collector-contrib.md"),
                BREAKING.formatted("0.159.0"));
        tracker = tracker(new FolderReleases(folder, FakeGithub.CORE, FakeGithub.CONTRIB));

        assertThat(tracker.look(false)).isEqualTo(Outcome.READ);

        Release newest = stored("0.160.0");
        assertThat(newest.program("linux", "amd64").orElseThrow().hasSignature()).isFalse();
        assertThat(newest.program("windows", "amd64")).isEmpty();
        assertThat(newest.changelogProblem().orElseThrow()).contains("no heading for 0.160.0");
        Release older = stored("0.159.0");
        assertThat(older.program("linux", "amd64").orElseThrow().isComplete()).isTrue();
        assertThat(older.changes(Release.ChangeKind.BREAKING))
                .extracting(Release.Change::component)
                .containsExactly("receiver/filelog");
        assertThat(lookAfter(Duration.ofHours(1))).isEqualTo(Outcome.UNCHANGED);
    }

    @Test
    void realReleasesComeFromAFolder() throws IOException {
        Path samples = Samples.folder("releases", getClass());
        Files.copy(samples.resolve("releases.json"), folder.resolve("releases.json"));
        Path changelogs = Files.createDirectory(folder.resolve("changelogs"));
        Files.copy(
                samples.resolve("collector-CHANGELOG.md"),
                changelogs.resolve("opentelemetry-collector.md"));
        Files.copy(
                samples.resolve("contrib-CHANGELOG.md"),
                changelogs.resolve("opentelemetry-collector-contrib.md"));
        tracker = tracker(new FolderReleases(folder, FakeGithub.CORE, FakeGithub.CONTRIB));

        assertThat(tracker.look(false)).isEqualTo(Outcome.READ);

        assertThat(releases.newestStable(COLLECTOR)).hasToString("Optional[0.160.0]");
        Release newest = stored("0.160.0");
        assertThat(newest.program("linux", "amd64").orElseThrow().isComplete()).isTrue();
        assertThat(newest.program("linux", "arm64").orElseThrow().hasSignature()).isFalse();
        assertThat(newest.program("windows", "amd64")).isEmpty();
        assertThat(newest.changelogProblem().orElseThrow()).contains("no heading for 0.160.0");
        assertThat(stored("0.158.0").changes(Release.ChangeKind.BREAKING)).hasSize(4);
        assertThat(releases.list("opampsupervisor").get(2).changes())
                .extracting(Release.Change::component)
                .containsExactly("cmd/opampsupervisor");
        assertThat(lookAfter(Duration.ofHours(1))).isEqualTo(Outcome.UNCHANGED);
    }
}
