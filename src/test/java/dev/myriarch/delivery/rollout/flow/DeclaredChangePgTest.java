package dev.myriarch.delivery.rollout.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.preview.PlannedDeclarations;
import dev.myriarch.delivery.promotion.HotfixCheck;
import dev.myriarch.delivery.promotion.PromotionChoice;
import dev.myriarch.delivery.promotion.PromotionStep;
import dev.myriarch.delivery.promotion.SoakSkips;
import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.delivery.rollout.pg.AdvanceAcceptancePg;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.pg.GitopsStorePg;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.testing.TestRepository;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Host 1 is in production and host 2 in staging. A new leader runs every round of the analysis. */
final class DeclaredChangePgTest {
    private static final String AFTER =
            ReportingFleet.ON + "\nrollout: {after: {fleets: [staging], soak: 3m}}";

    /** The percentage of the input that each change exports. */
    private static final Map<String, Integer> SENT = Map.of("less", 60, "least", 36, "wide", 10);

    private final ReportingFleet fleet =
            new ReportingFleet(
                    1,
                    "waves: [{name: all, percent: 100}]\nhealthWait: 1m\ndataFlow: {onUndeclaredEffect: pause}",
                    ReportingFleet.ON,
                    Rates.HEALTHY);
    private final Map<String, String> factors = new TreeMap<>();
    private final Map<String, RolloutId> latest = new HashMap<>();
    private String inventory = "[]";

    @BeforeEach
    void addStaging() {
        fleet.rates =
                change ->
                        new Rates(
                                "otlp_http/gateway", 100, 0, SENT.getOrDefault(change, 100), 0, 0);
        fleet.blueprint =
                """
                parameters: [{name: slow, type: bool, default: false}]
                fragments: [{name: slow, when: "[[ .params.slow ]]", config: {exporters: {otlp_http/gateway: {timeout: 9s}}}}]
                """;
        fleet.objects =
                empty -> {
                    TestRepository all =
                            empty.object(
                                    "Fleet",
                                    "staging",
                                    "priority: 1\nselector: {matchAttributes: {env: staging}}\nblueprint: b\n"
                                            + ReportingFleet.ON);
                    for (Map.Entry<String, String> each : factors.entrySet()) {
                        all =
                                all.object(
                                        "Change",
                                        each.getKey(),
                                        "fleets: [staging, f]\nexpect: [{exporter: otlp_http/gateway, %s}]"
                                                .formatted(each.getValue()));
                    }
                    return all.object("Inventory", "hosts", "entries: " + inventory);
                };
        fleet.commit("good", AFTER);
        fleet.add(2, Map.of("env", "staging"));
        steps(7);
        assertThat(fleet.database.promotionStore().find("f").orElseThrow().pending()).isEmpty();
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void aFollowUpCommitDeclaresAPausedChangeForAllStagesAndItsRevertNeedsNone() {
        fleet.commit("less", AFTER);
        Rollout paused = await("staging", RolloutStatus.PAUSED);
        assertThat(finding())
                .contains(
                        "the matching declaration is {exporter: otlp_http/gateway, signal: logs, between: [0.3, 1]}");

        factors.put("first", "factor: 0.2");
        assertThat(plan("less").warnings()).isEmpty();
        fleet.commit("less", AFTER);
        steps(3);
        assertThat(finding()).contains("at Change-first.yaml:7 would be");

        factors.put("first", "between: [0.3, 1]");
        fleet.commit("less", AFTER);
        assertThat(await("staging", RolloutStatus.COMPLETED).id()).isEqualTo(paused.id());
        Rollout production = await("f", RolloutStatus.COMPLETED);
        assertThat(holding(production)).containsExactly("first");

        factors.clear();
        fleet.commit("less", AFTER);
        steps(4);
        assertThat(fleet.database.rollouts().regressed(fleet.database.clock().instant())).isEmpty();

        fleet.commit("good", AFTER);
        steps(10);
        assertThat(List.of(fleet.runs(1), fleet.runs(2))).containsOnly("good");
        assertThat(fleet.database.rollouts().live()).isEmpty();
    }

    @Test
    void aSourceThatMayBeIdleIsPromotedWithANote() {
        var declared = fleet.objects;
        fleet.objects =
                empty ->
                        declared.apply(empty)
                                .object(
                                        "Change",
                                        "quiet",
                                        "fleets: [staging, f]\nexpect: [{receiver: journald, effect: new, mayBeIdle: true}]");
        fleet.edit =
                config ->
                        config.replace("receivers: {", "receivers: {journald: {}, ")
                                .replace("[otlp],", "[otlp, journald],");
        fleet.commit("good", AFTER);
        await("staging", RolloutStatus.COMPLETED);
        await("f", RolloutStatus.COMPLETED);
        assertThat(
                        fleet.database
                                .promotionStore()
                                .find("f")
                                .orElseThrow()
                                .steps()
                                .getLast()
                                .soaks()
                                .values())
                .flatMap(each -> each.proof().unproven())
                .containsExactly(
                        "logs from journald: no traffic yet; its source is declared as possibly idle");
    }

    @ParameterizedTest
    @ValueSource(strings = {"factor: 0.6", "effect: fewer"})
    void aTooWideChangeStopsAndItsFixCompletesUnderTheSameDeclaration(String entry) {
        factors.put("first", entry);
        assertThat(plan("good").warnings())
                .singleElement()
                .extracting(Issue::message)
                .asString()
                .contains("matches nothing");
        fleet.commit("wide", AFTER);
        await("staging", RolloutStatus.PAUSED);

        fleet.commit("less", AFTER);
        await("f", RolloutStatus.COMPLETED);
        assertThat(fleet.runs(1)).isEqualTo("less");

        steps(4);
        fleet.commit("least", AFTER);
        await("staging", RolloutStatus.PAUSED);
        assertThat(finding())
                .as("the declaration was for the earlier change")
                .contains("expected no change");
    }

    @Test
    void aFixThatAlsoAddsTheDeclarationIsPromoted() {
        fleet.commit("wide", AFTER);
        await("staging", RolloutStatus.PAUSED);

        factors.put("first", "factor: 0.36");
        fleet.commit("least", AFTER);
        await("f", RolloutStatus.COMPLETED);
        assertThat(fleet.runs(1)).isEqualTo("least");
    }

    @Test
    void onePromotionMultipliesTwoFactorsAndAFleetRevertNeedsNone() {
        String slow = AFTER.replace("3m", "1h");
        factors.put("first", "factor: 0.6");
        fleet.commit("less", slow);
        await("staging", RolloutStatus.COMPLETED);
        steps(4);
        factors.put("second", "factor: 0.6");
        fleet.commit("least", slow);
        assertThat(holding(await("staging", RolloutStatus.COMPLETED))).containsExactly("second");

        promote(false);
        assertThat(holding(await("f", RolloutStatus.COMPLETED))).containsExactly("first", "second");

        steps(4);
        Snapshot active = fleet.database.snapshot().current().orElseThrow();
        Instant now = fleet.database.clock().instant();
        var reverts = new FleetReverts(fleet.database.fleetContext());
        reverts.revert(
                UuidV7.create(now),
                active,
                "f",
                reverts.plan(active, active.fleet("f").orElseThrow(), "", _ -> "", () -> false),
                new Pin.Request("user:1", "bad", false, now));
        assertThat(await("f", RolloutStatus.COMPLETED).purpose()).isEqualTo(RolloutPurpose.REVERT);
        assertThat(fleet.runs(1)).isEqualTo("good");
    }

    @Test
    void aHotfixCarriesItsOwnDeclarationAndNotThatOfTheChangeItOvertakes() {
        fleet.stuck.add(2);
        inventory = "[{selector: {}, parameters: {slow: true}}]";
        factors.put("overtaken", "factor: 0.1");
        fleet.commit("good", AFTER);
        steps(1);
        factors.put("fix", "factor: 0.6");
        fleet.commit("less", AFTER);
        steps(1);
        promote(true);

        Rollout hotfix = await("f", RolloutStatus.COMPLETED);
        assertThat(HotfixId.parse(hotfix.change().to())).isPresent();
        assertThat(holding(hotfix)).containsExactly("fix");
    }

    @Test
    void aFindingThatIsAcceptedInAdvancePausesOnlyALaterCommit() {
        acceptInBothStages();
        assertThat(DataFlowNotes.findings(await("f", RolloutStatus.COMPLETED)))
                .singleElement()
                .satisfies(each -> {
                    assertThat(each.acceptance().orElseThrow().by()).isEqualTo("user:1");
                    assertThat(each.extent().hosts()).isEmpty();
                });
        steps(4);

        commitToBoth("least");
        await("staging", RolloutStatus.PAUSED);
        fleet.act(OperatorAction.ACCEPT_FINDING);
        await("f", RolloutStatus.PAUSED);
    }

    @Test
    void aMuchLargerFallThanTheAcceptedOnePausesProduction() {
        acceptInBothStages();
        await("f", RolloutStatus.RUNNING);
        fleet.ownRates.put(1, fleet.rates.apply("wide"));
        await("f", RolloutStatus.PAUSED);
    }

    @Test
    void aGitRevertBehindALaterCommitNeedsNoDeclarationInEitherStage() {
        String slow = AFTER.replace("3m", "1h");
        fleet.edit =
                config ->
                        "processors: {attributes: {actions: [{key: a, action: delete}]}}\n"
                                + config.replace("[otlp],", "[otlp], processors: [attributes],");
        factors.put("first", "factor: 0.1");
        fleet.commit("wide", slow);
        await("staging", RolloutStatus.COMPLETED);
        steps(4);
        fleet.exporter = ", timeout: 7s";
        fleet.commit("wide", slow);
        await("staging", RolloutStatus.COMPLETED);
        promote(false);
        await("f", RolloutStatus.COMPLETED);
        steps(4);

        fleet.edit = UnaryOperator.identity();
        assertThat(plan("wide").drafts()).as("only a part of the change").isNotEmpty();
        assertThat(plan("good").drafts()).isEmpty();
        fleet.commit("good", AFTER);
        steps(1);
        List<Rollout> undos = fleet.database.rollouts().live();
        steps(12);
        assertThat(undos)
                .hasSize(2)
                .map(each -> fleet.database.rollouts().find(each.id()).orElseThrow())
                .allSatisfy(each -> {
                    assertThat(each.state().status()).isEqualTo(RolloutStatus.COMPLETED);
                    assertThat(DataFlowNotes.findings(each))
                            .noneMatch(CheckFinding::isOpen)
                            .map(finding -> finding.subject().code())
                            .contains(FindingCode.PIPELINE_CHANGED, FindingCode.OUTPUT_ROSE);
                });

        fleet.ownRates.put(1, new Rates("otlp_http/gateway", 100, 0, 2, 0, 0));
        steps(8);
        assertThat(fleet.database.revisions("f").openMarks()).as("a later fall").isNotEmpty();
    }

    /** As a sync does, it records the fleets that the commit changes. */
    private void commitToBoth(String change) {
        fleet.commit(change, AFTER);
        new GitopsStorePg(fleet.database.database())
                .recordImpact(
                        fleet.database.snapshot().current().orElseThrow().revision(),
                        Set.of("Fleet/f", "Fleet/staging"));
    }

    private void acceptInBothStages() {
        commitToBoth("less");
        Rollout paused = await("staging", RolloutStatus.PAUSED);
        AdvanceAcceptancePg.of(fleet.database.database(), fleet.database.clock())
                .accept(
                        paused.change().to(),
                        "f",
                        DataFlowNotes.findings(paused),
                        "user:1",
                        "intended");
        fleet.act(OperatorAction.ACCEPT_FINDING);
    }

    private void promote(boolean isHotfix) {
        FleetInDatabase database = fleet.database;
        RevisionStore revisions = database.fleetContext().revisions().store();
        new SoakSkips(
                        database.promotionStore(),
                        revisions,
                        new HotfixCheck(revisions, database.clock()))
                .skip(
                        "f",
                        new PromotionChoice.Request(
                                database.snapshot().current().orElseThrow().revision(), isHotfix),
                        "",
                        new PromotionStep.Skip("user:1", "urgent", database.clock().instant()));
    }

    private PlannedDeclarations plan(String change) {
        FleetInDatabase database = fleet.database;
        Snapshot candidate =
                database.snapshot().withPublicUrl(fleet.repository(change, AFTER).snapshot("next"));
        return PlannedDeclarations.of(
                FleetInDatabase.declarationSources(database.database(), database.clock()),
                database.snapshot().current().orElseThrow(),
                candidate,
                database.previewer().of(candidate, _ -> Optional.empty()));
    }

    private List<String> holding(Rollout rollout) {
        return fleet.database.rollouts().declarations(rollout.id()).orElseThrow().holding().stream()
                .map(Declaration::change)
                .toList();
    }

    private String finding() {
        return DataFlowNotes.pausing(fleet.rollout()).stream()
                .map(CheckFinding::text)
                .collect(Collectors.joining("\n"));
    }

    /** In half intervals, because the analysis takes a longer gap for an outage of the server. */
    private void steps(int intervals) {
        for (int step = 0; step < 2 * intervals; step++) {
            fleet.step(ReportingFleet.INTERVAL.dividedBy(2));
        }
    }

    private Rollout await(String name, RolloutStatus status) {
        for (int step = 0; step < 25; step++) {
            steps(1);
            fleet.database
                    .rollouts()
                    .findLive(name, RolloutKind.CONFIG)
                    .ifPresent(each -> latest.put(name, each.id()));
            Optional<Rollout> found =
                    Optional.ofNullable(latest.get(name))
                            .flatMap(fleet.database.rollouts()::find)
                            .filter(each -> each.state().status() == status);
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw new AssertionError(
                "%s is not %s: %s %s"
                        .formatted(
                                name,
                                status,
                                Optional.ofNullable(latest.get(name))
                                        .flatMap(fleet.database.rollouts()::find)
                                        .map(Rollout::state),
                                fleet.database.revisions(name)));
    }
}
