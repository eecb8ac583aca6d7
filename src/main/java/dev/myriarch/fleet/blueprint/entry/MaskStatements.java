package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.entry.RecordField.Location;
import dev.myriarch.lib.base.names.MaskNames;
import dev.myriarch.lib.base.names.SourceMark;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the OTTL that masks the values of one {@link MaskScope}. Confined to one call of {@link
 * #of}.
 *
 * <p>OTTL has neither loops nor recursion, and the redaction processor does not descend into
 * attributes. So the statements write the values as JSON, split that into a flat map of keys,
 * values and punctuation, apply the patterns to the keys and values, and join the pieces. A pattern
 * thus sees each value alone, at any depth, and cannot damage the structure. Only values that have
 * changed are written back.
 *
 * <p>The processor skips a statement that fails. Once {@code values} is in the cache, the record is
 * therefore withheld unless the statements reach {@code result} or find nothing to mask.
 */
final class MaskStatements {
    private static final String MASK = '"' + MaskPatterns.MASK + '"';
    private static final String SEPARATOR = "\"\\uFDD2\"";
    private static final String QUOTE_NUMBER = "\"$2\\\"$1$3\\\"\"";

    /** The attribute that selects a record for the second group. Groups share no cache. */
    private static final String SELECTED = "\"myriarch.search\"";

    private static final String RESOURCE = MaskScope.RESOURCE.attributes().orElseThrow();

    private final MaskScope scope;
    private final MaskSearch search;
    private final MaskPatterns patterns;
    private final Options options;
    private final List<String> paths;
    private final List<String> statements = new ArrayList<>();
    private final List<Group> groups = new ArrayList<>();
    private Optional<String> condition = Optional.empty();

    record Group(String context, Optional<String> condition, List<String> statements) {}

    /**
     * Expressions of OTTL, which may contain templates.
     *
     * @param replacement as a value
     * @param jsonReplacement the same inside a string of JSON, for {@code replace_pattern}
     * @param hashKey for metrics, as the inside of a string literal
     */
    record Options(String replacement, String jsonReplacement, Optional<String> hashKey) {}

    private MaskStatements(MaskScope scope, MaskSearch search, Options options) {
        this.scope = scope;
        this.search = search;
        this.patterns = search.patterns();
        this.options = options;
        this.paths = scope.paths();
    }

    static List<Group> of(MaskScope scope, MaskSearch search, Options options) {
        var writer = new MaskStatements(scope, search, options);
        if (scope.withResource()) {
            writer.takeResource();
        }
        writer.collectValues();
        writer.takeOutLine();
        writer.maskPaths();
        writer.maskPieces();
        writer.parseResult();
        options.hashKey().filter(_ -> !scope.withResource()).ifPresent(writer::hashSeries);
        scope.attributes().ifPresent(each -> writer.writeAttributes(each, 0, ""));
        writer.writeValues();
        if (scope.withResource()) {
            writer.writeResource();
        } else {
            writer.endGroup();
        }
        return List.copyOf(writer.groups);
    }

    private void endGroup() {
        endGroup(scope.context());
    }

    private void endGroup(String context) {
        groups.add(new Group(context, condition, List.copyOf(statements)));
        statements.clear();
    }

    /** Only the first scope finds the attribute, so a resource is searched once. */
    private void takeResource() {
        add("set(%s[%s], true)", RESOURCE, SELECTED);
        endGroup(MaskScope.RESOURCE.context());
        add("set(@resource, %s) where %1$s[%s] != nil", RESOURCE, SELECTED);
        add("delete_key(@resource, %s) where @resource != nil", SELECTED);
        add("delete_key(%s, %s)", RESOURCE, SELECTED);
    }

    private void writeResource() {
        add("delete_matching_keys(%s.cache, \"^(top|same|series)$\")", scope.context());
        writeAttributes(RESOURCE, paths.size() - 1, scope.statement(" and @resource != nil"));
        endGroup();
        // A resource without a scope was not searched, and has no records that need it.
        add("keep_keys(%s, []) where %1$s[%s] != nil", RESOURCE, SELECTED);
        endGroup(MaskScope.RESOURCE.context());
    }

    private void collectValues() {
        String mayMatch = search.mayMatch(scope);
        if (scope.attributes().isEmpty()) {
            collectField(mayMatch);
            return;
        }
        String all = String.join(", ", paths);
        statements.addAll(search.prepare(scope));
        // Resources and scopes are few, and a data point may need the hash of its resource.
        if (scope.withResource()
                || List.of(MaskScope.RESOURCE, MaskScope.SCOPE, MaskScope.DATA_POINT)
                        .contains(scope)) {
            add("set(@values, [%s]) where %s", all, mayMatch);
            return;
        }
        // Even a statement that does nothing costs CPU, so most records skip a whole group.
        String attributes = scope.attributes().orElseThrow();
        add("set(%s[%s], true) where %s", attributes, SELECTED, mayMatch);
        endGroup();
        condition = Optional.of("%s[%s] != nil".formatted(attributes, SELECTED));
        add("delete_key(%s, %s)", attributes, SELECTED);
        add("set(@values, [%s])", all);
    }

    private void collectField(String isActive) {
        String exists =
                scope.records().stream()
                        .map(each -> each.guard() + each.path() + " != nil")
                        .collect(Collectors.joining(" or "));
        String empty = paths.stream().map(_ -> "false").collect(Collectors.joining(", "));
        add("set(@values, [%s]) where %s and (%s)", empty, isActive, exists);
        for (Location each : scope.records()) {
            add(
                    "set(@values[%d], %s) where @values != nil and %s%s != nil",
                    index(each), each.path(), each.guard(), each.path());
        }
    }

    /** A line of JSON is masked as it is written, so that its order and numbers stay. */
    private void takeOutLine() {
        for (Location each : scope.records()) {
            int index = index(each);
            add(
                    "set(@lineAt, %d) where IsString(@values[%1$d]) and IsMatch(@values[%1$d], %s) and Len(ParseJSON(@values[%1$d])) > 0",
                    index, patterns.step("jsonStart"));
        }
        if (!scope.records().isEmpty()) {
            add("set(@line, @values[@lineAt]) where @lineAt != nil");
            add("set(@values[@lineAt], false) where @line != nil");
        }
    }

    /**
     * Masks nested fields such as a.b by their path, because the patterns match only single keys.
     */
    private void maskPaths() {
        List<RecordField> nested =
                patterns.fields().stream()
                        .filter(each -> each.contains("."))
                        .map(RecordField::new)
                        .toList();
        if (nested.isEmpty()) {
            return;
        }
        maskPaths(nested, scope.statement("@values[0]"));
        if (scope.withResource()) {
            maskPaths(nested, scope.statement("@values[%d]", paths.size() - 1));
        }
        for (Location each : scope.records()) {
            maskPaths(nested, scope.statement("@values[%d]", index(each)));
            add("set(@json, @line) where @line != nil");
            add("replace_pattern(@json, %s, %s)", patterns.step("longNumber"), QUOTE_NUMBER);
            add("set(@parsed, ParseJSON(@json)) where @json != nil");
            maskPaths(nested, scope.statement("@parsed"));
            add("set(@line, String(@parsed)) where IsMatch(@parsed, %s)", patterns.step("mask"));
        }
    }

    /** Masks a whole list if it lies on a field's path, because the path cannot reach into it. */
    private void maskPaths(List<RecordField> fields, String root) {
        Set<String> parents = new HashSet<>();
        for (RecordField field : fields) {
            for (Location location : field.nestedIn(root)) {
                for (int depth = 1; depth < location.keys().size(); depth++) {
                    String parent = new Location(root, location.keys().subList(0, depth)).path();
                    if (parents.add(parent)) {
                        add("set(%s, %s) where IsList(%1$s)", parent, MASK);
                    }
                }
                add("set(%s, %s) where %1$s != nil", location.path(), MASK);
            }
        }
    }

    private void maskPieces() {
        // The pattern "split" needs a string at the end.
        add(
                "set(@text, Concat([@values, @line, \"\\\"\\\"\"], %s)) where @values != nil",
                SEPARATOR);
        statements.addAll(search.search(scope));
    }

    /** {@code marked} shows what has changed, and {@code result} has the replacement instead. */
    private void parseResult() {
        String mask = patterns.step("mask");
        add("set(@parts, Split(@masked, %s)) where @masked != nil", SEPARATOR);
        add("replace_pattern(@parts[0], %s, %s)", patterns.step("longNumber"), QUOTE_NUMBER);
        add("set(@marked, ParseJSON(@parts[0])) where @parts != nil and Len(@parts) == 3");
        add("replace_pattern(@parts[0], %s, %s)", mask, options.jsonReplacement());
        add("set(@result, ParseJSON(@parts[0])) where @marked != nil");
        if (!scope.records().isEmpty()) {
            add("set(@marked[@lineAt], @parts[1]) where @result != nil and @line != nil");
            add("replace_pattern(@parts[1], %s, %s)", mask, options.jsonReplacement());
            add("set(@result[@lineAt], @parts[1]) where @result != nil and @line != nil");
        }
    }

    /**
     * Hashes the values before masking, to keep masked series apart. A data point's hash includes
     * the hashes of its resource and scope.
     */
    private void hashSeries(String key) {
        List<String> outer =
                scope.equals(MaskScope.DATA_POINT)
                        ? Stream.of("resource", "scope")
                                .map(each ->
                                        "%s.attributes[\"%s\"]".formatted(each, MaskNames.SERIES))
                                .toList()
                        : List.of();
        hash(
                Stream.concat(paths.stream(), outer.stream()).toList(),
                key,
                outer.stream()
                        .map(" or %s != nil"::formatted)
                        .collect(Collectors.joining("", scope.statement("@values != nil"), "")));
    }

    private void hash(List<String> values, String key, String condition) {
        String hash =
                scope.statement(
                        "set(@series, Substring(SHA256(Concat([%s, \"%s\"], \" \")), 0, 32)) where %s",
                        String.join(", ", values), key, condition);
        // Without a key this is no valid pattern, and the collector does not start.
        String isKeyEmpty = "IsMatch(\"\", \"\\\\Q%s\\\\E+\")".formatted(key);
        statements.addAll(search.requireKey(scope, hash, isKeyEmpty));
    }

    /**
     * JSON has no integers or bytes, so attributes without a mask are copied from the record.
     *
     * @param andSearched empty, or the end of a condition for attributes that are not always
     *     searched
     */
    private void writeAttributes(String attributes, int index, String andSearched) {
        String source = "[\"%s\"]".formatted(SourceMark.ATTRIBUTE);
        add(
                "set(@top, @marked[%d]) where IsMatch(@marked[%1$d], %s)",
                index, patterns.step("mask"));
        if (scope.withResource()) {
            // Each has its own hash, because that of a resource must not depend on a scope.
            String changes =
                    scope.statement(
                            "@top != nil or @values != nil and @result == nil%s", andSearched);
            options.hashKey().ifPresent(key -> hash(List.of(attributes), key, changes));
        }
        add("replace_all_patterns(@top, \"key\", \"^\", \"\\uFDD1\") where @top != nil");
        // The last entry only closes the map.
        add(
                "set(@same, Concat([TrimSuffix(String(@top), \"}\"), \",\\\"\\uFDD1\\uFDD2\\\":0}\"], \"\")) where @top != nil");
        add("replace_pattern(@same, %s, \"\")", patterns.step("changedEntry"));
        add("set(@same, ParseJSON(@same)) where @same != nil");
        add("merge_maps(@same, %s, \"update\") where @same != nil", attributes);
        add("merge_maps(@result[%d], @same, \"update\") where @same != nil", index);
        if (attributes.equals(RESOURCE)) {
            // Keep the source mark, by which later steps recognize their source's data.
            add(
                    "set(@result[%3$d]%1$s, %2$s%1$s) where @top != nil and %2$s%1$s != nil",
                    source, attributes, index);
        }
        add("set(%s, @result[%d]) where @top != nil and @result != nil", attributes, index);
        add(
                "keep_keys(%s, %s) where @values != nil and @result == nil%s",
                attributes, source, andSearched);
        add(
                "set(%s[\"%s\"], true) where @values != nil and @result == nil%s",
                attributes, MaskNames.WITHHELD, andSearched);
        if (options.hashKey().isPresent()) {
            add("set(%s[\"%s\"], @series) where @series != nil", attributes, MaskNames.SERIES);
        }
    }

    private void writeValues() {
        int end = paths.size() - (scope.withResource() ? 1 : 0);
        for (int index = scope.attributes().isPresent() ? 1 : 0; index < end; index++) {
            String path = paths.get(index);
            add(
                    "set(%s, @result[%d]) where @result != nil and IsMatch(@marked[%2$d], %s)",
                    path, index, patterns.step("mask"));
            add(
                    "set(%s, %s) where @values != nil and @result == nil and %1$s != nil and %1$s != \"\"",
                    path, options.replacement());
        }
    }

    private int index(Location location) {
        return paths.indexOf(location.path());
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void add(String format, Object... arguments) {
        statements.add(scope.statement(format, arguments));
    }
}
