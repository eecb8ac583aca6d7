package dev.myriarch.fleet.blueprint.collector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pipeline is written as {@code receivers > processors > exporters}. */
final class RetryCheckTest {
    private static final String COMPONENTS =
            """
            receivers:
              file_log: {retry_on_failure: {enabled: true}}
              file_log/once: {}
              file_log/host: {retry_on_failure: {enabled: "${env:RETRY}"}}
            processors:
              filter/random: {log_conditions: ['UUID() > "8"']}
              filter/fixed: {log_conditions: ['log.body == "a"']}
              transform/parse: {log_statements: [{statements: ['set(log.body, ParseJSON(log.body))']}]}
              transform/constant: {log_statements: ['set(log.attributes["a"], "b")']}
              attributes/hash: {actions: [{key: a, action: hash}]}
            connectors: {forward: {}, forward/2: {}}
            exporters:
              otlp: {sending_queue: {batch: {}}}
              otlp/plain: {}
              otlp/blocks: {sending_queue: {block_on_overflow: true}}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    file_log > filter/random > otlp | filter/random
                    file_log > resource, transform/parse > otlp/plain | transform/parse
                    file_log > attributes/hash > otlp | attributes/hash
                    file_log > transform/parse, memory_limiter, batch > otlp | transform/parse
                    file_log >> forward; forward > filter/random > otlp | filter/random
                    file_log >> otlp; file_log > filter/fixed > debug | filter/fixed
                    file_log >> otlp; file_log > batch > debug | batch
                    file_log >> otlp, forward; forward > filter/fixed > nop | filter/fixed
                    file_log > filter/random > otlp; file_log >> nop | ''
                    file_log >> otlp, forward, nop; forward > filter/fixed > nop | ''
                    file_log >> otlp/plain, forward; forward > filter/fixed > nop | ''
                    file_log > memory_limiter, resource, filter/fixed, transform/constant > otlp | ''
                    file_log > memory_limiter, transform/parse, batch > otlp | ''
                    file_log > batch, filter/random > otlp | ''
                    file_log > queue_batch, filter/random > otlp | ''
                    file_log > filter/random > debug, otlp/blocks | ''
                    file_log/once, file_log/host > filter/random > otlp | ''
                    file_log > filter/random > otlp; "${env:MORE}" >> nop | ''
                    """)
    void processorIsReportedOnlyIfItCanChangeTheResultOfARetry(String pipelines, String expected) {
        assertThat(check(List.of(pipelines.split(";", -1))))
                .hasSize(expected.isEmpty() ? 0 : 1)
                .allMatch(each -> each.equals(each.asRemark()))
                .allMatch(each -> each.message().contains(expected));
    }

    @Test
    void pipelineThatOnlyReadsEndsTheRemarkInAnyGraph() {
        Random random = new Random(7);
        int remarks = 0;
        for (int round = 0; round < 300; round++) {
            List<String> pipelines = new ArrayList<>();
            for (int count = random.nextInt(4); count >= 0; count--) {
                pipelines.add(
                        String.join(
                                ">",
                                some(random, "file_log", "forward", "forward/2"),
                                some(random, "filter/fixed", "transform/parse", "batch"),
                                some(random, "otlp", "otlp/plain", "forward", "forward/2")));
            }
            remarks += check(pipelines).size();
            pipelines.add("file_log >> nop/copy-for-retry");
            assertThat(check(pipelines)).as("%s", pipelines).isEmpty();
        }
        assertThat(remarks).isGreaterThan(30);
    }

    private static String some(Random random, String... ids) {
        return Stream.of(ids).filter(_ -> random.nextBoolean()).collect(Collectors.joining(","));
    }

    private static List<Finding> check(List<String> pipelines) {
        StringBuilder config = new StringBuilder(COMPONENTS + "service:\n  pipelines:\n");
        for (int index = 0; index < pipelines.size(); index++) {
            String[] lists = pipelines.get(index).split(">", -1);
            config.append(
                    "    logs/%d: {receivers: [%s], processors: [%s], exporters: [%s]}\n"
                            .formatted(index, lists[0], lists[1], lists[2]));
        }
        return RetryCheck.check(FieldCheckTest.read(config.toString()));
    }
}
