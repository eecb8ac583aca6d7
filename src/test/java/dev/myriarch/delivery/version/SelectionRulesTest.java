package dev.myriarch.delivery.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.version.SelectionRules.Verdict;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.testing.TestRepository;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SelectionRulesTest {
    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
    private static final String FRAME = "selection: {enabled: true, versionRange: '>=0.149.0'}";

    @Test
    void aChoiceInsideTheFrameCounts() {
        Fleet fleet = fleet("0.149.0", "manual", FRAME);
        assertThat(judge(fleet, "0.149.1")).isEqualTo(new Verdict.Keep());
        assertThat(resolve(fleet, "0.149.1")).isEqualTo("ui 0.149.1");
    }

    @Test
    void withoutAChoiceGitDecides() {
        assertThat(words(VersionTarget.resolve(fleet("0.149.0", "manual", ""), Optional.empty())))
                .isEqualTo("git 0.149.0");
        assertThat(words(VersionTarget.resolve(fleet("''", "manual", FRAME), Optional.empty())))
                .isEqualTo("none");
    }

    @Test
    void anotherTargetInGitWinsOverTheChoice() {
        for (String git : new String[] {"0.150.0", "0.149.1", "''"}) {
            Fleet fleet = fleet(git, "manual", FRAME);
            assertThat(judge(fleet, "0.149.1"))
                    .isInstanceOfSatisfying(
                            Verdict.End.class,
                            end ->
                                    assertThat(end.action())
                                            .isEqualTo(AuditAction.SUPERSEDE_VERSION));
        }
        assertThat(resolve(fleet("0.150.0", "manual", FRAME), "0.149.1")).isEqualTo("git 0.150.0");
    }

    @Test
    void whereGitTakesTheChoiceAwayItsOwnTargetApplies() {
        assertThat(resolve(fleet("0.149.0", "manual", ""), "0.149.1")).isEqualTo("git 0.149.0");
        assertThat(resolve(fleet("0.149.0", "none", ""), "0.149.1")).isEqualTo("git 0.149.0");
    }

    @Test
    void aChoiceThatLeavesTheFrameHoldsTheFleet() {
        Fleet narrow =
                fleet("0.149.0", "manual", "selection: {enabled: true, versions: [0.149.0]}");
        assertThat(judge(narrow, "0.149.1"))
                .isInstanceOfSatisfying(
                        Verdict.Invalidate.class,
                        hold -> assertThat(hold.reason()).contains("0.149.1", "0.149.0"));
        assertThat(resolve(narrow, "0.149.1")).isEqualTo("hold");
    }

    @Test
    void aWiderFrameDoesNotBringAnInvalidChoiceBack() {
        VersionSelection invalid = invalid(choice("0.149.1"));
        Fleet wide = fleet("0.149.0", "manual", FRAME);
        assertThat(SelectionRules.judge(Optional.of(wide), invalid)).isEqualTo(new Verdict.Keep());
        assertThat(words(VersionTarget.resolve(wide, Optional.of(invalid)))).isEqualTo("hold");
        assertThat(
                        words(
                                VersionTarget.resolve(
                                        fleet("0.150.0", "manual", FRAME), Optional.of(invalid))))
                .as("a new target in Git ends the hold")
                .isEqualTo("git 0.150.0");
    }

    @Test
    void theChoiceGoesWithItsFleet() {
        assertThat(SelectionRules.judge(Optional.empty(), choice("0.149.1")))
                .isInstanceOfSatisfying(
                        Verdict.End.class,
                        end -> assertThat(end.action()).isEqualTo(AuditAction.REMOVE_VERSION));
    }

    private static Verdict judge(Fleet fleet, String version) {
        return SelectionRules.judge(Optional.of(fleet), choice(version));
    }

    private static String resolve(Fleet fleet, String version) {
        return words(VersionTarget.resolve(fleet, Optional.of(choice(version))));
    }

    private static String words(VersionTarget target) {
        return (target.source().text() + " " + target.version().map(Object::toString).orElse(""))
                .strip();
    }

    /** Made while Git had the target 0.149.0. */
    private static VersionSelection choice(String version) {
        return new VersionSelection(
                "f",
                SemanticVersion.parseStrict(version).orElseThrow(),
                new VersionSelection.Choice("user:1", NOW, ""),
                SemanticVersion.parseStrict("0.149.0"),
                "r1",
                Optional.empty(),
                Optional.empty());
    }

    private static VersionSelection invalid(VersionSelection choice) {
        return new VersionSelection(
                choice.fleet(),
                choice.version(),
                choice.choice(),
                choice.gitTarget(),
                choice.revision(),
                choice.planned(),
                Optional.of(new VersionSelection.Invalid(NOW, "gone")));
    }

    private static Fleet fleet(String version, String executor, String more) {
        return TestRepository.empty()
                .blueprint("b", TestRepository.MINIMAL_CONFIG)
                .object(
                        "Fleet",
                        "f",
                        """
                        blueprint: b
                        collector: {version: %s}
                        update:
                          executor: %s
                          %s
                        """
                                .formatted(version, executor, more))
                .snapshot()
                .fleet("f")
                .orElseThrow();
    }
}
