package dev.myriarch.delivery.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the installer of Linux hosts does to services and accounts. systemctl and the like are
 * stand-ins here, as nothing may happen to those of this machine; scripts/checks/hosts has the real
 * ones.
 */
class LinuxServicesTest {
    private static final String STAND_INS =
            """
            set -eu
            for part in common host uninstall; do . "deploy/scripts/linux/$part.sh"; done
            systemctl() { case $1 in is-*) ;; *) echo "systemctl $*" ;; esac; }
            curl() { :; }
            home=$1 root= dry_run=0 no_start=0 with_updater=1
            make_work_folder
            """;

    @TempDir Path home;

    private List<String> run(String steps) {
        Skip.unlessInstalled("dash", LinuxServicesTest.class);
        try (ProcessUnderTest run =
                ProcessUnderTest.start(
                        List.of("dash", "-c", STAND_INS + steps, "sh", home.toString()),
                        Path.of("").toAbsolutePath(),
                        Map.of())) {
            assertThat(run.awaitEnd(Duration.ofMinutes(1))).as(run.errors().toString()).isZero();
            return run.output();
        }
    }

    @Test
    void aRunThatWasInterruptedIsBroughtToItsEnd() {
        String nothingNew = "start_services";

        assertThat(run("change 'write the settings' true")).containsExactly("write the settings");

        assertThat(run(nothingNew))
                .contains(
                        "systemctl daemon-reload",
                        "systemctl restart otelcol-supervisor",
                        "systemctl restart myriarch-updater");
        assertThat(run(nothingNew)).containsExactly("the supervisor is running");
    }

    @Test
    void restartsOnlyTheServiceThatAChangeAffects() {
        assertThat(run("affecting updater change 'install it' true; start_services"))
                .contains("systemctl restart myriarch-updater")
                .doesNotContain("systemctl restart otelcol-supervisor");
        assertThat(run("affecting supervisor change 'install it' true; start_services"))
                .contains("systemctl restart otelcol-supervisor")
                .doesNotContain("systemctl restart myriarch-updater");
    }

    @Test
    void whatAKilledRunHasLeftIsRemoved() throws IOException {
        Path old = Files.createDirectory(home.resolve(".install.old"));
        Files.writeString(old.resolve("token"), "secret");
        Files.setLastModifiedTime(old, FileTime.from(Instant.now().minus(Duration.ofDays(3))));
        Path other = Files.createDirectory(home.resolve(".install.now"));

        run("");

        assertThat(old).doesNotExist();
        assertThat(other).exists();
    }

    @Test
    void onlyTheAccountOfTheInstallerIsRemoved() {
        String account =
                "userdel() { :; }; getent() { echo \"$2:x:990:990::%s:/bin/sh\"; }; remove_account";

        assertThat(run(account.formatted("/var/lib/otelcol")))
                .containsExactly("remove the account otelcol");
        assertThat(run(account.formatted("/home/otelcol"))).isEmpty();
    }

    /** A server on the same machine has its settings there, too. */
    @Test
    void takenOffItLeavesWhatIsNotItsOwn() throws IOException {
        Path settings = Files.createDirectories(home.resolve("etc/myriarch"));
        Path key = Files.writeString(settings.resolve("tls.key"), "secret");
        for (String own :
                List.of("supervisor.yaml", "supervisor.yaml.old", "enrollment-token", "ca.pem")) {
            Files.writeString(settings.resolve(own), "ca_file: /etc/myriarch/ca.pem");
        }

        install("--root", home.toString(), "--uninstall", "--purge");
        assertThat(settings.toFile().list()).containsExactly("tls.key");

        Files.delete(key);
        Files.copy(
                Path.of("src/test/resources/install/placeholder-fallback.yaml"),
                settings.resolve("fallback.yaml"));
        install("--root", home.toString(), "--uninstall", "--purge");
        assertThat(settings).doesNotExist();
    }

    @Test
    void takenOffItLeavesTheProgramsOfAServerAndARelay() throws IOException {
        Path programs = home.resolve("opt/myriarch");
        for (String name : List.of("bin", "collector", "supervisor", "updater", ".install.old")) {
            Files.createDirectories(programs.resolve(name));
        }
        Path units = Files.createDirectories(home.resolve("etc/systemd/system"));
        Path relay = Files.createFile(units.resolve("myriarch-relay.service"));

        install("--root", home.toString(), "--uninstall", "--purge");
        assertThat(programs.toFile().list()).containsExactlyInAnyOrder("bin", "updater");

        Files.delete(relay);
        Files.delete(programs.resolve("bin"));
        install("--root", home.toString(), "--uninstall");
        assertThat(programs).doesNotExist();
    }

    @Test
    void aLinkIsAsSafeAsTheFolderThatItLeadsTo() throws IOException {
        Files.createSymbolicLink(home.resolve("safe"), Path.of("/usr"));
        Files.createSymbolicLink(home.resolve("open"), Path.of("/tmp"));
        String check = "fail() { echo $1; }; check_folders \"$home\"/";

        assertThat(run(check + "safe")).isEmpty();
        assertThat(run(check + "open")).containsExactly("directory_unsafe");
    }

    /** With the real curl, and a server of the test in place of the supervisor. */
    @Test
    void theSupervisorIsNotAskedThroughAProxy() throws IOException {
        HttpServer supervisor =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        supervisor.createContext("/health", exchange -> exchange.sendResponseHeaders(200, -1));
        supervisor.start();
        String steps =
                """
                export http_proxy=http://127.0.0.1:1 no_proxy= NO_PROXY=
                curl() { command curl --connect-to :13134::%d "$@"; }
                await_health
                """
                        .formatted(supervisor.getAddress().getPort());
        try {
            assertThat(run(steps)).containsExactly("the supervisor is running");
        } finally {
            supervisor.stop(0);
        }
    }

    @Test
    void theInstallerFindsItsPartsWhateverTheEnvironmentSays() {
        install("--help");
    }

    /** Runs the installer by a relative path. */
    private static void install(String... options) {
        Path here = Path.of("").toAbsolutePath();
        List<String> command = new ArrayList<>(List.of("dash", "deploy/scripts/install-linux.sh"));
        command.addAll(List.of(options));
        try (ProcessUnderTest run =
                ProcessUnderTest.start(command, here, Map.of("CDPATH", here.toString()))) {
            assertThat(run.awaitEnd(Duration.ofMinutes(1))).as(run.errors().toString()).isZero();
        }
    }
}
