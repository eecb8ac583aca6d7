package dev.myriarch.delivery.rollout.check;

import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The stored form of an {@link Analysis}. */
public final class AnalysisJson {
    /**
     * Replicas of an earlier release reject an unknown code. So a later code is stored as one that
     * they know, and precedes the detail.
     */
    private static final Map<FindingCode, FindingCode> STORED_AS =
            Map.of(
                    FindingCode.PIPELINE_CHANGED, FindingCode.NEW_WARNING,
                    FindingCode.CONTENTS_CHANGED, FindingCode.NEW_WARNING,
                    FindingCode.ITEMS_LOST, FindingCode.DATA_REFUSED);

    private AnalysisJson() {}

    public static Value write(Analysis analysis) {
        Map<String, Value> entries = new HashMap<>();
        entries.put("nextAt", time(analysis.schedule().nextAt()));
        entries.put("observedSince", time(analysis.schedule().observedSince()));
        entries.put("judged", Value.of(analysis.progress().judged()));
        entries.put("pending", Value.of(analysis.progress().pending()));
        analysis.progress()
                .suspectedSince()
                .ifPresent(at -> entries.put("suspectedSince", time(at)));
        entries.put("throughWave", Value.of(analysis.release().throughWave()));
        entries.put("released", write(analysis.release().agents()));
        analysis.release()
                .failedTrial()
                .ifPresent(wave -> entries.put("failedTrial", Value.of(wave)));
        entries.put("releasedAt", time(analysis.release().since()));
        entries.put(
                "findings",
                new Value.Sequence(analysis.findings().stream().map(AnalysisJson::write).toList()));
        entries.put("notChecked", Value.ofTexts(analysis.notChecked()));
        entries.put("proven", Value.ofTexts(List.copyOf(analysis.proven())));
        entries.put(
                "doubts",
                new Value.Sequence(analysis.doubts().stream().map(AnalysisJson::write).toList()));
        return new Value.Mapping(entries);
    }

    public static Analysis read(String json) {
        JsonObject stored = JsonObject.readStored(json, "the analysis of a rollout");
        return new Analysis(
                new Analysis.Schedule(time(stored, "nextAt"), time(stored, "observedSince")),
                new Analysis.Progress(
                        integer(stored, "judged"),
                        integer(stored, "pending"),
                        stored.optionalText("suspectedSince").map(Instant::parse)),
                new StartPermit(
                        integer(stored, "throughWave"),
                        Set.copyOf(agents(stored, "released")),
                        time(stored, "releasedAt"),
                        stored.value("failedTrial").map(_ -> integer(stored, "failedTrial"))),
                stored.objects("findings").stream().map(AnalysisJson::finding).toList(),
                Set.copyOf(stored.texts("proven")),
                stored.objects("doubts").stream()
                        .map(each ->
                                new Analysis.Doubt(
                                        each.optionalText("part"), each.text("text"), cause(each)))
                        .toList(),
                stored.value("notChecked").map(Value::textsOrEmpty).orElse(List.of()));
    }

    public static String writeFinding(CheckFinding finding) {
        return Json.write(write(finding));
    }

    public static CheckFinding readFinding(String json) {
        return finding(JsonObject.readStored(json, "a finding"));
    }

    private static Analysis.Doubt.Cause cause(JsonObject doubt) {
        if (doubt.optionalFlag("declaredIdle").orElse(false)) {
            return Analysis.Doubt.Cause.DECLARED_IDLE;
        }
        if (doubt.optionalFlag("noise").orElse(false)) {
            return Analysis.Doubt.Cause.NOISE;
        }
        return doubt.optionalFlag("noBaseline").orElse(false)
                ? Analysis.Doubt.Cause.NO_BASELINE
                : Analysis.Doubt.Cause.OTHER;
    }

    private static Value write(Analysis.Doubt doubt) {
        Map<String, Value> entries = new HashMap<>();
        doubt.part().ifPresent(each -> entries.put("part", Value.of(each)));
        entries.put("text", Value.of(doubt.text()));
        if (doubt.lacksBaseline()) {
            entries.put("noBaseline", Value.of(true));
        }
        if (doubt.isNoise()) {
            entries.put("noise", Value.of(true));
        }
        if (doubt.isDeclaredIdle()) {
            entries.put("declaredIdle", Value.of(true));
        }
        return new Value.Mapping(entries);
    }

    private static Value write(CheckFinding finding) {
        Map<String, Value> entries = new HashMap<>();
        Subject subject = finding.subject();
        entries.put(
                "code", Value.of(STORED_AS.getOrDefault(subject.code(), subject.code()).text()));
        subject.component()
                .ifPresent(each -> {
                    entries.put("kind", Value.of(each.kind().text()));
                    entries.put("component", Value.of(each.id()));
                });
        subject.signal().ifPresent(each -> entries.put("signal", Value.of(each.text())));
        entries.put("detail", Value.of(detailPrefix(subject.code()) + subject.detail()));
        if (!subject.maskingLoss().isEmpty()) {
            entries.put("maskingLoss", Value.of(subject.maskingLoss()));
        }
        entries.put("severity", Value.of(finding.severity().text()));
        entries.put("text", Value.of(finding.text()));
        entries.put("wave", Value.of(finding.extent().wave()));
        entries.put("since", time(finding.extent().since()));
        entries.put("agents", Value.of(finding.extent().agents()));
        entries.put("hosts", Value.ofTexts(finding.extent().hosts()));
        entries.put("affected", write(finding.extent().affected()));
        finding.measurement().ifPresent(each -> entries.put("measurement", write(each)));
        if (finding.trait() != CheckFinding.Trait.NONE) {
            entries.put("trait", Value.of(finding.trait().name()));
        }
        finding.otherFleet().ifPresent(each -> entries.put("otherFleet", write(each)));
        finding.acceptance()
                .ifPresent(each -> {
                    entries.put("acceptedBy", Value.of(each.by()));
                    entries.put("acceptedAt", time(each.at()));
                });
        return new Value.Mapping(entries);
    }

    private static String detailPrefix(FindingCode code) {
        return STORED_AS.containsKey(code) ? code.text() + ":" : "";
    }

    private static CheckFinding finding(JsonObject stored) {
        String detail = stored.text("detail");
        FindingCode code =
                STORED_AS.keySet().stream()
                        .filter(each -> detail.startsWith(detailPrefix(each)))
                        .findFirst()
                        .orElseGet(() -> FindingCode.valueOf(constant(stored, "code")));
        return new CheckFinding(
                new Subject(
                        code,
                        stored.optionalText("kind")
                                .flatMap(FlowComponentKind::parse)
                                .map(kind -> new ComponentRef(kind, stored.text("component"))),
                        stored.optionalText("signal").flatMap(FlowSignal::parse),
                        detail.substring(detailPrefix(code).length()),
                        stored.optionalText("maskingLoss").orElse("")),
                CheckFinding.Severity.valueOf(constant(stored, "severity")),
                stored.text("text"),
                new CheckFinding.Extent(
                        integer(stored, "wave"),
                        time(stored, "since"),
                        integer(stored, "agents"),
                        stored.texts("hosts"),
                        agents(stored, "affected")),
                stored.optionalObject("measurement").map(AnalysisJson::measurement),
                stored.optionalText("acceptedBy")
                        .map(by -> new CheckFinding.Acceptance(by, time(stored, "acceptedAt"))),
                stored.optionalObject("otherFleet")
                        .map(other ->
                                new CheckFinding.OtherFleet(
                                        other.text("name"),
                                        other.text("text"),
                                        other.texts("hosts"))),
                trait(stored));
    }

    private static CheckFinding.Trait trait(JsonObject stored) {
        Optional<String> name = stored.optionalText("trait");
        // A later release may store others.
        return Arrays.stream(CheckFinding.Trait.values())
                .filter(each -> name.equals(Optional.of(each.name())))
                .findFirst()
                .orElse(CheckFinding.Trait.NONE);
    }

    private static Value write(CheckFinding.OtherFleet other) {
        return new Value.Mapping(
                Map.of(
                        "name",
                        Value.of(other.name()),
                        "text",
                        Value.of(other.text()),
                        "hosts",
                        Value.ofTexts(other.hosts())));
    }

    private static Value write(Measurement measurement) {
        Map<String, Value> entries =
                new HashMap<>(
                        Map.of(
                                "unit", Value.of(measurement.unit().text()),
                                "before", Value.of(measurement.before()),
                                "after", Value.of(measurement.after()),
                                "factor", Value.of(measurement.factor()),
                                "changedAt", time(measurement.changedAt()),
                                "series",
                                        new Value.Sequence(
                                                measurement.series().stream()
                                                        .map(AnalysisJson::write)
                                                        .toList())));
        measurement.effect().ifPresent(each -> entries.put("effect", write(each)));
        return new Value.Mapping(entries);
    }

    private static Value write(Measurement.Effect effect) {
        return new Value.Mapping(
                Map.of(
                        "kind",
                        Value.of(effect.component().kind().text()),
                        "component",
                        Value.of(effect.component().id()),
                        "factor",
                        Value.of(effect.factor())));
    }

    private static Measurement.Effect effect(JsonObject stored) {
        return new Measurement.Effect(
                new ComponentRef(
                        FlowComponentKind.parse(stored.text("kind")).orElseThrow(),
                        stored.text("component")),
                stored.number("factor"));
    }

    private static Value write(Measurement.Point point) {
        Map<String, Value> entries = new HashMap<>();
        entries.put("at", time(point.at()));
        entries.put("changed", Value.of(point.changed()));
        point.control().ifPresent(control -> entries.put("control", Value.of(control)));
        return new Value.Mapping(entries);
    }

    private static Measurement measurement(JsonObject stored) {
        return new Measurement(
                Measurement.Unit.valueOf(constant(stored, "unit")),
                stored.number("before"),
                stored.number("after"),
                stored.number("factor"),
                time(stored, "changedAt"),
                stored.objects("series").stream()
                        .map(each ->
                                new Measurement.Point(
                                        time(each, "at"),
                                        each.number("changed"),
                                        each.value("control").map(_ -> each.number("control"))))
                        .toList(),
                stored.optionalObject("effect").map(AnalysisJson::effect));
    }

    private static Value write(Collection<AgentId> agents) {
        return Value.ofTexts(agents.stream().map(each -> each.uuid().toString()).toList());
    }

    private static List<AgentId> agents(JsonObject stored, String key) {
        return stored.texts(key).stream().map(each -> new AgentId(UUID.fromString(each))).toList();
    }

    private static Value time(Instant at) {
        return Value.of(at.toString());
    }

    private static Instant time(JsonObject stored, String key) {
        return Instant.parse(stored.text(key));
    }

    private static int integer(JsonObject stored, String key) {
        return (int) stored.integer(key, -1, Integer.MAX_VALUE);
    }

    private static String constant(JsonObject stored, String key) {
        return stored.text(key).toUpperCase(Locale.ROOT);
    }
}
