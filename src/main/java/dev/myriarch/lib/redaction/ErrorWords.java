package dev.myriarch.lib.redaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reduces an error to the words that errors are made of. An allow list, because many errors print
 * their input without quotes: a word that is missing here costs detail, not privacy. Pure.
 */
final class ErrorWords {
    private static final String REMOVED = "[removed]";

    /** A batch has one error for each of its records. */
    private static final int MAX_CLAUSES = 4;

    private static final Set<String> WORDS =
            Set.of(
                    """
                    a access after an and angle any apply are argument arguments array as assign_keys at
                    attribute attributes bad bare base64 batch be because been before beginning behind
                    between bodies body bool boolean bounds brackets but by byte bytes called can canceled
                    cannot cast character characters closed colon column combined compile condition
                    connection consume contain container containerd contains context convert converting
                    copy could couldn't crio csv data date day deadline decode decoding delimiter denied
                    detect did digits docker document does double due duration during element empty
                    emit encoding end ending entries entry eof error errors escape eval evaluate event
                    exceeded execute exist expected expecting expr expressing expression extra extraneous
                    failed failure far fetch field fields file first flatten float float64 flushing for
                    format found from full function get got greater has have header headers hex high
                    hostname hour id if illegal in index indexed indexing input int int64 integer into
                    invalid ip is it item items journal json key key-values keys label large layout
                    left length less level limit line list literal load location log logs long looking
                    malformed map mapper_parsing_exception match matching max memory message metadata
                    metric metrics minute mismatched missing month more move must name native negative
                    never next nil no non-quoted-field not null number numeric obfuscate object of old on only
                    open operation or out overflow pair pairs parse parse_from parsed parser parsing path
                    pattern permanent port priority process processing protocol queue quote quoted range
                    reached read reading record refused regex rejected remove request required resource
                    response retries retry retryable returned rfc3164 rfc3339 rfc3339micro rfc5424 running
                    scheme second segment send sending sequence set severity short size slice source span
                    spanid split splitting start statement stream string str substring such support
                    supported syntax syslog tag target text than that the there this time timeout
                    timestamp to token too top-level trace traceid traces type types unable unexpected
                    unknown unmarshal unmarshaling unmarshalling unsupported uri url usage utf-8 valid
                    value value_expr values version was when while with within without write wrong xml
                    year zone
                    """
                            .strip()
                            .split("\\s+"));

    /** Counts, field names from the configuration, and Go's names for types and functions. */
    private static final String PHRASE =
            "expected \\d{1,3}, found \\d{1,3}|into 2 items, got \\d item\\(s\\)|\\[col \\d{1,5}]"
                    + "|(?<=exist: |field )(?:attributes|body|resource)\\.[\\w.]{1,80}"
                    + "|\\{\"parse_from\":\"(?:attributes|body|resource)[\\w.]{0,80}\"}"
                    + "|strconv\\.(?:Atoi|Parse(?:Bool|Float|Int|Uint))|time\\.(?:Time|Duration)"
                    + "|pcommon\\.(?:Map|Slice|Value)|encoding/hex|map\\[string]interface \\{}";

    private static final Pattern TOKEN =
            Pattern.compile(
                    "(?<phrase>"
                            + PHRASE
                            + ")[:,;]?+(?!\\S)"
                            + "|(?<word>[A-Za-z][\\w'-]*+)[:,;.]?+(?!\\S)"
                            + "|\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"\\S*+|'[^']*+'\\S*+|\\S++");

    private static final Pattern CLAUSE_END = Pattern.compile(";(?: |$)");

    private ErrorWords() {}

    /** Equal errors about different records become equal texts. */
    static String keep(String error) {
        List<String> tokens = new ArrayList<>();
        Matcher token = TOKEN.matcher(error.replace("\n", "; "));
        while (token.find()) {
            String word = token.group("word");
            if (token.group("phrase") != null
                    || (word != null && WORDS.contains(word.toLowerCase(Locale.ROOT)))) {
                tokens.add(token.group());
                continue;
            }
            if (!tokens.isEmpty() && isRemovedWithinClause(tokens.getLast())) {
                tokens.removeLast();
            }
            char last = token.group().charAt(token.group().length() - 1);
            tokens.add(":,;".indexOf(last) < 0 ? REMOVED : REMOVED + last);
        }
        String kept =
                CLAUSE_END
                        .splitAsStream(String.join(" ", tokens))
                        .filter(clause -> !clause.equals(REMOVED))
                        .distinct()
                        .limit(MAX_CLAUSES)
                        .collect(Collectors.joining("; "));
        return kept.isEmpty() && !tokens.isEmpty() ? REMOVED : kept;
    }

    private static boolean isRemovedWithinClause(String token) {
        return token.startsWith(REMOVED) && !token.endsWith(";");
    }
}
