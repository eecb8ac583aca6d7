package dev.myriarch.sim.agent;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.proto.AnyValue;
import dev.myriarch.lib.proto.AvailableComponents;
import dev.myriarch.lib.proto.ComponentDetails;
import dev.myriarch.lib.proto.KeyValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The component types that simulated collectors contain, and the OpAMP message that reports them.
 * Thread-safe.
 */
public final class ComponentTypes {
    /** Sections of a configuration; those of the report have the same names. */
    public static final List<String> KINDS =
            List.of("receivers", "processors", "exporters", "connectors", "extensions");

    private final Map<String, Set<String>> types;

    /** As many as there are versions in the fleet. */
    private final Map<String, AvailableComponents> reports = new ConcurrentHashMap<>();

    /**
     * @param types section to types; {@code opamp} is always there
     */
    public ComponentTypes(Map<String, ? extends Iterable<String>> types) {
        Map<String, Set<String>> all = new TreeMap<>();
        KINDS.forEach(kind -> all.put(kind, new TreeSet<>()));
        types.forEach((kind, names) -> {
            Set<String> known = all.get(kind);
            if (known == null) {
                throw new IllegalArgumentException("unknown component kind: " + kind);
            }
            names.forEach(known::add);
        });
        all.computeIfAbsent("extensions", _ -> new TreeSet<>()).add("opamp");
        this.types = Map.copyOf(all);
    }

    boolean has(String kind, String type) {
        return types.getOrDefault(kind, Set.of()).contains(type);
    }

    /** All types of a kind, in their order. */
    Set<String> of(String kind) {
        return types.getOrDefault(kind, Set.of());
    }

    /** The whole report of a collector of this version, with its hash. */
    AvailableComponents report(String version) {
        return reports.computeIfAbsent(version, this::build);
    }

    /** The hash alone, which is what a supervisor reports until it is asked for more. */
    AvailableComponents summary(String version) {
        return AvailableComponents.newBuilder().setHash(report(version).getHash()).build();
    }

    private AvailableComponents build(String version) {
        AvailableComponents.Builder report = AvailableComponents.newBuilder();
        StringBuilder text = new StringBuilder(version);
        for (String kind : KINDS) {
            ComponentDetails.Builder section = ComponentDetails.newBuilder();
            for (String type : of(kind)) {
                section.putSubComponentMap(type, details(kind, type, version));
                text.append('\n').append(kind).append('/').append(type);
            }
            report.putComponents(kind, section.build());
        }
        byte[] hash =
                Sha256.digest(text.toString().getBytes(java.nio.charset.StandardCharsets.UTF_8));
        return report.setHash(ByteString.copyFrom(hash)).build();
    }

    private static ComponentDetails details(String kind, String type, String version) {
        String singular = kind.substring(0, kind.length() - 1);
        String module =
                "github.com/open-telemetry/opentelemetry-collector-contrib/%s/%s%s v%s"
                        .formatted(singular, type.replace("_", ""), singular, version);
        return ComponentDetails.newBuilder()
                .addMetadata(
                        KeyValue.newBuilder()
                                .setKey("code.namespace")
                                .setValue(AnyValue.newBuilder().setStringValue(module)))
                .build();
    }
}
