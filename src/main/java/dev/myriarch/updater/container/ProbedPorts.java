package dev.myriarch.updater.container;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ports that a readiness probe asks about. They are in the probe's query and not in the
 * settings, which an updater that is older than the chart would reject.
 *
 * @param needsAll each must be open to other pods; otherwise only one of those that are open
 */
record ProbedPorts(boolean needsAll, List<Port> ports) {
    private static final Pattern QUERY = Pattern.compile("(all|any)=(.{0,1000})");
    private static final Pattern PORT = Pattern.compile("([1-9][0-9]{0,4})/(TCP|UDP)");
    private static final int MAX_PORT = 65535;

    ProbedPorts {
        ports = List.copyOf(ports);
    }

    record Port(int number, boolean isUdp) {
        @Override
        public String toString() {
            return number + (isUdp ? "/UDP" : "/TCP");
        }
    }

    /** Empty unless the query is like {@code all=4317/TCP,514/UDP} or {@code any=}. */
    static Optional<ProbedPorts> parse(String query) {
        Matcher whole = QUERY.matcher(query);
        if (!whole.matches()) {
            return Optional.empty();
        }
        List<Port> ports = new ArrayList<>();
        if (!whole.group(2).isEmpty()) {
            for (String text : whole.group(2).split(",", -1)) {
                Matcher port = PORT.matcher(text);
                if (!port.matches() || Integer.parseInt(port.group(1)) > MAX_PORT) {
                    return Optional.empty();
                }
                ports.add(new Port(Integer.parseInt(port.group(1)), port.group(2).equals("UDP")));
            }
        }
        return Optional.of(new ProbedPorts(whole.group(1).equals("all"), ports));
    }
}
