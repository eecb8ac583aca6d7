package dev.myriarch.myrctl.edit.save;

import dev.myriarch.delivery.edit.draft.EditRejectedException;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.gitops.io.GitException;
import dev.myriarch.fleet.gitops.io.GitProcess;
import dev.myriarch.fleet.gitops.io.GitRevisions;
import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch.Content;
import dev.myriarch.lib.base.output.ShellWords;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The user's own Git, with their identity, signing and hooks. It never contacts a remote. Paths are
 * relative to the GitOps directory. Methods throw {@link EditRejectedException}. Immutable.
 */
final class UserGit {
    private static final int MAX_OUTPUT = 8 << 20;

    private final GitProcess git;
    private final GitRevisions revisions;

    UserGit(Path root, Map<String, String> environment) {
        Map<String, String> own = new HashMap<>(environment);
        // They would name another repository than the one around the directory.
        own.keySet().removeAll(Set.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"));
        own.put("GIT_TERMINAL_PROMPT", "0");
        this.git = new GitProcess("git", root, own);
        this.revisions = new GitRevisions("git", root, RepositoryLimits.DEFAULT);
    }

    String head() {
        run("rev-parse", "--git-dir");
        return ask("rev-parse", "--verify", "--quiet", "HEAD")
                .orElseThrow(() ->
                        new EditRejectedException(
                                "the Git repository has no commit yet; commit its files first"));
    }

    Content read(String commit) {
        try {
            return revisions.read(commit);
        } catch (GitException e) {
            throw new EditRejectedException(e.getMessage() + "; commit the directory first");
        }
    }

    /** The files that are edited, staged, deleted or untracked. */
    Set<String> uncommitted() {
        Set<String> paths = new TreeSet<>(untracked());
        paths.addAll(
                paths("diff", "--name-only", "--relative", "--no-renames", "-z", "HEAD", "--"));
        paths.addAll(paths("diff", "--name-only", "--relative", "--no-renames", "-z", "--cached"));
        return paths;
    }

    private List<String> untracked() {
        return paths("ls-files", "--others", "--exclude-standard", "-z");
    }

    boolean hasBranch(String name) {
        return ask("rev-parse", "--verify", "--quiet", "refs/heads/" + name).isPresent();
    }

    /**
     * Commits only these files, on a new branch that stays checked out. Other staged changes stay
     * staged. After a failure, branches and index are as before.
     */
    void commit(String branch, String message, List<String> paths) {
        if (branch.startsWith("-") || ask("check-ref-format", "refs/heads/" + branch).isEmpty()) {
            throw new EditRejectedException(
                    Quote.of(branch)
                            + " is not a valid branch name; use one such as drop-health-checks");
        }
        if (hasBranch(branch)) {
            throw new EditRejectedException(
                    "the branch %s exists; choose another name".formatted(branch));
        }
        String start = head();
        Optional<String> previous = ask("symbolic-ref", "--quiet", "HEAD");
        List<String> added = paths(withPaths(paths, "ls-files", "--others", "-z"));
        try {
            run("switch", "--quiet", "--no-track", "--create", branch);
            if (!added.isEmpty()) {
                run(withPaths(added, "add", "--intent-to-add"));
            }
            run(withPaths(paths, "commit", "--quiet", "--only", "--message", message));
        } catch (EditRejectedException e) {
            if (!head().equals(start)) {
                // The commit exists: only a hook after it has exceeded the time limit.
                return;
            }
            if (hasBranch(branch)) {
                previous.ifPresentOrElse(
                        ref -> run("symbolic-ref", "HEAD", ref),
                        () -> run("update-ref", "--no-deref", "HEAD", start));
                run("update-ref", "-d", "refs/heads/" + branch, start);
                if (!added.isEmpty()) {
                    run(withPaths(added, "rm", "--quiet", "--cached", "--ignore-unmatch"));
                }
            }
            throw e;
        }
    }

    String pushCommand(String branch) {
        List<String> remotes = ask("remote").orElse("").lines().toList();
        String remote =
                ask("config", "remote.pushDefault")
                        .orElse(
                                remotes.isEmpty() || remotes.contains("origin")
                                        ? "origin"
                                        : remotes.getFirst());
        return "git push -u %s %s".formatted(ShellWords.quote(remote), ShellWords.quote(branch));
    }

    private static String[] withPaths(List<String> paths, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--");
        paths.forEach(each -> all.add(":(literal)" + each));
        return all.toArray(String[]::new);
    }

    private List<String> paths(String... arguments) {
        return Stream.of(run(arguments).split("\0", -1)).filter(each -> !each.isEmpty()).toList();
    }

    private Optional<String> ask(String... arguments) {
        return Optional.of(call(arguments))
                .filter(each -> each.exitCode() == 0)
                .map(GitProcess.Result::text);
    }

    private String run(String... arguments) {
        GitProcess.Result result = call(arguments);
        if (result.exitCode() != 0) {
            throw new EditRejectedException(
                    "git %s failed: %s"
                            .formatted(
                                    arguments[0],
                                    result.error().isBlank()
                                            ? "exit code " + result.exitCode()
                                            : result.error().strip()));
        }
        return new String(result.output(), StandardCharsets.UTF_8);
    }

    private GitProcess.Result call(String... arguments) {
        try {
            return git.run(MAX_OUTPUT, arguments);
        } catch (GitException e) {
            throw new EditRejectedException(String.valueOf(e.getMessage()));
        }
    }
}
