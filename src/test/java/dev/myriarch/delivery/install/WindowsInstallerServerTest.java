package dev.myriarch.delivery.install;

import static dev.myriarch.delivery.install.InstallServer.VERSION;
import static dev.myriarch.delivery.install.InstallServer.bytes;
import static dev.myriarch.delivery.install.InstallServer.forWindows;
import static dev.myriarch.delivery.install.InstallServer.problem;
import static dev.myriarch.delivery.install.InstallServer.redirect;
import static dev.myriarch.delivery.install.InstallServer.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.install.LinuxInstaller.Result;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.testing.DistributionSite;
import dev.myriarch.testing.SupervisorFile;
import dev.myriarch.testing.TestCertificate;
import dev.myriarch.testing.TunnelProxy;
import dev.myriarch.updater.disk.RealDisk;
import dev.myriarch.updater.install.BuildIds;
import dev.myriarch.updater.install.VersionName;
import dev.myriarch.updater.install.Versions;
import dev.myriarch.updater.settings.UpdateRules;
import dev.myriarch.updater.settings.UpdaterSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** deploy/scripts/install-windows.ps1 and the command that starts it, in a real PowerShell. */
class WindowsInstallerServerTest {
    @AutoClose private InstallServer server;
    private WindowsInstaller installer;

    @BeforeAll
    static void needPowerShell() {
        WindowsInstaller.skipWithoutPowerShell(WindowsInstallerServerTest.class);
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        server = new InstallServer();
        installer = new WindowsInstaller(folder, server);
    }

    @Test
    void installsWhatTheUpdaterUnderstandsAndTakesItOffAgain() throws IOException {
        assertThat(succeeded(installer.install("-DryRun")))
                .contains("would install collector " + VERSION);
        assertThat(installer.root).doesNotExist();

        succeeded(installer.install());
        Path settings = installer.root.resolve("ProgramData/Myriarch/settings");
        assertThat(settings.resolve("supervisor.yaml"))
                .content()
                .contains("'wss://localhost:", "site.id: '0042'", "automatic_config_rollback")
                .doesNotContain("@@", "reports_remote_config", "site.name");
        UpdateRules.Place place =
                UpdaterSettings.READER
                        .load(settings.resolve("updater.yaml"), Map.of())
                        .settings()
                        .update()
                        .place();
        Versions versions =
                new Versions(
                        new RealDisk(),
                        place.installDir(),
                        "otelcol-contrib.exe",
                        place.activation());
        VersionName active = versions.active().orElseThrow();
        assertThat(active).hasToString(VERSION);
        assertThat(versions.marker(active)).isPresent();
        assertThat(versions.isWhole(active)).isTrue();

        assertThat(succeeded(installer.install())).contains("nothing to change");

        succeeded(installer.uninstall());
        assertThat(installer.root.resolve("Program Files")).isEmptyDirectory();
        assertThat(settings).isNotEmptyDirectory();
        succeeded(installer.uninstall("-Purge"));
        assertThat(installer.root.resolve("ProgramData")).isEmptyDirectory();
    }

    @Test
    void rendersTheSupervisorFileLikeTheLinuxInstaller(@TempDir Path own) throws IOException {
        Path data = installer.root.resolve("ProgramData/Myriarch");
        Path settings = data.resolve("settings");
        Path collector = installer.root.resolve("Program Files/Myriarch/collector");
        Map<String, String> values = new HashMap<>();
        values.put("ENDPOINT", server.url().replace("https:", "wss:") + "/v1/opamp");
        values.put("COLLECTOR", collector + "/bin/otelcol-contrib.exe");
        values.put("HEALTH_CONFIG", settings + "/health.yaml");
        values.put("FALLBACK_BASE", settings + "/fallback-base.yaml");
        values.put("SUPERVISOR_STATE", data + "/data/supervisor");
        values.put("SITE_TYPE", "store");
        values.put("SITE_ID", "0042");
        Files.copy(
                Path.of("src/test/resources/install/placeholder-fallback.yaml"),
                Files.createDirectories(settings).resolve("fallback.yaml"));

        succeeded(installer.install());
        assertThat(settings.resolve("supervisor.yaml"))
                .hasContent(SupervisorFile.render(VERSION, values));

        Path fallback = Files.writeString(own.resolve("ours.yaml"), "# ours\n");
        succeeded(installer.install("-FallbackConfig", fallback.toString()));
        values.put("FALLBACK_CONFIG", settings + "/fallback.yaml");
        assertThat(settings.resolve("supervisor.yaml"))
                .hasContent(SupervisorFile.render(VERSION, values));
        assertThat(settings.resolve("fallback-base.yaml")).exists();
        assertThat(succeeded(installer.install())).contains("nothing to change");
    }

    @Test
    void secondRunKeepsOptionsAndCredentialAndStopsAtAnEdit(@TempDir Path own) throws IOException {
        TestCertificate client = server.authority().issue("host");
        Path data = installer.root.resolve("ProgramData/Myriarch");
        Path settings = data.resolve("settings");
        try (TunnelProxy proxy = new TunnelProxy(URI.create(server.url()).getPort())) {
            String options =
                    "-Credential own -SiteName Main -UpdaterAllowDowngrade -Proxy %s -ClientCert %s -ClientKey %s"
                            .formatted(
                                    proxy.uri(),
                                    client.writeCertificate(own, "host"),
                                    client.writeKey(own, "host"));
            succeeded(installer.install(options.split(" ")));
            assertThat(proxy.asked()).isNotEmpty();
            String credential = Files.readString(settings.resolve("enrollment-token")).strip();
            assertThat(server.credentials).containsEntry(credential, "own");
            assertThat(settings.resolve("updater.yaml"))
                    .content()
                    .contains("client.crt", "allowDowngrade: true", proxy.uri().toString());
            assertThat(settings.resolve("supervisor.yaml"))
                    .content()
                    .contains("client.key'}", "HTTPS_PROXY: '${env:MYRIARCH_HOST_HTTPS_PROXY:-}'");

            Files.writeString(
                    data.resolve("data/supervisor/persistent_state.yaml"),
                    "instance_id: 01942b7e-be22-7deb-8fe4-ad1dc54e0909\n");
            assertThat(succeeded(installer.install())).contains("nothing to change");
            // An earlier release, as after a rollback of the server.
            server.credentials.clear();
            assertThat(succeeded(installer.install()))
                    .contains("keeps its credential", "nothing to change");

            Files.writeString(
                    settings.resolve("supervisor.yaml"),
                    "telemetry:\n  logs: {level: debug}\n",
                    StandardOpenOption.APPEND);
            assertThat(installer.install().text())
                    .contains("ERROR [option_conflict]", "overwrite: telemetry.logs.level.");
        }
    }

    @Test
    void deletesTheTokenFileOnlyAfterTheExchange() throws IOException {
        Path token = installer.bundle.resolveSibling("token");
        String[] options = {"-DeleteTokenFile", "-Credential", "own"};
        refused("option_conflict", 14, "-DeleteTokenFile");
        server.credentials.clear();
        refused("not_connected", 44, options);
        assertThat(token).exists();
        server.credentials.put(InstallServer.TOKEN, "shared");

        succeeded(installer.install(options));

        assertThat(token).doesNotExist();
        assertThat(succeeded(installer.install(options))).contains("nothing to change");
        Path stored = installer.root.resolve("ProgramData/Myriarch/settings/enrollment-token");
        assertThat(server.credentials).containsEntry(Files.readString(stored).strip(), "own");
    }

    /** PowerShell has a current folder of its own, which .NET does not know. */
    @Test
    void pathsCountFromWhereThePersonIs() throws IOException {
        succeeded(
                installer.paste(
                        """
                        Set-Location bundle
                        ./deploy/scripts/install-windows.ps1 -Server %s -TokenFile ../token -Root ../root `
                          -TrustedRoot ../trusted_root.json -SiteType store -SiteId 1
                        exit $LASTEXITCODE
                        """
                                .formatted(server.url())));
        assertThat(installer.root.resolve("ProgramData/Myriarch/settings/trusted_root.json"))
                .exists();
    }

    @Test
    void everyBrokenPlanIsRefused() throws IOException {
        String plan = forWindows(server.plan());
        List<InstallServer.Answer> answers = new ArrayList<>();
        BrokenPlans.of(plan).values().forEach(broken -> answers.add(text(broken)));
        answers.add(text(plan.replace("https://localhost", "https://evil.example")));
        answers.add(text(plan.replace("wss://localhost", "wss://evil.example")));
        answers.add(text(plan.replace("wss:", "ws:")));
        answers.add(text(server.plan()));
        answers.add(text("x".repeat(100_000)));
        answers.add(redirect("https://evil.example/api/v1/install/plan"));
        answers.add(redirect("//evil.example/api/v1/install/plan"));
        server.next(answers.toArray(InstallServer.Answer[]::new));

        // One PowerShell for all of them, which saves a minute.
        Result result =
                installer.paste(
                        """
                        1..%d | ForEach-Object {
                          ./bundle/deploy/scripts/install-windows.ps1 -Server %s -TokenFile token -Root root -SiteType store -SiteId 1
                          $LASTEXITCODE
                        }
                        """
                                .formatted(answers.size(), server.url()));

        assertThat(result.output()).as(result.text()).hasSameSizeAs(answers).containsOnly("24");
        assertThat(server.requests()).noneMatch(request -> request.contains("/content/"));
    }

    @Test
    void refusalsHaveTheCodesOfLinux() {
        server.next(redirect("http://localhost:1/plan"));
        refused("https_required", 20);
        server.next(problem(503, "unavailable", "preparing"), problem(409, "conflict", "no_fleet"));
        refused("plan_rejected] no_fleet", 22);
        server.next(InstallServer::hang, InstallServer::hang, InstallServer::hang);
        refused("plan_failed", 21, "-PlanWait", "1");
        refused("usage", 2, "-Nonsense");
        refused("usage", 2, "stray");
    }

    @Test
    void unknownReleaseNamesTheFailedReleaseCheck() {
        server.next(InstallServer.withoutReleaseList("\"mirror\" has an unknown CA\u001b"));

        assertThat(installer.install().errors())
                .containsExactly(
                        "ERROR [plan_rejected] unknown_version: the server does not know this release, because \"mirror\" has an unknown CA; see its Releases page");
    }

    @Test
    void filesThatAreNotWhatTheyShouldBeAreRefused() {
        server.replace(forWindows(InstallServer.collector()), bytes("another archive"));
        refused("checksum_mismatch", 31);
        server.release(VERSION, "somebody-else", VERSION);
        refused("signature_invalid", 34);
        server.release("0.161.0", "base-release", VERSION);
        refused("archive_invalid", 32);
    }

    @Test
    void verifierThatCannotRunIsNotReportedAsABadSignature() throws IOException {
        for (BrokenVerifier verifier : BrokenVerifier.values()) {
            installer.replaceVerifier(verifier.program);
            refused("sigstore_verifier_failed", 35);
        }
    }

    @Test
    void refusesACollectorWithoutTheExtensionsThatTheHostNeeds() {
        refused(
                "option_invalid] the distribution otelcol has no opamp",
                13,
                "-Distribution",
                "otelcol");
        server.next(problem(422, "invalid", "distribution_without_opamp"));
        refused(
                "plan_rejected] distribution_without_opamp: the distribution of this fleet has no opamp",
                22);
        server.releaseWithExtension("opamp");
        refused("archive_invalid] the collector contains no extension health_check", 32);
        server.releaseWithExtension("health_check");
        refused("archive_invalid] the collector contains no extension opamp", 32);
    }

    @Test
    void hidesTheOtlpVariablesOfTheMachineAndTheService() throws IOException {
        succeeded(
                installer.paste(
                        """
                        function Get-ItemProperty($Path, $ErrorAction) {
                          if ($Path.EndsWith('Environment')) {
                            [pscustomobject]@{
                              OTEL_EXPORTER_OTLP_ENDPOINT = 'http://localhost:4318'
                              OTEL_EXPORTER_OTLP_LOGS_ENDPOINT = 'https://example.com'
                            }
                          } else {
                            [pscustomobject]@{ Environment = @('A=b', 'OTEL_EXPORTER_OTLP_METRICS_INSECURE=true') }
                          }
                        }
                        ./bundle/deploy/scripts/install-windows.ps1 -Server %s -TokenFile token -TrustedRoot trusted_root.json -Root root -SiteType store -SiteId 1
                        exit $LASTEXITCODE
                        """
                                .formatted(server.url())));

        String entries = "MYRIARCH_HOST_%1$s: '${env:%1$s}', %1$s: '$${MYRIARCH_HOST_%1$s}'";
        assertThat(installer.root.resolve("ProgramData/Myriarch/settings/supervisor.yaml"))
                .content()
                .contains(
                        "  env: {%s, %s}\n"
                                .formatted(
                                        entries.formatted("OTEL_EXPORTER_OTLP_ENDPOINT"),
                                        entries.formatted("OTEL_EXPORTER_OTLP_METRICS_INSECURE")));
    }

    /** Runs the installer's functions with a registry in memory, because Linux has no services. */
    @Test
    void sourceBytesAddTheFeatureGateOnceAndOnlyIfTheCollectorHasIt() throws IOException {
        installer.fake(
                "alpha",
                "[ \"$*\" = 'featuregate telemetry.newPipelineTelemetry' ] && echo 'Stage: Alpha'");
        installer.fake("beta", "echo 'Enabled: true'; echo 'Stage: Beta'");
        installer.fake("unknown", "echo 'feature not found' >&2; exit 1");
        Result result =
                installer.paste(
                        """
                        $script = Get-Command ./bundle/deploy/scripts/install-windows.ps1
                        $script.ScriptBlock.Ast.EndBlock.Statements |
                          Where-Object { $_ -is [Management.Automation.Language.FunctionDefinitionAst] } |
                          ForEach-Object { . ([scriptblock]::Create($_.Extent.Text)) }
                        Set-StrictMode -Version 2.0
                        $ErrorActionPreference = 'Stop'
                        function Register-OwnService {}
                        function Invoke-Program {}
                        function Close-RegistryKey {}
                        function Get-ItemProperty($Path) {
                          if ($Path.EndsWith('supervisor')) { [pscustomobject]@{ Environment = $stored } }
                        }
                        function New-ItemProperty($Value) { $script:stored = $Value }
                        $Settings = $Data = $SupervisorProgram = 'x'
                        $Proxy = ''
                        $DryRun = $false
                        function Show($Collector, $SourceBytes) {
                          $ActiveProgram = "$env:SystemRoot/System32/$Collector"
                          $script:Changes = 0
                          Register-Supervisor 't' | Out-Null
                          "$Collector $Changes $(@($stored -notmatch 'TOKEN|STATE' | Sort-Object))."
                        }
                        $stored = @('MYRIARCH_FEATURE_GATES=a.b')
                        Show alpha $false; Show unknown $true; Show alpha $true; Show alpha $true; Show alpha $false
                        $stored = @(); Show alpha $true
                        $stored = @(); Show beta $true
                        """);

        String gate = "telemetry.newPipelineTelemetry MYRIARCH_OMIT_SCOPE_INFO=false.";
        assertThat(succeeded(result)).contains("so -SourceBytes has no effect");
        assertThat(result.output())
                .filteredOn(line -> !line.contains("WARNING"))
                .containsExactly(
                        "alpha 1 MYRIARCH_FEATURE_GATES=a.b.",
                        "unknown 0 MYRIARCH_FEATURE_GATES=a.b.",
                        "alpha 1 MYRIARCH_FEATURE_GATES=a.b," + gate,
                        "alpha 0 MYRIARCH_FEATURE_GATES=a.b," + gate,
                        "alpha 0 MYRIARCH_FEATURE_GATES=a.b," + gate,
                        "alpha 1 MYRIARCH_FEATURE_GATES=" + gate,
                        "beta 1 MYRIARCH_OMIT_SCOPE_INFO=false.");
        assertThat(succeeded(installer.install("-SourceBytes")))
                .contains("pass -SourceBytes again");
        assertThat(succeeded(installer.run(List.of("-Help")))).contains("$SourceBytes", "$Unknown");
    }

    @Test
    void siteNameMayHaveAnyLetters() throws IOException {
        String quoted = CommandValues.quoteForPowerShell("Ñuble St. John's");
        assertThat(quoted).matches("[ -~]+");

        succeeded(
                installer.paste(
                        """
                        $options = @(%s)
                        ./bundle/deploy/scripts/install-windows.ps1 -Server %s -TokenFile token -TrustedRoot trusted_root.json -Root '%s' -SiteType store -SiteId 1 -SiteName $options[0]
                        """
                                .formatted(quoted, server.url(), installer.root)));

        assertThat(
                        Files.readString(
                                installer.root.resolve(
                                        "ProgramData/Myriarch/settings/supervisor.yaml")))
                .contains("site.name: 'Ñuble St. John''s'\n");
    }

    @Test
    void theCommandStartsOnlyTheInstallerThatItNames() throws IOException {
        succeeded(installer.paste("Compress-Archive bundle/deploy bundle/all.zip"));
        byte[] archive = Files.readAllBytes(installer.bundle.resolve("all.zip"));
        server.replace("/api/v1/install/bundles/myriarch-updater_0.1.0_windows_amd64.zip", archive);
        String command = command();

        assertThat(installer.paste(command).text())
                .contains("ERROR [checksum_mismatch]")
                .doesNotContain("<-File>");
        assertThat(
                        succeeded(
                                installer.paste(
                                        command.replace("ab".repeat(32), Sha256.hex(archive)))))
                .contains(
                        "install-windows.ps1><-Server>",
                        "<-SiteId><0042><-SiteName><Main St. #5 (north)>");
        String asking =
                "function Read-Host { '%s' }\n".formatted(InstallServer.TOKEN)
                        + command.replaceFirst("(?m)^Token = .*", "Prompt = 'Enrollment token'");
        succeeded(installer.paste(asking.replace("ab".repeat(32), Sha256.hex(archive))));
        assertThat(installer.programFiles())
                .as("the file with the token is gone")
                .isEmptyDirectory();
    }

    @Test
    void theCommandExplainsWhyTheServerRefusedTheDownload() throws IOException {
        Map<Integer, String> reasons =
                Map.of(
                        503, "until a restore has been reviewed",
                        401, "rejected the enrollment token",
                        404, "could not be downloaded");
        for (Map.Entry<Integer, String> each : reasons.entrySet()) {
            server.missingFileStatus = each.getKey();
            String caught = "try {\n%s\n} catch { \"$_\" }".formatted(command());

            assertThat(installer.paste(caught).text())
                    .contains("ERROR [download_failed]", each.getValue());
        }
    }

    /** The command of "Add a host", on a host where it is elevated. */
    private String command() throws IOException {
        installer.fake("whoami.exe", "echo S-1-16-12288");
        installer.fake("icacls.exe", "");
        installer.fake("WindowsPowerShell/v1.0/powershell.exe", "printf '<%s>' \"$@\"");
        // PowerShell has no Unblock-File on Linux.
        return "function Unblock-File {}\n"
                + Files.readString(
                                Path.of(
                                        "src/test/resources/golden/install/token_inline-windows.txt"))
                        .replace("https://fleet.example.com", server.url())
                        .replace("@@MYRIARCH_ENROLLMENT_TOKEN@@", InstallServer.TOKEN);
    }

    private static String succeeded(Result result) {
        assertThat(result.status()).as(result.text()).isZero();
        assertThat(result.text()).doesNotContain(Secrets.ALL);
        return result.text();
    }

    private void refused(String code, int status, String... options) {
        Result result = installer.install(options);
        assertThat(result.text()).contains("ERROR [" + code).doesNotContain(Secrets.ALL);
        assertThat(result.status()).as(code).isEqualTo(status);
        assertThat(installer.root.resolve("Program Files/Myriarch/collector")).doesNotExist();
    }

    @Test
    void installsOwnDistributionOnlyWithItsKey(@TempDir Path own) throws Exception {
        KeyPair key = DistributionSite.newKey();
        InstallServer.Answer plan = InstallServer.text(server.releaseOwn(key, true));
        server.next(plan, plan, plan);
        Path other =
                Files.writeString(
                        own.resolve("other.pub"), DistributionSite.pem(DistributionSite.newKey()));

        refused("plan_invalid", 24);
        assertThat(
                        installer
                                .install(
                                        "-Distribution",
                                        "acme",
                                        "-DistributionKey",
                                        other.toString())
                                .text())
                .contains("ERROR [signature_invalid]");
        succeeded(
                installer.install(
                        "-Distribution",
                        "acme",
                        "-DistributionBinary",
                        "collector",
                        "-DistributionKey",
                        "base64:"
                                + Base64.getEncoder()
                                        .encodeToString(
                                                InstallServer.bytes(DistributionSite.pem(key)))));

        UpdateRules rules =
                UpdaterSettings.READER
                        .load(
                                installer.root.resolve(
                                        "ProgramData/Myriarch/settings/updater.yaml"),
                                Map.of())
                        .settings()
                        .update();
        assertThat(rules.signatures().declared("acme").orElseThrow().publicKeyFile().orElseThrow())
                .hasContent(DistributionSite.pem(key));
        Versions versions =
                new Versions(
                        new RealDisk(),
                        rules.place().installDir(),
                        "otelcol-contrib.exe",
                        rules.place().activation());
        assertThat(versions.active().map(BuildIds::distribution)).contains("acme");
        assertThat(succeeded(installer.run(List.of()))).contains("nothing to change");
    }

    @Test
    void keepsAnEndpointThatOverridesThePlan() {
        String planned = server.url().replace("https", "wss") + "/v1/opamp";
        succeeded(installer.install("-OpampEndpoint", planned + "/proxy"));

        assertThat(succeeded(installer.install())).contains("nothing to change");
        assertThat(succeeded(installer.install("-OpampEndpoint", planned)))
                .contains("endpoint changes to " + planned + ";");
        assertThat(installer.root.resolve("ProgramData/Myriarch/settings/endpoint-override"))
                .doesNotExist();
    }
}
