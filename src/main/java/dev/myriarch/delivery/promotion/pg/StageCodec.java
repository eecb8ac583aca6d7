package dev.myriarch.delivery.promotion.pg;

import dev.myriarch.delivery.promotion.PromotionStep;
import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The stored form of a stage. */
final class StageCodec {
    private StageCodec() {}

    static Value write(Stage stage) {
        Map<String, Value> entries = new TreeMap<>();
        entries.put("revision", Value.of(stage.revision()));
        entries.put("state", Value.of(stage.state().name()));
        entries.put("changesFleet", Value.of(stage.changesFleet()));
        entries.put("waits", list(stage.waits(), StageCodec::write));
        entries.put(
                "remarks",
                list(
                        stage.remarks(),
                        each ->
                                Value.ofTexts(
                                        Map.of(
                                                "upstream",
                                                each.upstream(),
                                                "text",
                                                each.text(),
                                                "detail",
                                                each.detail()))));
        entries.put(
                "remedies",
                list(
                        stage.remedies(),
                        each ->
                                Value.ofTexts(
                                        Map.of(
                                                "kind",
                                                each.kind().name(),
                                                "fleet",
                                                each.fleet(),
                                                "revision",
                                                each.revision()))));
        stage.promotedAt().ifPresent(at -> entries.put("promotedAt", Value.of(at.toString())));
        stage.skip().ifPresent(skip -> entries.put("skip", write(skip)));
        stage.goesWith().ifPresent(later -> entries.put("goesWith", Value.of(later)));
        return new Value.Mapping(entries);
    }

    static Value write(PromotionStep.Skip skip) {
        return Value.ofTexts(
                Map.of("by", skip.by(), "reason", skip.reason(), "at", skip.at().toString()));
    }

    private static Value write(Stage.Wait wait) {
        Map<String, Value> entries = new TreeMap<>();
        entries.put("upstream", Value.of(wait.upstream()));
        entries.put("reason", Value.of(wait.reason().name()));
        entries.put("revision", Value.of(wait.revision()));
        entries.put("detail", Value.of(wait.detail()));
        entries.put("hosts", Value.ofTexts(wait.hosts()));
        entries.put("commands", Value.ofTexts(wait.commands()));
        entries.put("qualifier", Value.of(wait.qualifier().name()));
        wait.until().ifPresent(at -> entries.put("until", Value.of(at.toString())));
        return new Value.Mapping(entries);
    }

    static Stage read(JsonObject stored) {
        return new Stage(
                stored.text("revision"),
                Stage.State.valueOf(stored.text("state")),
                stored.flag("changesFleet"),
                stored.objects("waits").stream().map(StageCodec::readWait).toList(),
                stored.optionalText("promotedAt").map(Instant::parse),
                stored.optionalObject("skip").map(StageCodec::skip),
                stored.objects("remarks").stream()
                        .map(each ->
                                new Stage.Remark(
                                        each.text("upstream"),
                                        each.text("text"),
                                        each.text("detail")))
                        .toList(),
                stored.optionalText("goesWith"),
                stored.objects("remedies").stream()
                        .map(each ->
                                new Stage.Remedy(
                                        Stage.Remedy.Kind.valueOf(each.text("kind")),
                                        each.text("fleet"),
                                        each.text("revision")))
                        .toList());
    }

    static PromotionStep.Skip skip(JsonObject stored) {
        return new PromotionStep.Skip(
                stored.text("by"), stored.text("reason"), Instant.parse(stored.text("at")));
    }

    private static Stage.Wait readWait(JsonObject stored) {
        return new Stage.Wait(
                stored.text("upstream"),
                Stage.Reason.valueOf(stored.text("reason")),
                stored.text("revision"),
                stored.text("detail"),
                stored.optionalText("until").map(Instant::parse),
                stored.texts("hosts"),
                stored.texts("commands"),
                stored.optionalText("qualifier")
                        .map(Stage.Qualifier::valueOf)
                        .orElse(Stage.Qualifier.NONE));
    }

    private static <T> Value list(List<T> items, Function<T, Value> write) {
        return new Value.Sequence(items.stream().map(write).toList());
    }
}
