package dev.myriarch.fleet.gitops.model;

import dev.myriarch.lib.base.Ellipsis;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * A revision of the repository as people know it. That of a folder has neither author nor message.
 * In a monorepo, author and message are those of {@link CommitRange#lastChange}.
 *
 * @param sha of a folder a hash of its files
 * @param author name, without address
 * @param authorEmails of everybody who wrote it, or one of the commits that came with it, each in a
 *     line; empty when one of them does not say
 * @param message at most {@link #LONGEST_MESSAGE} characters
 * @param time when it was committed; of a folder when it was first read
 * @param range only from a Git source that could follow the history back to the revision before
 */
public record Commit(
        String sha,
        String author,
        String authorEmails,
        String message,
        Instant time,
        Optional<CommitRange> range) {
    /** Longer messages are cut: the rest is in the repository. */
    public static final int LONGEST_MESSAGE = 1000;

    public Commit {
        Objects.requireNonNull(sha, "sha");
        Objects.requireNonNull(author, "author");
        Objects.requireNonNull(authorEmails, "authorEmails");
        Objects.requireNonNull(time, "time");
        message = Ellipsis.prefix(message, LONGEST_MESSAGE);
    }

    /** The first line of the message. */
    public String subject() {
        return message.lines().findFirst().orElse("");
    }

    /** This commit without its author and message. */
    public Commit withoutWords() {
        return new Commit(sha, "", "", "", time);
    }

    /** Of an author without an address. */
    public Commit(String sha, String author, String message, Instant time) {
        this(sha, author, "", message, time);
    }

    /** Without a range. */
    public Commit(String sha, String author, String authorEmails, String message, Instant time) {
        this(sha, author, authorEmails, message, time, Optional.empty());
    }

    /** The same with all who wrote what came with it. */
    public Commit by(String emails) {
        return new Commit(sha, author, emails, message, time, range);
    }

    /** A revision of a folder. */
    public static Commit ofFolder(String hash, Instant read) {
        return new Commit(hash, "", "", read);
    }
}
