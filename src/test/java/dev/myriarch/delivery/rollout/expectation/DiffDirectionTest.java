package dev.myriarch.delivery.rollout.expectation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.graph.ReceiverSettings;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.testing.Seeds;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DiffDirectionTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    include: [a] | include: [a, b] | MORE
                    include: [a] | include: [b] | UNKNOWN
                    include: [a, b] | include: [b, a] | NONE
                    include: [a] | include: [a], exclude: [b] | FEWER
                    include: [a] | include: [a, c], exclude: [b] | UNKNOWN
                    units: [] | units: [ssh] | FEWER
                    '' | metric_groups: [pod] | UNKNOWN
                    '' | metrics: {up: {enabled: false}} | FEWER
                    scrapers: {cpu: null} | scrapers: {cpu: {metrics: {a: {enabled: true}}}} | MORE
                    scrapers: {process: {}} | scrapers: {process: {include: {names: [a], match_type: strict}}} | FEWER
                    exclude: {names: [a]} | exclude: {names: [a, b]} | FEWER
                    exclude: {record_attributes: [a]} | exclude: {record_attributes: [a, b]} | UNKNOWN
                    scrape_configs: [{static_configs: [{targets: [a]}]}] | scrape_configs: [{static_configs: [{targets: [a, b]}]}] | MORE
                    scrape_configs: [{}] | scrape_configs: [{metric_relabel_configs: [{action: drop}]}] | FEWER
                    '' | operators: [{type: json_parser}], attributes: {a: b}, storage: s | NONE
                    '' | operators: [{type: json_parser, on_error: drop}] | UNKNOWN
                    '' | operators: [{type: filter}] | FEWER
                    '' | max_log_size: 100 | UNKNOWN
                    log_conditions: [{conditions: [a]}] | log_conditions: [{conditions: [a, b]}] | FEWER
                    """)
    void namesADirectionOnlyIfEveryEditHasIt(String before, String after, DiffDirection expected) {
        assertThat(direction(before, after)).isEqualTo(expected);
    }

    @Test
    void aDirectionHoldsForTheFilesThatAnyListsSelect() {
        Random random = Seeds.random();
        for (int round = 0; round < 500; round++) {
            List<List<Integer>> lists =
                    Stream.generate(() -> random.ints(2, 0, 3).distinct().boxed().toList())
                            .limit(4)
                            .toList();
            List<Integer> old =
                    lists.get(0).stream().filter(each -> !lists.get(1).contains(each)).toList();
            List<Integer> next =
                    lists.get(2).stream().filter(each -> !lists.get(3).contains(each)).toList();

            DiffDirection found =
                    direction(
                            "include: %s, exclude: %s".formatted(lists.get(0), lists.get(1)),
                            "include: %s, exclude: %s".formatted(lists.get(2), lists.get(3)));

            if (!old.containsAll(next)) {
                assertThat(found).as("%s", lists).isIn(DiffDirection.MORE, DiffDirection.UNKNOWN);
            }
            if (!next.containsAll(old)) {
                assertThat(found).as("%s", lists).isIn(DiffDirection.FEWER, DiffDirection.UNKNOWN);
            }
        }
    }

    private static DiffDirection direction(String before, String after) {
        return DiffDirection.of(
                ReceiverSettings.affectingVolume(yaml(before)),
                ReceiverSettings.affectingVolume(yaml(after)));
    }

    private static Value yaml(String text) {
        return YamlReader.read("{" + text + "}", YamlLimits.defaults()).getFirst().toValue();
    }
}
