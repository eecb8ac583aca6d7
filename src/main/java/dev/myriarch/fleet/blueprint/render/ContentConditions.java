package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentCheck;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The filter processors that count contents. Every value here is part of the rendered bytes:
 * changing one starts a rollout in each fleet that has {@code selfTelemetry.contents}.
 */
final class ContentConditions {
    private static final long TIME_TOLERANCE_NANOS = Duration.ofMinutes(10).toNanos();

    /** A record that an SDK or a receiver has not stamped is compared with the host's clock. */
    private static final String TIME_OFF =
            ("log.time_unix_nano != 0 and (log.time_unix_nano > UnixNano(Now()) + %1$s"
                            + " or (log.observed_time_unix_nano != 0 and log.time_unix_nano < log.observed_time_unix_nano - %1$s)"
                            + " or (log.observed_time_unix_nano == 0 and log.time_unix_nano < UnixNano(Now()) - %1$s))")
                    .formatted(TIME_TOLERANCE_NANOS);

    private ContentConditions() {}

    /** By their IDs. */
    static Map<String, Value> processors(int oneIn) {
        Map<String, Value> processors = new LinkedHashMap<>();
        // The first eight digits of a UUID are random. The path makes the filter draw per record.
        processors.put(
                ContentCheck.SAMPLER,
                filter(
                        "log.severity_text != nil and UUID() >= \"%08x\""
                                .formatted(0xffff_ffffL / oneIn)));
        for (ContentCheck check : ContentCheck.values()) {
            processors.put(check.processorId(), filter(condition(check)));
        }
        return processors;
    }

    private static String condition(ContentCheck check) {
        return switch (check) {
            case NO_SEVERITY -> "log.severity_number == 0";
            case ERROR -> "log.severity_number >= SEVERITY_NUMBER_ERROR";
            case NO_TIME -> "log.time_unix_nano == 0";
            case TIME_OFF -> TIME_OFF;
            case TEXT_BODY -> "IsString(log.body)";
            case NO_SERVICE -> "resource.attributes[\"service.name\"] == nil";
            case NO_HOST -> "resource.attributes[\"host.name\"] == nil";
            case MASKED -> "Index(Concat([log.attributes, log.body], \" \"), \"****\") >= 0";
            case SERVICE_BIT_0 -> hashBit("service.name", 0);
            case SERVICE_BIT_1 -> hashBit("service.name", 1);
            case SERVICE_BIT_2 -> hashBit("service.name", 2);
            case HOST_BIT_0 -> hashBit("host.name", 0);
            case HOST_BIT_1 -> hashBit("host.name", 1);
            case HOST_BIT_2 -> hashBit("host.name", 2);
        };
    }

    private static String hashBit(String attribute, int digit) {
        return "Substring(SHA256(Concat([resource.attributes[\"%s\"]], \" \")), %s, 1) < \"8\""
                .formatted(attribute, digit);
    }

    /** With propagate an error fails the real request, and with ignore it logs the record. */
    private static Value filter(String condition) {
        Map<String, Value> settings = new LinkedHashMap<>();
        settings.put("error_mode", Value.of("silent"));
        // Collectors report a plain list in this form, which would leave the configuration
        // unverified.
        Value group = new Value.Mapping(Map.of("conditions", Value.ofTexts(List.of(condition))));
        settings.put("log_conditions", new Value.Sequence(List.of(group)));
        return new Value.Mapping(settings);
    }
}
