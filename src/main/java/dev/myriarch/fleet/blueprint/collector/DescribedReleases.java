package dev.myriarch.fleet.blueprint.collector;

import java.util.Comparator;

/** The collector releases whose components are described. */
public final class DescribedReleases {
    private DescribedReleases() {}

    /** The one with the most components, the newest of several. */
    public static String best() {
        return ComponentFields.bundled().releases().stream()
                .max(
                        Comparator.comparingInt(DescribedReleases::components)
                                .thenComparing(ReleaseFields::version))
                .orElseThrow()
                .version()
                .toString();
    }

    private static int components(ReleaseFields release) {
        return release.components().values().stream()
                .mapToInt(types -> types.values().stream().distinct().toList().size())
                .sum();
    }
}
