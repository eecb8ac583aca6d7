package dev.myriarch.delivery.recovery.plan;

import dev.myriarch.delivery.rollout.MaskingConsent;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.check.CheckFinding.Acceptance;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.masking.MaskingChange;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.names.ShortRevision;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an action changes in one fleet.
 *
 * @param label the name of the target revision in the fleet's status
 * @param masking losses first
 * @param lostMasks the processors whose masking agents lose, or that is altered
 * @param lostRequired the processors that a boundary requires, and that agents may lose
 * @param delays as in {@link ActionDelays}
 * @param warnings one sentence each
 */
public record ActionPlan(
        ActionTarget target,
        Optional<String> label,
        List<MaskingChange> masking,
        List<String> lostMasks,
        List<String> lostRequired,
        List<String> delays,
        List<String> warnings) {
    private static final int ID_DIGITS = 16;

    /** One sentence for a question. Commits come before the revision, which is only a hash. */
    public String summary() {
        CommitDelta commits = target.commits();
        if (label.isPresent() && !(commits.loses().isEmpty() && commits.gains().isEmpty())) {
            return "fleet %s %s; its new revision is %s"
                    .formatted(target.fleet(), String.join("; it ", clauses()), label.get());
        }
        return label.map(each -> "fleet %s gets %s".formatted(target.fleet(), each))
                        .orElseGet(() ->
                                "the action changes %s of fleet %s"
                                        .formatted(
                                                Plural.of(target.diff().changed(), "agent"),
                                                target.fleet()))
                + consequences();
    }

    /**
     * The commits and delays, as clauses that continue a sentence about the fleet; may be empty.
     */
    public String consequences() {
        return clauses().stream().map("; it "::concat).collect(Collectors.joining());
    }

    private List<String> clauses() {
        CommitDelta commits = target.commits();
        List<FleetCommit> gained =
                commits.gains().stream()
                        .filter(each -> !commits.restored().contains(each))
                        .toList();
        return Stream.of(
                        clause("loses", CommitDelta.titles(commits.loses())),
                        clause("gains", CommitDelta.titles(gained)),
                        clause(
                                commits.restoresForCertain()
                                        ? "gets back the undone"
                                        : "may get back the undone",
                                CommitDelta.titles(commits.restored())),
                        clause("can wait for", String.join(", for ", delays)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> clause(String verb, String rest) {
        return rest.isEmpty() ? Optional.empty() : Optional.of(verb + " " + rest);
    }

    /** The target as messages name it, with the fleet's own commit. */
    public String revisionName() {
        return ShortRevision.withLabel(target.revision().orElse(""), label.orElse(""));
    }

    /**
     * Changes with the commits, but not with the progress of a rollout or with commits for other
     * fleets.
     */
    public String id() {
        CommitDelta commits = target.commits();
        return idOf(
                Stream.of(
                        target.fleet(),
                        label.orElse(""),
                        hashes(commits.loses()),
                        hashes(commits.gains()),
                        String.join(
                                " ",
                                Stream.concat(lostRequired.stream(), lossIds().stream().sorted())
                                        .toList())));
    }

    /** What the action needs a person's consent for, one phrase each. */
    public List<String> needingConsent() {
        return Stream.concat(
                        target.diff().masking().losses().stream().map(MaskingChange::text),
                        lostRequired.stream().map("a boundary requires the processor "::concat))
                .distinct()
                .toList();
    }

    /** The consent to exactly the masking that this plan loses. */
    public MaskingConsent consent(RolloutPurpose purpose, String by, Instant now) {
        return new MaskingConsent(
                purpose,
                target.revision().orElse(""),
                target.commits().gains().stream().map(FleetCommit::sha).collect(Collectors.toSet()),
                lossIds(),
                new Acceptance(by, now.truncatedTo(ChronoUnit.MICROS)));
    }

    private Set<String> lossIds() {
        return target.diff().masking().lossIds();
    }

    public static String idOf(Stream<String> facts) {
        return Sha256.hex(facts.collect(Collectors.joining("\n"))).substring(0, ID_DIGITS);
    }

    private static String hashes(List<FleetCommit> commits) {
        return commits.stream().map(FleetCommit::sha).collect(Collectors.joining(" "));
    }
}
