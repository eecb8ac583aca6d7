package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.expectation.RolloutDeclarations;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The table {@code rollout_declarations}. */
final class DeclarationsPg {
    private static final String FIND =
            "SELECT declarations::text AS declarations FROM rollout_declarations WHERE rollout_id = ?";
    private static final String REPLACE =
            """
            INSERT INTO rollout_declarations AS known (rollout_id, declarations) VALUES (?, ?)
            ON CONFLICT (rollout_id) DO UPDATE SET declarations = excluded.declarations
            WHERE known.declarations = ?::jsonb
            """;

    private DeclarationsPg() {}

    static Optional<RolloutDeclarations> find(Jdbc jdbc, RolloutId id) {
        return jdbc.one(
                        FIND,
                        parameters -> parameters.uuid(id.uuid()),
                        row ->
                                JsonObject.readStored(
                                        row.text("declarations"), "the declarations of a rollout"))
                .map(stored ->
                        new RolloutDeclarations(
                                stored.objects("all").stream().map(DeclarationsPg::read).toList(),
                                stored.objects("holding").stream()
                                        .map(DeclarationsPg::read)
                                        .toList()));
    }

    static boolean replace(
            Jdbc jdbc, RolloutId id, RolloutDeclarations expected, RolloutDeclarations next) {
        return jdbc.update(
                        REPLACE,
                        parameters ->
                                parameters.uuid(id.uuid()).json(json(next)).json(json(expected)))
                == 1;
    }

    private static String json(RolloutDeclarations declarations) {
        return Json.write(
                new Value.Mapping(
                        Map.of(
                                "all",
                                new Value.Sequence(
                                        declarations.all().stream()
                                                .map(DeclarationsPg::write)
                                                .toList()),
                                "holding",
                                new Value.Sequence(
                                        declarations.holding().stream()
                                                .map(DeclarationsPg::write)
                                                .toList()))));
    }

    private static Value write(Declaration declaration) {
        DeclaredEffect effect = declaration.effect();
        Map<String, Value> fields = new HashMap<>();
        fields.put("change", Value.of(declaration.change()));
        fields.put("kind", Value.of(effect.component().kind().text()));
        fields.put("id", Value.of(effect.component().id()));
        effect.signal().ifPresent(each -> fields.put("signal", Value.of(each.text())));
        fields.put("type", Value.of(effect.type().text()));
        fields.put("factor", Value.of(effect.factor()));
        // An older replica ignores the next fields, and reads a range as the factor 1.
        Bounds bounds = effect.bounds();
        if (bounds.direction().isPresent()) {
            fields.put("direction", Value.of(bounds.direction().get()));
        } else if (!bounds.isExact()) {
            fields.put("low", Value.of(bounds.low()));
            fields.put("high", Value.of(bounds.high()));
        }
        if (effect.mayBeIdle()) {
            fields.put("mayBeIdle", Value.of(true));
        }
        fields.put("file", Value.of(declaration.file()));
        fields.put("line", Value.of(declaration.line()));
        return new Value.Mapping(fields);
    }

    private static Declaration read(JsonObject stored) {
        return new Declaration(
                stored.text("change"),
                new DeclaredEffect(
                        new ComponentRef(
                                FlowComponentKind.parse(stored.text("kind")).orElseThrow(),
                                stored.text("id")),
                        stored.optionalText("signal").flatMap(FlowSignal::parse),
                        DeclaredEffect.Type.parse(stored.text("type")).orElseThrow(),
                        bounds(stored),
                        stored.optionalFlag("mayBeIdle").orElse(false)),
                stored.text("file"),
                (int) stored.integer("line", 0, Integer.MAX_VALUE));
    }

    private static Bounds bounds(JsonObject stored) {
        return stored.optionalText("direction")
                .flatMap(Bounds::parseDirection)
                .orElseGet(() ->
                        stored.has("low")
                                ? new Bounds(stored.number("low"), stored.number("high"))
                                : Bounds.exactly(stored.number("factor")));
    }
}
