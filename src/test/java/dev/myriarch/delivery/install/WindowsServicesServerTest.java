package dev.myriarch.delivery.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.install.LinuxInstaller.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the Windows installer asks of services, groups and the registry. Those are fakes in a real
 * PowerShell, so nothing here shows what Windows does with the requests.
 */
class WindowsServicesServerTest {
    /** The installer's functions and constants, on a host whose services are running. */
    private static final String HOST =
            """
            (Get-Command ./bundle/deploy/scripts/install-windows.ps1).ScriptBlock.Ast.EndBlock.Statements |
              Where-Object { $_.Extent.Text -match '^function |^\\$\\w+ = (''|@\\(\\)|0)' } |
              ForEach-Object { . ([scriptblock]::Create($_.Extent.Text)) }
            Set-StrictMode -Version 2.0
            $Settings = $UpdaterHome = $ProgramHome = 'x'; $Root = ''
            $DryRun = $NoStart = $Purge = $false
            $services = @('otelcol-supervisor', 'myriarch-updater'); $flagged = @(); $members = @(); $keys = @()
            $productType = 3
            function Call { Write-Host "> $args" }
            function Get-Service($Name) { if ($services -contains $Name) { [pscustomobject]@{ Status = 'Running' } } }
            function New-Service($Name) { $script:services += $Name }
            function Restart-Service($Name) { Call restart $Name }
            function Stop-Service {}
            function Register-Supervisor { Register-OwnService 'otelcol-supervisor' }
            function Invoke-Program($Code, $Program, $Arguments) {
              if ($Arguments[0] -eq 'failureflag') { $script:flagged += $Arguments[1] }
              Call $Program "$($Arguments | Select-Object -First 3)"
            }
            function Get-ItemProperty($Path) {
              if ($flagged -contains $Path.Split('\\')[-1]) { return [pscustomobject]@{ FailureActionsOnNonCrashFailures = 1 } }
              [pscustomobject]@{ Start = 2 }
            }
            function Get-CimInstance { [pscustomobject]@{ ProductType = $productType } }
            function Get-LocalGroupMember($SID, $Member) { if ($members -notcontains $Member) { throw 'not found' }; $Member }
            function Add-LocalGroupMember($SID, $Member) { $script:members += $Member; Call join $SID $Member }
            function Remove-LocalGroupMember($SID, $Member) { Call leave $SID $Member }
            function Test-Path($LiteralPath) { $keys -contains $LiteralPath }
            function New-Item($Path) { $script:keys += $Path; Call create $Path }
            function New-ItemProperty {}
            function Remove-Item($LiteralPath) { Call delete $LiteralPath }
            """;

    private static final String ENABLE = "Enable-Services 't' $true\n";
    private static final String MEMBER = "S-1-5-32-558 NT SERVICE\\otelcol-supervisor";
    private static final String SOURCE =
            "HKLM:\\SYSTEM\\CurrentControlSet\\Services\\EventLog\\Application\\otelcol-supervisor";

    @AutoClose private InstallServer server;
    private WindowsInstaller installer;

    @BeforeAll
    static void needPowerShell() {
        WindowsInstaller.skipWithoutPowerShell(WindowsServicesServerTest.class);
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        server = new InstallServer();
        installer = new WindowsInstaller(folder, server);
    }

    private List<String> run(String steps) throws IOException {
        Result result = installer.paste(HOST + steps);
        assertThat(result.status()).as(result.text()).isZero();
        return result.output();
    }

    private List<String> calls(String steps) throws IOException {
        return run(steps).stream()
                .filter(line -> line.startsWith("> "))
                .map(line -> line.substring(2))
                .toList();
    }

    @Test
    void existingInstallationGetsEachSettingOnceAndLosesThemAtItsRemoval() throws IOException {
        assertThat(calls(ENABLE + ENABLE + "Uninstall-Everything"))
                .containsExactly(
                        "join " + MEMBER,
                        "sc.exe failureflag otelcol-supervisor 1",
                        "create " + SOURCE,
                        "restart otelcol-supervisor",
                        "sc.exe failureflag myriarch-updater 1",
                        "leave " + MEMBER,
                        "delete " + SOURCE,
                        "sc.exe delete myriarch-updater",
                        "sc.exe delete otelcol-supervisor");
    }

    @Test
    void newServicesGetTheirRecoveryBeforeTheyStart() throws IOException {
        assertThat(calls("$services = @()\n" + ENABLE))
                .containsSubsequence(
                        "sc.exe failure otelcol-supervisor reset=",
                        "join " + MEMBER,
                        "sc.exe failureflag otelcol-supervisor 1",
                        "restart otelcol-supervisor",
                        "sc.exe failure myriarch-updater reset=",
                        "sc.exe failureflag myriarch-updater 1");
    }

    @Test
    void dryRunChangesNothing() throws IOException {
        assertThat(run("$DryRun = $true\n" + ENABLE))
                .hasSize(5)
                .allMatch(line -> line.startsWith("would "));
    }

    @Test
    void domainControllerGetsAWarningInsteadOfAMemberAndARestart() throws IOException {
        assertThat(String.join("\n", run("$productType = 2\n" + ENABLE)))
                .contains(
                        "WARNING: host metrics can lack disk and load",
                        "domain controller",
                        "> sc.exe failureflag")
                .doesNotContain("> join", "> restart");
    }

    @Test
    void memberThatCannotBeListedRestartsNothing() throws IOException {
        String steps =
                "function Add-LocalGroupMember { Write-Error 'is a member' -ErrorId MemberExists }\n";

        assertThat(String.join("\n", run(steps + ENABLE))).doesNotContain("WARNING", "> restart");
    }

    @Test
    void planAndCredentialNameTheHostAsTheCollectorDoes() throws IOException {
        String steps =
                """
                $env:COMPUTERNAME = 'BER-POS-01'
                $Settings = $Data = 'x'; $Credential = 'own'; $DeleteTokenFile = $false
                $SiteType = $SiteId = $SiteName = $SiteCountry = $SiteRegion = $SiteTimezone = $Environment = ''
                $Fleet = $CollectorVersion = ''
                function Get-InstalledCredential { '' }
                function Get-HostStatus { @{ credential = 'shared' } }
                function Send-HostRequest($Url) { Call $Url; @{ Status = 409 } }
                Call ([Net.Dns]::GetHostName())
                Call (Get-PlanRequest)
                Select-Credential '' 't' | Out-Null
                """;

        List<String> calls = calls(steps);

        assertThat(calls.get(1)).contains("\"host.name\":\"" + calls.getFirst() + "\"");
        assertThat(calls.get(2)).contains("hostName=" + calls.getFirst() + "&");
    }
}
