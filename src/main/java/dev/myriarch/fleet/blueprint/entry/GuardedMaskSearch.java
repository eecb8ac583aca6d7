package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.entry.MaskRules.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The search of {@code mask@2}. Each rule runs only if a quick test says that it can match, and a
 * record is split into its keys and values only if a rule for those can.
 *
 * @param ownList the template expression for the user's patterns; empty if there can be none
 */
record GuardedMaskSearch(MaskRules rules, Optional<String> ownList) implements MaskSearch {
    /** A string literal whose pattern matches only itself. */
    private static final Pattern PLAIN_TEXT = Pattern.compile("\"[\\w%:@ -]++\"");

    @Override
    public MaskPatterns patterns() {
        return rules.patterns();
    }

    @Override
    public List<MaskScope> outerScopes() {
        return List.of(MaskScope.SCOPE_AND_RESOURCE);
    }

    @Override
    public List<String> prepare(MaskScope scope) {
        String all = String.join(", ", scope.paths());
        return List.of(
                scope.statement("set(@all, Concat([%s], \" \"))", all),
                // JSON has no NaN, but a record with one and nothing to mask must pass.
                scope.statement("set(@flat[\"x\"], [%s]) where @all == nil", all),
                scope.statement("flatten(@flat) where @all == nil"),
                scope.statement("set(@all, ToKeyValueString(@flat)) where @all == nil"),
                scope.statement("set(@lower, ToLowerCase(@all))"));
    }

    @Override
    public String mayMatch(MaskScope scope) {
        return rules.hints().stream()
                .map(hint -> " or " + hint.condition(each -> has(scope, rules.literal(each))))
                .collect(Collectors.joining("", scope.statement("@lower == nil"), ownHint(scope)));
    }

    private static String has(MaskScope scope, String pattern) {
        return scope.statement(
                PLAIN_TEXT.matcher(pattern).matches()
                        ? "Index(@lower, %s) >= 0"
                        : "IsMatch(@lower, %s)",
                pattern);
    }

    /**
     * Empty, or starts with "or". A pattern that matches one value also matches the JSON around it,
     * unless it has an anchor or the JSON has an escape.
     */
    private String ownHint(MaskScope scope) {
        return ownList.map(list ->
                        ("[[ if %1$s ]] or [[ $all := join \" \" %1$s | replace \"[^\" \"\" ]]"
                                        + "[[ if or (contains \"^\" $all) (contains \"$\" $all) (contains `\\A` $all) (contains `\\z` $all) ]]%2$s != nil"
                                        + "[[ else ]]Index(%2$s, \"\\\\\") >= 0[[ range %1$s ]] or IsMatch(%2$s, [[ ottlQuote . ]])[[ end ]][[ end ]][[ end ]]")
                                .formatted(list, scope.statement("@all")))
                .orElse("");
    }

    @Override
    public List<String> search(MaskScope scope) {
        List<String> statements = new ArrayList<>();
        if (ownList.isPresent()) {
            statements.add(
                    scope.statement(
                            "set(@all, @text) where %s@text != nil", unlessEmpty(ownList.get())));
        }
        // Unlike "lower", it is nil in a record that is not searched.
        statements.add(scope.statement("set(@low, ToLowerCase(@text)) where @text != nil"));
        if (!scope.records().isEmpty()) {
            statements.add(
                    scope.statement(
                            "replace_pattern(@text, %s, \" \")", patterns().step("lineBreak")));
        }
        for (Rule rule : rules.recordRules()) {
            Stream<String> needed =
                    rule.needs().map(each -> scope.statement("IsMatch(@text, %s)", each)).stream();
            statements.add(
                    scope.statement(
                            "replace_pattern(@text, %s, %s)%s",
                            rule.pattern(),
                            rule.replacement(),
                            whereOneOf(Stream.concat(needed, guards(scope, rule.hints())))));
        }
        statements.addAll(split(scope));
        for (Rule rule : rules.textRules()) {
            String where = whereOneOf(textGuards(scope, rule));
            statements.add(
                    scope.statement(
                            "replace_all_patterns(@pieces, \"value\", %s, %s)%s",
                            rule.pattern(),
                            rule.replacement(),
                            where.isEmpty() ? scope.statement(" where @pieces != nil") : where));
        }
        statements.addAll(join(scope));
        return statements;
    }

    /** Unlike Index, IsMatch takes the nil of a record that is not searched. */
    private Stream<String> guards(MaskScope scope, List<MaskHint> hints) {
        return hints.stream()
                .map(each -> scope.statement("IsMatch(@low, %s)", rules.literal(each.first())));
    }

    private Stream<String> textGuards(MaskScope scope, Rule rule) {
        return rule.needs().isPresent()
                ? Stream.of(scope.statement("@named != nil"))
                : guards(scope, rule.hints());
    }

    private static String whereOneOf(Stream<String> conditions) {
        String any = conditions.collect(Collectors.joining(" or "));
        return any.isEmpty() ? "" : " where " + any;
    }

    /** They set either {@code pieces}, or {@code whole} if no rule for those can match. */
    private List<String> split(MaskScope scope) {
        List<String> statements = new ArrayList<>();
        if (patterns().hasKeys()) {
            // A mark at the end of a string has no value in that string.
            Stream<String> marked =
                    Stream.of("<NAMED>[^\"]", "<VALUE>")
                            .filter(_ -> rules.findsSecrets())
                            .map(each ->
                                    scope.statement("IsMatch(@text, %s)", rules.literal(each)));
            Stream<String> fields = guards(scope, rules.fieldHints());
            statements.add(
                    scope.statement(
                            "set(@named, true)%s", whereOneOf(Stream.concat(marked, fields))));
        }
        String mayMatch =
                rules.textRules().stream()
                        .flatMap(each -> textGuards(scope, each))
                        .distinct()
                        .map(" or "::concat)
                        .collect(Collectors.joining());
        statements.add(
                scope.statement(
                        "set(@whole, @text) where not (@text == nil%s%s)",
                        mayMatch, ownHint(scope)));
        statements.add(
                scope.statement(
                        "replace_pattern(@text, %s, %s) where @whole == nil",
                        patterns().step("split"), PIECE));
        statements.add(
                scope.statement(
                        "set(@pieces[\"x\"], ParseJSON(Concat([\"[\", @text, \"0]\"], \"\"))) where @text != nil and @whole == nil"));
        statements.add(
                scope.statement(
                        "flatten(@pieces, \"\", 1) where @pieces != nil and Len(@pieces[\"x\"]) <= %d",
                        2 * MAX_PIECES));
        return statements;
    }

    private List<String> join(MaskScope scope) {
        List<String> statements = new ArrayList<>();
        ownList.ifPresent(list ->
                statements.add(
                        scope.statement(
                                "replace_all_patterns(@pieces, \"value\", %s, %s) where %s@pieces != nil",
                                OwnPattern.anyOf(list).pattern(), OWN_MASK, unlessEmpty(list))));
        statements.add(
                scope.statement(
                        "set(@masked, String(Values(@pieces))) where @pieces[\"x.0\"] != nil"));
        statements.add(scope.statement("set(@masked, @whole) where @whole != nil"));
        statements.add(
                scope.statement(
                        "keep_keys(%s.cache, []) where @masked != nil and not IsMatch(@masked, %s)",
                        scope.context(), patterns().step("mask")));
        statements.add(
                scope.statement(
                        "replace_pattern(@masked, %s, \"$1$2$3\") where @whole == nil",
                        patterns().step("join")));
        if (rules.findsSecrets()) {
            statements.add(
                    scope.statement(
                            "replace_pattern(@masked, %s, \"\")", rules.literal("<NAMED>")));
        }
        // A pattern such as ssn.* means the value too, which is a piece of its own.
        ownList.ifPresent(list -> {
            String replace = "replace_pattern(@masked, %s, %s) where %s@pieces != nil";
            statements.add(
                    scope.statement(
                            replace,
                            patterns().step("valueOfOwnMatch"),
                            MaskPatterns.MASKED_VALUE,
                            unlessEmpty(list)));
            statements.add(
                    scope.statement(replace, patterns().step("marker"), "\"\"", unlessEmpty(list)));
        });
        return statements;
    }

    /** A template cannot remove a statement from a pasted fragment. */
    private static String unlessEmpty(String list) {
        return "[[ if not %s ]]false and [[ end ]]".formatted(list);
    }

    @Override
    public List<String> requireKey(MaskScope scope, String hash, String isKeyEmpty) {
        return List.of(hash + " or " + isKeyEmpty);
    }
}
