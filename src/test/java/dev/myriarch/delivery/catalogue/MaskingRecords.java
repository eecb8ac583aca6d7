package dev.myriarch.delivery.catalogue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/** Writes one record in OTLP's JSON, with its own resource and a text in one place. */
final class MaskingRecords {
    /** What surrounds a text. Each has something that a mask could take for a part of the value. */
    private static final List<String> BEFORE =
            List.of("", "at 12:30:45 ", "a\n", "ü \"q\" ", "C:\\d (");

    private static final List<String> AFTER = List.of("", " then", "\nnext", " <b> & \"q\"");

    /** Starts of a line: none, one of a syslog file, and one of an access log. */
    private static final List<String> HEADERS =
            List.of(
                    "",
                    "<11>2026-01-01T00:00:00Z web shop[7]: ",
                    "web - - [01/Jan/2026:00:00:00 +0000] \"GET /a?b=c HTTP/1.1\" 200 5 \"-\" \"curl\" ");

    private static final String POSITION = "position";

    /** Every record has them. The steps of a team delete ssn and mask owner. */
    private static final String FIELDS =
            """
            {"level":"warn","n":3,"id":9007199254740993,"ratio":0.25,"ok":true,"ssn":"s","owner":"o",
             "trace_id":"abcdefabcdefabcdefabcdefabcdefab",
             "more":{"list":[1,"two",[]],"text":"a \\"b\\" {[\\\\"}}
            """;

    private final MaskingPlace place;
    private final String text;
    private final Random random;
    private final boolean mayNest;

    /**
     * @param mayNest whether fields may be put below others
     */
    MaskingRecords(MaskingPlace place, String text, boolean mayNest, Random random) {
        this.place = place;
        this.text = text;
        this.mayNest = mayNest;
        this.random = random;
    }

    /**
     * @param id becomes the time of the record
     */
    String resource(String signal, int id) {
        String scope =
                "{\"name\":%s,\"attributes\":%s}"
                        .formatted(name(MaskingPlace.SCOPE_NAME), attributes(MaskingPlace.SCOPE));
        String records =
                switch (signal) {
                    case "logs" ->
                            "\"scopeLogs\":[{\"scope\":%s,\"logRecords\":[%s]}]"
                                    .formatted(scope, log(id));
                    case "traces" ->
                            "\"scopeSpans\":[{\"scope\":%s,\"spans\":[%s]}]"
                                    .formatted(scope, span(id));
                    default ->
                            "\"scopeMetrics\":[{\"scope\":%s,\"metrics\":[%s]}]"
                                    .formatted(scope, metric(id));
                };
        String resource = attributes(MaskingPlace.RESOURCE);
        if (signal.equals("logs")) {
            String position = pairs(Value.ofTexts(Map.of(POSITION, "p%04d".formatted(id))));
            resource = "[" + position + "," + resource.substring(1);
        }
        return "{\"resource\":{\"attributes\":%s},%s}".formatted(resource, records);
    }

    /** Sorts exported logs as they were sent. */
    static String position(Value resource) {
        return resource.at("resource").at("attributes").elementsOrEmpty().stream()
                .filter(each -> each.at("key").equals(Value.of(POSITION)))
                .map(Json::write)
                .collect(Collectors.joining());
    }

    private String log(int id) {
        return """
        {"timeUnixNano":"%d","eventName":%s,"severityText":%s,"attributes":%s%s}
        """
                .formatted(
                        id,
                        name(MaskingPlace.LOG_EVENT_NAME),
                        name(MaskingPlace.SEVERITY_TEXT),
                        attributes(MaskingPlace.LOG_ATTRIBUTE),
                        body().map(",\"body\":"::concat).orElse(""));
    }

    private String span(int id) {
        return """
        {"startTimeUnixNano":"%d","traceId":"%032x","spanId":"%016x","name":%s,"traceState":%s,
         "status":{"code":2,"message":%s},"attributes":%s,"events":[{"name":%s,"attributes":%s}],
         "links":[{"traceId":"%2$032x","spanId":"%3$016x","attributes":%s}]}
        """
                .formatted(
                        id,
                        1,
                        1,
                        name(MaskingPlace.SPAN_NAME),
                        name(MaskingPlace.TRACE_STATE),
                        name(MaskingPlace.STATUS),
                        attributes(MaskingPlace.SPAN_ATTRIBUTE),
                        name(MaskingPlace.EVENT_NAME),
                        attributes(MaskingPlace.EVENT_ATTRIBUTE),
                        attributes(MaskingPlace.LINK));
    }

    private String metric(int id) {
        return """
        {"name":%s,"gauge":{"dataPoints":[{"timeUnixNano":"%d","asInt":"1","attributes":%s,
         "exemplars":[{"asInt":"1","filteredAttributes":%s}]}]}}
        """
                .formatted(
                        name(MaskingPlace.METRIC_NAME),
                        id,
                        attributes(MaskingPlace.LABEL),
                        attributes(MaskingPlace.EXEMPLAR));
    }

    private Optional<String> body() {
        return switch (place) {
            case TEXT_LINE -> Optional.of(any(Value.of(pick(HEADERS) + surrounded())));
            case JSON_LINE -> Optional.of(any(Value.of(jsonLine())));
            case LOGFMT_LINE ->
                    Optional.of(
                            any(
                                    Value.of(
                                            "level=warn msg=%s ssn=s owner=o"
                                                    .formatted(
                                                            Json.write(Value.of(surrounded()))))));
            case BODY -> Optional.of(any(fields()));
            case BYTES ->
                    Optional.of(
                            "{\"bytesValue\":\"%s\"}"
                                    .formatted(
                                            Base64.getEncoder()
                                                    .encodeToString(text.getBytes(UTF_8))));
            default ->
                    pick(
                            List.of(
                                    Optional.empty(),
                                    Optional.of(any(Value.of("plain"))),
                                    Optional.of(any(Json.read(FIELDS)))));
        };
    }

    /** As compact encoders write it, as those that escape more do, or on several lines. */
    private String jsonLine() {
        String line = Json.write(fields());
        return pick(
                List.of(
                        line,
                        line.replace("ü", "\\u00fc")
                                .replace("ä", "\\u00e4")
                                .replace("/", "\\/")
                                .replace("=", "\\u003d"),
                        " " + line.replace("\"n\":3,", "\n\t\"n\" : 3 ,\r\n")));
    }

    private String name(MaskingPlace wanted) {
        return Json.write(Value.of(place == wanted ? surrounded() : "plain"));
    }

    private String attributes(MaskingPlace wanted) {
        // extract-message skips a record with the attribute n, because the body has that field.
        String other = place == MaskingPlace.JSON_LINE ? "{\"m\":3}" : "{\"n\":3}";
        Value values = place == wanted ? fields() : Json.read(other);
        if (place == MaskingPlace.KEY && wanted.words().matches("Attributes of a (log.*|span)")) {
            values = Value.ofTexts(Map.of(text, "plain"));
        }
        return "[%s,{\"key\":\"raw\",\"value\":{\"bytesValue\":\"AAE=\"}}]"
                .formatted(pairs(values));
    }

    /** The text as fields if it is JSON, or as a string; at the top or in maps and lists. */
    private Value fields() {
        Value planted =
                asJson(text)
                        .filter(_ -> !mayNest || random.nextInt(4) > 0)
                        .orElseGet(() -> Value.of(surrounded()));
        for (int depth = mayNest ? random.nextInt(4) : 0; depth > 0; depth--) {
            planted =
                    random.nextBoolean()
                            ? new Value.Sequence(List.of(Value.of(7), planted))
                            : new Value.Mapping(Map.of("in", planted));
        }
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.putAll(
                planted instanceof Value.Mapping(var entries) ? entries : Map.of("msg", planted));
        fields.putAll(Json.read(FIELDS).entriesOrEmpty());
        return new Value.Mapping(fields);
    }

    /** A pattern of the user takes what follows up to a space. */
    private String surrounded() {
        if (text.startsWith("ORD-")) {
            return pick(BEFORE) + text + " then";
        }
        return random.nextInt(4) == 0 ? text : pick(BEFORE) + text + pick(AFTER);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Empty unless it is a map or a list. */
    static Optional<Value> asJson(String text) {
        try {
            return Optional.of(text)
                    .filter(each -> each.matches("(?s)\\s*[{\\[].*"))
                    .map(Json::read);
        } catch (JsonException _) {
            return Optional.empty();
        }
    }

    private static String pairs(Value map) {
        return map.entriesOrEmpty().entrySet().stream()
                .map(each ->
                        "{\"key\":%s,\"value\":%s}"
                                .formatted(
                                        Json.write(Value.of(each.getKey())), any(each.getValue())))
                .collect(Collectors.joining(","));
    }

    private static String any(Value value) {
        return switch (value) {
            case Value.Text _ -> "{\"stringValue\":%s}".formatted(Json.write(value));
            case Value.Int(var number) -> "{\"intValue\":\"%s\"}".formatted(number);
            case Value.Decimal _ -> "{\"doubleValue\":%s}".formatted(Json.write(value));
            case Value.Bool(boolean truth) -> "{\"boolValue\":%s}".formatted(truth);
            case Value.Null _ -> "{}";
            case Value.Sequence(var elements) ->
                    elements.stream()
                            .map(MaskingRecords::any)
                            .collect(
                                    Collectors.joining(
                                            ",", "{\"arrayValue\":{\"values\":[", "]}}"));
            case Value.Mapping _ -> "{\"kvlistValue\":{\"values\":[%s]}}".formatted(pairs(value));
        };
    }
}
