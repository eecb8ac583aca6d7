package dev.myriarch.fleet.gitops.git;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.revwalk.FooterKey;
import org.eclipse.jgit.revwalk.FooterLine;
import org.eclipse.jgit.revwalk.RevCommit;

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

    /** The same for several commits; empty when one of them has no address. */
    static String of(List<RevCommit> commits) {
        Set<String> emails = new TreeSet<>();
        for (RevCommit commit : commits) {
            Set<String> more = emails(commit);
            if (more.isEmpty() || emails.size() >= MOST_COMMITS) {
                return "";
            }
            emails.addAll(more);
        }
        return String.join("\n", emails);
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
}
