package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.ParameterValue;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks parameters as far as that needs no agent. */
public final class ParameterCheck {
    private ParameterCheck() {}

    /** Defaults, and entries of enum, that their own declaration refuses. */
    public static List<Finding> declarations(Blueprint blueprint) {
        List<Finding> findings = new ArrayList<>();
        for (BlueprintParameter parameter : blueprint.parameters()) {
            parameter.constraints().allowed().stream()
                    .flatMap(value -> ParameterRules.typeProblem(parameter.type(), value).stream())
                    .forEach(problem ->
                            findings.add(
                                    Finding.error(
                                            IssueCode.INVALID_PARAMETER,
                                            parameter.origin(),
                                            "an entry of enum of parameter %s %s"
                                                    .formatted(parameter.name(), problem))));
            parameter
                    .defaultValue()
                    .flatMap(value -> ParameterRules.problem(parameter, value))
                    .ifPresent(problem ->
                            findings.add(
                                    Finding.error(
                                            IssueCode.INVALID_PARAMETER,
                                            parameter.origin(),
                                            "the default of parameter %s %s"
                                                    .formatted(parameter.name(), problem))));
        }
        return findings;
    }

    /** Why a declaration rejects a value, as the end of a sentence; empty when it accepts it. */
    public static Optional<String> problem(BlueprintParameter parameter, Value value) {
        return ParameterRules.problem(parameter, value);
    }

    /** The value that a cell of an imported host list stands for; empty if the type differs. */
    public static Optional<Value> convert(BlueprintParameter parameter, String text) {
        // Spreadsheets export 40 as 40.0. With three zeros, the dot may separate thousands.
        boolean isInt = parameter.type() == BlueprintParameter.Type.INT;
        return ParameterRules.convert(
                parameter.type(), isInt ? text.replaceFirst("\\.00?$", "") : text);
    }

    /** Values that a fleet gives: unknown names, and values that the declarations refuse. */
    public static List<Finding> given(Chain chain, Map<String, ParameterValue> values) {
        List<Finding> findings = new ArrayList<>();
        new TreeMap<>(values)
                .forEach((name, value) -> {
                    BlueprintParameter parameter = chain.parameters().get(name);
                    if (parameter == null) {
                        findings.add(
                                Finding.error(
                                        IssueCode.UNKNOWN_PARAMETER,
                                        value.origin(),
                                        ParameterResolver.unknownText(chain, name)));
                    } else {
                        Optional<String> problem = ParameterRules.problem(parameter, value.value());
                        problem.ifPresent(text ->
                                findings.add(
                                        Finding.error(
                                                IssueCode.INVALID_PARAMETER_VALUE,
                                                value.origin(),
                                                "parameter %s (fleet) %s".formatted(name, text))));
                    }
                });
        return findings;
    }
}
