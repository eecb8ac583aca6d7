package dev.myriarch.platform.gen;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The contract describes what a field's name does not explain, and its examples fit it. */
final class ApiDescriptionsTest {
    /** Names that need no description. Describe a new field rather than adding its name here. */
    private static final Set<String> SELF_EXPLANATORY =
            Set.of(
                    """
                    actorName agentId allowDowngrade approvedByName author
                    builtIn clientAddress collectorVersion command commit
                    content contentType createdByName defaultLanguage
                    description detail disabled displayName email error
                    errorMessage filename fleet fleetName fromVersion
                    hostName hostname hostnames id isDowngrade isLatest
                    isLeader languages lastError message name namespace
                    online password policyName prerelease publicUrl reason
                    requireApproval requireReason required rolloutId sha256
                    signatureVerified sourceIp sourceUrl summary title
                    toVersion token url userId userName username value
                    version warnings waveCount
                    """
                            .strip()
                            .split("\\s+", -1));

    private final Value contract;

    ApiDescriptionsTest() throws IOException {
        String text = Files.readString(Path.of("api/openapi.yaml"));
        contract = YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
    }

    @Test
    void everyFieldIsDescribedUnlessItsNameOrTypeExplainsIt() {
        List<String> undescribed = new ArrayList<>();
        for (Map.Entry<String, Value> schema : schemas().entriesOrEmpty().entrySet()) {
            schema.getValue()
                    .at("properties")
                    .entriesOrEmpty()
                    .forEach((name, field) -> {
                        if (!SELF_EXPLANATORY.contains(name) && !isExplained(field)) {
                            undescribed.add(schema.getKey() + "." + name);
                        }
                    });
        }
        assertThat(undescribed).as("add a description, with the unit of a number").isEmpty();
    }

    /** A named schema, a list of values and a point in time speak for themselves. */
    private static boolean isExplained(Value field) {
        return has(field, "description")
                || has(field, "$ref")
                || has(field.at("items"), "$ref")
                || has(field, "enum")
                || field.at("format").equals(Value.of("date-time"));
    }

    @Test
    void theMainOperationsHaveExamplesThatFitTheirSchemas() {
        Set<String> withExample = new TreeSet<>();
        for (Value path : contract.at("paths").entriesOrEmpty().values()) {
            for (Value operation : path.entriesOrEmpty().values()) {
                List<Value> messages =
                        new ArrayList<>(operation.at("responses").entriesOrEmpty().values());
                messages.add(operation.at("requestBody"));
                for (Value message : messages) {
                    Value media = message.at("content").at("application/json");
                    if (has(media, "example")
                            && operation.at("operationId") instanceof Value.Text(String id)) {
                        withExample.add(id);
                        check(media.at("schema"), media.at("example"), id);
                    }
                }
            }
        }
        assertThat(withExample)
                .contains(
                        "listAgents",
                        "getGitOpsStatus",
                        "listRollouts",
                        "getRollout",
                        "approveRolloutWave",
                        "rollbackRollout",
                        "createEnrollmentToken");
    }

    private void check(Value node, Value value, String where) {
        Value schema =
                node.at("$ref") instanceof Value.Text(String reference)
                        ? schemas().at(reference.replaceFirst(".*/", ""))
                        : node;
        if (!(schema.at("type") instanceof Value.Text(String type))) {
            return;
        }
        boolean fits =
                switch (type) {
                    case "object" -> value instanceof Value.Mapping;
                    case "string" -> value instanceof Value.Text;
                    case "integer" -> value instanceof Value.Int;
                    case "boolean" -> value instanceof Value.Bool;
                    case "array" -> value instanceof Value.Sequence;
                    default -> value instanceof Value.Int || value instanceof Value.Decimal;
                };
        assertThat(fits).as("%s is of type %s", where, type).isTrue();
        if (has(schema, "enum")) {
            assertThat(schema.at("enum").elementsOrEmpty()).as(where).contains(value);
        }
        for (String required : schema.at("required").textsOrEmpty()) {
            assertThat(value.entriesOrEmpty()).as(where).containsKey(required);
        }
        value.elementsOrEmpty().forEach(each -> check(schema.at("items"), each, where + "[]"));
        Map<String, Value> fields = schema.at("properties").entriesOrEmpty();
        value.entriesOrEmpty()
                .forEach((name, field) -> {
                    if (!has(schema, "additionalProperties")) {
                        assertThat(fields).as(where).containsKey(name);
                    }
                    check(
                            fields.getOrDefault(name, schema.at("additionalProperties")),
                            field,
                            where + "." + name);
                });
    }

    private Value schemas() {
        return contract.at("components").at("schemas");
    }

    private static boolean has(Value node, String key) {
        return node.entriesOrEmpty().containsKey(key);
    }
}
