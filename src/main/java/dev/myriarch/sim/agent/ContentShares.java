package dev.myriarch.sim.agent;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentCheck;
import dev.myriarch.lib.base.pipelines.Pipelines;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the filters of {@code selfTelemetry.contents} let pass. The simulator has no records, so the
 * shares are invented. Only the masked share depends on the configuration. Pure.
 */
final class ContentShares {
    private static final Pattern SAMPLER_LIMIT = Pattern.compile("UUID\\(\\) >= \"([0-9a-f]{8})\"");

    private ContentShares() {}

    /** Empty for any other processor. */
    static OptionalDouble passed(String processor, Value config) {
        if (processor.equals(ContentCheck.SAMPLER)) {
            Matcher limit = SAMPLER_LIMIT.matcher(config.at("processors").at(processor).toString());
            return limit.find()
                    ? OptionalDouble.of(Long.parseLong(limit.group(1), 16) / (double) 0xffff_ffffL)
                    : OptionalDouble.empty();
        }
        return ContentCheck.ofProcessor(processor).stream()
                .mapToDouble(check -> 1 - share(check, config))
                .findFirst();
    }

    /** Of a host with several services. */
    private static double share(ContentCheck check, Value config) {
        return switch (check) {
            case NO_SEVERITY -> 0.12;
            case ERROR -> 0.04;
            case NO_TIME -> 0.02;
            case TEXT_BODY -> 0.35;
            case MASKED -> masksLogs(config) ? 0.03 : 0;
            case SERVICE_BIT_0 -> 0.5;
            case SERVICE_BIT_1 -> 0.7;
            case SERVICE_BIT_2 -> 0.3;
            case HOST_BIT_0 -> 1;
            case TIME_OFF, NO_SERVICE, NO_HOST, HOST_BIT_1, HOST_BIT_2 -> 0;
        };
    }

    private static boolean masksLogs(Value config) {
        return Pipelines.of(config)
                .only(each -> each.signal().equals("logs"))
                .used("processors")
                .stream()
                .anyMatch(id ->
                        Defaults.type(id).equals("redaction")
                                || config.at("processors").at(id).toString().contains("****"));
    }
}
