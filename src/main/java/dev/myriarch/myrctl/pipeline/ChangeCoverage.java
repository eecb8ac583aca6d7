package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import dev.myriarch.lib.base.names.SourceMark;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.myrctl.syslog.SyslogReceiver;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parts of a configuration that change, and which of them replays have shown. Immutable. */
public final class ChangeCoverage {
    /** Why a part is not covered; empty if it is. */
    private final Map<Part, Optional<String>> parts;

    /**
     * @param pipeline of a processor, and of a pipeline itself; else empty
     */
    private record Part(String kind, String id, String pipeline) {
        static Part ofPipeline(String name) {
            return new Part("pipeline", name, name);
        }

        boolean isProcessor() {
            return kind.equals("processor");
        }

        boolean has(Replay.Step step) {
            return switch (kind) {
                case "pipeline" -> step.pipeline().equals(id);
                case "processor" -> step.pipeline().equals(pipeline) && is(step, "processors");
                case "receiver" -> is(step, "receivers");
                case "connector" -> is(step, "exporters");
                default -> false;
            };
        }

        private boolean is(Replay.Step step, String section) {
            return step.section().equals(section) && step.id().equals(id);
        }

        String defaultReason() {
            return switch (kind) {
                case "blueprint", "parameter" -> "the fleet has no sample agent";
                case "exporter" -> "a replay does not run exporters";
                case "receiver" ->
                        IsolationRules.takesLines(id)
                                ? "no raw line reached it"
                                : "a replay runs only file and syslog receivers";
                default -> "no record reached it";
            };
        }
    }

    private ChangeCoverage(Map<Part, Optional<String>> parts) {
        this.parts = parts;
    }

    /** Of two configurations that no input has run through. */
    public static ChangeCoverage none(Value before, Value after) {
        return none(changed(before, after).stream());
    }

    private static ChangeCoverage none(Stream<Part> changed) {
        Map<Part, Optional<String>> parts = new LinkedHashMap<>();
        changed.forEach(part -> parts.put(part, Optional.of(part.defaultReason())));
        return new ChangeCoverage(parts);
    }

    /** Of a fleet without a sample agent, from the names of what changes in it. */
    public static ChangeCoverage unsampled(List<String> blueprints, List<String> parameters) {
        return none(
                Stream.concat(
                        blueprints.stream().map(name -> new Part("blueprint", name, "")),
                        parameters.stream().map(name -> new Part("parameter", name, ""))));
    }

    public static ChangeCoverage of(Replay before, Replay after) {
        Map<Part, Optional<String>> parts = new LinkedHashMap<>();
        for (Part part : changed(before.config(), after.config())) {
            // Only a part that is removed shows in the earlier replay.
            Replay side = after.steps().stream().anyMatch(part::has) ? after : before;
            parts.put(
                    part,
                    gap(part, side)
                            .or(() -> replacedSettings(part, before, after))
                            .or(() -> noEffect(part, before, after)));
        }
        return new ChangeCoverage(parts);
    }

    /** A part is covered if it is in one of the two. */
    public ChangeCoverage plus(ChangeCoverage other) {
        Map<Part, Optional<String>> all = new LinkedHashMap<>(parts);
        other.parts.forEach((part, gap) -> {
            Optional<String> unspecific = Optional.of(part.defaultReason());
            all.merge(part, gap, (own, _) -> gap.isEmpty() || own.equals(unspecific) ? gap : own);
        });
        return new ChangeCoverage(all);
    }

    /** A sentence for each part that is not covered. A pipeline stands for its processors. */
    public List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        parts.forEach((part, gap) -> {
            boolean isImplied =
                    part.isProcessor()
                            && parts.getOrDefault(
                                            Part.ofPipeline(part.pipeline()), Optional.empty())
                                    .isPresent();
            if (gap.isPresent() && !isImplied) {
                gaps.add(
                        "the %s %s%s changes, but %s"
                                .formatted(
                                        part.kind(),
                                        part.id(),
                                        part.isProcessor() ? " in " + part.pipeline() : "",
                                        gap.get()));
            }
        });
        return gaps;
    }

    private static Optional<String> gap(Part part, Replay replay) {
        List<Replay.Step> steps = replay.steps().stream().filter(part::has).toList();
        Optional<String> notRun =
                steps.stream().flatMap(each -> each.notRun().stream()).findFirst();
        if (steps.stream().allMatch(each -> each.before().isEmpty())) {
            return (steps.isEmpty() ? notRun : steps.getLast().notRun())
                    .or(() -> Optional.of(part.defaultReason()));
        }
        if (replay.samples().anyMatch(each -> bypasses(part.pipeline(), each, replay.config()))) {
            return Optional.of(
                    "the sample had passed the processors of another pipeline; tap with --before-processors");
        }
        if (!part.isProcessor()) {
            return Optional.empty();
        }
        if (replay.samples().anyMatch(each -> each.passed().containsKey(part.id()))) {
            return Optional.of("the sample had already passed it; tap with --before-processors");
        }
        if (lacksSource(steps.getFirst(), replay.config())) {
            return Optional.of("it is limited to a source that the records do not name");
        }
        return notRun;
    }

    /**
     * Reports a processor that affected no record in either replay. The earlier one counts, because
     * a loosened or removed filter shows in what it dropped before.
     */
    private static Optional<String> noEffect(Part part, Replay before, Replay after) {
        boolean onlyGroups =
                SampleReplay.isTransparent(part.id())
                        || IsolationRules.type(part.id()).equals("groupbytrace");
        return !part.isProcessor()
                        || preparesCounts(part, after)
                        || preparesCounts(part, before)
                        || onlyGroups
                        || hasEffect(part, after)
                        || hasEffect(part, before)
                ? Optional.empty()
                : Optional.of("it affected no record");
    }

    /** Some of a counter's processors change only times and grouping, which a replay ignores. */
    private static boolean preparesCounts(Part part, Replay replay) {
        Pipelines topology = Pipelines.forReplay(replay.config());
        return part.id().endsWith(ExportNames.SUFFIX)
                && !IsolationRules.type(part.id()).equals("filter")
                && union(
                                topology.get(part.pipeline()).receivers(),
                                topology.get(part.pipeline()).exporters())
                        .anyMatch(id -> id.startsWith("count/") && id.endsWith(ExportNames.SUFFIX));
    }

    private static boolean hasEffect(Part part, Replay replay) {
        Function<Replay.Step, List<String>> entry =
                step ->
                        List.of(
                                step.pipeline(),
                                step.section(),
                                MaskFindings.mainProcessor(step, replay.config()));
        List<List<String>> own = replay.steps().stream().filter(part::has).map(entry).toList();
        return replay.steps().stream()
                .filter(step -> own.contains(entry.apply(step)))
                .anyMatch(step -> !counted(step.before()).equals(counted(step.after())));
    }

    private static Map<ReplayRecord, Long> counted(RecordSet set) {
        return set.completeRecords().stream()
                .collect(Collectors.groupingBy(each -> each, Collectors.counting()));
    }

    /** Whether the pipeline would get records that the sample has only masked or filtered. */
    private static boolean bypasses(
            String pipeline, PipelineCase.Input.Tapped sample, Value config) {
        Pipelines topology = Pipelines.forReplay(config);
        return !pipeline.isEmpty()
                && !sample.passed().isEmpty()
                && !topology.downstream(sample.pipeline()).contains(pipeline)
                && !topology.downstream(pipeline).contains(sample.pipeline());
    }

    private static boolean lacksSource(Replay.Step step, Value config) {
        String settings = Json.write(config.at("processors").at(step.id()));
        return new SourceMarking(config).isReadBy(step.id())
                && step.before().records().stream()
                        .map(each ->
                                RecordPatterns.text(
                                        each.fields().at("resource").at(SourceMark.ATTRIBUTE)))
                        .noneMatch(
                                mark -> !mark.isEmpty() && settings.contains("\"" + mark + "\\\""));
    }

    /**
     * Names the changed receiver settings that a replay overrides and so cannot test, such as which
     * files to read.
     */
    private static Optional<String> replacedSettings(Part part, Replay before, Replay after) {
        Value old = before.config().at("receivers").at(part.id());
        Value now = after.config().at("receivers").at(part.id());
        List<String> keys =
                Stream.concat(
                                FileLogReceiver.replacedSettings(),
                                SyslogReceiver.REPLACED_SETTINGS.stream())
                        .distinct()
                        .filter(key -> !old.at(key).equals(now.at(key)))
                        .toList();
        return part.kind().equals("receiver") && !keys.isEmpty()
                ? Optional.of("a replay replaces its " + String.join(", ", keys))
                : Optional.empty();
    }

    private static List<Part> changed(Value before, Value after) {
        Pipelines old = Pipelines.forReplay(before);
        Pipelines now = Pipelines.forReplay(after);
        List<Part> parts = new ArrayList<>();
        for (String kind : List.of("receiver", "connector", "exporter")) {
            differing(kind + "s", old, now, side -> side.used(kind + "s"))
                    .forEach(id -> parts.add(new Part(kind, id, "")));
        }
        old.used("receivers").stream()
                .filter(id -> !signals(id, old).equals(signals(id, now)))
                .forEach(id -> parts.add(new Part("receiver", id, "")));
        for (String name : union(old.ids(), now.ids()).toList()) {
            if (!wiring(name, old, now).equals(wiring(name, now, old))) {
                parts.add(Part.ofPipeline(name));
            }
            differing("processors", old, now, side -> side.get(name).processors())
                    .forEach(id -> parts.add(new Part("processor", id, name)));
        }
        return parts;
    }

    private static Set<OtlpSignal> signals(String receiver, Pipelines topology) {
        return topology.receivingFrom(receiver)
                .flatMap(each -> OtlpSignal.ofPipeline(each.id()).stream())
                .collect(Collectors.toSet());
    }

    /** The ends of a pipeline, and the order of the processors that it has on both sides. */
    private static List<?> wiring(String name, Pipelines own, Pipelines other) {
        return List.of(
                Set.copyOf(own.get(name).receivers()),
                Set.copyOf(own.get(name).exporters()),
                own.get(name).processors().stream()
                        .filter(other.get(name).processors()::contains)
                        .toList());
    }

    private static Stream<String> differing(
            String section,
            Pipelines old,
            Pipelines now,
            Function<Pipelines, Collection<String>> members) {
        Collection<String> earlier = members.apply(old);
        Collection<String> later = members.apply(now);
        return union(earlier, later)
                .filter(id ->
                        earlier.contains(id) != later.contains(id)
                                || !old.config()
                                        .at(section)
                                        .at(id)
                                        .equals(now.config().at(section).at(id)));
    }

    private static Stream<String> union(Collection<String> one, Collection<String> other) {
        return Stream.concat(one.stream(), other.stream()).distinct();
    }
}
