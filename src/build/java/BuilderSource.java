import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Source text of the builder inside a record: {@code SampleDto.withId(id).name(name).size(size)}.
 * It takes every field by name, in the order of the document, and its last method returns the
 * record. Optional fields are no exception, so a new field stops each caller from compiling.
 *
 * <p>An interface per field would do the same with ten times as many classes. Here each method
 * returns a type parameter of its own instead. For the field that is due, the argument of that
 * parameter is the next stage; for all others it is {@code FieldOutOfOrder}. With four fields,
 * {@code withId} would return this, where {@code X} is {@code FieldOutOfOrder}:
 *
 * <pre>{@code Builder<Builder<X, Builder<X, X, TheRecord>, X>, X, X>}</pre>
 */
final class BuilderSource {
    /** A record with more fields than this has a builder. */
    private static final int MAX_POSITIONAL_FIELDS = 5;

    /** A record component with its Java type. */
    record Field(String name, String type) {
        String capitalized() {
            return Character.toUpperCase(name.charAt(0)) + name.substring(1);
        }

        String nextStage() {
            return "After" + capitalized();
        }
    }

    /**
     * The stages say {@code X} because the full name, repeated for each pair of fields, would
     * exceed the 64 KiB that a class file allows for a signature.
     */
    private static final String TEMPLATE =
            """

                /** Starts a builder. Every other field follows, in the order of the document. */
                public static <X extends FieldOutOfOrder>
                        %1$s
                        with%2$s(%3$s %4$s) {
                    return new Builder<>(%4$s);
                }

                /** Its last method returns the record. Confined to one thread. */
                @SuppressWarnings("unchecked")
                public static final class Builder<
                        %5$s> {
            %6$s
                    private Builder(%3$s %4$s) { this.%4$s = %4$s; }

            %7$s    }
            """;

    private BuilderSource() {}

    /** The members to add to the record; empty for a small record. */
    static String of(String record, List<Field> fields) {
        int count = fields.size();
        if (count <= MAX_POSITIONAL_FIELDS) {
            return "";
        }
        Field first = fields.getFirst();
        return TEMPLATE.formatted(
                stages(record, count - 1),
                first.capitalized(),
                first.type(),
                first.name(),
                join(fields.subList(1, count), Field::nextStage, ", "),
                join(fields.subList(0, count - 1), BuilderSource::declaration, ""),
                join(fields.subList(1, count - 1), BuilderSource::setter, "")
                        + lastSetter(record, fields));
    }

    private static String stages(String record, int count) {
        String stage = record;
        for (int due = count - 1; due >= 0; due--) {
            List<String> arguments = new ArrayList<>(Collections.nCopies(count, "X"));
            arguments.set(due, stage);
            stage = "Builder<" + String.join(", ", arguments) + ">";
        }
        return stage;
    }

    private static String declaration(Field field) {
        return "        private %s %s;\n".formatted(field.type(), field.name());
    }

    private static String setter(Field field) {
        return "        public %1$s %2$s(%3$s %2$s) { this.%2$s = %2$s; return (%1$s) this; }\n"
                .formatted(field.nextStage(), field.name(), field.type());
    }

    private static String lastSetter(String record, List<Field> fields) {
        Field last = fields.getLast();
        return "        public %1$s %2$s(%3$s %2$s) { return (%1$s) new %4$s(%5$s); }\n"
                .formatted(
                        last.nextStage(),
                        last.name(),
                        last.type(),
                        record,
                        join(fields, Field::name, ", "));
    }

    private static String join(List<Field> fields, Function<Field, String> text, String separator) {
        return fields.stream().map(text).collect(Collectors.joining(separator));
    }
}
