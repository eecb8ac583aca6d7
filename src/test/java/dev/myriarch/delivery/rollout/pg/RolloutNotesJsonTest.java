package dev.myriarch.delivery.rollout.pg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.rollout.FleetNotes;
import dev.myriarch.delivery.rollout.MaskingNotes;
import dev.myriarch.delivery.rollout.NewReference;
import dev.myriarch.delivery.rollout.OperatorOverride;
import dev.myriarch.delivery.rollout.PauseNotes;
import dev.myriarch.delivery.rollout.PlanNotes;
import dev.myriarch.delivery.rollout.ProgressNotes;
import dev.myriarch.delivery.rollout.RollbackNotes;
import dev.myriarch.delivery.rollout.RolloutAuthors;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.StatusCause;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RolloutNotesJsonTest {
    private static final String FIRST = "00000000-0000-0000-0000-000000000001";
    private static final String SECOND = "00000000-0000-0000-0000-000000000002";
    private static final Instant AT = Instant.parse("2027-01-02T03:04:05Z");

    /** Every key in the form that the releases up to 0.7.0 read, but the two of {@link #HELD}. */
    private static final String EVERY_KEY =
            """
            {"catchUp": true, "withdrawsPromotion": true, "movedAgents": true, "afterOutage": true,
             "replacesNewer": true, "expedited": true, "distributionMove": true, "notRolledBack": true,
             "authorEmail": "a@example.com\\nb@example.com", "unpinnedBy": "user:1", "hotfixBy": "user:2\\nuser:3",
             "selfTelemetryInterval": "PT30S", "selfTelemetryContents": true, "offlineRetention": "PT5M",
             "executor": "awx", "executorRef": "tower", "distribution": "contrib", "updateParams": {"limit": 2},
             "gitCommit": "r2", "previousDistributions": "core,k8s", "description": "two files",
             "previousRevision": "r0", "keptRevision": "r1", "removesSelfTelemetry": 1,
             "carriedApprovalWave": 2, "newReferences": {"${env:A}": 1, "${env:B}": 3},
             "statusCause": {"code": "operatorPause", "reason": "paused by ada"},
             "pauseCarriedFrom": "%s", "pauseOrigin": "%s", "pausedForFindings": ["f1"],
             "holds": ["00000000-0000-0001-0000-000000000002"],
             "configGate": {"by": "user:4", "at": "2027-01-02T03:04:05Z", "reason": "known"},
             "freezeOverride": {"by": "user:5", "at": "2027-01-02T03:04:05Z", "reason": ""},
             "backlogOverride": {"by": "user:6", "at": "2027-01-02T03:04:05Z", "reason": ""},
             "volumeDropAccepted": {"by": "user:7", "at": "2027-01-02T03:04:05Z", "reason": ""},
             "rollback": {"allowUnmasked": false, "compared": true,
               "masked": {"count": 5, "examples": ["a"]}, "unmasked": {"count": 1, "examples": ["b"]}},
             "checkNotified": "3 2027-01-02T03:04:05Z", "backlogNotifiedWave": 0,
             "acknowledgedUnhealthyBefore": 4, "earlierCompletions": ["2027-01-02T03:04:05Z"]}
            """
                    .formatted(FIRST, SECOND);

    private static final String HELD =
            """
            {"knownAuthorEmail": "a@example.com", "configGate": {"issues": ["no such receiver"]},
             "statusCause": {"code": "deletedWhilePaused", "reason": "deleted"}, "pauseCarriedFrom": "%s"}
            """
                    .formatted(FIRST);

    private static final String HOST_PACKAGE =
            """
            {"authorEmail": "", "executor": "", "executorRef": "secrets"}
            """;

    @Test
    void readsEveryKeyIntoItsField() {
        RolloutId first = new RolloutId(UUID.fromString(FIRST));
        RolloutId second = new RolloutId(UUID.fromString(SECOND));
        RolloutNotes notes = read(EVERY_KEY);

        assertThat(notes.authors())
                .isEqualTo(
                        new RolloutAuthors(
                                List.of("a@example.com", "b@example.com"),
                                true,
                                Optional.of("user:1"),
                                List.of("user:2", "user:3")));
        assertThat(notes.fleet())
                .isEqualTo(
                        new FleetNotes(
                                Optional.of(Duration.ofSeconds(30)),
                                true,
                                Optional.of(Duration.ofMinutes(5))));
        assertThat(notes.version())
                .isEqualTo(
                        new VersionNotes(
                                "awx",
                                "tower",
                                "contrib",
                                mapping("{\"limit\": 2}"),
                                "r2",
                                List.of("core", "k8s"),
                                "two files"));
        assertThat(notes.plan())
                .isEqualTo(
                        PlanNotes.NONE
                                .withRevisions(Optional.of("r0"), Optional.of("r1"))
                                .withApprovals(OptionalInt.of(1), OptionalInt.of(2))
                                .withNewReferences(
                                        List.of(
                                                new NewReference("${env:B}", 3),
                                                new NewReference("${env:A}", 1))));
        assertThat(notes.pause())
                .isEqualTo(
                        PauseNotes.NONE
                                .withCause(StatusCause.OPERATOR_PAUSE, "paused by ada")
                                .withCarried(new PauseNotes.Carried(first, Optional.of(second)))
                                .plusHolds(List.of(new UUID(1, 2)))
                                .withFindings(List.of("f1")));
        assertThat(notes.overrides())
                .isEqualTo(
                        Map.of(
                                OperatorOverride.Kind.CONFIG_GATE,
                                new OperatorOverride("user:4", AT, "known"),
                                OperatorOverride.Kind.FREEZE,
                                new OperatorOverride("user:5", AT, ""),
                                OperatorOverride.Kind.BACKLOG,
                                new OperatorOverride("user:6", AT, ""),
                                OperatorOverride.Kind.VOLUME_DROP,
                                new OperatorOverride("user:7", AT, "")));
        assertThat(notes.progress())
                .isEqualTo(
                        ProgressNotes.NONE
                                .withNotifiedCheck(new ProgressNotes.CheckAttempt(3, AT))
                                .withNotifiedBacklog(0)
                                .withAcknowledgedUnhealthy(4)
                                .with(
                                        new RollbackNotes(
                                                false,
                                                true,
                                                new RollbackNotes.Hosts(5, List.of("a")),
                                                new RollbackNotes.Hosts(1, List.of("b"))))
                                .withEarlierCompletions(List.of(AT)));
        assertThat(read(HELD).authors().areAllKnown()).isFalse();
        assertThat(read(HELD).pause().rejections()).containsExactly("no such receiver");
        assertThat(read(HELD).overrides()).isEmpty();
        assertThat(read(HOST_PACKAGE).authors()).isEqualTo(RolloutAuthors.NOBODY);
        assertThat(read("{}")).isEqualTo(RolloutNotes.NONE);
    }

    @Test
    void eachFlagHasItsOwnKey() {
        Map.of(
                        "catchUp",
                        RolloutFlag.CATCH_UP,
                        "withdrawsPromotion",
                        RolloutFlag.WITHDRAWAL,
                        "movedAgents",
                        RolloutFlag.MOVED_AGENTS,
                        "afterOutage",
                        RolloutFlag.AFTER_OUTAGE,
                        "replacesNewer",
                        RolloutFlag.REPLACES_NEWER,
                        "expedited",
                        RolloutFlag.EXPEDITED,
                        "distributionMove",
                        RolloutFlag.DISTRIBUTION_MOVE,
                        "notRolledBack",
                        RolloutFlag.NOT_ROLLED_BACK)
                .forEach((key, flag) ->
                        assertThat(read("{\"%s\": true}".formatted(key)).flags())
                                .containsExactly(flag));
    }

    @Test
    void writesEveryKeyAsItWasRead() {
        Set<String> keys = new HashSet<>();
        for (String stored : List.of(EVERY_KEY, HELD, HOST_PACKAGE, "{}")) {
            assertThat(RolloutNotesJson.write(read(stored)).entries())
                    .isEqualTo(mapping(stored).entries());
            keys.addAll(mapping(stored).entries().keySet());
        }
        keys.addAll(RolloutNotesJson.write(withMaskingLoss()).entries().keySet());
        assertThat(RolloutNotesJson.read(RolloutNotesJson.write(withMaskingLoss())))
                .isEqualTo(withMaskingLoss());
        assertThat(RolloutNotesJson.Key.values()).allMatch(key -> keys.contains(key.stored));
    }

    @Test
    void losesNothingOfTheRolloutsThatReleasesRecorded() throws IOException {
        Pattern column =
                Pattern.compile(
                        "INSERT INTO public\\.rollouts .*?\\}', '(\\{.*?\\})', '[a-z_]+', ");
        List<String> recorded = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test/resources/released"))) {
            for (Path dump : files.filter(each -> each.endsWith("database.sql")).toList()) {
                column.matcher(Files.readString(dump))
                        .results()
                        .forEach(each -> recorded.add(each.group(1).replace("''", "'")));
            }
        }

        assertThat(recorded).hasSizeGreaterThan(50);
        for (String stored : recorded) {
            Map<String, Value> expected = new HashMap<>(mapping(stored).entries());
            // The statements leave these two as they are; no release misses an empty value.
            expected.keySet().removeAll(Set.of("purpose", "selection"));
            expected.values().removeAll(Set.of(Value.emptyMapping(), Value.emptySequence()));
            expected.remove("description", Value.of(""));
            assertThat(RolloutNotesJson.write(read(stored)).entries()).isEqualTo(expected);
        }
    }

    @Test
    void aValueOfAnotherTypeIsAnErrorThatNamesItsKey() {
        assertThatThrownBy(() -> read("{\"previousRevision\": 7}"))
                .hasMessageContaining("previousRevision");
    }

    /** A finding has its own codec, which decides the order of its keys. */
    private static RolloutNotes withMaskingLoss() {
        String finding =
                """
                {"code": "new_warning", "detail": "pipeline_changed:leaves_path", "severity": "pause", "text": "lost",
                 "wave": 0, "since": "2027-01-02T03:04:05Z", "agents": 1}
                """;
        Value loss =
                new Value.Mapping(
                        Map.of("finding", Value.of(finding), "ids", Value.ofTexts(List.of("a"))));
        RolloutNotes notes =
                RolloutNotesJson.read(
                        new Value.Mapping(
                                Map.of("maskingLosses", new Value.Sequence(List.of(loss)))));
        assertThat(notes.masking().losses())
                .extracting(MaskingNotes.Loss::ids)
                .containsExactly(Set.of("a"));
        return notes;
    }

    private static RolloutNotes read(String stored) {
        return RolloutNotesJson.read(mapping(stored));
    }

    private static Value.Mapping mapping(String json) {
        return (Value.Mapping) Json.read(json);
    }
}
