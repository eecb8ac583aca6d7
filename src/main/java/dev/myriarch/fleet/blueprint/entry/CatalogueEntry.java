package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.TextPattern;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * An entry of the catalogue. Its texts hold the placeholders of {@link InstanceName}.
 *
 * @param signals the pipelines that its components join
 */
public record CatalogueEntry(
        String name,
        Category category,
        Description description,
        Tested tested,
        List<String> signals,
        List<Parameter> parameters,
        Configuration configuration,
        Optional<ProcessingStep> step) {
    public CatalogueEntry {
        signals = List.copyOf(signals);
        parameters = List.copyOf(parameters);
    }

    public enum Category implements LowerCaseEnum {
        SOURCE("Sources"),
        PROCESSING("Processing"),
        DESTINATION("Destinations");

        private final String heading;

        Category(String heading) {
            this.heading = heading;
        }

        public String heading() {
            return heading;
        }
    }

    /** How the project tests an entry. */
    public enum Tested {
        END_TO_END("tested end to end with a real collector"),
        MOCK_BACKEND("run by a real collector against a mock, not against the vendor's service"),
        VALIDATED("validated by a real collector; no data was sent"),
        UNTESTED("neither run nor validated by a real collector");

        private final String meaning;

        Tested(String meaning) {
            this.meaning = meaning;
        }

        public String meaning() {
            return meaning;
        }

        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * @param needs what the host or the backend must provide, as sentences
     * @param loses what data or guarantee the user gives up, as sentences
     * @param keywords what users may search for, besides the words of title and summary
     * @param documentation the vendor's page that the entry follows
     */
    public record Description(
            String title,
            String summary,
            List<String> needs,
            List<String> loses,
            List<String> keywords,
            Optional<String> documentation) {
        public Description {
            needs = List.copyOf(needs);
            loses = List.copyOf(loses);
            keywords = List.copyOf(keywords);
        }
    }

    /**
     * @param name without the prefix that it gets in a blueprint
     * @param value the default, or an example when the parameter is required
     * @param constraints enum, pattern, min and max, as a blueprint declares them
     */
    public record Parameter(
            String name,
            String type,
            String description,
            boolean required,
            Value value,
            Value.Mapping constraints,
            ParameterSyntax syntax) {
        Parameter(
                String name,
                String type,
                String description,
                boolean required,
                Value value,
                Value.Mapping constraints) {
            this(name, type, description, required, value, constraints, ParameterSyntax.SETTING);
        }

        /** As a blueprint declares it. */
        public BlueprintParameter declaration(
                String fullName, String fullDescription, Value defaultValue, Origin origin) {
            Function<String, Optional<String>> rule =
                    key ->
                            Optional.ofNullable(constraints.entries().get(key))
                                    .map(ParameterValues::text);
            return new BlueprintParameter(
                    fullName,
                    BlueprintParameter.Type.valueOf(type.toUpperCase(Locale.ROOT)),
                    fullDescription,
                    false,
                    Optional.of(defaultValue),
                    new BlueprintParameter.Constraints(
                            constraints.at("enum").elementsOrEmpty(),
                            rule.apply("pattern").map(TextPattern::compile),
                            rule.apply("min").map(BigDecimal::new),
                            rule.apply("max").map(BigDecimal::new)),
                    Optional.empty(),
                    origin);
        }
    }

    /**
     * Collector configuration as YAML text, so that its comments reach the blueprint.
     *
     * @param exporterConfig settings for each exporter that has a sending queue
     * @param metricProcessors what metrics pass on the way to this destination only
     * @param state the shared state directory, and when the entry uses it
     */
    public record Configuration(
            String main,
            List<Option> options,
            Optional<String> exporterConfig,
            Optional<String> metricProcessors,
            Optional<Option> state,
            HostName hostName,
            ChartNeeds chart) {
        public Configuration {
            options = List.copyOf(options);
        }
    }

    /**
     * Settings that must be absent unless a condition holds. They get a fragment of their own.
     *
     * @param when an operand of the template function {@code and}
     */
    public record Option(String name, String when, String config) {}
}
