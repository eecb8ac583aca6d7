package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.lib.base.Glob;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.platform.domain.Selector;
import dev.myriarch.platform.domain.Selector.Condition;
import dev.myriarch.platform.domain.Selector.Operator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads selectors. */
final class SelectorDecoder {
    private SelectorDecoder() {}

    /** A missing selector matches everything. */
    static Selector decode(ObjectView view, Issues issues) {
        List<Condition> conditions = new ArrayList<>();
        for (ObjectView expression : view.objects("matchExpressions")) {
            condition(expression, issues).ifPresent(conditions::add);
        }
        return new Selector(view.textMap("matchAttributes"), conditions);
    }

    private static Optional<Condition> condition(ObjectView view, Issues issues) {
        Operator operator =
                Arrays.stream(Operator.values())
                        .filter(each -> each.text().equals(view.text("operator", "")))
                        .findFirst()
                        .orElseThrow();
        List<String> values = view.texts("values");
        if (operator.takesValues() == values.isEmpty()) {
            issues.error(
                    IssueCode.SELECTOR_INVALID,
                    view.at("values"),
                    values.isEmpty()
                            ? "%s needs values".formatted(operator.text())
                            : "%s takes no values".formatted(operator.text()));
            return Optional.empty();
        }
        if (operator == Operator.GLOB) {
            for (String pattern : values) {
                if (!Glob.isValid(pattern)) {
                    issues.error(
                            IssueCode.SELECTOR_INVALID,
                            view.at("values"),
                            "malformed pattern; it may contain * ? [a-z] [^a-z] and \\ to escape a character");
                    return Optional.empty();
                }
            }
        }
        return Optional.of(new Condition(view.text("key", ""), operator, values));
    }
}
