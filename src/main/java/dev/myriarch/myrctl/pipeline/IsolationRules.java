package dev.myriarch.myrctl.pipeline;

import dev.myriarch.fleet.blueprint.collector.HostReferences;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.collector.HostReference;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which components a test may run. A collector has no sandbox, so only those run that are known to
 * work on the data alone.
 *
 * @param allowed further types that the user vouches for on the command line
 */
public record IsolationRules(Set<String> allowed) {
    private static final Pattern SERIES_HASH =
            Pattern.compile(
                    "set\\(\\w++\\.cache\\[\"series\"], (?:Substring\\(SHA256\\(|\"\"\\) where false )");

    /** Without underscores, which upstream is adding to the names. */
    private static final Set<String> SELF_CONTAINED =
            Set.of(
                    ("attributes batch queuebatch cumulativetodelta deltatocumulative deltatorate filter groupbyattrs groupbytrace interval"
                                    + " logdedup memorylimiter metricsgeneration metricstarttime metricstransform probabilisticsampler"
                                    + " redaction resource span spanpruning tailsampling transform unroll"
                                    + " count exceptions failover forward metricsaslogs otlpjson roundrobin routing servicegraph"
                                    + " signaltometrics spanmetrics sum")
                            .split(" "));

    public IsolationRules {
        allowed =
                allowed.stream().map(IsolationRules::type).collect(Collectors.toUnmodifiableSet());
    }

    public static String type(String id) {
        return id.replaceFirst("/.*", "").replace("_", "");
    }

    /** Whether a test can run this receiver itself, on lines. */
    public static boolean takesLines(String receiver) {
        return Set.of("filelog", "syslog").contains(type(receiver));
    }

    static boolean isSelfContained(String id) {
        return SELF_CONTAINED.contains(type(id));
    }

    boolean allows(String id) {
        return isSelfContained(id) || allowed.contains(type(id));
    }

    /**
     * Whether it is a statement of the entry mask that reads the hash key. Any key suits a test.
     */
    static boolean hashesMaskedSeries(String setting) {
        return SERIES_HASH.matcher(setting).lookingAt();
    }

    /**
     * Whether settings read a value of the host that has no default, and whose URI is not given.
     */
    static boolean needsHost(Value settings, Set<String> given) {
        if (settings instanceof Value.Text(String text)) {
            return !hashesMaskedSeries(text)
                    && !HostReference.replaceAll(
                                    text,
                                    reference ->
                                            reference.fallback().isPresent()
                                                            || given.contains(reference.uri())
                                                            || HostReferences.isHostName(
                                                                    reference.uri())
                                                    ? Optional.empty()
                                                    : Optional.of(""))
                            .equals(text);
        }
        return Stream.concat(
                        settings.elementsOrEmpty().stream(),
                        settings.entriesOrEmpty().values().stream())
                .anyMatch(each -> needsHost(each, given));
    }

    /**
     * @param section {@code processors} or {@code connectors}
     */
    void check(String section, String id) {
        if (!allows(id)) {
            throw new PipelineException(
                    "%s::%s may call other systems or read this machine's files, so a test does not run it. %s --allow-component %s"
                            .formatted(
                                    section,
                                    id,
                                    section.equals("processors")
                                            ? "Add \"skipProcessors: [%s]\" to the test, or run it with"
                                                    .formatted(id)
                                            : "To run it, pass",
                                    id.replaceFirst("/.*", "")));
        }
    }

    /** The operators of a receiver include some that open files and sockets. */
    void checkOperators(String receiver, Value settings) {
        forbiddenOperator(settings)
                .ifPresent(name -> {
                    throw new PipelineException(
                            "receivers::%s has an operator (%s) that may open files or connections, so a test does not run it; use OTLP input instead"
                                    .formatted(
                                            receiver,
                                            name.contains("$") ? "of unknown type" : name));
                });
    }

    /** A reference hides the type until the collector resolves it. */
    Optional<String> forbiddenOperator(Value settings) {
        return Stream.of(settings.at("operators"), settings.at("header").at("metadata_operators"))
                .flatMap(operators ->
                        operators instanceof Value.Text
                                ? Stream.of(operators)
                                : operators.elementsOrEmpty().stream())
                .map(operator ->
                        operator.at("type") instanceof Value.Text(String text) ? text : "$")
                .filter(name ->
                        name.contains("$")
                                || (name.matches(".*_(input|output)")
                                        && !name.equals("drop_output")
                                        && !allowed.contains(type(name))))
                .findFirst();
    }
}
