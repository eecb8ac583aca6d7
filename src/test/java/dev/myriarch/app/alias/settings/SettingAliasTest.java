package dev.myriarch.app.alias.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.serverconfig.OidcConfig;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.settings.Problem;
import dev.myriarch.lib.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingAliasTest {
    /** The file that release 84f79b24 shipped, with every setting. */
    private static final Path RELEASED = Path.of("src/test/resources/alias/defaults-84f79b24.yaml");

    /** What production requires, in the names of that release. */
    private static final Map<String, String> PRODUCTION =
            Map.of(
                    "MYRIARCH_SERVER_PUBLIC_URL", "https://myriarch.example",
                    "MYRIARCH_SERVER_TLS_TERMINATED_UPSTREAM", "true",
                    "MYRIARCH_DATABASE_DSN", "postgres://db.example/myriarch",
                    "MYRIARCH_GITOPS_SOURCE", "dir:/srv/fleet",
                    "MYRIARCH_AUTH_BOOTSTRAP_ADMIN_ENABLED", "true",
                    "MYRIARCH_AUTH_BOOTSTRAP_ADMIN_PASSWORD_HASH_FILE", "/etc/myriarch/hash",
                    "MYRIARCH_SECRET_HOOK", "not a setting");

    @TempDir private Path directory;

    @Test
    void acceptsTheFullFileOfTheFirstReleaseWithOneWarningForEachDeprecatedName() {
        ConfigLoader loader = new ConfigLoader(Mode.PRODUCTION, PRODUCTION);

        assertThat(loader.load(RELEASED).gitops().repository().url()).isEqualTo("dir:/srv/fleet");
        List<Problem> warnings = loader.deprecations(Optional.of(RELEASED));
        assertThat(warnings)
                .hasSize(24)
                .extracting(Problem::path)
                .contains("MYRIARCH_GITOPS_SOURCE");
        for (SettingAlias alias : SettingAlias.ALL) {
            // Its empty map is valid in both forms.
            if (alias.form() != SettingAlias.Form.ROLE_BY_GROUP) {
                assertThat(warnings)
                        .filteredOn(warning -> warning.path().equals(alias.name()))
                        .singleElement()
                        .satisfies(warning ->
                                assertThat(warning.message()).contains(alias.replacement()));
            }
        }
    }

    @Test
    void currentNamesGetNoWarning() throws IOException {
        assertThat(warnings(ConfigLoader.defaultFile())).isEmpty();
    }

    @Test
    void everyRenamedSettingHasTheEffectOfItsReplacementInTheFileAndAsVariable() {
        Map<String, Setting> settings = new HashMap<>();
        ConfigLoader.settings().forEach(setting -> settings.put(setting.path(), setting));
        for (SettingAlias alias : SettingAlias.ALL) {
            if (alias.form() == SettingAlias.Form.RENAMED) {
                assertThat(settings)
                        .containsKey(alias.replacement())
                        .doesNotContainKey(alias.name());
                String value = otherValue(alias);
                Config expected = load(yaml(alias.replacement(), value));
                String variable =
                        "MYRIARCH_"
                                + alias.name()
                                        .replaceAll("([A-Z])", "_$1")
                                        .replace('.', '_')
                                        .toUpperCase(Locale.ROOT);

                assertThat(expected).as(alias.name()).isNotEqualTo(load(""));
                assertThat(load(yaml(alias.name(), value))).as(alias.name()).isEqualTo(expected);
                assertThat(load("", Map.of(variable, value))).as(variable).isEqualTo(expected);
            }
        }
    }

    private static String otherValue(SettingAlias alias) {
        return switch (alias.name()) {
            case "artifacts.verify.required", "auth.dev.enabled" -> "false";
            case "opamp.acknowledgeCompression", "opamp.compression", "opamp.rebind" -> "true";
            case "auth.sessionIdleTimeout", "auth.sessionLifetime" -> "3h";
            case "opamp.maxMessageBytes" -> "2097152";
            case "auth.defaultRole" -> "viewer";
            case "releases.repository" -> "owner/name";
            default -> "https://other.example/x";
        };
    }

    @Test
    void bothNamesMustAgree() {
        assertThat(
                        load("opamp: {rebind: true, autoRebindOnTokenRotation: true}")
                                .opamp()
                                .autoRebind())
                .isTrue();
        assertThatThrownBy(() -> load("opamp: {rebind: true, autoRebindOnTokenRotation: false}"))
                .hasMessageContaining(
                        "opamp.rebind: is deprecated, and its replacement opamp.autoRebindOnTokenRotation has a different value");
        assertThatThrownBy(() ->
                        load(
                                "",
                                Map.of(
                                        "MYRIARCH_GITOPS_SOURCE",
                                        "dir:/a",
                                        "MYRIARCH_GITOPS_REPOURL",
                                        "dir:/b")))
                .hasMessageContaining(
                        "MYRIARCH_GITOPS_SOURCE: is deprecated, and its replacement MYRIARCH_GITOPS_REPOURL has a different value");
    }

    @Test
    void aVariableOverridesTheFileUnderEitherName() {
        assertThat(load("gitops: {source: 'dir:/a'}", Map.of("MYRIARCH_GITOPS_REPO_URL", "dir:/b")))
                .isEqualTo(
                        load(
                                "gitops: {repoUrl: 'dir:/a'}",
                                Map.of("MYRIARCH_GITOPS_SOURCE", "dir:/b")))
                .isEqualTo(load("gitops: {repoUrl: 'dir:/b'}"));
    }

    @ParameterizedTest
    @CsvSource({
        "auth.dev.enabled, true, auth.devLogin.enabled: must be false",
        "opamp.compression, true, it is set as opamp.compression",
        "artifacts.verify.required, false, acknowledge it with artifacts.allowUnverified",
        "opamp.maxMessageBytes, many, it is set as opamp.maxMessageBytes",
        "executors.allowedUrls, text, executors.allowedUrls: must be a list",
        "executors.secretHosts, text, executors.secretHosts: must be a map",
        "auth.oidc.roleMapping.sre, owner, auth.oidc.roleMapping.sre",
        "auth.dev.user, x, auth.dev",
    })
    void productionRefusalsAndErrorsApplyToDeprecatedNames(
            String name, String value, String error) {
        assertThatThrownBy(
                        () -> new ConfigLoader(Mode.PRODUCTION, PRODUCTION).load(yaml(name, value)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(error);
    }

    @Test
    void convertsTheMapFromGroupToRole() throws IOException {
        String yaml =
                "auth: {oidc: {roleMapping: {sre: admin, admin: viewer, a.b: viewer, '${x}': operator}}}";

        assertThat(load(yaml).auth().oidc().roles().groups())
                .isEqualTo(
                        new OidcConfig.Members(
                                List.of("sre"), List.of("${x}"), List.of("admin", "a.b")));
        assertThat(warnings(yaml)).singleElement().asString().contains("roleMapping.admin");
        assertThatThrownBy(() -> load("auth: {oidc: {roleMapping: {sre: admin, admin: [root]}}}"))
                .hasMessageContaining("auth.oidc.roleMapping.admin has a different value");
        assertThatThrownBy(() -> load("auth: {oidc: {roleMapping: {sre: Admin, dev: viewer}}}"))
                .hasMessageContaining(
                        "auth.oidc.roleMapping.sre: must be one of admin, operator, viewer");
    }

    @Test
    void theDevelopmentUserIsAnAdministrator() {
        assertThat(
                        load(
                                        "auth: {dev: {username: kim}}",
                                        Map.of("MYRIARCH_AUTH_DEV_PASSWORD", "${p}"))
                                .auth()
                                .devLogin()
                                .users())
                .singleElement()
                .satisfies(user ->
                        assertThat(List.of(user.username(), user.password().reveal(), user.role()))
                                .containsExactly("kim", "${p}", "admin"));
        assertThat(load("auth: {dev: {}}")).isEqualTo(load(""));
    }

    @Test
    void aUrlPrefixNeverAllowsMoreThanItNames() throws IOException {
        String yaml =
                "executors: {allowedUrls: ['https://a.example/', 'http://b.example:81', 'https://c.example/hooks/']}";

        assertThat(load(yaml).executors().allowedWebhookHosts())
                .containsExactly("a.example:443", "http://b.example:81");
        assertThat(warnings(yaml)).singleElement().asString().contains("entry 3 allows no calls");
        assertThat(
                        load(
                                        "",
                                        Map.of(
                                                "MYRIARCH_EXECUTORS_ALLOWED_URLS",
                                                "https://a.example, http://d.example/"))
                                .executors()
                                .allowedWebhookHosts())
                .containsExactly("a.example:443", "http://d.example:80");
    }

    @Test
    void splitsSecretHostsIntoVariablesAndFiles() {
        assertThat(
                        load(
                                "executors: {secretHosts: {MYRIARCH_SECRET_A: [a.example], awx.token: [b.example]}}"))
                .isEqualTo(
                        load(
                                "executors: {secretEnvHosts: {MYRIARCH_SECRET_A: [a.example]}, secretFileHosts: {awx.token: [b.example]}}"));
    }

    private List<Problem> warnings(String yaml) throws IOException {
        Path file = Files.writeString(directory.resolve("myriarchd.yaml"), yaml);
        return new ConfigLoader(Mode.PRODUCTION, Map.of()).deprecations(Optional.of(file));
    }

    private static String yaml(String path, String value) {
        return path.replace(".", ": {") + ": " + value + "}".repeat(path.split("\\.").length - 1);
    }

    private static Config load(String yaml) {
        return load(yaml, Map.of());
    }

    private static Config load(String yaml, Map<String, String> variables) {
        return new ConfigLoader(Mode.DEVELOPMENT, variables).load(yaml);
    }
}
