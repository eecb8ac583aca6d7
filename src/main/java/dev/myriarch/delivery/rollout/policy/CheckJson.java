package dev.myriarch.delivery.rollout.policy;

import dev.myriarch.fleet.gitops.model.CheckCondition;
import dev.myriarch.fleet.gitops.model.CheckQuery;
import dev.myriarch.fleet.gitops.model.Executor.SecretReference;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.NoData;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.PrometheusServer;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Question;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.WaveCheck;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The checks of waves in the stored form of a policy. */
final class CheckJson {
    private CheckJson() {}

    static Value write(WaveCheck check) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("name", Value.of(check.name()));
        switch (check.question()) {
            case Question.Pipeline _ -> entries.put("pipeline", Value.emptyMapping());
            case Question.Metrics metrics -> {
                entries.put("prometheus", server(metrics));
                entries.put("passWhen", Value.of(metrics.passWhen().text()));
                entries.put("noData", Value.of(metrics.noData().text()));
            }
        }
        entries.put("interval", PolicyJson.duration(check.interval()));
        entries.put("passes", Value.of(check.passes()));
        entries.put("timeout", PolicyJson.duration(check.timeout()));
        return new Value.Mapping(entries);
    }

    private static Value server(Question.Metrics metrics) {
        PrometheusServer server = metrics.server();
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("url", Value.of(server.url()));
        server.secret()
                .ifPresent(secret -> {
                    switch (secret) {
                        case SecretReference.Environment(String variable) ->
                                entries.put("secretEnv", Value.of(variable));
                        case SecretReference.File(String path) ->
                                entries.put("secretFile", Value.of(path));
                    }
                });
        server.user().ifPresent(user -> entries.put("user", Value.of(user)));
        if (!server.headers().isEmpty()) {
            entries.put("headers", Value.ofTexts(server.headers()));
        }
        entries.put("query", Value.of(metrics.query().text()));
        return new Value.Mapping(entries);
    }

    static WaveCheck read(JsonObject check) {
        return new WaveCheck(
                check.text("name"),
                check.optionalObject("prometheus")
                        .<Question>map(server -> metrics(check, server))
                        .orElseGet(Question.Pipeline::new),
                PolicyJson.readDuration(check, "interval"),
                (int) check.integer("passes", 1, Integer.MAX_VALUE),
                PolicyJson.readDuration(check, "timeout"));
    }

    private static Question.Metrics metrics(JsonObject check, JsonObject server) {
        return new Question.Metrics(
                new PrometheusServer(
                        server.text("url"),
                        server.optionalText("user"),
                        secret(server),
                        server.has("headers") ? server.textMap("headers") : Map.of()),
                new CheckQuery(server.text("query")),
                CheckCondition.parse(check.text("passWhen"))
                        .orElseThrow(() -> check.invalid("passWhen", "must be a condition")),
                NoData.valueOf(check.text("noData").toUpperCase(Locale.ROOT)));
    }

    private static Optional<SecretReference> secret(JsonObject server) {
        return server.optionalText("secretEnv")
                .<SecretReference>map(SecretReference.Environment::new)
                .or(() -> server.optionalText("secretFile").map(SecretReference.File::new));
    }
}
