package dev.myriarch.distribution.release;

import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an entry of a changelog is about. Its authors write the same component in many ways: {@code
 * receiver/filelog}, {@code receiver/file_log}, {@code filelogreceiver}, or only {@code filelog}.
 */
final class ChangedComponents {
    /** Code that several components share, with those whose settings it gives. */
    private static final Map<String, List<String>> LIBRARIES =
            Map.of(
                    "stanza",
                    List.of(
                            "receiver/file_log",
                            "receiver/journald",
                            "receiver/named_pipe",
                            "receiver/syslog",
                            "receiver/tcp_log",
                            "receiver/udp_log",
                            "receiver/windows_event_log"),
                    "ottl",
                    List.of(
                            "connector/count",
                            "connector/routing",
                            "connector/signal_to_metrics",
                            "connector/sum",
                            "processor/filter",
                            "processor/log_dedup",
                            "processor/tail_sampling",
                            "processor/transform"),
                    "kafka",
                    List.of("exporter/kafka", "receiver/kafka", "receiver/kafka_metrics"));

    private final List<Name> names;

    /**
     * @param kind empty when the author wrote the type alone
     * @param type as {@link #plain} gives it
     */
    private record Name(Optional<ComponentKind> kind, String type) {
        boolean is(Name used) {
            return type.equals(used.type()) && (kind.isEmpty() || kind.equals(used.kind()));
        }
    }

    /**
     * @param text component of an entry; several are separated by commas
     */
    ChangedComponents(String text) {
        names = Stream.of(text.split(",", -1)).flatMap(each -> names(each.strip())).toList();
    }

    private static Stream<Name> names(String text) {
        String[] parts = text.toLowerCase(Locale.ROOT).split("/", -1);
        String last = parts[parts.length - 1];
        Optional<ComponentKind> kind = ComponentKind.of(parts[0]);
        if (kind.isEmpty() && (parts.length == 1 || parts[0].equals("pkg") || isInternal(parts))) {
            String library = parts.length == 1 ? last : parts[1];
            if (LIBRARIES.containsKey(library)) {
                return LIBRARIES.get(library).stream().map(ChangedComponents::used);
            }
        }
        if (kind.isPresent() && parts.length == 1) {
            return Stream.empty();
        }
        Optional<ComponentKind> suffix =
                Arrays.stream(ComponentKind.values())
                        .filter(each -> last.endsWith(each.singular()))
                        .filter(each -> last.length() > each.singular().length())
                        .findFirst();
        String type =
                suffix.map(each -> last.substring(0, last.length() - each.singular().length()))
                        .orElse(last);
        Optional<ComponentKind> either = kind.or(() -> suffix);
        return parts.length == 1 || kind.isPresent()
                ? Stream.of(new Name(either, plain(either, type)))
                : Stream.empty();
    }

    private static boolean isInternal(String... parts) {
        return parts[0].equals("internal");
    }

    private static Name used(String component) {
        int slash = component.indexOf('/');
        Optional<ComponentKind> kind = ComponentKind.of(component.substring(0, slash));
        return new Name(kind, plain(kind, component.substring(slash + 1)));
    }

    /** The present name without underscores: most renamings only put them in. */
    private static String plain(Optional<ComponentKind> kind, String type) {
        return kind.map(each -> ComponentAliases.presentName(each, type))
                .orElse(type)
                .replace("_", "");
    }

    /** Whether a component is named whose kind is told. */
    boolean areNamed() {
        return names.stream().anyMatch(name -> name.kind().isPresent());
    }

    /**
     * @param component as in a configuration, such as {@code receiver/file_log}
     */
    boolean contain(String component) {
        Name used = used(component);
        return names.stream().anyMatch(name -> name.is(used));
    }
}
