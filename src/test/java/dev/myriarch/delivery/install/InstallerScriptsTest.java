package dev.myriarch.delivery.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * What both installers and their page say alike, and the order of the steps on Windows, where no
 * test of ours runs. {@code scripts/checks/installers} looks at the syntax.
 */
class InstallerScriptsTest {
    private final String linux = read("deploy/scripts/linux/common.sh");
    private final String linuxOptions = read("deploy/scripts/linux/options.sh");
    private final String windows = read("deploy/scripts/install-windows.ps1");
    private final String page = read("docs/operate/install-a-host.md");

    private static String read(String file) {
        try {
            return Files.readString(Path.of(file));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static Map<String, String> pairs(String text, String pattern) {
        Matcher matcher = Pattern.compile(pattern, Pattern.MULTILINE).matcher(text);
        Map<String, String> pairs = new TreeMap<>();
        while (matcher.find()) {
            pairs.put(matcher.group(1), matcher.group(2));
        }
        return pairs;
    }

    @Test
    void theErrorsOfThePageAreThoseOfTheInstallers() {
        Map<String, String> described = pairs(page, "^\\| `([a-z_]+)` \\| ([0-9]+) \\|");
        Map<String, String> onLinux = pairs(linux, "^    ([a-z_]+)\\) echo ([0-9]+) ;;");
        Map<String, String> onWindows = pairs(windows, "^    ([a-z_]+) = ([0-9]+)$");

        assertThat(described).containsAllEntriesOf(onLinux).containsAllEntriesOf(onWindows);
        assertThat(described.keySet())
                .as("execution_policy_blocked is an error of the command that starts the installer")
                .isSubsetOf(
                        union(List.of(onLinux, onWindows, Map.of("execution_policy_blocked", ""))));
    }

    private static Set<String> union(List<Map<String, String>> maps) {
        TreeSet<String> names = new TreeSet<>();
        maps.forEach(map -> names.addAll(map.keySet()));
        return names;
    }

    @Test
    void everyErrorOfAScriptHasAStatus() {
        Map<String, String> onWindows = pairs(windows, "^    ([a-z_]+) = ([0-9]+)$");
        assertThat(pairs(windows, "Stop-Install '([a-z_]+)'( )").keySet())
                .isSubsetOf(onWindows.keySet());
        Map<String, String> onLinux = pairs(linux, "^    ([a-z_]+)\\) echo ([0-9]+) ;;");
        for (String part : linuxParts()) {
            String text = read("deploy/scripts/linux/" + part + ".sh");
            assertThat(pairs(text, "fail ([a-z]+_[a-z_]+|usage)( )").keySet())
                    .as(part)
                    .isSubsetOf(onLinux.keySet());
        }
    }

    /** {@code --site-type} is {@code -SiteType}. */
    @Test
    void bothHaveTheSameOptions() {
        String parameters = windows.substring(0, windows.indexOf("\n)\n"));
        TreeSet<String> onWindows =
                new TreeSet<>(
                        pairs(parameters, "^    \\[(?:string|switch)]\\$(\\w+)( |,|$)").keySet());
        TreeSet<String> onLinux =
                pairs(linuxOptions, "(--[a-z-]+)( |\\))").keySet().stream()
                        .filter(option -> !option.equals("--"))
                        .map(InstallerScriptsTest::words)
                        .collect(Collectors.toCollection(TreeSet::new));

        // Only Linux hosts take rollouts of the supervisor and the updater.
        List<String> onlyOnLinux =
                List.of(
                        "MinimumSupervisorVersion",
                        "MinimumUpdaterVersion",
                        "ReplacePrograms",
                        "UpdaterKey",
                        "UpdaterRepository");
        assertThat(onWindows).doesNotContainAnyElementsOf(onlyOnLinux);
        onWindows.addAll(onlyOnLinux);
        assertThat(onWindows).isEqualTo(onLinux);
    }

    private static String words(String option) {
        return Pattern.compile("-+([a-z])")
                .matcher(option)
                .replaceAll(letter -> letter.group(1).toUpperCase(java.util.Locale.ROOT));
    }

    @Test
    void theWindowsInstallerKeepsItsOrder() {
        assertThat(windows.getBytes(StandardCharsets.UTF_8))
                .as("Windows PowerShell reads anything but ASCII by the code page of the host")
                .hasSize(windows.length());
        String code = windows.substring(windows.indexOf("\n)\n"));
        assertInOrder(code, "LanguageMode -ne 'FullLanguage'", "Set-StrictMode", "function ");
        assertInOrder(
                code, "\n    Assert-Options\n", "\n    Assert-Host\n", "Install-Everything }\n");
        assertInOrder(
                function("Assert-Host"),
                "privilege_required",
                "was not created by this installer",
                "if ($Uninstall) { return }",
                "conflicting_install",
                "Assert-Private $UpdaterSource");
        assertInOrder(
                function("Install-Everything"),
                "New-PrivateFolder $Work",
                "Get-Plan $token",
                "Copy-Updater",
                "Assert-Private $DataHome",
                "New-PrivateFolder $folder",
                "Install-Collector $chosen",
                "Install-Supervisor $chosen",
                "Enable-Services");
        assertInOrder(function("Install-Collector"), "-ceq 'rollout') { return }", "Get-Package");
        assertInOrder(
                function("New-PrivateFolder"),
                "New-Item -ItemType Directory -Path",
                "/inheritance:r",
                "ReparsePoint",
                "Get-ChildItem");
        assertInOrder(
                function("Get-Package"), "checksum_mismatch", "Assert-Signature", "return $file\n");
        assertInOrder(
                function("Assert-Signature"),
                "$LASTEXITCODE -eq 0 -and",
                "'verified: *'",
                "'refused: *'",
                "signature_invalid",
                "sigstore_verifier_failed");
        assertInOrder(function("Register-Supervisor"), "Close-RegistryKey $key", "-Value ($others");
        assertThat(function("Send-Request")).contains("AllowAutoRedirect = $false");
    }

    @Test
    void nothingFromOutsideIsRun() {
        assertThat(windows)
                .doesNotContainIgnoringCase(
                        "Invoke-Expression", "iex ", "Add-Type", "[scriptblock]::Create", "Bypass");
        for (String part : linuxParts()) {
            assertThat(read("deploy/scripts/linux/" + part + ".sh"))
                    .as(part)
                    .doesNotContainPattern("(?m)^\\s*(eval|source) ");
        }
    }

    private static List<String> linuxParts() {
        try (Stream<Path> files = Files.list(Path.of("deploy/scripts/linux"))) {
            return files.map(file -> file.getFileName().toString().replace(".sh", "")).toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private String function(String name) {
        int start = windows.indexOf("\nfunction " + name);
        assertThat(start).as(name).isPositive();
        return windows.substring(start, windows.indexOf("\n}\n", start) + 3);
    }

    private static void assertInOrder(String text, String... parts) {
        int at = 0;
        for (String part : parts) {
            int found = text.indexOf(part, at);
            assertThat(found).as("%s, after what stands before it", part).isNotNegative();
            at = found + 1;
        }
    }
}
