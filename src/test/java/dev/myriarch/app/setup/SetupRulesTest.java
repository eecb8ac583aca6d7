package dev.myriarch.app.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.settings.ShutdownBudget;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.settings.ListenAddress;
import dev.myriarch.testing.Seeds;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SetupRulesTest {
    private final StringWriter screen = new StringWriter();

    @ParameterizedTest
    @CsvSource({
        "Fleet.Example.com, https://fleet.example.com",
        "https://fleet:443/, https://fleet",
        "https://[fd00::5]:8443, https://[fd00::5]:8443"
    })
    void urlBecomesTheOriginThatBrowsersSend(String typed, String origin) {
        assertThat(AddressSetup.parse(typed)).hasToString(origin);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://fleet",
                "fleet/ui",
                "ada:secret@fleet",
                "fleet:0",
                "fleet:70000",
                "fleet?a",
                "a b",
                "a_b",
                "fleet."
            })
    void rejectsAUrlThatIsNoHttpsOrigin(String typed) {
        assertThatThrownBy(() -> AddressSetup.parse(typed)).isInstanceOf(StartupException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "*.Example.com, a.example.com, true",
        "*.example.com, a.b.example.com, false",
        "*.example.com, example.com, false",
        "*.0.0.1, 10.0.0.1, false"
    })
    void wildcardMatchesOneLabelOfAName(String name, String host, boolean matches) {
        assertThat(ServerCertificates.matches(name, host)).isEqualTo(matches);
    }

    @Test
    void answerReachesTheServerUnchangedOrIsRejected() {
        Random random = Seeds.random();
        List<String> parts =
                List.of(
                        "a", "ü", "\"", "'", "\\", ": ", " #", "$", "{", "}", "%s", "\n", "010",
                        "*", "&");
        for (int round = 0; round < 200; round++) {
            String branch =
                    random.ints(4, 0, parts.size())
                            .mapToObj(parts::get)
                            .collect(Collectors.joining());
            if (branch.contains("${") || branch.contains("\n")) {
                assertThatThrownBy(() -> settings(branch)).isInstanceOf(StartupException.class);
            } else {
                assertThat(settings(branch).gitops().repository().branch()).isEqualTo(branch);
            }
        }
    }

    @Test
    void unitWaitsForTheDrainOfFiveThousandAgents() throws IOException {
        Config config = settings("main");
        long seconds = config.server().shutdownTimeout().toSeconds();
        String unit = Files.readString(Path.of("deploy/systemd/myriarchd.service"));

        assertThat(new ShutdownBudget(config.server().shutdownTimeout()).warning(5000, 21))
                .isEmpty();
        assertThat(Path.of("docs/operate/kubernetes.md"))
                .content()
                .contains("shutdownSeconds: " + seconds);
        assertThat(Path.of("docs/operate/sizing.md"))
                .content()
                .containsPattern("\\| 5,000 .*`" + seconds + "s`");
        assertThat(Long.parseLong(unit.replaceFirst("(?s).*\nTimeoutStopSec=(\\d+)\n.*", "$1")))
                .isGreaterThan(seconds + ShutdownBudget.FOR_CLEANUP.toSeconds());
    }

    @Test
    void endOfInputCancelsInsteadOfAskingAgain() {
        SetupDialog dialog =
                new SetupDialog(
                        Optional.of((_, _) -> Optional.empty()),
                        new PrintWriter(new StringWriter()));

        assertThatThrownBy(() -> dialog.step("URL", () -> dialog.text("URL", null, "a")))
                .hasMessage("URL: canceled");
    }

    @Test
    void enterKeepsATypedSecretAndNoneRemovesIt() {
        SetupDialog dialog = answering("hunter2", "", "none", "");

        assertThat(
                        Stream.generate(() -> dialog.secret("Token", "--file", null))
                                .limit(4)
                                .map(secret -> secret.map(Secret::reveal).orElse("")))
                .containsExactly("hunter2", "hunter2", "", "");
        assertThat(screen.toString()).contains("[as before").doesNotContain("hunter2");
    }

    @Test
    void questionDoesNotShowASecretThatWasPassedInsteadOfItsFile() {
        SetupDialog dialog = answering("typed");

        assertThat(dialog.step("Git", () -> dialog.secret("Token", "--file", Path.of("hunter2"))))
                .isPresent();
        assertThat(screen.toString()).doesNotContain("hunter2");
    }

    @Test
    void answerOtherThanYesOrNoDoesNotBecomeTheDefault() {
        SetupDialog dialog = answering("maybe", "");

        boolean answer = dialog.step("CA", () -> dialog.confirm("Create?", false, false, ""));

        assertThat(answer).isTrue();
    }

    @Test
    void rejectedUrlWithAPasswordDoesNotBecomeTheDefault() {
        SetupDialog dialog = answering("https://ada:hunter2@git/fleet", "ssh://git@git/fleet", "");

        assertThat(Stream.generate(() -> dialog.text("Git", null, "")).limit(3).toList())
                .last()
                .isEqualTo("ssh://git@git/fleet");
        assertThat(screen.toString()).doesNotContain("hunter2");
    }

    @Test
    void errorOnATerminalNamesTheQuestionInsteadOfItsOption() {
        SetupDialog dialog = answering("", "a.key");

        dialog.step("certificate", () -> dialog.required("Key file", null, "", "pass --key-file"));

        assertThat(screen.toString()).contains("ERROR: certificate: answer \"Key file\"");
    }

    @Test
    void answerMayStartWithATilde() {
        assertThat(answering().path("~/ca.crt"))
                .isEqualTo(Path.of(System.getProperty("user.home"), "ca.crt"));
    }

    @Test
    void manualHasTheHookThatInitPrintsForCertbot() {
        Path live = Path.of("/etc/letsencrypt/live/myriarch.example.com");

        String printed =
                RenewalInstructions.of(
                        SettingsDirectory.at(SettingsDirectory.OF_UNIT),
                        live.resolve("fullchain.pem"),
                        live.resolve("privkey.pem"));

        assertThat(Path.of("docs/operate/network.md"))
                .content()
                .contains(printed.substring(printed.indexOf("install -D")));
    }

    private SetupDialog answering(String... answers) {
        Iterator<String> remaining = List.of(answers).iterator();
        return new SetupDialog(
                Optional.of((question, _) -> {
                    screen.write(question);
                    return Optional.of(remaining.next());
                }),
                new PrintWriter(screen));
    }

    private static Config settings(String branch) {
        String yaml =
                new InitialSettings(
                                SettingsDirectory.at(SettingsDirectory.OF_UNIT),
                                Set.of(SetupFile.CA))
                        .all(
                                new AddressSetup.Addresses(
                                        URI.create("https://fleet"),
                                        new ListenAddress("", 443),
                                        new ListenAddress("127.0.0.1", 9090)),
                                new RepositorySetup.Remote(
                                        "https://git/fleet",
                                        branch,
                                        "",
                                        "",
                                        List.of(),
                                        "",
                                        Map.of()),
                                new ReleaseSetup.Source("", List.of(), Map.of()),
                                "/installers");
        return new ConfigLoader(Mode.PRODUCTION, Map.of()).load(yaml);
    }
}
