package dev.myriarch.myrctl.edit;

import dev.myriarch.delivery.edit.draft.Draft;
import dev.myriarch.delivery.edit.draft.EditForms;
import dev.myriarch.delivery.edit.draft.PageObject;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.edit.preview.PatternMatches;
import dev.myriarch.myrctl.edit.preview.PipelineEffects;
import dev.myriarch.myrctl.edit.preview.PodNames;
import dev.myriarch.myrctl.edit.preview.PreviewSample;
import dev.myriarch.myrctl.edit.preview.RecordRows;
import dev.myriarch.myrctl.edit.preview.TextSamples;
import dev.myriarch.myrctl.pipeline.FleetTraffic;
import dev.myriarch.myrctl.pipeline.ReplayRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The API of the page, private to one build. {@code web/src/features/edit/types.ts} has its types.
 */
record EditRoutes(EditSession session, TapRecorder taps, FleetTraffic.Source traffic) {
    private static final Duration LONG_POLL = Duration.ofSeconds(25);
    private static final int DEFAULT_ROWS = 50;
    private static final int MAX_ROWS = 200;
    private static final int DEFAULT_TAP_SECONDS = 30;

    Map<String, Function<PageRequest, Value>> all() {
        Map<String, Function<PageRequest, Value>> routes = new HashMap<>();
        routes.put(
                "GET /api/state",
                thenState(request -> session.awaitNewer(request.number("after", -1), LONG_POLL)));
        routes.put("GET /api/catalogue", _ -> EditForms.catalogue());
        routes.put("GET /api/rows", this::rows);
        routes.put("GET /api/actions", this::actions);
        routes.put("POST /api/match", this::match);
        routes.put(
                "POST /api/target",
                thenState(request ->
                        session.select(
                                request.optional("fleet"),
                                request.optional("sampleAgent"),
                                request.optional("pipeline"))));
        routes.put("POST /api/records", thenState(this::load));
        routes.put(
                "POST /api/records/show",
                thenState(request -> session.showSample(request.text("label"))));
        routes.put(
                "POST /api/records/remove",
                thenState(request -> session.removeSample(request.text("label"))));
        routes.put("POST /api/operations", thenState(request -> session.apply(request.fields())));
        routes.put("POST /api/undo", thenState(_ -> session.edit(Draft::undo)));
        routes.put(
                "POST /api/discard",
                thenState(
                        request -> session.edit(draft -> draft.discard(request.number("index")))));
        routes.put("POST /api/tap/plan", request -> taps.plan(request.optional("agent")));
        routes.put("POST /api/tap/stop", thenState(_ -> taps.stop()));
        routes.put("POST /api/save/plan", request -> session.planSave(request.fields()));
        routes.put("POST /api/save", request -> session.save(request.fields()));
        return Map.copyOf(routes);
    }

    private Function<PageRequest, Value> thenState(Consumer<PageRequest> action) {
        return request -> {
            action.accept(request);
            return session.state().toValue(session.workspace());
        };
    }

    private static PreviewSample text(TextSamples texts, PageRequest request) {
        return texts.withEncoding(
                texts.parse(
                        request.optional("name").orElse("the pasted text"),
                        request.optional("text").orElse(""),
                        request.choice("format", "lines", "otlp").map("otlp"::equals),
                        request.optional("receiver"),
                        new PodNames(
                                request.optional("namespace"),
                                request.optional("pod"),
                                request.optional("container"))),
                request.choice("encoding", "utf-16le", "utf-16be").orElse("utf-8"));
    }

    private void load(PageRequest request) {
        switch (request.text("kind")) {
            case "text" -> session.load(target -> text(target.texts(), request));
            case "saved" ->
                    session.load(target ->
                            PreviewSample.saved(
                                    request.text("name"),
                                    session.workspace().test(request.text("name")),
                                    () -> traffic.of(target.fleet())));
            case "tap" ->
                    taps.start(
                            request.text("agent"),
                            Duration.ofSeconds(request.number("seconds", DEFAULT_TAP_SECONDS)));
            default -> throw PageRequest.invalid("kind must be one of text, saved, tap");
        }
    }

    private Value rows(PageRequest request) {
        EditState state = session.state();
        var rows = new RecordRows(state.effect(request.optional("step")));
        List<Integer> found =
                rows.find(
                        request.choice("filter", "all", "dropped", "changed", "same")
                                .filter(each -> !each.equals("all")),
                        request.optional("search").orElse(""),
                        request.choice("side", "after").isPresent());
        List<Value> page =
                found.stream()
                        .skip(request.number("offset", 0))
                        .limit(Math.min(MAX_ROWS, request.number("limit", DEFAULT_ROWS)))
                        .map(rows::row)
                        .toList();
        return new PageObject()
                .with("version", Value.of(state.previewVersion()))
                .with("total", Value.of(found.size()))
                .with("rows", new Value.Sequence(page))
                .with("metrics", rows.metrics())
                .toValue();
    }

    /**
     * A new step has no input yet: lines are taken from the start of the pipeline, and fields from
     * its end.
     */
    private Value match(PageRequest request) {
        List<String> lines =
                request.choice("subject", "lines").isPresent()
                        ? session.state().fileLines()
                        : List.of();
        if (!lines.isEmpty()) {
            return new PatternMatches(lines).match(request.text("pattern"));
        }
        Optional<String> step = request.optional("step");
        String field = request.optional("field").orElse(".");
        PipelineEffects.Effect effect = session.state().effect(step);
        return PatternMatches.of(
                        step.isPresent() || field.equals(".") ? effect.before() : effect.after(),
                        field)
                .match(request.text("pattern"));
    }

    private Value actions(PageRequest request) {
        EditState state = session.state();
        if (request.number("version") < state.previewVersion()) {
            throw new MyriarchException(
                    ErrorCode.CONFLICT, "the preview has changed; select the record again");
        }
        boolean isBefore = request.choice("side", "before", "after").equals(Optional.of("before"));
        ReplayRecord record =
                state.effect(request.optional("step")).changes().stream()
                        .skip(request.number("index"))
                        .findFirst()
                        .flatMap(change -> isBefore ? change.before() : change.after())
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.NOT_FOUND, "the step has no such record"));
        return new Value.Mapping(Map.of("actions", RecordRows.actions(record)));
    }
}
