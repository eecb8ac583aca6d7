package dev.myriarch.fleet.blueprint.expansion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.testing.TestRepository;
import org.junit.jupiter.api.Test;

final class ReferenceExpansionTest {
    @Test
    void aLogFileAndADestinationNeedNoConfig() {
        TestRepository repository = ReferenceBlueprints.of(ReferenceBlueprints.SHOP);

        Value config = ReferenceBlueprints.config(repository);

        assertThat(repository.issues()).isEmpty();
        assertThat(config.at("receivers").at("file_log/shop").at("include").textsOrEmpty())
                .containsExactly("/var/log/shop/*.log");
        assertThat(ReferenceBlueprints.members(config, "logs", "receivers"))
                .containsExactly("forward/shop.host");
        assertThat(ReferenceBlueprints.members(config, "logs", "exporters"))
                .containsExactly("otlp_http/loki");
        assertThat(RetryCopy.isIn(config)).isTrue();
    }
}
