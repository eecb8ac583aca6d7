package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ScalarLeaf;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.ConfigLocation;
import dev.myriarch.lib.redaction.ConfigLocation.NamedPair;
import dev.myriarch.lib.redaction.DescribedLocation;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Which settings of a collector's configuration hold secrets, by the descriptions that come with
 * the program: the components hide them themselves. All releases together decide, because a
 * collector of any release may report.
 */
public final class SettingSecrets {
    private static final SecretRedactor DETECTOR = SecretRedactor.withoutHashes(bundled());

    private SettingSecrets() {}

    /** The detector with these descriptions, for where nothing is compared. */
    public static SecretRedactor detector() {
        return DETECTOR;
    }

    /** The location of the entry {@code key} of {@code map}, which stands at {@code location}. */
    public static ConfigLocation below(ConfigLocation location, MapNode map, String key) {
        ConfigNode value = map.find(List.of(key)).orElseThrow();
        return location.below(
                key,
                value instanceof MapNode || value instanceof ListNode,
                NamedPair.of(map.entries().keySet(), name -> text(map, name)));
    }

    private static Optional<String> text(MapNode map, String key) {
        return map.find(List.of(key)).orElse(null) instanceof ScalarLeaf(_, Value.Text(String text))
                ? Optional.of(text)
                : Optional.empty();
    }

    /** Such a list is examined as a whole, because an option says what its next element is. */
    public static boolean hasOnlyScalars(ListNode list) {
        return list.elements().stream().allMatch(ScalarLeaf.class::isInstance);
    }

    /** The place of a whole configuration. */
    public static DescribedLocation bundled() {
        return new Root(ComponentFields.bundled().releases());
    }

    private record Root(Collection<ReleaseFields> releases) implements DescribedLocation {
        @Override
        public Handling handling() {
            return Handling.UNKNOWN;
        }

        @Override
        public DescribedLocation below(String key) {
            return ComponentKind.of(key)
                    .filter(kind -> kind.plural().equals(key))
                    .<DescribedLocation>map(kind -> new Section(releases, kind))
                    .orElse(UNKNOWN);
        }

        @Override
        public DescribedLocation element() {
            return UNKNOWN;
        }
    }

    private record Section(Collection<ReleaseFields> releases, ComponentKind kind)
            implements DescribedLocation {
        @Override
        public Handling handling() {
            return Handling.UNKNOWN;
        }

        @Override
        public DescribedLocation below(String key) {
            return Setting.of(
                    releases.stream()
                            .flatMap(each -> each.find(kind, FieldCheck.type(key)).stream())
                            .map(component -> component.get().settings())
                            .toList());
        }

        @Override
        public DescribedLocation element() {
            return UNKNOWN;
        }
    }

    /**
     * @param shapes one for each release that has the setting
     */
    private record Setting(List<FieldShape> shapes) implements DescribedLocation {
        static DescribedLocation of(List<FieldShape> shapes) {
            return shapes.isEmpty() ? UNKNOWN : new Setting(shapes);
        }

        @Override
        public Handling handling() {
            if (shapes.stream().anyMatch(FieldShape::secret)) {
                return Handling.HIDDEN;
            }
            return shapes.stream().allMatch(shape -> shape.type().isScalar())
                    ? Handling.SHOWN
                    : Handling.UNKNOWN;
        }

        @Override
        public DescribedLocation below(String key) {
            return of(
                    shapes.stream()
                            .flatMap(shape ->
                                    (shape.type() == FieldShape.Type.MAP
                                                    ? shape.items()
                                                    : Optional.ofNullable(shape.fields().get(key)))
                                            .stream())
                            .toList());
        }

        @Override
        public DescribedLocation element() {
            return of(shapes.stream().flatMap(shape -> shape.items().stream()).toList());
        }
    }
}
