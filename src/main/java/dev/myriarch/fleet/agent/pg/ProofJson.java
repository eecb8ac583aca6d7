package dev.myriarch.fleet.agent.pg;

import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.BatchRow;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.List;
import java.util.Map;

/**
 * The paths of a comparison as JSON: {@code {differences: [[path, offered, reported]], leftOut,
 * reason, rules}}.
 */
final class ProofJson {
    private ProofJson() {}

    /** For {@link ReportSql#STORE}. */
    static void put(BatchRow row, ConfigProof proof) {
        row.text("config_proof", proof.result().text())
                .text("config_proof_offer", proof.offer().hex())
                .text("config_proof_report", proof.report().hex())
                .value("config_proof_paths", write(proof));
    }

    private static Value write(ConfigProof proof) {
        List<Value> differences =
                proof.differences().stream()
                        .<Value>map(
                                d -> Value.ofTexts(List.of(d.path(), d.offered(), d.reported())))
                        .toList();
        return new Value.Mapping(
                Map.of(
                        "differences",
                        new Value.Sequence(differences),
                        "leftOut",
                        Value.ofTexts(proof.leftOut()),
                        "reason",
                        Value.of(proof.reason()),
                        "rules",
                        Value.of(proof.rules())));
    }

    static ConfigProof read(
            ConfigProof.Result result, ConfigHash offer, ConfigHash report, Value paths) {
        return new ConfigProof(
                result,
                offer,
                report,
                differences(paths),
                texts(paths.at("leftOut")),
                paths.at("reason") instanceof Value.Text(String reason) ? reason : "",
                paths.at("rules") instanceof Value.Int(var rules) ? rules.intValue() : 0);
    }

    private static List<ConfigProof.Difference> differences(Value paths) {
        return paths.at("differences").elementsOrEmpty().stream()
                .map(ProofJson::texts)
                .filter(parts -> parts.size() == 3)
                .map(parts -> new ConfigProof.Difference(parts.get(0), parts.get(1), parts.get(2)))
                .toList();
    }

    private static List<String> texts(Value list) {
        return list instanceof Value.Sequence(List<Value> elements)
                ? elements.stream()
                        .filter(Value.Text.class::isInstance)
                        .map(element -> ((Value.Text) element).value())
                        .toList()
                : List.of();
    }
}
