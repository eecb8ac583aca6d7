package dev.myriarch.delivery.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.distribution.artifact.Distribution;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.testing.GoldenFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class InstallCommandsTest {
    private static final Map<String, Distribution> OWN =
            Map.of(
                    "keyed",
                            own(
                                    "acme",
                                    Distribution.Verification.PUBLIC_KEY,
                                    new Distribution.Signer("key", "", "PEM")),
                    "keyless",
                            own(
                                    "collector",
                                    Distribution.Verification.SIGSTORE,
                                    new Distribution.Signer("^ci$", "https://issuer", "")));

    private static final Platform LINUX = new Platform("linux", "amd64");
    private static final Platform WINDOWS = new Platform("windows", "amd64");
    private static final Map<String, String> SITE =
            Map.of("site.type", "store", "site.id", "0042", "site.name", "Main St. #5 (north)");
    private static final String URL = "https://fleet.example.com";

    /** Bundles that are there, or not. */
    private record Stock(Shelf shelf) implements Bundles {
        static Stock ready() {
            return of(new Bundle.State.Ready("ab".repeat(32), 45_000_000));
        }

        static Stock of(Bundle.State state) {
            SemanticVersion version = new SemanticVersion(0, 1, 0, "", "");
            return new Stock(
                    new Shelf(
                            Origin.RELEASE,
                            Optional.of(version),
                            "",
                            List.of(
                                    new Bundle(new BundleName(version, LINUX), state),
                                    new Bundle(new BundleName(version, WINDOWS), state))));
        }

        @Override
        public void prepare() {}
    }

    private static InstallCommands commands(String url, boolean isDevelopment, Bundles bundles) {
        return new InstallCommands(
                new InstallCommands.Server(
                        url,
                        Set.of(LINUX, WINDOWS),
                        isDevelopment,
                        false,
                        Optional.of("PEM"),
                        Optional::empty),
                bundles,
                fleet -> Optional.ofNullable(OWN.get(fleet)));
    }

    private static CommandRequest.Raw raw(String variant, Map<String, String> attributes) {
        return new CommandRequest.Raw(
                variant,
                List.of(),
                attributes,
                Optional.of("edge"),
                Optional.of("v0.162.0"),
                Map.of("linux", "/etc/my token", "windows", "C:\\ProgramData\\my token.txt"),
                variant.equals("token_prompt"),
                new HostOptions(
                        List.of(),
                        Optional.of("/etc/ssl/ca.pem"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        false));
    }

    private static CommandRequest.Raw linux(List<String> allow, String key, String proxy) {
        return new CommandRequest.Raw(
                "token_inline",
                List.of("linux/amd64"),
                SITE,
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                false,
                new HostOptions(
                        allow,
                        Optional.empty(),
                        Optional.of("/root/host.crt"),
                        Optional.of(key).filter(text -> !text.isEmpty()),
                        Optional.of(proxy),
                        true));
    }

    @Test
    void linuxCommandHasTheAllowedPackagesTheClientCertificateAndTheProxy() {
        InstallCommands commands =
                new InstallCommands(
                        new InstallCommands.Server(
                                URL,
                                Set.of(LINUX, WINDOWS),
                                false,
                                true,
                                Optional.empty(),
                                Optional::empty),
                        Stock.ready(),
                        _ -> Optional.empty());

        assertThat(
                        commands.render(
                                        linux(
                                                List.of("updater", "connection"),
                                                "/root/host.key",
                                                "http://proxy:3128"))
                                .commands()
                                .getFirst()
                                .text())
                .contains(
                        "'--allow' 'connection,updater' '--client-cert' '/root/host.crt'"
                                + " '--client-key' '/root/host.key' '--proxy' 'http://proxy:3128'",
                        "--proxy \"${20}\" --cert \"${16}\" --key \"${18}\"")
                .hasLineCount(1);
        assertThatThrownBy(() -> commands.render(linux(List.of("all"), "", "http://a:b@proxy:1")))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused ->
                                assertThat(refused.findings())
                                        .extracting(InstallProblem::path)
                                        .containsExactly("allow", "clientKeyFile", "proxyUrl"));
    }

    @ParameterizedTest
    @CsvSource({"updater, true", "supervisor, false"})
    void hostThatAllowsUpdatersGetsTheKeyThatSignsThem(String allow, boolean hasKey) {
        CommandRequest.Raw request = linux(List.of(allow), "/root/host.key", "http://proxy:3128");

        String text =
                commands(URL, false, Stock.ready()).render(request).commands().getFirst().text();

        assertThat(text.contains("'--updater-key' 'base64:UEVN'")).as(text).isEqualTo(hasKey);
    }

    private static void assertRefused(
            InstallCommands commands, CommandRequest.Raw raw, String code, String path) {
        assertThatThrownBy(() -> commands.render(raw))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused -> {
                            InstallProblem finding = refused.findings().getFirst();
                            assertThat(finding.code()).as(finding.message()).isEqualTo(code);
                            assertThat(finding.path()).isEqualTo(path);
                        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"token_inline", "token_file", "token_prompt", "lab"})
    void theCommandsAreConstantsWithValuesBehindThem(String variant) {
        InstallCommands commands =
                commands(
                        variant.equals("lab") ? "http://127.0.0.1:8080" : URL, true, Stock.ready());
        InstallCommands.Rendered rendered = commands.render(raw(variant, SITE));
        for (InstallCommands.Command command : rendered.commands()) {
            GoldenFiles.check(
                    "install/%s-%s.txt".formatted(variant, command.bundle().platform().os()),
                    command.text());
        }
        assertThat(rendered.placeholder().isPresent())
                .isEqualTo(variant.matches("token_inline|lab"));
        assertThat(rendered.commands()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " store",
                "store ",
                "-rf",
                "--insecure",
                "';id;'",
                "a\"b",
                "a`id`",
                "$(id)",
                "${IFS}",
                "a;b",
                "a&b",
                "a|b",
                "a>b",
                "a\nb",
                "a\rb",
                "a\tb",
                "a\u0000b",
                "a\u2019b",
                "a\u201cb",
                "a\u00abb",
                "a\u02bab",
                "a\u00a0b",
                "@@MYRIARCH_ENROLLMENT_TOKEN@@",
                "x@@y",
                "myre_abcdefghijklmnopqrstuvwxyzabcdef",
                "a myra_b",
                "MYRIARCH_TOKEN_END\nid"
            })
    void noHostileValueGetsIntoACommand(String value) {
        InstallCommands commands = commands(URL, false, Stock.ready());
        for (String key : CommandValues.ATTRIBUTES.keySet()) {
            Map<String, String> attributes = new HashMap<>(SITE);
            attributes.put(key, value);
            assertRefused(
                    commands,
                    raw("token_inline", attributes),
                    "invalid_value",
                    "attributes." + key);
        }
        for (String path : List.of(value, "/etc/" + value, "C:\\" + value)) {
            boolean isFile = value.matches("[a-z&|>-]+") || value.equals(" store");
            assertThat(CommandValues.isPath(path, false))
                    .as(path)
                    .isEqualTo(isFile && path.startsWith("/"));
        }
        CommandRequest.Raw fleet =
                new CommandRequest.Raw(
                        "token_inline",
                        List.of(value),
                        SITE,
                        Optional.of(value),
                        Optional.of(value),
                        Map.of(),
                        false,
                        raw("token_inline", SITE).linux());
        assertThatThrownBy(() -> commands.render(fleet))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused -> {
                            assertThat(refused.findings())
                                    .extracting(InstallProblem::path)
                                    .contains("platforms[0]", "collectorVersion");
                            if (value.length() > 4) {
                                assertThat(refused.findings().toString()).doesNotContain(value);
                            }
                        });
    }

    @Test
    void whatCannotBeQuotedIsRefusedASecondTime() {
        for (String value : List.of("a\nb", "\u2019")) {
            assertThatThrownBy(() -> CommandValues.quoteForPowerShell(value))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> CommandValues.quote(value))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aPathIsAbsoluteInTheFormOfItsHost() {
        assertThat(CommandValues.isPath("C:\\Program Files (x86)\\token.txt", true)).isTrue();
        for (String path :
                List.of(
                        "token",
                        "C:token",
                        "C:\\",
                        "C:\\a\\",
                        "C:\\..\\a",
                        "/etc/token",
                        "C:\\a ")) {
            assertThat(CommandValues.isPath(path, true)).as(path).isFalse();
        }
        for (String path : List.of("token", "/", "/a/", "/a//b", "/a/../b", "/./a", "C:\\a")) {
            assertThat(CommandValues.isPath(path, false)).as(path).isFalse();
        }
    }

    @Test
    void theServerSaysWhyItHasNoCommand() {
        CommandRequest.Raw inline = raw("token_inline", SITE);
        assertRefused(
                commands("http://fleet.example.com", true, Stock.ready()),
                inline,
                "server_settings",
                "");
        assertRefused(commands(URL + "/x", false, Stock.ready()), inline, "server_settings", "");
        assertRefused(
                new InstallCommands(
                        new InstallCommands.Server(
                                URL, Set.of(LINUX), false, true, Optional.empty(), Optional::empty),
                        Stock.ready(),
                        _ -> Optional.empty()),
                inline,
                "server_settings",
                "");
        assertRefused(
                commands(URL, false, Stock.ready()),
                raw("lab", SITE),
                "variant_not_available",
                "variant");
        assertRefused(
                commands(URL, false, Stock.ready()),
                raw("token_inline", Map.of("site.type", "store")),
                "invalid_value",
                "attributes.site.id");
        assertRefused(
                commands(URL, false, Stock.of(new Bundle.State.Preparing())),
                inline,
                "bundle_preparing",
                "");
        assertRefused(
                commands(
                        URL,
                        false,
                        new Stock(
                                new Bundles.Shelf(
                                        Bundles.Origin.NONE,
                                        Optional.empty(),
                                        Bundles.LOCAL_BUILD,
                                        List.of()))),
                inline,
                "local_build",
                "");
    }

    private static Distribution own(
            String binary, Distribution.Verification verification, Distribution.Signer signer) {
        return new Distribution(
                "acme", binary, "https://example.com", verification, signer, Optional.empty());
    }

    private static String textFor(String fleet) {
        CommandRequest.Raw plain = raw("token_inline", SITE);
        CommandRequest.Raw request =
                new CommandRequest.Raw(
                        plain.variant(),
                        plain.platforms(),
                        plain.attributes(),
                        Optional.of(fleet),
                        plain.version(),
                        plain.tokenFiles(),
                        false,
                        plain.linux());
        return commands(URL, false, Stock.ready()).render(request).commands().stream()
                .map(InstallCommands.Command::text)
                .collect(Collectors.joining());
    }

    @Test
    void commandForFleetWithOwnDistributionNamesItsSigner() {
        assertThat(textFor("keyed"))
                .contains(
                        "'--distribution' 'acme' '--distribution-key' 'base64:UEVN'",
                        "'-Distribution', 'acme', '-DistributionKey', 'base64:UEVN'");
        assertThat(textFor("keyless"))
                .contains(
                        "'--distribution-binary' 'collector' '--distribution-identity' '^ci$' '--distribution-issuer' 'https://issuer'");
    }
}
