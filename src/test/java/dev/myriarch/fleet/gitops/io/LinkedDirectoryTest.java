package dev.myriarch.fleet.gitops.io;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch;
import dev.myriarch.testing.GitRepository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Directories as git-sync and the kubelet publish them. */
final class LinkedDirectoryTest {
    @TempDir private Path folder;

    /** One runs each time a fetch has resolved the directory and is about to list it. */
    private final Deque<Change> duringFetch = new ArrayDeque<>();

    private interface Change {
        void run() throws IOException;
    }

    @Test
    void followsTheLinkThatGitSyncReplaces() throws IOException {
        GitRepository git = GitRepository.in(folder.resolve("root"), LinkedDirectoryTest.class);
        Path first = publish(git, git.commit("otel/a.yaml", "one"));
        DirectorySource whole = source("current");
        DirectorySource part = source("current/otel");
        assertThat(texts(whole)).containsExactly("otel/a.yaml=one");
        String revision = content(part).revision();
        assertThat(revision).isEqualTo(content(source("root/otel")).revision());

        publish(git, git.commit("apps/shop.txt", "other team"));
        git.git("worktree", "remove", first.toString());
        assertThat(part.fetch(Optional.of(revision))).isEqualTo(new Fetch.Unchanged(revision));

        publish(git, git.commit("otel/a.yaml", "two"));
        assertThat(texts(whole)).containsExactly("otel/a.yaml=two");
        assertThat(texts(part)).containsExactly("a.yaml=two");
    }

    @Test
    void neverReturnsAPartOfACheckoutThatGitSyncIsDeleting() throws IOException {
        GitRepository git = GitRepository.in(folder.resolve("root"), LinkedDirectoryTest.class);
        git.commit("a.yaml", "one");
        Path first = publish(git, git.commit("b.yaml", "one"));
        String next = git.commit("a.yaml", "two");
        duringFetch.add(() -> {
            publish(git, next);
            Files.delete(first.resolve("b.yaml"));
        });

        assertThat(texts(source("current"))).containsExactly("a.yaml=two", "b.yaml=one");
    }

    @Test
    void failsWhenTheLinkIsReplacedDuringEveryAttempt() throws IOException {
        for (int i = 0; i < 4; i++) {
            Path release = folder.resolve("release-" + i);
            write("release-" + i + "/a.yaml", "a");
            duringFetch.add(() -> replaceLink("current", release));
        }
        duringFetch.remove().run();

        assertThat(source("current").fetch(Optional.empty()).toString())
                .contains("the directory changed while it was being read");
    }

    @Test
    void readsAConfigMapWithTheRevisionOfThePlainFiles() throws IOException {
        mount("volume", "..2026_01", "a.yaml", "fleets/b.yaml");
        write("plain/a.yaml", "..2026_01");
        write("plain/fleets/b.yaml", "..2026_01");

        assertThat(content(source("volume")).revision())
                .isEqualTo(content(source("plain")).revision());
        assertThat(texts(source("volume/fleets"))).containsExactly("b.yaml=..2026_01");
        assertThat(texts(source("volume/..data")))
                .containsExactly("a.yaml=..2026_01", "fleets/b.yaml=..2026_01");
    }

    @Test
    void readsAnUpdatedConfigMapWholeBeforeTheKubeletHasUpdatedItsLinks() throws IOException {
        mount("volume", "..2026_01", "a.yaml", "removed.yaml");
        DirectorySource source = source("volume");
        assertThat(texts(source)).containsExactly("a.yaml=..2026_01", "removed.yaml=..2026_01");

        write("volume/..2026_02/a.yaml", "new");
        write("volume/..2026_02/added.yaml", "new");
        replaceLink("volume/..data", Path.of("..2026_02"));

        assertThat(texts(source)).containsExactly("a.yaml=new", "added.yaml=new");
    }

    @Test
    void readsSeveralConfigMapsBesideAndInsideEachOther() throws IOException {
        mount("all/fleets", "..1", "a.yaml", "inner/hidden.yaml");
        Files.delete(folder.resolve("all/fleets/inner"));
        mount("all/fleets/inner", "..2", "b.yaml");
        mount("all/policies", "..3", "c.yaml");
        write("all/d.yaml", "plain");

        assertThat(texts(source("all")))
                .containsExactly(
                        "d.yaml=plain",
                        "fleets/a.yaml=..1",
                        "fleets/inner/b.yaml=..2",
                        "policies/c.yaml=..3");
    }

    @Test
    void followsNoDataLinkThatLeavesTheDirectory() throws IOException {
        Path outside = folder.resolve("outside");
        write("outside/a.yaml", "secret");
        Files.createDirectories(folder.resolve("volume"));
        replaceLink("volume/a.yaml", Path.of("..data/a.yaml"));
        replaceLink("volume/..hop", outside);

        for (Path target : List.of(outside, Path.of("../outside"), Path.of("..hop"))) {
            replaceLink("volume/..data", target);
            Fetch.Content content = content(source("volume"));
            assertThat(content.files()).isEmpty();
            assertThat(content.issues())
                    .extracting(Issue::code)
                    .containsExactly("not_regular_file");
        }
    }

    /** As git-sync does: a worktree for each commit, and a relative link that is renamed. */
    private Path publish(GitRepository git, String commit) throws IOException {
        Path worktree = folder.resolve(".worktrees").resolve(commit);
        git.git("worktree", "add", "--quiet", "--detach", worktree.toString(), commit);
        replaceLink("current", folder.relativize(worktree));
        return worktree;
    }

    /** As the kubelet does. Each file holds the name of the data directory. */
    private void mount(String volume, String data, String... files) throws IOException {
        for (String file : files) {
            write(volume + "/" + data + "/" + file, data);
            Path entry = Path.of(file).getName(0);
            replaceLink(volume + "/" + entry, Path.of("..data").resolve(entry));
        }
        replaceLink(volume + "/..data", Path.of(data));
    }

    private void replaceLink(String link, Path target) throws IOException {
        Files.move(
                Files.createSymbolicLink(folder.resolve("tmp-link"), target),
                folder.resolve(link),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private Path write(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private DirectorySource source(String path) {
        return new DirectorySource(folder.resolve(path), RepositoryLimits.DEFAULT, this::now);
    }

    /** Late enough for every file to count as settled. */
    private Instant now() {
        try {
            if (!duringFetch.isEmpty()) {
                duringFetch.remove().run();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Instant.now().plusSeconds(60);
    }

    private static Fetch.Content content(DirectorySource source) {
        Fetch fetch = source.fetch(Optional.empty());
        assertThat(fetch).isInstanceOf(Fetch.Content.class);
        return (Fetch.Content) fetch;
    }

    private static List<String> texts(DirectorySource source) {
        Fetch.Content content = content(source);
        assertThat(content.issues()).isEmpty();
        return content.files().stream()
                .map(file -> file.path() + "=" + new String(file.content(), StandardCharsets.UTF_8))
                .toList();
    }
}
