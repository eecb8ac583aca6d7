package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.CheckStateJson;
import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.check.AnalysisJson;
import dev.myriarch.delivery.rollout.flow.FlowJson;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads the records of rollouts from rows. */
final class RolloutRows {
    private RolloutRows() {}

    static Rollout rollout(Row row) {
        return rollout(row, mapping(row, "policy"));
    }

    /** For one statement. Parses each policy once, because the rollouts of a commit share few. */
    static Jdbc.RowMapper<Rollout> rollouts() {
        Map<String, Value.Mapping> policies = new HashMap<>();
        return row ->
                rollout(
                        row,
                        policies.computeIfAbsent(row.text("policy"), _ -> mapping(row, "policy")));
    }

    private static Rollout rollout(Row row, Value.Mapping policy) {
        return new Rollout(
                new RolloutId(row.uuid("id")),
                new Rollout.Change(
                        RolloutKind.of(row.text("kind")),
                        row.text("fleet"),
                        row.text("from_ref"),
                        row.text("to_ref")),
                new Rollout.Request(
                        RolloutPurpose.of(row.text("purpose")),
                        RolloutOrigin.of(row.text("origin")),
                        row.text("created_by"),
                        row.text("request_reason"),
                        row.instant("created_at")),
                policy,
                RolloutNotesJson.read(mapping(row, "annotations")),
                new Rollout.State(
                        RolloutStatus.of(row.text("status")),
                        row.text("status_reason"),
                        row.integer("current_wave"),
                        row.optionalInstant("wake_at"),
                        row.optionalInstant("started_at"),
                        row.optionalInstant("finished_at"),
                        row.instant("updated_at")),
                Json.read(row.text("waves")).elementsOrEmpty().stream()
                        .map(each -> wave(JsonObject.ofStored(each, "a wave")))
                        .toList(),
                row.optionalText("analysis").map(AnalysisJson::read));
    }

    private static Rollout.Wave wave(JsonObject wave) {
        return new Rollout.Wave(
                wave.text("name"),
                wave.flag("require_approval"),
                WaveStatus.of(wave.text("status")),
                wave.optionalText("approved_by")
                        .map(by ->
                                new Rollout.Approval(by, Instant.parse(wave.text("approved_at")))),
                count(wave, "acknowledged_failures"),
                wave.optionalText("started_at").map(Instant::parse),
                wave.optionalText("finished_at").map(Instant::parse),
                wave.objects("counts").stream()
                        .map(RolloutRows::counts)
                        .reduce(TargetCounts::plus)
                        .orElse(TargetCounts.NONE),
                CheckStateJson.read(new Value.Mapping(wave.object("checks").entries())),
                wave.optionalObject("data_flow").map(FlowJson::readWave));
    }

    private static TargetCounts counts(JsonObject counts) {
        return new TargetCounts(
                Map.of(TargetStatus.of(counts.text("status")), count(counts, "targets")),
                count(counts, "unhealthy_before"));
    }

    private static int count(JsonObject object, String key) {
        return (int) object.integer(key, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    static RolloutTarget target(Row row) {
        return new RolloutTarget(
                new AgentId(row.uuid("agent_id")),
                row.integer("wave"),
                row.text("host_name"),
                new RolloutTarget.Refs(row.text("from_ref"), row.text("to_ref")),
                new RolloutTarget.State(
                        TargetStatus.of(row.text("status")),
                        row.text("reason"),
                        row.text("message"),
                        row.integer("attempt"),
                        row.optionalText("executor_ref"),
                        row.optionalInstant("started_at"),
                        row.optionalInstant("verified_at"),
                        row.optionalInstant("finished_at")),
                mapping(row, "progress"),
                Observations.of(mapping(row, "observations")),
                row.instant("updated_at"));
    }

    static RolloutEvent event(Row row) {
        return new RolloutEvent(
                row.instant("at"),
                row.text("type"),
                row.text("severity"),
                row.optionalBigint("wave").map(Math::toIntExact),
                row.optionalUuid("agent_id").map(AgentId::new),
                row.text("actor"),
                row.text("text"),
                mapping(row, "details"));
    }

    /** A JSON object of texts. */
    static Map<String, String> texts(Row row, String column) {
        Map<String, String> texts = new LinkedHashMap<>();
        mapping(row, column)
                .entries()
                .forEach((key, value) -> {
                    if (value instanceof Value.Text(String text)) {
                        texts.put(key, text);
                    }
                });
        return texts;
    }

    private static Value.Mapping mapping(Row row, String column) {
        return new Value.Mapping(
                JsonObject.readStored(row.text(column), "column " + column).entries());
    }
}
