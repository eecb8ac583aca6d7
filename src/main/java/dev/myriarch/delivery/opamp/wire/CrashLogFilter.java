package dev.myriarch.delivery.opamp.wire;

import dev.myriarch.fleet.agent.CrashLog;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.redaction.ParserErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes pipeline data from the end of a crashed collector's log: what the debug exporter printed,
 * entries of level debug, and the input and attributes in errors about a record. Plain text stays
 * only as part of the exit error, because components print records to standard output. Pure.
 */
final class CrashLogFilter {
    private static final String COMPONENT = "otelcol.component.id";

    /** Of the debug exporter, or of level debug, at which OTTL prints every record. */
    private static final Pattern DEBUG_ENTRY =
            Pattern.compile(
                    "\"otelcol\\.component\\.id\": ?\"debug[/\"]"
                            + "|^\\{\"level\":\"debug\"|^[^\t]*+\tdebug\t");

    /** The console encoding prints the debug exporter's data over many lines. */
    private static final Pattern DEBUG_OUTPUT =
            Pattern.compile("\tResource(?:Log|Metrics|Spans|Profiles) #\\d");

    private static final Pattern FIELD =
            Pattern.compile("\"([\\w.]++)\": ?(\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\")");

    private CrashLogFilter() {}

    static List<String> withoutPipelineData(CrashLog log) {
        List<String> lines =
                log.wasKilled()
                        ? log.lines().stream().filter(CrashLog::isRecord).toList()
                        : withoutCutRecord(log.lines());
        List<String> kept = new ArrayList<>();
        // The exit error comes last, and can be longer than the snippet.
        boolean inExitError = lines.stream().noneMatch(CrashLog::startsEntry);
        for (String line : lines) {
            if (CrashLog.isRecord(line)) {
                boolean isOutput = DEBUG_OUTPUT.matcher(line).find();
                inExitError &= !isOutput;
                if (!isOutput && !DEBUG_ENTRY.matcher(line).find()) {
                    kept.add(withoutInput(line));
                }
            } else if (inExitError || CrashLog.startsEntry(line)) {
                inExitError = true;
                kept.add(line);
            }
        }
        return kept;
    }

    /** Without its start, it is not known what an entry is about. */
    private static List<String> withoutCutRecord(List<String> lines) {
        int start = 0;
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index);
            if (CrashLog.startsEntry(line)) {
                return lines.subList(index, lines.size());
            }
            if (line.endsWith("\"}") || line.endsWith("}}")) {
                start = index + 1;
            }
        }
        return lines.subList(start, lines.size());
    }

    private static String withoutInput(String record) {
        boolean isJson = record.startsWith("{");
        List<String> columns = List.of(record.split("\t", -1));
        int message = columns.size() - (columns.getLast().startsWith("{") ? 2 : 1);
        ParserErrors.Entry entry =
                new ParserErrors.Entry(
                        isJson ? field(record, "msg") : columns.get(message),
                        field(record, "error"));
        if (!ParserErrors.isAboutRecord(entry)) {
            return record;
        }
        ParserErrors.Entry clean = ParserErrors.withoutInput(entry);
        Stream<String> statement =
                Stream.ofNullable(ParserErrors.STATEMENT_ATTRIBUTES.get(entry.message()))
                        .map(name -> pair(name, field(record, name)));
        Stream<String> fields =
                Stream.of(
                        pair("level", isJson ? field(record, "level") : columns.get(1)),
                        pair("ts", isJson ? field(record, "ts") : columns.getFirst()),
                        pair("msg", clean.message()),
                        pair(COMPONENT, field(record, COMPONENT)),
                        pair("error", clean.error()));
        return Stream.concat(fields, statement).collect(Collectors.joining(",", "{", "}"));
    }

    /** The first of that name: an operator adds the record's attributes after its own fields. */
    private static String field(String record, String name) {
        Matcher field = FIELD.matcher(record);
        while (field.find()) {
            if (field.group(1).equals(name)) {
                try {
                    return Json.read(field.group(2)) instanceof Value.Text(String text) ? text : "";
                } catch (JsonException malformed) {
                    return "";
                }
            }
        }
        return "";
    }

    private static String pair(String name, String value) {
        return Json.write(Value.of(name)) + ":" + Json.write(Value.of(value));
    }
}
