package dev.myriarch.week;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class InitPolicyTest {
    private static final Path WRITTEN_BY_INIT =
            Path.of("src/main/resources/dev/myriarch/myrctl/init/gitops/policies/default.yaml");

    @Test
    void weekHasThePolicyOfInitWithShorterTimes() throws IOException {
        Tree tree = Developers.withInitPolicy(Tree.initial(), FleetId.WEB_STAGING);

        assertThat(withoutTimes(tree.files().getOrDefault("web-staging-policy", "")))
                .isEqualTo(withoutTimes(Files.readString(WRITTEN_BY_INIT)));
    }

    private static Map<String, Value> withoutTimes(String policy) {
        Value spec = YamlReader.read(policy, YamlLimits.defaults()).getFirst().toValue().at("spec");
        Map<String, Value> fields = new TreeMap<>(((Value.Mapping) spec).entries());
        fields.keySet()
                .removeAll(
                        Set.of("displayName", "healthWait", "applyTimeout", "offlineGracePeriod"));
        return fields;
    }
}
