package dev.myriarch.updater.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.names.HostPackage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostRulesTest {
    @ParameterizedTest
    @CsvSource({
        "'allow: [updater]', true",
        "'allow: [supervisor]', false",
        "'allow: [updater], updaterPublicKeyFile: /updater.pub', false",
        "'allow: [updater], updaterRepository: https://github.com/example/myriarch', false"
    })
    void buildFromSourceReportsThatItCanVerifyNoUpdater(
            String host, boolean expected, @TempDir Path folder) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("updater.yaml"),
                        "server: {endpoint: 'wss://fleet.test/v1/opamp', tokenFile: %s}\nhost: {%s}\n"
                                .formatted(
                                        Files.writeString(folder.resolve("token"), "myre_token"),
                                        host));

        HostRules rules = UpdaterSettings.READER.load(file, Map.of()).settings().host();

        assertThat(rules.signerAttributes().containsKey(HostPackage.NO_SIGNER_ATTRIBUTE))
                .isEqualTo(expected);
    }
}
