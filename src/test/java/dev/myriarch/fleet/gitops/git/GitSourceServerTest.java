package dev.myriarch.fleet.gitops.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitRange;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.eclipse.jgit.util.FS;
import org.eclipse.jgit.util.SystemReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against the HTTP server of Git, with a certificate of an authority of our own. */
final class GitSourceServerTest {
    private static final RepositoryLimits FILES = RepositoryLimits.DEFAULT;

    private static final long MEMORY = 16 << 20;

    @TempDir private Path folder;

    private final TestCertificate authority = TestCertificate.authority("authority");
    private GitRepository repository;
    private GitHttpServer server;
    private GitSource source;

    @BeforeEach
    void start() throws IOException {
        repository = GitRepository.in(folder.resolve("served/fleet"), GitSourceServerTest.class);
        server = new GitHttpServer(folder.resolve("served"), authority.issue("server"));
        authority.writeCertificate(folder, "authority");
        Files.createDirectories(folder.resolve("clone"));
        source = source("main", "", 1 << 20);
    }

    @AfterEach
    void stop() {
        source.close();
        server.close();
        assertThat(left()).as("files that are left behind").isEmpty();
    }

    private List<Path> left() {
        try (Stream<Path> files = Files.list(folder.resolve("clone"))) {
            return files.toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private GitSource source(String branch, String path, long bytes) {
        return source(server.url("fleet/.git"), branch, path, bytes, Duration.ofSeconds(30));
    }

    private GitSource source(String url, String branch, String path, long bytes, Duration time) {
        return new GitSource(
                new GitSettings(
                        url,
                        branch,
                        path,
                        Optional.of(folder.resolve("clone")),
                        new GitSettings.Access(
                                "myriarch",
                                Optional.of(() -> new Secret(server.token())),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(folder.resolve("authority.crt"))),
                        new GitSettings.Limits(FILES, bytes, MEMORY, time)),
                new Outbound(
                        new Outbound.Settings(
                                List.of(Cidr.parse("127.0.0.0/8"), Cidr.parse("::1/128")),
                                Optional.empty(),
                                Optional.empty())));
    }

    private Fetch.Content content(Optional<String> known) {
        Fetch fetch = source.fetch(known);
        assertThat(fetch).isInstanceOf(Fetch.Content.class);
        return (Fetch.Content) fetch;
    }

    private static List<String> texts(Fetch.Content content) {
        return content.files().stream().map(file -> file.path() + "=" + text(file)).toList();
    }

    private static String text(RepositoryFile file) {
        return new String(file.content(), StandardCharsets.UTF_8);
    }

    @Test
    void aSha256RepositoryIsNamedAsSuch() {
        repository.git(
                "init", "--quiet", "--object-format=sha256", "--initial-branch=main", "../new");
        repository.git("-C", "../new", "commit", "--quiet", "--allow-empty", "--message", "first");

        try (GitSource other =
                source(server.url("new/.git"), "main", "", 1 << 20, Duration.ofSeconds(30))) {
            assertThat(other.fetch(Optional.empty()).toString())
                    .contains("uses SHA-256 object names");
        }
    }

    @Test
    void aBranchNamedLikeTheSha256CapabilityIsOnlyABranch() {
        repository.commit("fleets/a.yaml", "one");
        repository.git("branch", "object-format=sha256");

        try (GitSource other = source("object-format=sha256", "", 1 << 20)) {
            assertThat(other.fetch(Optional.empty())).isInstanceOf(Fetch.Content.class);
        }
    }

    @Test
    void aRepositoryThatMovedToAnotherServerIsNotBlamedOnTheToken() {
        try (GitHttpServer other =
                new GitHttpServer(folder.resolve("served"), authority.issue("server"))) {
            String moved = other.url("fleet/.git");
            server.setFault((exchange, _) -> {
                exchange.getResponseHeaders()
                        .set("Location", moved + "/info/refs?service=git-upload-pack");
                exchange.sendResponseHeaders(301, -1);
                return true;
            });

            assertThat(source.fetch(Optional.empty()).toString())
                    .contains(
                            "the repository has moved to " + moved + ",", "update gitops.repoUrl");
        }
    }

    @Test
    void theNewestCommitIsReadAndAKnownOneIsNot() {
        String first = repository.commit("fleets/a.yaml", "one");
        repository.commit("README.md", "not read");
        String second = repository.commit("b.yaml", "two");

        Fetch.Content content = content(Optional.empty());

        assertThat(texts(content)).containsExactly("b.yaml=two", "fleets/a.yaml=one");
        assertThat(content.commit().sha()).isEqualTo(second).isNotEqualTo(first);
        assertThat(content.commit().author()).isEqualTo("Test");
        assertThat(content.commit().authorEmails()).isEqualTo("test@example.org");
        assertThat(content.commit().message()).isEqualTo("Change b.yaml");
        server.takeRequests();

        assertThat(source.fetch(Optional.of(second))).isEqualTo(new Fetch.Unchanged(second));
        // What the server can do, and which commit is the newest.
        assertThat(server.takeRequests())
                .containsExactly(
                        "GET /fleet/.git/info/refs?service=git-upload-pack",
                        "POST /fleet/.git/git-upload-pack");
    }

    @Test
    void whateverBecomesOfTheBranchItIsFollowed() {
        repository.commit("a.yaml", "one");
        repository.commit("b.yaml", "two");
        Optional<String> known = Optional.of(content(Optional.empty()).revision());

        repository.git("reset", "--quiet", "--hard", "HEAD~1");
        assertThat(texts(content(known))).containsExactly("a.yaml=one");

        repository.git("checkout", "--quiet", "--orphan", "other");
        String root = repository.commit("c.yaml", "three");
        repository.git("branch", "--force", "main", "other");
        assertThat(texts(content(known))).containsExactly("a.yaml=one", "c.yaml=three");

        repository.git("branch", "--delete", "--force", "main");
        assertFails("there is no branch main; there is other. See gitops.branch");

        repository.git("branch", "main", "other");
        assertThat(source.fetch(Optional.of(root))).isEqualTo(new Fetch.Unchanged(root));

        repository.git("rm", "--quiet", "-r", ".");
        repository.commit("Empty it");
        repository.git("branch", "--force", "main", "other");
        assertFails("has no YAML file: is it the right branch and directory?");
    }

    private void assertFails(String reason) {
        assertThat(source.fetch(Optional.empty()))
                .isInstanceOfSatisfying(
                        Fetch.Failed.class,
                        failed -> assertThat(failed.message()).contains(reason));
    }

    @Test
    void anEmptyRepositoryIsToldAsSuch() {
        assertFails("the repository is empty: it has no branch yet");
    }

    @Test
    void aFolderOfAnotherBranchIsRead() {
        repository.commit("a.yaml", "one");
        repository.git("checkout", "--quiet", "-b", "env/prod");
        repository.commit("deploy/fleets/b.yaml", "two");
        source.close();

        source = source("env/prod", "deploy", 1 << 20);
        assertThat(texts(content(Optional.empty()))).containsExactly("fleets/b.yaml=two");

        source.close();
        source = source("env/prod", "a.yaml", 1 << 20);
        assertFails("there is no directory a.yaml in commit");
    }

    @Test
    void whatIsNoFileIsAnIssueAndOddNamesAreNot() throws Exception {
        Files.createDirectories(folder.resolve("served/fleet/samples"));
        Files.createSymbolicLink(folder.resolve("served/fleet/link.yaml"), Path.of("/etc/passwd"));
        Files.createSymbolicLink(
                folder.resolve("served/fleet/samples/link.yaml"), Path.of("/etc/passwd"));
        String first = repository.commit("odd\nname.yaml", "odd");
        repository.git("update-index", "--add", "--cacheinfo", "160000," + first + ",module");
        repository.git("commit", "--quiet", "--message", "Add a submodule");

        Fetch.Content content = content(Optional.empty());

        assertThat(texts(content)).containsExactly("odd\nname.yaml=odd");
        assertThat(content.issues())
                .extracting(Issue::file, Issue::code)
                .containsExactly(
                        tuple("link.yaml", "not_regular_file"),
                        tuple("module", "not_regular_file"));
    }

    @Test
    void aDamagedCloneIsMadeAnew() throws Exception {
        repository.commit("a.yaml", "one");
        content(Optional.empty());
        try (Stream<Path> files = Files.walk(folder.resolve("clone"))) {
            for (Path pack : files.filter(file -> file.toString().endsWith(".pack")).toList()) {
                assertThat(pack.toFile().setWritable(true)).isTrue();
                Files.writeString(pack, "no pack any more");
            }
        }
        repository.commit("b.yaml", "two");

        assertThat(texts(content(Optional.empty()))).containsExactly("a.yaml=one", "b.yaml=two");
    }

    @Test
    void moreBytesThanAllowedAreNotTaken() throws Exception {
        repository.commit("a.yaml", "one");
        byte[] noise = new byte[3 << 20];
        new Random(1).nextBytes(noise);
        Files.write(folder.resolve("served/fleet/noise.bin"), noise);
        repository.commit("Add noise");

        assertFails("sent more than 1048576 bytes for one commit; see gitops.maxRepoBytes");
        assertThat(left()).isEmpty();

        repository.git("reset", "--quiet", "--hard", "HEAD~1");
        assertThat(texts(content(Optional.empty()))).containsExactly("a.yaml=one");
    }

    @Test
    void theSizeLimitSaysThatFilesOutsideThePathCount() throws Exception {
        repository.commit("otel/a.yaml", "one");
        byte[] noise = new byte[3 << 20];
        new Random(1).nextBytes(noise);
        Files.write(folder.resolve("served/fleet/noise.bin"), noise);
        repository.commit("Add noise");
        source.close();

        source = source("main", "otel", 1 << 20);

        assertFails("gitops.maxRepoBytes, which counts files outside gitops.path too");
    }

    /** It takes a few kilobytes on the way, and would take its whole size in memory. */
    @Test
    void aLargeFileThatIsSmallOnTheWayIsRefused() throws Exception {
        String good = repository.commit("a.yaml", "one");
        Files.write(folder.resolve("served/fleet/zeros.bin"), new byte[9 << 20]);
        repository.commit("Add zeros");

        assertFails("unpacking the commit needs more than the 16 MiB of memory");
        assertThat(left()).isEmpty();

        repository.git("reset", "--quiet", "--hard", good);
        assertThat(texts(content(Optional.empty()))).containsExactly("a.yaml=one");
    }

    @Test
    void theCloneBeginsAnewWhenTooMuchHasGathered() throws Exception {
        Random random = new Random(1);
        for (int i = 0; i < 3; i++) {
            byte[] noise = new byte[600 << 10];
            random.nextBytes(noise);
            Files.write(folder.resolve("served/fleet/noise.bin"), noise);
            repository.commit("a.yaml", "version " + i);
            content(Optional.empty());
            // A million bytes may come with each fetch.
            assertThat(packs()).hasSize(i == 1 ? 2 : 1);
        }
    }

    private List<Path> packs() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("clone"))) {
            return files.filter(file -> file.toString().endsWith(".pack")).toList();
        }
    }

    @Test
    void theCloneOfAKilledProcessIsDeletedAndThatOfALivingOneIsNot() throws Exception {
        repository.commit("a.yaml", "one");
        Path dead = Files.createDirectories(folder.resolve("clone/myriarch-git-dead"));
        Files.createFile(dead.resolve("lock"));
        Files.writeString(dead.resolve("pack"), "left behind");
        Path begun = Files.createDirectories(folder.resolve("clone/myriarch-git-begun"));
        try (GitSource other = source) {
            content(Optional.empty());
            List<Path> first = left();
            assertThat(first).hasSize(2).contains(begun).doesNotContain(dead);

            source = source("main", "", 1 << 20);
            content(Optional.empty());
            assertThat(left()).hasSize(3).containsAll(first);
            assertThat(other.fetch(Optional.empty())).isInstanceOf(Fetch.Content.class);
        }
        Files.delete(begun);
    }

    @Test
    void everybodyWhoWroteSomethingIsNamed() {
        String first = repository.commit("a.yaml", "one");
        assertThat(authors(Optional.empty())).isEqualTo("test@example.org");

        repository.git("checkout", "--quiet", "-b", "feature");
        commitBy("ada@example.org");
        commitBy("bob@example.org");
        repository.git("checkout", "--quiet", "main");
        repository.git("merge", "--quiet", "--no-ff", "--message", "Merge", "feature");
        assertThat(authors(Optional.of(first)))
                .isEqualTo("ada@example.org\nbob@example.org\ntest@example.org");

        String merge = repository.git("rev-parse", "HEAD");
        commitBy("eve@example.org");
        assertThat(authors(Optional.of(merge))).isEqualTo("eve@example.org");
        assertThat(authors(Optional.of(first)))
                .isEqualTo("ada@example.org\nbob@example.org\neve@example.org\ntest@example.org");
    }

    @Test
    void whoWroteRewrittenOrTooMuchHistoryIsNotGuessed() {
        String first = repository.commit("a.yaml", "one");
        for (int i = 0; i <= GitAuthors.MOST_COMMITS; i++) {
            commitBy("ada@example.org");
        }
        assertThat(authors(Optional.of(first))).isEmpty();
        assertThat(authors(Optional.of("0".repeat(40)))).isEmpty();
    }

    @Test
    void whoTookCommitsAwayIsNotGuessed() {
        String first = repository.commit("a.yaml", "one");
        commitBy("ada@example.org");
        String back = repository.git("rev-parse", "HEAD");
        assertThat(authors(Optional.of(first))).isEqualTo("ada@example.org");
        commitBy("bob@example.org");
        commitBy("bob@example.org");
        String newest = repository.git("rev-parse", "HEAD");
        assertThat(authors(Optional.of(back))).isEqualTo("bob@example.org");

        repository.git("reset", "--quiet", "--hard", back);
        assertThat(authors(Optional.of(newest))).isEmpty();
        repository.git("reset", "--quiet", "--hard", first);
        assertThat(authors(Optional.of(newest))).isEmpty();

        commitBy("eve@example.org");
        assertThat(authors(Optional.of(newest))).isEmpty();
    }

    /** What a forge makes of a merge request when it is told to leave one commit of it. */
    @Test
    void whoWroteACommitTogetherWithOthersIsNamed() {
        String first = repository.commit("a.yaml", "one");
        repository.git(
                "commit",
                "--quiet",
                "--allow-empty",
                "-m",
                "Raise the limit (#7)\n\n* one\n\nCo-authored-by: Eve <eve@example.org>\n"
                        + "Co-Authored-By: somebody");
        assertThat(authors(Optional.of(first))).isEqualTo("eve@example.org\ntest@example.org");

        String squashed = repository.git("rev-parse", "HEAD");
        commitBy("ada@example.org");
        commitBy("bob@example.org");
        assertThat(authors(Optional.of(first)))
                .isEqualTo("ada@example.org\nbob@example.org\neve@example.org\ntest@example.org");
        assertThat(authors(Optional.of(squashed))).isEqualTo("ada@example.org\nbob@example.org");
    }

    @Test
    void onlyCommitsThatChangeThePathGiveTitleAndAuthors() {
        String first = startMonorepo();
        String change = commitBy("ada", "otel/a.yaml");
        String other = commitBy("bob", "otel-apps/x");

        Commit commit = content(Optional.of(first)).commit();

        assertThat(commit.sha()).isEqualTo(other);
        assertThat(commit.subject()).isEqualTo("Change otel/a.yaml");
        assertThat(commit.authorEmails()).isEqualTo("ada@example.org");
        assertThat(commit.range())
                .contains(new CommitRange(first, List.of(change, other), Optional.of(change)));
    }

    @Test
    void commitsOfARevisionAreThoseThatChangeThePathAlsoInANewClone() {
        String known = startMonorepo();
        String first = commitBy("ada", "otel/a.yaml");
        commitBy("bob", "apps/x");
        String second = commitBy("eve", "otel/b.yaml");
        String newest = commitBy("bob", "apps/y");
        content(Optional.empty());

        assertThat(source.commits(Optional.of(known), newest).orElseThrow())
                .extracting(Commit::sha)
                .containsExactly(first, second);
        assertThat(source.commits(Optional.of("0".repeat(40)), newest)).isEmpty();
        assertThat(texts((Fetch.Content) source.read(first)))
                .noneMatch(text -> text.startsWith("b.yaml"));
    }

    @Test
    void oneCommitElsewhereIsNoChangeWithAnEmptyOrAUsedClone() {
        String known = startMonorepo();
        for (String file : List.of("apps/x", "apps/y")) {
            String next = commitBy("bob", file);
            assertThat(content(Optional.of(known)).commit().range())
                    .contains(new CommitRange(known, List.of(next), Optional.empty()));
            known = next;
        }
    }

    @Test
    void aMergeCountsOnlyIfItChangesThePathHoweverLongItsBranchIs() {
        String first = startMonorepo();
        repository.git("checkout", "--quiet", "-b", "shop");
        for (int i = 0; i <= GitAuthors.MOST_COMMITS; i++) {
            commitBy("bob@example.org");
        }
        repository.git("checkout", "--quiet", "-b", "feature", "main");
        commitBy("ada", "otel/a.yaml");
        commitBy("eve", "apps/x");
        repository.git("checkout", "--quiet", "main");
        repository.git("merge", "--quiet", "--no-ff", "--message", "Merge feature", "feature");
        repository.git("merge", "--quiet", "--no-ff", "--message", "Merge shop", "shop");

        Commit commit = content(Optional.of(first)).commit();

        assertThat(commit.subject()).isEqualTo("Merge feature");
        assertThat(commit.authorEmails()).isEqualTo("ada@example.org\ntest@example.org");
    }

    @Test
    void aMergeThatDiscardsAChangeCounts() {
        String first = startMonorepo();
        String known = commitBy("ada", "otel/a.yaml");
        repository.git("reset", "--quiet", "--hard", first);
        repository.git(
                "merge", "--quiet", "--no-ff", "--strategy=ours", "--message", "Undo", known);

        assertThat(authors(Optional.of(known))).isEqualTo("test@example.org");
    }

    private String startMonorepo() {
        source.close();
        source = source("main", "otel", 1 << 20);
        return repository.commit("otel/a.yaml", "one");
    }

    private String commitBy(String name, String file) {
        repository.commit(file, name);
        repository.git(
                "commit",
                "--quiet",
                "--amend",
                "--no-edit",
                "--author",
                "A <" + name + "@example.org>");
        return repository.git("rev-parse", "HEAD");
    }

    private void commitBy(String email) {
        repository.git(
                "commit", "--quiet", "--allow-empty", "--author", "A <" + email + ">", "-m", "x");
    }

    private String authors(Optional<String> known) {
        return content(known).commit().authorEmails();
    }

    /** Settings of the user could lead anywhere, and name programs to run. */
    @Test
    void noConfigurationOfTheMachineIsRead() throws Exception {
        SystemReader reader = SystemReader.getInstance();
        assertThat(reader.openUserConfig(null, FS.DETECTED).getFile()).isNull();
        assertThat(reader.openSystemConfig(null, FS.DETECTED).getFile()).isNull();
        assertThat(reader.openJGitConfig(null, FS.DETECTED).getFile()).isNull();
        assertThat(reader.getenv("PATH")).isNull();
    }
}
