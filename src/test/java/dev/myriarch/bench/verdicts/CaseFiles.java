package dev.myriarch.bench.verdicts;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/**
 * Writes the objects of a case into the repository, as they are before and after its change.
 *
 * @param reportUrl where its collectors send their self-telemetry
 */
record CaseFiles(Case change, Path repository, String reportUrl) {

    String fleet(boolean isChanged) {
        return change.name() + (isChanged && change.has("renamesFleet") ? "-new" : "");
    }

    String senderFleet() {
        return change.name() + "-senders";
    }

    /** Of the case's one file, in the repository. */
    String path() {
        return change.name() + ".yaml";
    }

    /** The server never reads half a file. */
    void commit(String objects) throws IOException {
        Path written = Files.writeString(repository.resolveSibling(path()), objects);
        Files.move(written, repository.resolve(path()), StandardCopyOption.ATOMIC_MOVE);
    }

    String committed() throws IOException {
        return Files.readString(repository.resolve(path()));
    }

    String before() {
        return objects(false, Value.ofNull());
    }

    /**
     * @param field the one of the case that has the edit of the blueprint
     */
    String after(String field) {
        return objects(true, change.fields().at(field));
    }

    /** With the attributes of the first host. */
    String sampleAgent() {
        Value traits = change.fields().at("hosts").elementsOrEmpty().getFirst();
        return object(
                "SampleAgent",
                "host",
                with(
                        Value.emptyMapping(),
                        "{'attributes': {'case': '%1$s', 'host.name': '%1$s-1', 'number': '1', 'role': '%2$s'}}"
                                .formatted(change.name(), Case.text(traits.at("role")))));
    }

    private String objects(boolean isChanged, Value edit) {
        String name = change.name();
        Value fields = change.fields();
        Value fleet = fleetSpec(name, name);
        if (change.has("senders") && change.has("loadBalancer")) {
            fleet = with(fleet, "{'rollout': {'senders': ['" + senderFleet() + "']}}");
        }
        if (change.has("tap")) {
            fleet = with(fleet, "{'temporaryChanges': {'tap': true, 'tapBeforeProcessors': true}}");
        }
        fleet = Case.merged(fleet, fields.at("fleet"));
        String objects =
                object("RolloutPolicy", name, fields.at("policy"))
                        + object("Blueprint", name + "-base", fields.at("blueprint"))
                        + object(
                                "Blueprint",
                                name + "-before",
                                extending(name + "-base", fields.at("before")))
                        + object("Blueprint", name, extending(name + "-before", edit))
                        + object(
                                "Fleet",
                                fleet(isChanged),
                                isChanged ? Case.merged(fleet, fields.at("fleetChange")) : fleet);
        if (change.has("senders")) {
            objects +=
                    object("Blueprint", senderFleet(), fields.at("senderBlueprint"))
                            + object("Fleet", senderFleet(), fleetSpec(senderFleet(), name));
        }
        if (isChanged && change.has("expect")) {
            Value spec =
                    new Value.Mapping(
                            Map.of(
                                    "fleets",
                                    Value.ofTexts(List.of(name)),
                                    "expect",
                                    fields.at("expect")));
            objects += object("Change", name, spec);
        }
        return objects;
    }

    private Value fleetSpec(String name, String policy) {
        return with(
                Value.emptyMapping(),
                """
                {'selector': {'matchAttributes': {'case': '%1$s'}}, 'blueprint': '%1$s',
                 'rollout': {'configPolicy': '%2$s', 'versionPolicy': '%2$s'},
                 'selfTelemetry': {'enabled': true, 'interval': '%3$ds', 'endpoint': '%4$s'}}
                """
                        .formatted(name, policy, Case.REPORT_INTERVAL.toSeconds(), reportUrl));
    }

    private static Value extending(String parent, Value spec) {
        return Case.merged(with(Value.emptyMapping(), "{'extends': '" + parent + "'}"), spec);
    }

    private static Value with(Value spec, String json) {
        return Case.merged(spec, Json.read(json.replace('\'', '"')));
    }

    private static String object(String kind, String name, Value spec) {
        return "---\napiVersion: myriarch.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: %s\n"
                .formatted(kind, name, Json.write(spec));
    }
}
