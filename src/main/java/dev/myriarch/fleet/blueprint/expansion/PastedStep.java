package dev.myriarch.fleet.blueprint.expansion;

import java.util.List;

/** What differs for a step that is written as fragments. */
public interface PastedStep {
    /** For an entry that is no step. */
    PastedStep NONE = new PastedStep() {};

    /** Replaces the placeholders of fields and conditions. */
    default String expand(String config) {
        return config;
    }

    /** The processors to run before; none for the usual place. */
    default List<String> anchors(String pipeline) {
        return List.of();
    }

    /** Adds the fragments that change the step's source. */
    default void writeSources(FragmentWriter writer) {}
}
