package dev.myriarch.delivery.promotion.pg;

import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionStep;
import dev.myriarch.delivery.promotion.Proof;
import dev.myriarch.delivery.promotion.Soak;
import dev.myriarch.delivery.promotion.Upstream;
import dev.myriarch.delivery.promotion.hotfix.Hotfixes;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import dev.myriarch.fleet.assignment.FleetChange.Setting;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The column {@code fleet_promotions.state}. A write of release 0.7.0 compares the stored text with
 * that of what it has read. So it gets no further field; see {@link PromotionDetailsCodec}. For the
 * same reason, keys keep their released names: {@code passage} is {@link PromotionStep.Status},
 * {@code trials} is {@link PromotionStep#soaks}, and {@code cutShort} is {@link
 * Soak#replacedEarly}.
 */
final class PromotionCodec {
    /** The stored names of {@link PromotionStep.Status}, in its order. */
    private static final List<String> STATUSES = List.of("PENDING", "CARRIED", "PROVEN", "RAN");

    private PromotionCodec() {}

    static String write(Promotion promotion) {
        return Json.write(
                new Value.Mapping(
                        Map.of(
                                "fleets",
                                Value.ofTexts(promotion.after().fleets()),
                                "soak",
                                text(promotion.after().soak()),
                                "steps",
                                new Value.Sequence(
                                        promotion.steps().stream()
                                                .map(PromotionCodec::step)
                                                .toList()),
                                "conditions",
                                mapping(promotion.conditions(), PromotionCodec::condition),
                                "observedAt",
                                text(promotion.observedAt()),
                                "brought",
                                Value.ofTexts(promotion.brought()),
                                "evaluated",
                                Value.of(promotion.isEvaluated()))));
    }

    static Promotion read(
            String fleet, String json, Hotfixes hotfixes, PromotionDetailsCodec details) {
        JsonObject stored = JsonObject.readStored(json, "the promotion of a fleet");
        return details.withStages(
                new Promotion(
                        fleet,
                        new Fleet.After(
                                stored.texts("fleets"), Duration.parse(stored.text("soak"))),
                        stored.objects("steps").stream().map(each -> step(each, details)).toList(),
                        objects(
                                stored.object("conditions"),
                                (upstream, each) ->
                                        details.withDetails(
                                                upstream,
                                                new Upstream.Condition(
                                                        Upstream.Health.valueOf(
                                                                each.text("health")),
                                                        Upstream.Stop.valueOf(each.text("stop")),
                                                        each.optionalText("stoppedAt").orElse(""),
                                                        each.text("detail")))),
                        Instant.parse(stored.text("observedAt")),
                        stored.texts("brought"),
                        stored.flag("evaluated"),
                        hotfixes,
                        List.of()));
    }

    private static Value condition(Upstream.Condition condition) {
        Map<String, String> texts = new TreeMap<>();
        texts.put("health", condition.health().name());
        texts.put("stop", condition.stop().name());
        texts.put("detail", condition.detail());
        if (!condition.stoppedAt().isEmpty()) {
            texts.put("stoppedAt", condition.stoppedAt());
        }
        return Value.ofTexts(texts);
    }

    private static Value step(PromotionStep step) {
        PromotionStep.Progress progress = step.progress();
        Map<String, Value> entries = new TreeMap<>();
        entries.put("number", Value.of(step.number()));
        entries.put("source", step.source().toValue());
        entries.put("seenAt", text(step.seenAt()));
        entries.put("own", change(step.own()));
        entries.put("trials", mapping(step.soaks(), PromotionCodec::soak));
        entries.put("needs", Value.ofTexts(step.waitsFor().stream().sorted().toList()));
        entries.put(
                "passage",
                text(
                        STATUSES.get(
                                List.of(PromotionStep.Status.values())
                                        .indexOf(progress.status()))));
        entries.put("replaced", Value.of(progress.isReplaced()));
        if (progress.hasFailed()) {
            entries.put("failed", Value.of(true));
        }
        if (progress.isHeldByRename()) {
            entries.put("renamed", Value.of(true));
        }
        progress.promotedAt().ifPresent(at -> entries.put("promotedAt", text(at)));
        progress.skip().ifPresent(skip -> entries.put("skip", StageCodec.write(skip)));
        return new Value.Mapping(entries);
    }

    private static PromotionStep step(JsonObject stored, PromotionDetailsCodec details) {
        long number = stored.integer("number", 0, Long.MAX_VALUE);
        PromotedRevision source = PromotedRevision.read(stored.textMap("source"));
        String key = PromotionDetailsCodec.key(number, source.revision());
        return new PromotionStep(
                number,
                source,
                Instant.parse(stored.text("seenAt")),
                details.withDetails(key, change(stored.object("own"))),
                details.masking(key),
                objects(
                        stored.object("trials"),
                        (upstream, each) -> soak(each, details.notes(key, upstream), details)),
                Set.copyOf(stored.texts("needs")),
                new PromotionStep.Progress(
                        List.of(PromotionStep.Status.values())
                                .get(STATUSES.indexOf(stored.text("passage"))),
                        stored.optionalText("promotedAt").map(Instant::parse),
                        stored.flag("replaced"),
                        stored.entries().containsKey("failed"),
                        stored.has("renamed"),
                        stored.optionalObject("skip").map(StageCodec::skip)));
    }

    private static Value soak(Soak soak) {
        Map<String, Value> entries =
                new TreeMap<>(
                        Map.of(
                                "change",
                                change(soak.change()),
                                "versions",
                                mapping(soak.versions(), Value::of),
                                "state",
                                text(soak.state()),
                                "soaked",
                                text(soak.soaked()),
                                "startedLate",
                                Value.of(soak.startedLate()),
                                "cutShort",
                                Value.ofTexts(
                                        soak.replacedEarly().stream()
                                                .sorted()
                                                .map(String::valueOf)
                                                .toList())));
        if (!soak.proof().equals(Proof.WITHOUT_DOUBT)) {
            entries.put(
                    "proof",
                    new Value.Mapping(
                            Map.of(
                                    "idle",
                                    Value.of(soak.proof().isIdle()),
                                    "needsOperator",
                                    Value.of(soak.proof().needsOperator()),
                                    "renamed",
                                    Value.of(soak.proof().includesRename()),
                                    "unproven",
                                    Value.ofTexts(soak.proof().unproven()))));
        }
        return new Value.Mapping(entries);
    }

    private static Soak soak(JsonObject stored, Soak.Notes notes, PromotionDetailsCodec details) {
        FleetChange change = change(stored.object("change"));
        Soak.State state = Soak.State.valueOf(stored.text("state"));
        return new Soak(
                state == Soak.State.SOAKED ? change : details.ofWaitingSoak(change),
                versions(stored),
                state,
                Duration.parse(stored.text("soaked")),
                stored.texts("cutShort").stream().map(Long::valueOf).collect(Collectors.toSet()),
                stored.flag("startedLate"),
                stored.optionalObject("proof")
                        .map(PromotionCodec::proof)
                        .orElse(Proof.WITHOUT_DOUBT),
                notes);
    }

    static Proof proof(JsonObject stored) {
        List<String> unproven = stored.texts("unproven");
        return new Proof(
                stored.flag("idle"),
                unproven,
                stored.optionalFlag("needsOperator").orElse(false),
                // While a replica of 0.7.0 can run, no migration may add the flag to this column.
                stored.optionalFlag("renamed")
                        .orElseGet(() -> unproven.containsAll(Proof.ENDED_BY_RENAME.unproven())));
    }

    /** The hashes in one text: both digests, then three for each setting. */
    private static Value change(FleetChange change) {
        String hashes =
                Stream.concat(
                                Stream.of(change.forward(), change.backward()),
                                change.settings().stream()
                                        .flatMap(each ->
                                                Stream.of(each.path(), each.from(), each.to())))
                        .map(hash -> Long.toString(hash, Character.MAX_RADIX))
                        .collect(Collectors.joining(" "));
        return new Value.Mapping(
                Map.of(
                        "hashes",
                        Value.of(hashes),
                        "versions",
                        mapping(change.versions(), Value::of)));
    }

    private static FleetChange change(JsonObject stored) {
        long[] hashes =
                Arrays.stream(stored.text("hashes").split(" "))
                        .mapToLong(each -> Long.parseLong(each, Character.MAX_RADIX))
                        .toArray();
        List<Setting> settings = new ArrayList<>();
        for (int index = 2; index < hashes.length; index += 3) {
            settings.add(new Setting(hashes[index], hashes[index + 1], hashes[index + 2]));
        }
        return new FleetChange(settings, hashes[0], hashes[1], versions(stored));
    }

    private static Map<Program, String> versions(JsonObject stored) {
        return stored.textMap("versions").entrySet().stream()
                .collect(
                        Collectors.toMap(
                                each -> Program.valueOf(each.getKey()), Map.Entry::getValue));
    }

    private static Value text(Object value) {
        return Value.of(value.toString());
    }

    private static <T> Value mapping(Map<?, T> values, Function<T, Value> write) {
        Map<String, Value> entries = new TreeMap<>();
        values.forEach((key, value) -> entries.put(key.toString(), write.apply(value)));
        return new Value.Mapping(entries);
    }

    private static <T> Map<String, T> objects(
            JsonObject stored, BiFunction<String, JsonObject, T> read) {
        return stored.entries().keySet().stream()
                .collect(Collectors.toMap(key -> key, key -> read.apply(key, stored.object(key))));
    }
}
