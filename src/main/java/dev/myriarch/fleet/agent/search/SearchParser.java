package dev.myriarch.fleet.agent.search;

import dev.myriarch.fleet.agent.SearchPattern;
import dev.myriarch.fleet.agent.search.SearchExpression.And;
import dev.myriarch.fleet.agent.search.SearchExpression.Comparison;
import dev.myriarch.fleet.agent.search.SearchExpression.Not;
import dev.myriarch.fleet.agent.search.SearchExpression.Or;
import dev.myriarch.fleet.agent.search.SearchExpression.Word;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the syntax of a search. Confined to one call of {@link #parse}.
 *
 * <pre>
 * search = terms { "OR" terms }
 * terms  = term { [ "AND" ] term }
 * term   = ( "-" | "NOT" ) term | "(" search ")" | [ key operator ] value
 * </pre>
 */
final class SearchParser {
    /** A term needs at most one regular expression, and PostgreSQL caches 32 compiled ones. */
    static final int MAX_TERMS = 30;

    static final int MAX_DEPTH = 10;

    private static final Pattern KEY =
            Pattern.compile(
                    "(?<key>\\w[\\w./-]*+)(?<operator>\\s*+(?:[<>]=?|!=|!~|=~)\\s*+|\\s++==?\\s*+|==?|:)");

    private final String text;
    private final Consumer<String> mistakes;
    private int at;
    private int terms;
    private int depth;
    private int openGroups;

    private SearchParser(String text, Consumer<String> mistakes) {
        this.text = text;
        this.mistakes = mistakes;
    }

    /**
     * @param mistakes receives advice on a term that is readable but probably not meant
     * @throws MyriarchException with what is wrong and how to correct it
     */
    static SearchExpression parse(String text, Consumer<String> mistakes) {
        return new SearchParser(text, mistakes).search();
    }

    static MyriarchException error(String message) {
        return new MyriarchException(ErrorCode.BAD_REQUEST, message);
    }

    /** Treats a mistake as an error. */
    static Consumer<String> strict() {
        return mistake -> {
            throw error(mistake);
        };
    }

    private SearchExpression search() {
        List<SearchExpression> alternatives = new ArrayList<>(List.of(terms()));
        while (isKeyword("OR")) {
            at += "OR".length();
            alternatives.add(terms());
        }
        if (alternatives.size() == 1) {
            return alternatives.getFirst();
        }
        if (alternatives.contains(new And(List.of()))) {
            throw error("OR needs a term on each side, as in fleet=a OR fleet=b");
        }
        return new Or(alternatives);
    }

    private SearchExpression terms() {
        List<SearchExpression> parts = new ArrayList<>();
        while (hasTerm()) {
            if (isKeyword("AND")) {
                at += "AND".length();
            } else {
                term().ifPresent(parts::add);
            }
        }
        return parts.size() == 1 ? parts.getFirst() : new And(parts);
    }

    private boolean hasTerm() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return !endsValue(at) && !isKeyword("OR");
    }

    /** In lower case a keyword counts only between terms, so that "or" alone finds Portland. */
    private boolean isKeyword(String keyword) {
        int end = at + keyword.length();
        if (!text.regionMatches(true, at, keyword, 0, keyword.length())
                || !(endsValue(end) || text.charAt(end) == '(')) {
            return false;
        }
        return text.startsWith(keyword, at)
                || (!text.substring(end).isBlank() && (terms > 0 || keyword.equals("NOT")));
    }

    private Optional<SearchExpression> term() {
        if (text.charAt(at) == '-' && !endsValue(at + 1)) {
            at++;
            return nested(false).map(Not::new);
        }
        if (isKeyword("NOT")) {
            at += "NOT".length();
            if (!hasTerm()) {
                throw error("NOT needs a term after it, as in NOT fleet=a");
            }
            return nested(false).map(Not::new);
        }
        if (text.charAt(at) == '(') {
            return nested(true);
        }
        if (++terms > MAX_TERMS) {
            throw error(
                    "a search can have at most "
                            + MAX_TERMS
                            + " terms; use a glob such as host=edge-*");
        }
        Matcher key = KEY.matcher(text).region(at, text.length());
        return key.lookingAt() && isComparison(key) ? comparison(key) : word();
    }

    private Optional<SearchExpression> nested(boolean isGroup) {
        if (++depth > MAX_DEPTH) {
            throw error(
                    "a search can nest at most "
                            + MAX_DEPTH
                            + " parentheses and negations; flatten it");
        }
        Optional<SearchExpression> inner = isGroup ? group() : term();
        depth--;
        return inner;
    }

    private Optional<SearchExpression> group() {
        int start = ++at;
        openGroups++;
        SearchExpression inner = search();
        if (at == text.length()) {
            throw error(
                    "the ( at position %d is not closed; add ), or quote the text"
                            .formatted(start));
        }
        at++;
        openGroups--;
        return Optional.of(inner).filter(each -> !each.equals(new And(List.of())));
    }

    /** A colon follows only built-in keys, because {@code localhost:4317} is a word. */
    private boolean isComparison(Matcher match) {
        String key = match.group("key");
        if (!match.group("operator").equals(":") || SearchKey.of(key).isPresent()) {
            return true;
        }
        String hint = Nearest.hint(key.toLowerCase(Locale.ROOT), SearchKey.texts());
        boolean isName = !endsValue(match.end()) && Character.isLetter(text.charAt(match.end()));
        if (isName && key.length() > 3 && !hint.isEmpty()) {
            mistakes.accept("unknown search key " + key + hint);
        }
        return false;
    }

    private Optional<SearchExpression> comparison(Matcher match) {
        String key = match.group("key");
        String operator = match.group("operator").strip();
        if (operator.contains("~")) {
            throw error("regular expressions are not supported; use a glob, as in " + key + "=a*");
        }
        at = match.end();
        if (endsValue(at)) {
            if (SearchKey.of(key).isPresent()) {
                mistakes.accept(
                        "%s%s has no value; add one, or remove the term".formatted(key, operator));
                return Optional.empty();
            }
            return Optional.of(new Word(SearchPattern.literal(match.group().strip())));
        }
        boolean isOrder = operator.startsWith("<") || operator.startsWith(">");
        Comparison comparison = new Comparison(key, isOrder ? operator : "=", value());
        return Optional.of(operator.equals("!=") ? new Not(comparison) : comparison);
    }

    private Optional<SearchExpression> word() {
        SearchPattern word = value();
        return word.text().isEmpty() ? Optional.empty() : Optional.of(new Word(word));
    }

    /** Quoted text has no wildcards, and its closing quote may be missing. */
    private SearchPattern value() {
        int start = at;
        if (text.charAt(at) == '"') {
            int close = text.indexOf('"', start + 1);
            at = close < 0 ? text.length() : close + 1;
            return SearchPattern.literal(text.substring(start + 1, close < 0 ? at : close));
        }
        while (!endsValue(at) && text.charAt(at) != '"') {
            at++;
        }
        String value = text.substring(start, at);
        return new SearchPattern(value, value.contains("*") || value.contains("?"));
    }

    private boolean endsValue(int index) {
        return index >= text.length()
                || Character.isWhitespace(text.charAt(index))
                || (openGroups > 0 && text.charAt(index) == ')');
    }
}
