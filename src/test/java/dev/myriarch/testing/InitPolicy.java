package dev.myriarch.testing;

import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * The default rollout policy of {@code myrctl init}, read from the file that the command copies.
 */
public final class InitPolicy {
    private static final String FILE = "/dev/myriarch/myrctl/init/gitops/policies/default.yaml";

    private InitPolicy() {}

    public static Value spec() {
        return YamlReader.read(bytes(), YamlLimits.defaults()).getFirst().toValue().at("spec");
    }

    public static RolloutPolicy parsed() {
        return TestRepository.empty()
                .file("policies/default.yaml", new String(bytes(), StandardCharsets.UTF_8))
                .snapshot()
                .policy(RolloutPolicy.DEFAULT_NAME)
                .orElseThrow();
    }

    private static byte[] bytes() {
        try (InputStream in = Objects.requireNonNull(InitPolicy.class.getResourceAsStream(FILE))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
