package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.AuthorAliases;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutAuthors;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import java.util.List;
import java.util.Optional;

/**
 * Enforces separation of duties: if the policy requires it, the approver must not be the change's
 * author. An approver who cannot be distinguished from the author is rejected.
 */
public final class SeparateApproverRule {

    /** How references of people begin. */
    private static final String USER = "user:";

    private SeparateApproverRule() {}

    public static boolean isPerson(String principal) {
        return principal.startsWith(USER);
    }

    /** Why the person may not approve; empty when they may. */
    static Optional<String> refusal(RolloutView view, Person person) {
        Rollout.Request request = view.rollout().request();
        if (!view.policy().gates().differentPerson()) {
            return Optional.empty();
        }
        if (request.origin() == RolloutOrigin.UI) {
            RolloutPurpose purpose = view.rollout().purpose();
            return purpose == RolloutPurpose.CHANGE
                    ? refusal(request.createdBy(), person.reference())
                    : refusal(purpose, request.createdBy(), person.reference());
        }
        RolloutAuthors authors = view.rollout().notes().authors();
        if (authors.hotfixBy().contains(person.reference())) {
            return Optional.of("you promoted the hotfix, so the policy requires another person");
        }
        if (!authors.hotfixBy().stream().allMatch(SeparateApproverRule::isPerson)) {
            return Optional.of(
                    "the policy requires another person, but a hotfix was promoted with a token: revert it, or promote a revision that contains it");
        }
        Optional<String> unpinnedBy =
                authors.unpinnedBy().filter(by -> by.equals(person.reference()) || !isPerson(by));
        if (unpinnedBy.isPresent()) {
            return Optional.of(
                    isPerson(unpinnedBy.get())
                            ? "you unpinned the fleet, so the policy requires another person"
                            : "the policy requires another person, but the fleet was unpinned with a token: repeat the undo, then sign in and unpin it");
        }
        if (!authors.areAllKnown()) {
            return Optional.of(
                    "the policy requires someone other than the author, but the author is unknown: the commit,"
                            + " or one synced with it, has no email address; abort the rollout and commit again");
        }
        if (person.email().isEmpty()) {
            return Optional.of(
                    "the policy requires someone other than the author, and you are signed in without a verified"
                            + " email address");
        }
        return refusal(view.surroundings().authors(), authors.emails(), person.email().get());
    }

    private static Optional<String> refusal(
            AuthorAliases aliases, List<String> authors, String approver) {
        Optional<String> identity = aliases.identity(approver);
        if (identity.isEmpty()) {
            return Optional.of(
                    "the policy requires someone other than the author, and you are signed in with a no-reply"
                            + " address: an administrator can add it to rollouts.authorAliases");
        }
        if (authors.stream().map(aliases::identity).anyMatch(identity::equals)) {
            return Optional.of(
                    "you wrote the commit, or one synced with it or left from an unfinished rollout, so the policy"
                            + " requires another person");
        }
        // Only the domain: operators who are limited to fleets do not see authors.
        return authors.stream()
                .filter(author -> aliases.identity(author).isEmpty())
                .findFirst()
                .map(author ->
                        ("the policy requires someone other than the author, but the author is unknown: a commit"
                                        + " since the fleet's last completed rollout has a no-reply address at %s; an administrator can add it to"
                                        + " rollouts.authorAliases, or you can abort the rollout and commit again")
                                .formatted(author.substring(author.lastIndexOf('@') + 1)));
    }

    /** The same rules as for a version. */
    private static Optional<String> refusal(
            RolloutPurpose purpose, String startedBy, String approver) {
        String rule = "the policy requires another person to approve the " + purpose.text();
        if (startedBy.equals(approver)) {
            return Optional.of(rule + ", because you started it");
        }
        if (!approver.startsWith(USER)) {
            return Optional.of(rule + ", and a token does not identify a person: sign in");
        }
        return startedBy.startsWith(USER)
                ? Optional.empty()
                : Optional.of(
                        rule + ", but it was started with a token: sign in and start it again");
    }

    /** Of a version that somebody chose. A token may be of the very person on the other side. */
    private static Optional<String> refusal(String chosenBy, String approver) {
        if (chosenBy.equals(approver)) {
            return Optional.of("you chose the version, so the policy requires another person");
        }
        if (!approver.startsWith(USER)) {
            return Optional.of(
                    "the policy requires another person to approve the version, and a token does not identify a"
                            + " person: sign in");
        }
        return chosenBy.startsWith(USER)
                ? Optional.empty()
                : Optional.of(
                        "the policy requires another person to approve the version, but it was chosen with a token:"
                                + " sign in and choose it again");
    }
}
