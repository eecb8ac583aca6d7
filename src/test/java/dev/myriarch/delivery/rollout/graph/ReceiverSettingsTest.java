package dev.myriarch.delivery.rollout.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReceiverSettingsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    '' | false
                    include: [a], start_at: end, tcp: {listen_address: a} | false
                    scrapers: {cpu: {metrics: {a.b: {enabled: true}}}, disk: {}} | false
                    max_log_size: 100 | true
                    setting_of_a_later_release: 1 | true
                    include_file_path: true | true
                    attributes: {endpoint: a} | true
                    scrapers: {process: {resource_attributes: {a: {enabled: false}}}} | true
                    """)
    void everySettingThatIsNotListedMayAlterContents(String settings, boolean mayAlter) {
        assertThat(!ReceiverSettings.affectingContents(yaml(settings)).isEmpty())
                .isEqualTo(mayAlter);
    }

    private static Value yaml(String text) {
        return YamlReader.read("{" + text + "}", YamlLimits.defaults()).getFirst().toValue();
    }
}
