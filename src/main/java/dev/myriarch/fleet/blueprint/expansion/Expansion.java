package dev.myriarch.fleet.blueprint.expansion;

import java.util.List;

/**
 * An entry, written for one blueprint.
 *
 * @param parameters YAML list elements for the blueprint's {@code parameters}
 * @param fragments the same for {@code fragments}
 * @param components those of the entry's own text, without what connects them or is shared
 * @param connected the lists that get one end of a connector. A collector does not start if a child
 *     blueprint replaces one.
 * @param addsState whether a fragment defines the shared state directory
 * @param notes what the user should check
 */
public record Expansion(
        String parameters,
        String fragments,
        List<ComponentId> components,
        List<PipelineList> connected,
        boolean addsState,
        List<String> notes) {
    public Expansion {
        components = List.copyOf(components);
        connected = List.copyOf(connected);
        notes = List.copyOf(notes);
    }

    /**
     * @param role receivers or exporters
     */
    public record PipelineList(String pipeline, String role) {}
}
