package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.entry.MaskPatterns.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The search of {@code mask@1}, {@code mask-field} and {@code remove-secrets}, whose bytes are
 * released. It runs every rule on a selected record, and a user's pattern selects all records.
 */
record UnguardedMaskSearch(MaskPatterns patterns, OwnPattern own) implements MaskSearch {
    /** A string literal whose pattern matches only itself. */
    private static final Pattern PLAIN_TEXT = Pattern.compile("\"[\\w%:]++\"");

    @Override
    public List<MaskScope> outerScopes() {
        return List.of(MaskScope.RESOURCE, MaskScope.SCOPE);
    }

    @Override
    public List<String> prepare(MaskScope scope) {
        String all = String.join(", ", scope.paths());
        return List.of(
                scope.statement("set(@lower, ToLowerCase(Concat([%s], \" \")))", all),
                // JSON has no NaN, but a record with one and nothing to mask must pass.
                scope.statement("set(@flat[\"x\"], [%s]) where @lower == nil", all),
                scope.statement("flatten(@flat) where @lower == nil"),
                scope.statement(
                        "set(@lower, ToLowerCase(ToKeyValueString(@flat))) where @lower == nil"));
    }

    @Override
    public String mayMatch(MaskScope scope) {
        if (scope.attributes().isEmpty()) {
            return own.isActive();
        }
        return patterns.hints().stream()
                .map(hint ->
                        scope.statement(
                                PLAIN_TEXT.matcher(hint).matches()
                                        ? " or Index(@lower, %s) >= 0"
                                        : " or IsMatch(@lower, %s)",
                                hint))
                .collect(
                        Collectors.joining(
                                "", scope.statement("%s or @lower == nil", own.isActive()), ""));
    }

    @Override
    public List<String> search(MaskScope scope) {
        List<String> statements = new ArrayList<>();
        String inText = "replace_pattern(@text, %s, %s)";
        for (Rule rule : patterns.jsonRules()) {
            statements.add(scope.statement(inText, rule.pattern(), rule.replacement()));
        }
        if (!scope.records().isEmpty()) {
            statements.add(scope.statement(inText, patterns.step("lineBreak"), "\" \""));
        }
        statements.add(scope.statement(inText, patterns.step("split"), PIECE));
        statements.add(
                scope.statement(
                        "set(@pieces[\"x\"], ParseJSON(Concat([\"[\", @text, \"0]\"], \"\"))) where @text != nil"));
        statements.add(
                scope.statement(
                        "flatten(@pieces, \"\", 1) where @pieces != nil and Len(@pieces[\"x\"]) <= %d",
                        2 * MAX_PIECES));
        String inPieces = "replace_all_patterns(@pieces, \"value\", %s, %s) where %s@pieces != nil";
        for (Rule rule : patterns.textRules()) {
            statements.add(scope.statement(inPieces, rule.pattern(), rule.replacement(), ""));
        }
        statements.add(
                scope.statement(inPieces, own.pattern(), OWN_MASK, own.isActive() + " and "));
        statements.addAll(join(scope));
        return statements;
    }

    private List<String> join(MaskScope scope) {
        String ifOwn = "replace_pattern(@masked, %s, %s) where %s";
        return List.of(
                scope.statement(
                        "set(@masked, String(Values(@pieces))) where @pieces[\"x.0\"] != nil"),
                scope.statement(
                        "keep_keys(%s.cache, []) where @masked != nil and not IsMatch(@masked, %s)",
                        scope.context(), patterns.step("mask")),
                scope.statement("replace_pattern(@masked, %s, \"$1$2$3\")", patterns.step("join")),
                // A pattern such as ssn.* means the value too, which is a piece of its own.
                scope.statement(
                        ifOwn,
                        patterns.step("valueOfOwnMatch"),
                        MaskPatterns.MASKED_VALUE,
                        own.isActive()),
                scope.statement(ifOwn, patterns.step("marker"), "\"\"", own.isActive()));
    }

    @Override
    public List<String> requireKey(MaskScope scope, String hash, String isKeyEmpty) {
        return List.of(hash, scope.statement("set(@series, \"\") where false and %s", isKeyEmpty));
    }
}
