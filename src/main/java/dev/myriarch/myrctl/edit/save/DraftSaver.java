package dev.myriarch.myrctl.edit.save;

import dev.myriarch.delivery.edit.draft.EditRejectedException;
import dev.myriarch.delivery.edit.draft.PageObject;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.repo.RepositoryFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes a plan and commits it. If any part fails, the files are put back, so the draft still
 * applies. Immutable.
 */
public final class DraftSaver {
    private static final int MAX_MESSAGE = 10_000;

    private final CliContext cli;
    private final WorkingTree tree;
    private final UserGit git;

    public DraftSaver(CliContext cli, Path root) {
        this.cli = cli;
        this.tree = new WorkingTree(cli.resolve(root));
        this.git = new UserGit(tree.root(), cli.environment());
    }

    /**
     * @throws EditRejectedException if nothing was saved
     */
    public Value save(SavePlan plan, Value body) {
        JsonObject request = JsonObject.ofRequest(body);
        Optional<String> branch = request.optionalText("branch").map(String::strip);
        String message = request.optionalText("message").orElse(plan.commit().message());
        if (!request.text("id").equals(plan.id())
                || !RepositoryFiles.read(cli, tree.root()).revision().equals(plan.revision())) {
            throw new EditRejectedException(
                    "the files have changed since this diff was made; review it again");
        }
        if (plan.files().isEmpty()) {
            throw new EditRejectedException("there is nothing to save");
        }
        if (!plan.unconfirmed().isEmpty()) {
            throw new EditRejectedException(
                    plan.unconfirmed().getFirst()
                            + "; correct the change, or confirm that it is intended");
        }
        branch.ifPresent(name -> requireCommittable(plan.commit(), name, message));
        List<String> paths = plan.files().stream().map(PlannedFile::path).toList();
        write(plan.files(), () -> branch.ifPresent(name -> git.commit(name, message, paths)));

        String push = branch.map(git::pushCommand).orElse("");
        paths.forEach(path ->
                cli.out()
                        .println(
                                "saved " + OutputText.plain(cli.shown(tree.root().resolve(path)))));
        cli.out()
                .println(
                        OutputText.plain(
                                branch.map(name ->
                                                "committed to the new branch %s; next: %s"
                                                        .formatted(name, push))
                                        .orElse("next: review the change and commit it")));
        cli.out().println("\nDescription for the pull request:\n\n" + plan.commit().description());
        cli.out().flush();
        return new PageObject()
                .with("files", paths)
                .with("branch", branch.orElse(""))
                .with("commit", branch.map(_ -> git.head()).orElse(""))
                .with("pushCommand", push)
                .with("description", plan.commit().description())
                .toValue();
    }

    private void requireCommittable(SavePlan.CommitProposal commit, String branch, String message) {
        if (commit.obstacle().isPresent()) {
            throw new EditRejectedException(commit.obstacle().get());
        }
        if (message.isBlank()
                || (branch + message).length() > MAX_MESSAGE
                || (branch + message).contains("\0")) {
            throw new EditRejectedException(
                    "a commit needs a branch name and a message, as text of at most %d characters"
                            .formatted(MAX_MESSAGE));
        }
        if (!commit.parent().equals(Optional.of(git.head()))) {
            throw new EditRejectedException(
                    "another commit is checked out since this diff was made; review it again");
        }
    }

    private void write(List<PlannedFile> files, Runnable commit) {
        List<PlannedFile> written = new ArrayList<>();
        try {
            for (PlannedFile file : files) {
                tree.write(file.path(), file.disk(), file.content());
                written.add(file);
            }
            commit.run();
        } catch (EditRejectedException failure) {
            List<String> left = new ArrayList<>();
            for (PlannedFile file : written) {
                try {
                    tree.write(file.path(), file.content(), file.disk());
                } catch (EditRejectedException e) {
                    left.add(e.getMessage());
                }
            }
            throw new EditRejectedException(
                    failure.getMessage()
                            + (left.isEmpty()
                                    ? "\nNothing was saved."
                                    : "\nNot put back: " + String.join("; ", left)));
        }
    }
}
