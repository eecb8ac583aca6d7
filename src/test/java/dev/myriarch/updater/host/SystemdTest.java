package dev.myriarch.updater.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.names.LocalPlatform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What systemd says is played by a script; scripts/checks/updater has a real one. */
class SystemdTest {
    @TempDir private Path folder;

    private Systemd systemd(String script, Duration limit) throws IOException {
        Path program = folder.resolve("systemctl");
        Files.writeString(program, "#!/bin/sh\necho \"$*\" >> \"$0.log\"\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        return new Systemd(program.toString(), "otelcol-supervisor", limit);
    }

    @Test
    void aServiceIsFoundWithItsAccountAndEnvironment() throws IOException {
        Systemd systemd =
                systemd(
                        "printf 'LoadState=loaded\\nActiveState=active\\nUser=otel\\nMainPID=%d\\n'"
                                .formatted(ProcessHandle.current().pid()),
                        Duration.ofMinutes(1));
        assertThat(systemd.find())
                .hasValueSatisfying(identity -> {
                    assertThat(identity.account()).isEqualTo("otel");
                    // Only Linux has /proc, where the environment of a process is read.
                    assertThat(identity.environment())
                            .isEqualTo(
                                    LocalPlatform.os().equals("linux")
                                            ? Optional.of(System.getenv())
                                            : Optional.empty());
                });
        assertThat(systemd.problem()).isEmpty();
    }

    @Test
    void aServiceThatIsMissingOrFailedIsToldApart() throws IOException {
        Systemd systemd =
                systemd(
                        "printf 'LoadState=not-found\\nActiveState=inactive\\n'",
                        Duration.ofMinutes(1));
        assertThat(systemd.find()).isEmpty();
        assertThat(systemd.problem())
                .contains("the service otelcol-supervisor.service is inactive");
    }

    @Test
    void whatSystemdRefusesIsSaid() throws IOException {
        Systemd systemd = systemd("echo 'Job failed.'; exit 1", Duration.ofMinutes(1));
        assertThatThrownBy(systemd::start)
                .hasMessage("systemctl start otelcol-supervisor.service failed: Job failed.");
        assertThat(folder.resolve("systemctl.log"))
                .hasContent(
                        "--no-ask-password reset-failed otelcol-supervisor.service\n"
                                + "--no-ask-password start otelcol-supervisor.service");
    }

    @Test
    void aSystemdThatHangsIsLeft() throws IOException {
        Systemd systemd = systemd("sleep 600", Duration.ofMillis(200));
        assertThatThrownBy(systemd::stop).hasMessageContaining("did not finish within");
    }
}
