package dev.myriarch.fleet.dataflow;

import dev.myriarch.lib.base.names.ContentCheck;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The keys under which {@link FlowFigures} have the counters of {@code selfTelemetry.contents}.
 * They are stored like those of any processor, and are no part of the data flow.
 */
public final class ContentCounters {
    /** Accepts every exported log record, and passes on the sample. */
    public static final ComponentSignal SAMPLER = key(ContentCheck.SAMPLER);

    private static final Map<ContentCheck, ComponentSignal> KEYS =
            Stream.of(ContentCheck.values())
                    .collect(
                            Collectors.toMap(Function.identity(), each -> key(each.processorId())));

    private ContentCounters() {}

    /** Accepts the sample, and passes on the records without the property. */
    public static ComponentSignal key(ContentCheck check) {
        return Objects.requireNonNull(KEYS.get(check));
    }

    private static ComponentSignal key(String processor) {
        return new ComponentSignal(
                new ComponentRef(FlowComponentKind.PROCESSOR, processor), FlowSignal.LOGS);
    }
}
