package dev.myriarch.myrctl.edit.save;

import dev.myriarch.delivery.edit.draft.PageObject;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** What a save writes, exactly as the user sees it before agreeing. Immutable. */
public final class SavePlan {
    private final String revision;
    private final List<PlannedFile> files;
    private final CommitProposal commit;
    private final List<String> unconfirmed;
    private final Value view;
    private final String id;

    /**
     * @param parent empty without a Git repository
     * @param obstacle why the files cannot be committed
     * @param description for the pull request
     */
    record CommitProposal(
            Optional<String> parent,
            Optional<String> obstacle,
            String branch,
            String message,
            String description) {}

    /**
     * @param revision of the files on disk
     * @param unconfirmed the total losses that keep it from being saved
     */
    SavePlan(
            String revision,
            List<PlannedFile> files,
            CommitProposal commit,
            List<String> unconfirmed,
            PageObject view) {
        this.unconfirmed = List.copyOf(unconfirmed);
        this.revision = revision;
        this.files = List.copyOf(files);
        this.commit = commit;
        view.with("files", files.stream().map(PlannedFile::view))
                .with("commitUnavailable", commit.obstacle.orElse(""))
                .with("branch", commit.branch)
                .with("message", commit.message);
        this.id =
                Sha256.hex(
                        (revision + Json.write(view.toValue())).getBytes(StandardCharsets.UTF_8));
        this.view = view.with("id", id).toValue();
    }

    public String id() {
        return id;
    }

    public Value toValue() {
        return view;
    }

    List<String> unconfirmed() {
        return unconfirmed;
    }

    String revision() {
        return revision;
    }

    List<PlannedFile> files() {
        return files;
    }

    CommitProposal commit() {
        return commit;
    }
}
