package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.lib.base.names.SourceMark;

/** The components that set and delete the {@link SourceMark}. Pure. */
public final class SourceMarkConfig {
    /** Ends the IDs of the marking components. No instance name has a dot, so no ID collides. */
    public static final String SUFFIX = ".source";

    public static final String UNMARK = "resource/unmark" + SUFFIX;

    private SourceMarkConfig() {}

    /** In OTTL. */
    public static String condition(String mark) {
        return "resource.attributes[\"%s\"] == %s"
                .formatted(SourceMark.ATTRIBUTE, RecordField.quote(mark));
    }

    /**
     * @param member the receiver or connector whose data gets the mark
     * @param name the {@link #label} in the new IDs
     */
    public static String of(String signal, String member, String name, String mark) {
        return """
        # Marks the data of one source for the steps that are limited to it.
        processors:
          resource/%1$s:
            attributes: [{key: %6$s, action: upsert, value: "%2$s"}]
          %5$s:
            attributes: [{key: %6$s, action: delete}]
        connectors:
          forward/%1$s: {}
        service:
          pipelines:
            %3$s/%1$s:
              receivers: [%4$s]
              processors: [resource/%1$s]
              exporters: [forward/%1$s]
        """
                .formatted(
                        name + SUFFIX,
                        mark,
                        signal,
                        FlowYaml.flowElement(member),
                        UNMARK,
                        SourceMark.ATTRIBUTE);
    }

    /** A form of an ID that needs no quotes anywhere. */
    public static String label(String id) {
        StringBuilder label = new StringBuilder();
        id.codePoints()
                .forEach(each ->
                        label.append(
                                Character.isLetterOrDigit(each) || "_-./".indexOf(each) >= 0
                                        ? Character.toString(each)
                                        : "_%x".formatted(each)));
        return label.toString().replaceFirst("/", ".");
    }
}
