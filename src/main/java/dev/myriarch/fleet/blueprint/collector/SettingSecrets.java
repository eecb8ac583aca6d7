package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.lib.redaction.DescribedLocation;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Which settings of a collector's configuration hold secrets, by the descriptions that come with
 * the program: the components hide them themselves. All releases together decide, because a
 * collector of any release may report.
 */
public final class SettingSecrets {
    private SettingSecrets() {}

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
