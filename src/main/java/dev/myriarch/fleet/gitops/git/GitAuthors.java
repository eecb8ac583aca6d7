package dev.myriarch.fleet.gitops.git;

import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.FooterKey;
import org.eclipse.jgit.revwalk.FooterLine;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;

/**
 * Finds the authors of all commits that arrived with the newest commit. The author of a merge often
 * did not write the change.
 */
final class GitAuthors {
    /** Of so many commits together the authors are looked for. */
    static final int MOST_COMMITS = 50;

    private static final FooterKey CO_AUTHOR = new FooterKey("Co-authored-by");

    private GitAuthors() {}

    /**
     * The e-mail addresses of those who wrote a commit, each in a line; empty when its author has
     * none. Forges make one commit of a merge request that several wrote, and name the others at
     * the end of its message.
     */
    static String of(RevCommit commit) {
        return String.join("\n", emails(commit));
    }

    private static Set<String> emails(RevCommit commit) {
        PersonIdent author = commit.getAuthorIdent();
        if (author == null || author.getEmailAddress().isBlank()) {
            return Set.of();
        }
        Set<String> emails = new TreeSet<>(Set.of(author.getEmailAddress()));
        commit.getFooterLines().stream()
                .filter(line -> line.matches(CO_AUTHOR))
                .map(FooterLine::getEmailAddress)
                .filter(Objects::nonNull)
                .forEach(emails::add);
        return emails.size() > MOST_COMMITS ? Set.of() : emails;
    }

    /** Whether more came than the newest commit; without its history that shows in its parents. */
    static boolean areSeveral(Repository repository, ObjectId newest, ObjectId known)
            throws IOException {
        ObjectId[] parents = parents(repository, newest);
        return !newest.equals(known) && (parents.length != 1 || !parents[0].equals(known));
    }

    private static ObjectId[] parents(Repository repository, ObjectId commit) throws IOException {
        byte[] content = repository.open(commit, Constants.OBJ_COMMIT).getCachedBytes();
        return Arrays.stream(RevCommit.parse(content).getParents())
                .map(ObjectId::copy)
                .toArray(ObjectId[]::new);
    }

    /**
     * E-mail addresses, each in a line. Empty when a commit has none, or when the history that is
     * there does not reach back to the known commit: nobody is named who takes commits away.
     */
    static String since(Repository repository, ObjectId newest, ObjectId known) throws IOException {
        Set<String> emails = new TreeSet<>();
        try (ObjectReader reader = repository.newObjectReader();
                RevWalk walk = new RevWalk(reader)) {
            Set<ObjectId> cut = reader.getShallowCommits();
            if (!reader.has(known)
                    || !walk.isMergedInto(walk.parseCommit(known), walk.parseCommit(newest))) {
                return "";
            }
            walk.reset();
            walk.markStart(walk.parseCommit(newest));
            walk.markUninteresting(walk.parseCommit(known));
            for (RevCommit commit : walk) {
                Set<String> more = emails(commit);
                if (more.isEmpty() || cut.contains(commit) || emails.size() >= MOST_COMMITS) {
                    return "";
                }
                emails.addAll(more);
            }
        }
        return String.join("\n", emails);
    }
}
