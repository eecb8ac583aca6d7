package dev.myriarch.fleet.blueprint.collector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.TestRepository;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FileExcludeCheckTest {
    @Test
    void remarksOnAFileNameWithTheSeparatorOfTheHost() {
        assertThat(remarks("/var/log/*", "*.gz")).singleElement().asString().contains("put **/ ");
        assertThat(remarks("C:/logs/*", "a.log")).singleElement().asString().contains("put **\\ ");
    }

    @Test
    void acceptsAPatternThatCanMatch() {
        assertThat(remarks("*", "*.gz")).isEmpty();
        assertThat(remarks("${env:LOGS}", "*.gz")).isEmpty();
        assertThat(List.of("**/*.gz", "/var/log/*.gz", "**", "${env:SKIP}"))
                .allSatisfy(exclude -> assertThat(remarks("/var/log/*", exclude)).isEmpty());
    }

    private static List<String> remarks(String include, String exclude) {
        String config =
                """
                receivers: {file_log: {include: ['%s'], exclude: ['%s']}}
                exporters: {nop: {}}
                service: {pipelines: {logs: {receivers: [file_log], exporters: [nop]}}}
                """
                        .formatted(include, exclude);
        return TestRepository.empty()
                .blueprint("b", config)
                .object("Fleet", "f", "blueprint: b\nselector: {matchAttributes: {os.type: linux}}")
                .remarks()
                .stream()
                .map(each -> each.message())
                .filter(message -> message.contains("excludes nothing"))
                .toList();
    }
}
