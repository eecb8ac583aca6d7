package dev.myriarch.myrctl.syslog;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.collector.HostReference;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Moves a {@code syslog} receiver to a TCP port on loopback, and keeps its parser and operators.
 * One for UDP moves there too, because UDP loses messages and does not tell when they have been
 * read.
 *
 * @param references the test's values by URI
 */
public record SyslogReceiver(Value rendered, Map<String, String> references) {
    /** The keys that {@link #settings} removes or overwrites. */
    public static final List<String> REPLACED_SETTINGS = List.of("tcp", "udp", "storage");

    private static final List<String> TRIMMING =
            List.of("preserve_leading_whitespaces", "preserve_trailing_whitespaces");

    public Value settings(int port) {
        Map<String, Value> tcp = new HashMap<>(transport().entriesOrEmpty());
        tcp.keySet().retainAll(isTcp() ? List.of("max_log_size", "multiline") : List.of());
        boolean isUntrimmed = isOn(transport().at("one_log_per_packet"));
        TRIMMING.forEach(key -> tcp.put(key, Value.of(isUntrimmed || isOn(transport().at(key)))));
        tcp.put("listen_address", Value.of("127.0.0.1:" + port));
        Map<String, Value> settings = new HashMap<>(rendered.entriesOrEmpty());
        REPLACED_SETTINGS.forEach(settings::remove);
        settings.put("tcp", new Value.Mapping(tcp));
        if (isOn(transport().at("add_attributes"))) {
            Map<String, Value> attributes =
                    new HashMap<>(rendered.at("attributes").entriesOrEmpty());
            attributes.putAll(networkAttributes().entriesOrEmpty());
            settings.put("attributes", new Value.Mapping(attributes));
        }
        return new Value.Mapping(settings);
    }

    /** Placeholders, because the real ports differ from run to run. */
    private Value networkAttributes() {
        return Value.ofTexts(
                Map.of(
                        "net.transport", isTcp() ? "IP.TCP" : "IP.UDP",
                        "net.host.ip", "192.0.2.1",
                        "net.host.name", "test-host",
                        "net.host.port", "514",
                        "net.peer.ip", "192.0.2.2",
                        "net.peer.name", "test-sender",
                        "net.peer.port", "49152"));
    }

    /** The bytes for the connection, with the framing that the receiver expects (RFC 6587). */
    public byte[] frames(List<String> messages) {
        boolean isCounted = countsOctets();
        String end =
                text(rendered.at("non_transparent_framing_trailer")).equals("NUL") ? "\0\n" : "\n";
        return messages.stream()
                .map(each ->
                        isCounted
                                ? each.getBytes(StandardCharsets.UTF_8).length + " " + each
                                : each + end)
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Whether timestamps have no year, so that the collector takes it from its clock. */
    public boolean lacksYear() {
        return protocol().equals("rfc3164");
    }

    String protocol() {
        return text(rendered.at("protocol")).toLowerCase(Locale.ROOT);
    }

    boolean needsPriority() {
        return protocol().startsWith("rfc")
                && (countsOctets() || !isOn(rendered.at("allow_skip_pri_header")));
    }

    boolean countsOctets() {
        return isOn(rendered.at("enable_octet_counting"));
    }

    boolean joinsLines() {
        return !countsOctets() && !rendered.at("tcp").at("multiline").entriesOrEmpty().isEmpty();
    }

    private boolean isTcp() {
        return !(rendered.at("tcp") instanceof Value.Null);
    }

    private Value transport() {
        return rendered.at(isTcp() ? "tcp" : "udp");
    }

    private boolean isOn(Value setting) {
        return setting.equals(Value.of(true)) || text(setting).equals("true");
    }

    private String text(Value setting) {
        return setting instanceof Value.Text(String text)
                ? HostReference.replaceAll(
                        text,
                        each -> Optional.ofNullable(references.get(each.uri())).or(each::fallback))
                : "";
    }
}
