package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.otlp.OtlpItem;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A file of {@code samples/tests}.
 *
 * @param ignored fields of records that differ from run to run, such as {@code attributes.id}
 * @param warnings mistakes that do not keep the test from running, with file and line
 */
public record PipelineCase(
        Setup setup,
        List<Input> inputs,
        List<Expectation> expectations,
        List<String> ignored,
        List<String> warnings) {
    public PipelineCase {
        inputs = List.copyOf(inputs);
        expectations = List.copyOf(expectations);
        ignored = List.copyOf(ignored);
        warnings = List.copyOf(warnings);
    }

    /** The same setup with one input and no expectations. */
    public PipelineCase withOnly(Input input) {
        return withInputs(List.of(input));
    }

    PipelineCase withInputs(List<Input> others) {
        return new PipelineCase(setup, others, List.of(), ignored, List.of());
    }

    PipelineCase skipping(Set<String> processors) {
        Set<String> all = new HashSet<>(setup.skippedProcessors());
        all.addAll(processors);
        Setup changed =
                new Setup(
                        setup.sample(),
                        setup.parameters(),
                        setup.references(),
                        all,
                        setup.delay(),
                        setup.timeZone());
        return new PipelineCase(changed, inputs, expectations, ignored, warnings);
    }

    /**
     * What runs.
     *
     * @param parameters override the blueprint's
     * @param references values by URI, such as {@code env:SITE}
     * @param delay between the last input and the collector's shutdown
     * @param timeZone in which the collector reads a timestamp without a zone
     */
    public record Setup(
            String sample,
            Map<String, Value> parameters,
            Map<String, String> references,
            Set<String> skippedProcessors,
            Duration delay,
            String timeZone) {
        public Setup {
            parameters = Map.copyOf(parameters);
            references = Map.copyOf(references);
            skippedProcessors = Set.copyOf(skippedProcessors);
        }
    }

    /** Data in place of what a receiver would receive. */
    public sealed interface Input {
        /** The receiver or pipeline that gets it, for messages. */
        default String entry() {
            return switch (this) {
                case Otlp otlp -> otlp.receiver();
                case Lines lines -> lines.receiver();
                case Tapped tapped -> "the pipeline " + tapped.pipeline();
            };
        }

        /** In OTLP JSON, each of one signal; none for lines. */
        default List<Value> requests() {
            return List.of();
        }

        /** Export requests in OTLP JSON, each of one signal. */
        record Otlp(String receiver, List<Value> requests) implements Input {}

        /**
         * A sample that {@code myrctl tap} saved. In a test it enters only its pipeline; for a
         * replay, see {@link SampleRouting}.
         *
         * @param isProcessed whether it was taken after the processors
         * @param passed those processors, each with a digest of its settings at that time
         * @param recordsPerSecond that passed the tap on the host, sampled or not
         * @param isRepresentative false for selected examples, whose shares are not the host's
         * @param missing what the sample lacks, or may lack, a sentence each
         */
        record Tapped(
                String pipeline,
                boolean isProcessed,
                String host,
                Map<String, String> passed,
                Optional<Double> recordsPerSecond,
                boolean isRepresentative,
                List<String> missing,
                List<Value> requests)
                implements Input {
            public Tapped(
                    String pipeline,
                    boolean isProcessed,
                    String host,
                    Map<String, String> passed,
                    Optional<Double> recordsPerSecond,
                    List<Value> requests) {
                this(
                        pipeline,
                        isProcessed,
                        host,
                        passed,
                        recordsPerSecond,
                        true,
                        List.of(),
                        requests);
            }

            public Tapped with(String entered, List<Value> others) {
                return new Tapped(
                        entered,
                        isProcessed,
                        host,
                        passed,
                        recordsPerSecond,
                        isRepresentative,
                        missing,
                        others);
            }

            Tapped only(Predicate<OtlpItem> wanted) {
                Function<OtlpItem, Optional<Value>> kept =
                        item -> Optional.of(item).filter(wanted).map(OtlpItem::record);
                return with(
                        pipeline,
                        requests.stream()
                                .flatMap(each -> OtlpItem.rewrite(each, kept).stream())
                                .toList());
            }
        }

        /**
         * The content of a log file, or the messages for a syslog receiver.
         *
         * @param path on the host; decides whether the receiver reads the file, and operators see
         *     it
         */
        record Lines(String receiver, String text, Optional<String> path) implements Input {
            public boolean isSyslog() {
                return IsolationRules.type(receiver).equals("syslog");
            }
        }
    }
}
