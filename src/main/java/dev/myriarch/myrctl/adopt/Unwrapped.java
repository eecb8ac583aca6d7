package dev.myriarch.myrctl.adopt;

import java.util.List;

/**
 * A configuration as taken from its file, with what the object around it says about the collector.
 *
 * @param pods how its collectors are started; empty when the file does not say
 * @param differences how the collector that runs today differs, or may differ, from {@code
 *     configuration}
 */
record Unwrapped(
        CommentedNode.Group configuration,
        List<PodSettings> pods,
        List<String> notes,
        List<String> differences) {
    Unwrapped {
        pods = List.copyOf(pods);
        notes = List.copyOf(notes);
        differences = List.copyOf(differences);
    }

    static Unwrapped of(CommentedNode.Group configuration, List<PodSettings> pods) {
        return new Unwrapped(configuration, pods, List.of(), List.of());
    }
}
