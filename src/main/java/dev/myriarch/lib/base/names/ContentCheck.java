package dev.myriarch.lib.base.names;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * A property of log records that a collector counts for {@code selfTelemetry.contents}.
 *
 * <p>Each check is a filter processor that gets its own copy of the sampled records and drops those
 * that have the property. So their share is 1 - outgoing items / incoming items of that processor.
 * The IDs are part of rendered configurations and of stored figures: never change one.
 */
public enum ContentCheck {
    /** The severity number is unspecified. */
    NO_SEVERITY,
    /** The severity is ERROR or higher. */
    ERROR,
    /** The record has no timestamp of its own. */
    NO_TIME,
    /** The timestamp is more than ten minutes from the time at which the record was observed. */
    TIME_OFF,
    /** The body is a string, not a parsed structure. */
    TEXT_BODY,
    /** The resource has no {@code service.name}. */
    NO_SERVICE,
    /** The body or an attribute contains {@code ****}. */
    MASKED,
    /** One of three bits of a hash of {@code service.name}. One name gives 0 or 100 %. */
    SERVICE_BIT_0,
    SERVICE_BIT_1,
    SERVICE_BIT_2,
    /** One of three bits of a hash of {@code host.name}. */
    HOST_BIT_0,
    HOST_BIT_1,
    HOST_BIT_2,
    /**
     * The resource has no {@code host.name}. Without it, adding one would look like replacing it.
     */
    NO_HOST;

    /** The name, or the start of the name, of every component and pipeline of the branch. */
    public static final String NAME = "myriarch.contents";

    /** The filter before all checks. Its outgoing items are the sample. */
    public static final String SAMPLER = "filter/" + NAME;

    private final String processorId = "filter/" + NAME + "." + name().toLowerCase(Locale.ROOT);

    /** Such as {@code filter/myriarch.contents.no_severity}. */
    public String processorId() {
        return processorId;
    }

    public static Optional<ContentCheck> ofProcessor(String id) {
        return Arrays.stream(values()).filter(each -> each.processorId.equals(id)).findFirst();
    }

    /** Whether the ID is that of a processor, connector, exporter or pipeline of the branch. */
    public static boolean isBranchId(String id) {
        return id.endsWith("/" + NAME) || id.contains("/" + NAME + ".");
    }

    /** A component of another type is the user's, whatever its name. */
    public static boolean isBranchComponent(String id) {
        return isBranchId(id)
                && (id.startsWith("filter/") || id.startsWith("forward/") || id.startsWith("nop/"));
    }
}
