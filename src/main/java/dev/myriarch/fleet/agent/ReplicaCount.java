package dev.myriarch.fleet.agent;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The health status that a Bridge gives a workload, such as {@code 2/3}.
 *
 * @param ready may exceed {@code total} while a Deployment replaces its pods
 */
public record ReplicaCount(long ready, long total) {
    private static final Pattern STATUS = Pattern.compile("([0-9]{1,6})/([0-9]{1,6})");

    /** Empty for any other status. */
    public static Optional<ReplicaCount> parse(String status) {
        Matcher count = STATUS.matcher(status);
        return count.matches()
                ? Optional.of(
                        new ReplicaCount(
                                Long.parseLong(count.group(1)), Long.parseLong(count.group(2))))
                : Optional.empty();
    }
}
