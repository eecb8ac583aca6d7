package dev.myriarch.delivery.promotion.pg;

import dev.myriarch.delivery.promotion.MaskOrder;
import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionStep;
import dev.myriarch.delivery.promotion.Soak;
import dev.myriarch.delivery.promotion.Upstream;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The column {@code fleet_promotions.details}: the stages, and what {@link PromotionCodec} has no
 * field for. A replica of the previous release leaves it as it is when it writes the state.
 */
record PromotionDetailsCodec(JsonObject stored) {
    static PromotionDetailsCodec read(String json) {
        return new PromotionDetailsCodec(JsonObject.readStored(json, "the details of a promotion"));
    }

    static String write(Promotion promotion) {
        Map<String, Value> retained = new TreeMap<>();
        Map<String, Value> partial = new TreeMap<>();
        Map<String, Value> masking = new TreeMap<>();
        Map<String, Value> notes = new TreeMap<>();
        for (PromotionStep step : promotion.steps()) {
            String key = key(step.number(), step.revision());
            putHashes(retained, key, step.own().retained());
            putHashes(partial, key, step.own().partial());
            if (!step.masking().equals(MaskOrder.Facts.NONE)) {
                masking.put(key, value(step.masking()));
            }
            step.soaks()
                    .forEach((upstream, soak) -> {
                        if (!soak.notes().equals(Soak.Notes.NONE)) {
                            notes.put(key + " " + upstream, value(soak.notes()));
                        }
                    });
        }
        Map<String, Value> conditions = new TreeMap<>();
        promotion
                .conditions()
                .forEach((upstream, each) ->
                        conditions.put(
                                upstream,
                                new Value.Mapping(
                                        Map.of(
                                                "detail",
                                                Value.of(each.detail()),
                                                "revertedAt",
                                                Value.of(each.revertedAt()),
                                                "hosts",
                                                Value.ofTexts(each.hosts()),
                                                "commands",
                                                Value.ofTexts(each.commands()),
                                                "outage",
                                                Value.of(each.isOutage())))));
        return Json.write(
                new Value.Mapping(
                        Map.of(
                                "retained",
                                new Value.Mapping(retained),
                                "partial",
                                new Value.Mapping(partial),
                                "masking",
                                new Value.Mapping(masking),
                                "notes",
                                new Value.Mapping(notes),
                                "conditions",
                                new Value.Mapping(conditions),
                                "comparesArguments",
                                Value.of(true),
                                "stagesOf",
                                Value.of(fingerprint(promotion)),
                                "stages",
                                new Value.Sequence(
                                        promotion.stages().stream()
                                                .map(StageCodec::write)
                                                .toList()))));
    }

    private static void putHashes(Map<String, Value> section, String step, Set<Long> hashes) {
        if (!hashes.isEmpty()) {
            section.put(
                    step, Value.ofTexts(hashes.stream().sorted().map(String::valueOf).toList()));
        }
    }

    static String key(long step, String revision) {
        return step + " " + revision;
    }

    /** Changes with each commit, observation, promotion and skip. */
    private static String fingerprint(Promotion promotion) {
        PromotionStep last = promotion.steps().getLast();
        return "%s %s %s %s"
                .formatted(
                        key(last.number(), last.revision()),
                        promotion.observedAt(),
                        promotion.pending().size(),
                        promotion.steps().stream()
                                .filter(step -> step.progress().skip().isPresent())
                                .count());
    }

    /** The stored stages; new ones if the previous release wrote the state last. */
    Promotion withStages(Promotion promotion) {
        return stored.optionalText("stagesOf").equals(Optional.of(fingerprint(promotion)))
                ? promotion.withStages(
                        stored.objects("stages").stream().map(StageCodec::read).toList())
                : promotion.explained();
    }

    FleetChange withDetails(String step, FleetChange own) {
        return own.retaining(hashes("retained", step)).withPartial(hashes("partial", step));
    }

    /**
     * Releases up to 0.7.0 hashed the statements of steps instead of their arguments, so no later
     * commit shows whether it undoes or copies such a change. While that change soaks, it is then
     * promoted only together with the later commit.
     */
    FleetChange ofWaitingSoak(FleetChange upstream) {
        return stored.has("comparesArguments") ? upstream : upstream.asIncomplete();
    }

    MaskOrder.Facts masking(String step) {
        return find("masking", step)
                .map(each ->
                        new MaskOrder.Facts(
                                each.flag("editsReceiver"),
                                each.optionalText("masksAfter").map(Long::valueOf)))
                .orElse(MaskOrder.Facts.NONE);
    }

    private static Value value(MaskOrder.Facts facts) {
        Map<String, Value> entries = new TreeMap<>();
        entries.put("editsReceiver", Value.of(facts.editsReceiver()));
        facts.masksAfter().ifPresent(step -> entries.put("masksAfter", Value.of(step.toString())));
        return new Value.Mapping(entries);
    }

    private Set<Long> hashes(String section, String step) {
        return stored.optionalObject(section).filter(each -> each.has(step)).stream()
                .flatMap(each -> each.texts(step).stream())
                .map(Long::valueOf)
                .collect(Collectors.toSet());
    }

    Upstream.Condition withDetails(String upstream, Upstream.Condition condition) {
        return find("conditions", upstream)
                .filter(each -> each.text("detail").equals(condition.detail()))
                .map(each ->
                        new Upstream.Condition(
                                condition.health(),
                                condition.stop(),
                                condition.stoppedAt(),
                                each.optionalText("revertedAt").orElse(""),
                                condition.detail(),
                                each.texts("hosts"),
                                each.texts("commands"),
                                each.has("outage") && each.flag("outage")))
                .orElse(condition);
    }

    Soak.Notes notes(String step, String upstream) {
        return find("notes", step + " " + upstream)
                .map(each ->
                        new Soak.Notes(
                                each.flag("separate"),
                                each.optionalObject("failure")
                                        .map(failure ->
                                                new Soak.Failure(
                                                        failure.text("revision"),
                                                        failure.text("detail"),
                                                        each.flag("ofRestart"))),
                                each.optionalText("clearedAt").map(Long::valueOf),
                                each.flag("fixed")))
                .orElse(Soak.Notes.NONE);
    }

    private static Value value(Soak.Notes notes) {
        Map<String, Value> entries = new TreeMap<>();
        entries.put("separate", Value.of(notes.isSeparate()));
        entries.put(
                "ofRestart",
                Value.of(notes.failure().filter(Soak.Failure::isOfRestart).isPresent()));
        entries.put("fixed", Value.of(notes.isFixed()));
        notes.failure()
                .ifPresent(each ->
                        entries.put(
                                "failure",
                                Value.ofTexts(
                                        Map.of(
                                                "revision",
                                                each.revision(),
                                                "detail",
                                                each.detail()))));
        notes.clearedAt().ifPresent(step -> entries.put("clearedAt", Value.of(step.toString())));
        return new Value.Mapping(entries);
    }

    private Optional<JsonObject> find(String section, String key) {
        return stored.optionalObject(section).flatMap(each -> each.optionalObject(key));
    }
}
