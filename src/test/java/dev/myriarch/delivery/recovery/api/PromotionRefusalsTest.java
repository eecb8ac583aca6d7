package dev.myriarch.delivery.recovery.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.promotion.hotfix.PromotionOutcome;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.testing.TestRepository;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PromotionRefusalsTest {
    private static final Snapshot ACTIVE =
            TestRepository.empty()
                    .blueprint("b", TestRepository.MINIMAL_CONFIG)
                    .object(
                            "RolloutPolicy",
                            "strict",
                            "waves: [{name: all, percent: 100, requireApproval: true}]\napproval: {differentPerson: true}")
                    .object(
                            "Fleet",
                            "web",
                            "selector: {matchAttributes: {team: web}}\nblueprint: b\nrollout: {configPolicy: strict}")
                    .object(
                            "Fleet",
                            "payments",
                            "selector: {matchAttributes: {team: payments}}\nblueprint: b")
                    .snapshot();
    private static final FleetScope WEB =
            new FleetScope(Optional.of(Set.of("web")), Optional.empty());

    @Test
    void namesOnlyTheFilesAndObjectsThatTheCallerSees() {
        var conflict =
                new PromotionOutcome.Conflict(List.of("Fleet-payments.yaml", "Fleet-web.yaml"));
        var invalid =
                new PromotionOutcome.Invalid(
                        new Issue(
                                "unknown_blueprint",
                                Issue.Severity.ERROR,
                                "no blueprint payments",
                                "Fleet-payments.yaml",
                                1,
                                1,
                                "Fleet/payments",
                                ""));

        assertThat(refusal(conflict, "user:1", WEB))
                .contains("Fleet-web.yaml and 1 other file")
                .doesNotContain("payments");
        assertThat(refusal(invalid, "user:1", WEB))
                .contains("unknown_blueprint")
                .doesNotContain("payments");
        assertThat(refusal(conflict, "user:1", FleetScope.EVERYTHING))
                .contains("Fleet-payments.yaml");
        assertThat(refusal(invalid, "user:1", FleetScope.EVERYTHING))
                .contains("no blueprint payments");
    }

    @Test
    void aTokenCannotStartAHotfixThatNeedsASecondPerson() {
        var accepted = new PromotionOutcome.Accepted(PromotedRevision.none("web", "otelcol"));

        assertThat(refusal(accepted, "token:1", WEB)).contains("policy strict", "sign in");
        assertThat(refusal(accepted, "user:1", WEB)).isEmpty();
    }

    private static String refusal(PromotionOutcome outcome, String caller, FleetScope scope) {
        return new PromotionRefusals(
                        ACTIVE,
                        ACTIVE.fleet("web").orElseThrow(),
                        new Principal(caller, "eve", new Rights(Role.OPERATOR, scope)))
                .of(outcome, "r2", true)
                .orElse("");
    }
}
