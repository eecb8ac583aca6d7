package dev.myriarch.updater.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceManagerTest {
    @Test
    void theStateIsANumberThatNoLanguageChanges() {
        assertThat(
                        ServiceManager.state(
                                """

                                SERVICE_NAME: otelcol-supervisor
                                        TYP                : 10  WIN32_OWN_PROCESS
                                        STATUS             : 4  RUNNING
                                                                (STOPPABLE, NOT_PAUSABLE)
                                        WIN32_BEENDIGUNGSCODE : 0  (0x0)
                                """))
                .contains(4);
        assertThat(ServiceManager.state("[SC] EnumQueryServicesStatus:OpenService FAILED 1060:"))
                .isEmpty();
    }

    @Test
    void startWaitsForAServiceThatWindowsIsRestarting(@TempDir Path folder) throws IOException {
        Path program =
                Files.writeString(
                        folder.resolve("sc"),
                        """
                        #!/bin/sh
                        [ "$1" != start ] || { touch "$0.asked"; exit 32; }
                        echo 'TYPE : 10 WIN32_OWN_PROCESS'
                        if [ -e "$0.asked" ]; then echo 'STATE : 4 RUNNING'; else echo 'STATE : 2 START_PENDING'; fi
                        """);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));

        new ServiceManager("supervisor", Duration.ofSeconds(30), program.toString()).start();

        assertThat(folder.resolve("sc.asked")).exists();
    }
}
