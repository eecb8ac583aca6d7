# Installs an OpenTelemetry Collector with its supervisor, and where it is wanted the updater, on a
# Windows host, and connects it to a myriarch server. docs/operate/install-a-host.md explains it; -Help
# lists the parameters. For Windows PowerShell 5.1 and PowerShell 7. It is one file, so that a policy of
# App Control can name it by its hash. The steps are those of install-linux.sh.
[CmdletBinding(PositionalBinding = $false)]
param(
    [string]$Server = '',
    [string]$TokenFile = '',
    [switch]$DeleteTokenFile,
    [string]$CaFile = '',
    [string]$FallbackConfig = '',
    [string]$Allow = '',
    [string]$Credential = '',
    [string]$ClientCert = '',
    [string]$ClientKey = '',
    [string]$Proxy = '',
    [string]$CollectorNoProxy = '',
    [string]$ConnectWait = '120',
    [switch]$BesideCollector,
    [switch]$ResetSettings,
    [switch]$SourceBytes,
    [string]$Fleet = '',
    [string]$CollectorVersion = '',
    [string]$PlanWait = '',
    [string]$OpampEndpoint = '',
    [string]$TrustedRoot = '',
    [string]$Verifier = '',
    [switch]$Insecure,
    [string]$SupervisorVersion = '',
    [string]$ReleaseBaseUrl = '',
    [string]$VerifySignatures = '',
    [switch]$WithUpdater,
    [switch]$UpdaterAllowDowngrade,
    [string]$UpdaterMinimumVersion = '',
    [string]$Distribution = '',
    [string]$DistributionKey = '',
    [string]$DistributionIdentity = '',
    [string]$DistributionIssuer = '',
    [string]$DistributionBinary = '',
    [string]$SiteType = '',
    [string]$SiteId = '',
    [string]$SiteName = '',
    [string]$SiteCountry = '',
    [string]$SiteRegion = '',
    [string]$SiteTimezone = '',
    [string]$Environment = '',
    [string]$Root = '',
    [switch]$DryRun,
    [switch]$NoStart,
    [switch]$Uninstall,
    [switch]$Purge,
    [switch]$Help,
    [Parameter(ValueFromRemainingArguments = $true)][string[]]$Unknown
)

# First of all: below, types of .NET are used, which App Control forbids in the other modes.
if ($ExecutionContext.SessionState.LanguageMode -ne 'FullLanguage') {
    Write-Output 'ERROR [language_mode_unsupported] App Control restricts this script: allow it by its hash, or install by software distribution'
    exit 18
}
Set-StrictMode -Version 2.0
$ErrorActionPreference = 'Stop'
$ProgressPreference = 'SilentlyContinue'

$DefaultCollectorVersion = '0.164.0'
$Releases = 'https://github.com/open-telemetry/opentelemetry-collector-releases/releases'
$Issuer = 'https://token.actions.githubusercontent.com'
# SHA-256 of the nop configuration that older installers write to fallback.yaml.
$PlaceholderFallback = 'b5e74f1aa35dd683fc6969439cfd8b7102be5a8937798d1e365664f9a0d74121'
$SupervisorAccount = 'NT SERVICE\otelcol-supervisor'
# By its SID, because the group's name depends on the language.
$PerformanceMonitorUsers = 'S-1-5-32-558'
$EventSourceKey = 'HKLM:\SYSTEM\CurrentControlSet\Services\EventLog\Application\otelcol-supervisor'
$MostPlanBytes = 8192
$MostDownloadBytes = 1073741824
$VersionPattern = '[0-9]{1,9}\.[0-9]{1,9}\.[0-9]{1,9}(-[0-9A-Za-z.-]{1,64})?'
$AuthorityPattern = '([A-Za-z0-9.-]{1,253}|\[[0-9A-Fa-f:.]{2,45}\])(:[0-9]{1,5})?'
$PathPattern = '(/(?!\.{1,2}(/|\z))[A-Za-z0-9._:@+=-]{1,255}){1,16}'

# Exit status of each error; docs/operate/install-a-host.md has the same table.
$StatusOf = @{
    usage = 2
    privilege_required = 10
    tool_missing = 11
    option_missing = 12
    option_invalid = 13
    option_conflict = 14
    file_unreadable = 15
    directory_unsafe = 16
    conflicting_install = 17
    language_mode_unsupported = 18
    https_required = 20
    plan_failed = 21
    plan_rejected = 22
    plan_unavailable = 23
    plan_invalid = 24
    download_failed = 30
    checksum_mismatch = 31
    archive_invalid = 32
    sigstore_verifier_missing = 33
    signature_invalid = 34
    sigstore_verifier_failed = 35
    supervisor_missing = 40
    acl_failed = 41
    service_failed = 42
    installer_failed = 43
    not_connected = 44
}
$Failure = $null
$Work = ''
$DistributionPattern = '[a-z][a-z0-9-]{0,62}'
$BuiltIn = 'otelcol(-contrib|-k8s|-otlp)?'
$WithoutOpamp = 'otelcol(-otlp)?'
$LacksOpamp = 'has no opamp extension, so no supervisor can run it: use otelcol-contrib, otelcol-k8s or your own build'
# Empty unless the options declare a build with its own signer.
$OwnDistribution = ''
# That of the installed collector, when a run without a server keeps it.
$KeptDistribution = ''
$Changes = 0
# The services that need a restart for their new settings.
$Outdated = @()
# The values of the installed supervisor.yaml and updater.yaml, by path.
$KeptSupervisor = @{}
$KeptUpdater = @{}
$ClientIdentity = $null
# Whether the credential to store is the host's own, which looks like a token.
$IsOwnCredential = $false

function Stop-Install([string]$Code, [string]$Text) {
    $script:Failure = @($Code, $Text)
    throw $Code
}

# Makes a change and says so; with -DryRun it only says it.
function Invoke-Change([string]$What, [scriptblock]$Action) {
    $script:Changes++
    if ($DryRun) {
        Write-Output "would $What"
        return
    }
    Write-Output $What
    & $Action | Out-Null
}

# Runs a program and fails when it does: PowerShell itself goes on.
function Invoke-Program([string]$Code, [string]$Program, [string[]]$Arguments) {
    # Windows PowerShell would take the first line on standard error for an exception.
    $ErrorActionPreference = 'Continue'
    $output = & $Program @Arguments 2>&1 | Out-String
    if ($LASTEXITCODE -ne 0) {
        Stop-Install $Code "$Program exited with ${LASTEXITCODE}: $($output.Trim())"
    }
    return $output
}

# The dollar sign of .NET would also match before a last line feed.
function Test-Text([string]$Text, [string]$Pattern) {
    return $Text -cmatch ('\A(?:' + $Pattern + ')\z')
}

function Assert-Option([string]$Name, [string]$Value, [string]$Pattern, [string]$Accepted) {
    if ($Value -ne '' -and -not (Test-Text $Value $Pattern)) {
        Stop-Install 'option_invalid' "-$Name takes $Accepted"
    }
}

# By the rules of linux/token.sh.
function Assert-TokenDeletion {
    if ($Credential -eq 'shared') { Stop-Install 'option_conflict' '-DeleteTokenFile cannot be used with -Credential shared, which stores the token' }
    if ($Credential -eq '') {
        if ($Root -ne '' -or $NoStart) { Stop-Install 'option_conflict' 'an image (-NoStart, -Root) stores the token: pass -DeleteTokenFile at its first boot instead' }
        $script:Credential = 'own'
    }
    if ($TokenFile -eq '') { return }
    if (-not (Test-Path -LiteralPath $TokenFile)) {
        if ($Credential -ne 'new' -and (Test-Path -LiteralPath (Join-Path $Settings 'has-host-credential'))) { $script:TokenFile = '' }
    } elseif ((Get-Item -LiteralPath $TokenFile -Force).Attributes -band [System.IO.FileAttributes]::ReparsePoint) {
        Stop-Install 'option_invalid' "-DeleteTokenFile cannot delete $TokenFile, which is a link: pass a copy"
    }
}

# The file stays if it is where the host stores its credential.
function Remove-TokenFile([string]$Stored) {
    if ($TokenFile -eq '' -or (-not $DryRun -and "$(Get-Content -LiteralPath $TokenFile -TotalCount 1)" -ceq $Stored)) { return }
    Invoke-Change "delete $TokenFile" { Remove-Item -LiteralPath $TokenFile -Force }
    # A pasted command and automation bring a new file for each run.
    $script:Changes--
}

function Assert-Options {
    if ($null -ne $Unknown -and $Unknown.Count -gt 0) {
        Stop-Install 'usage' 'unknown parameter; see -Help'
    }
    if ($Uninstall) {
        if ("$Server$TokenFile$OpampEndpoint" -ne '') {
            Stop-Install 'option_conflict' '-Uninstall can only be combined with -Purge, -Root and -DryRun'
        }
        return
    }
    if ($Purge) { Stop-Install 'option_conflict' '-Purge requires -Uninstall' }
    if ($DeleteTokenFile) { Assert-TokenDeletion }
    if ($TokenFile -eq '' -and (Get-InstalledCredential) -eq '') { Stop-Install 'option_missing' '-TokenFile is required: the file with the enrollment token' }
    if ($SiteType -eq '') { Stop-Install 'option_missing' '-SiteType is required: the kind of site, such as store' }
    if ($SiteId -eq '') { Stop-Install 'option_missing' '-SiteId is required: the ID of this site, such as 0042' }
    if ($Server -ne '') { Assert-ServerOptions } else { Assert-ManualOptions }
    Assert-Values
}

function Assert-ServerOptions {
    if ($WithUpdater) {
        Stop-Install 'option_conflict' '-WithUpdater is decided by the fleet: leave it out with -Server'
    }
    if ("$ReleaseBaseUrl$SupervisorVersion" -ne '') {
        Stop-Install 'option_conflict' '-ReleaseBaseUrl and -SupervisorVersion cannot be used with -Server, which provides the files'
    }
    if ($VerifySignatures -eq 'skip') {
        Stop-Install 'option_conflict' '-VerifySignatures skip cannot be used with -Server: its files are always verified'
    }
    if ($CollectorVersion -eq 'latest') {
        Stop-Install 'option_conflict' '-CollectorVersion latest cannot be used with -Server: the fleet sets the version'
    }
    if ($Server.StartsWith('http://') -and -not $Insecure) {
        Stop-Install 'https_required' '-Server must start with https://, because the enrollment token is sent there'
    }
    $script:Server = $Server.TrimEnd('/')
    Assert-Option 'Server' $script:Server "https?://$AuthorityPattern" 'https://HOST[:PORT] without a path'
    if ($PlanWait -eq '') { $script:PlanWait = '900' }
    Assert-Option 'PlanWait' $script:PlanWait '[1-9][0-9]{0,4}' 'seconds, 1 to 99999'
}

function Assert-ManualOptions {
    if ($OpampEndpoint -eq '') {
        Stop-Install 'option_missing' 'specify -Server URL, or -OpampEndpoint URL for a manual install'
    }
    if ("$Fleet$PlanWait" -ne '') { Stop-Install 'option_conflict' '-Fleet and -PlanWait need -Server' }
    $script:PlanWait = '900'
    if ($ReleaseBaseUrl -eq '') { $script:ReleaseBaseUrl = "$Releases/download" }
    if ($script:ReleaseBaseUrl.StartsWith('http://') -and -not $Insecure) {
        Stop-Install 'https_required' '-ReleaseBaseUrl must start with https://'
    }
    Assert-Option 'ReleaseBaseUrl' $script:ReleaseBaseUrl "https?://$AuthorityPattern($PathPattern)?" 'a URL'
    Assert-Option 'VerifySignatures' $VerifySignatures 'require|skip' 'require or skip'
}

function Assert-Values {
    $name = '[A-Za-z0-9][A-Za-z0-9._-]'
    $words = '[\p{L}\p{M}\p{Nd}][\p{L}\p{M}\p{Nd} ''.,:/@+()#%=~-]{0,99}(?<! )'
    if ($OpampEndpoint -match '^(ws|http)://' -and -not $Insecure) {
        Stop-Install 'https_required' '-OpampEndpoint must start with wss://, because the enrollment token is sent there'
    }
    Assert-Option 'OpampEndpoint' $OpampEndpoint "wss?://$AuthorityPattern$PathPattern" 'wss://HOST[:PORT]/v1/opamp'
    Assert-Option 'CollectorVersion' $CollectorVersion "latest|$VersionPattern" 'a version such as 0.161.0'
    Assert-Option 'SupervisorVersion' $SupervisorVersion $VersionPattern 'a version such as 0.161.0'
    Assert-Option 'UpdaterMinimumVersion' $UpdaterMinimumVersion $VersionPattern 'a version such as 0.161.0'
    Assert-Option 'Fleet' $Fleet '[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?' 'the name of a fleet'
    Assert-Option 'SiteType' $SiteType "$name{0,62}" 'letters, digits and . _ -'
    Assert-Option 'SiteId' $SiteId '[A-Za-z0-9][A-Za-z0-9._:-]{0,62}' 'letters, digits and . _ : -'
    Assert-Option 'SiteCountry' $SiteCountry "$name{0,15}" 'letters, digits and . _ -'
    Assert-Option 'Environment' $Environment "$name{0,62}" 'letters, digits and . _ -'
    Assert-Option 'SiteTimezone' $SiteTimezone '[A-Za-z][A-Za-z0-9._+/-]{0,63}' 'such as Europe/Berlin'
    Assert-Option 'SiteName' $SiteName $words 'at most 100 letters, digits, spaces and '' . , : / @ + ( ) # % = ~ -'
    Assert-Option 'SiteRegion' $SiteRegion $words 'at most 100 letters, digits, spaces and '' . , : / @ + ( ) # % = ~ -'
    Assert-Option 'Allow' $Allow 'none' 'only none: the updater on Windows changes nothing but the collector'
    Assert-Option 'Credential' $Credential 'own|shared|new' 'own, shared or new'
    Assert-Option 'ConnectWait' $ConnectWait '0|[1-9][0-9]{0,4}' 'seconds, 0 to 99999'
    Assert-NetworkOption
    Assert-Distribution
}

function Assert-NetworkOption {
    if (($ClientCert -eq '') -ne ($ClientKey -eq '')) { Stop-Install 'option_missing' '-ClientCert and -ClientKey go together' }
    Assert-Option 'Proxy' $Proxy "none|http://$AuthorityPattern/?" 'http://HOST:PORT without credentials, or none'
    Assert-Option 'CollectorNoProxy' $CollectorNoProxy '\*|[\]\[A-Za-z0-9.:/_,-]{1,1024}' 'names, domains and networks with commas between them, or *'
    if ($Proxy -eq 'none' -or $CollectorNoProxy -eq '*') { $script:CollectorNoProxy = '' }
    $script:Proxy = $Proxy.TrimEnd('/') -replace '\Anone\z', ''
    if ($Proxy -eq '' -and $CollectorNoProxy -ne '') { Stop-Install 'option_conflict' '-CollectorNoProxy needs -Proxy' }
    if ($Proxy -ne '' -and "$Server$OpampEndpoint" -match '\A(http|ws)://') { Stop-Install 'option_conflict' '-Proxy needs a server with TLS' }
}

# The values of YAML lines by path, such as server.tls.ca_file, as flatten in linux/settings.sh reads them.
function ConvertFrom-SettingsYaml([string[]]$Lines) {
    $values = [ordered]@{}
    $parents = @(@{ Path = ''; Indent = -1; Item = $false; Items = 0 })
    foreach ($whole in $Lines) {
        $line = [regex]::Match($whole, '\A(''[^'']*''|"[^"]*"|[^#]|(?<=\S)#)*').Value.TrimEnd()
        if ($line -eq '' -or $line -eq '---') { continue }
        $indent = $line.Length - $line.TrimStart().Length
        $line = $line.TrimStart()
        if ($line.StartsWith('- ')) {
            $parents = @($parents | Where-Object { $_.Indent -lt $indent -or ($_.Indent -eq $indent -and -not $_.Item) })
            $parents += @{ Path = "$($parents[-1].Path).$($parents[-1].Items)"; Indent = $indent; Item = $true; Items = 0 }
            $parents[-2].Items++
            $indent += 2
            $line = $line.Substring(2)
        }
        $parents = @($parents | Where-Object { $_.Indent -lt $indent })
        $entry = [regex]::Match($line, '\A([\w./-]+):(?: +(.+))?\z')
        $path = "$($parents[-1].Path).$($entry.Groups[1].Value)".TrimEnd('.')
        if (-not $entry.Success) {
            Add-SettingsValue $values $path $line
        } elseif ($entry.Groups[2].Success) {
            Add-SettingsValue $values $path $entry.Groups[2].Value
        } else {
            $parents += @{ Path = $path; Indent = $indent; Item = $false; Items = 0 }
        }
    }
    return $values
}

function Add-SettingsValue($Values, [string]$Path, [string]$Value) {
    if ($Value.StartsWith('{') -and $Value.EndsWith('}')) {
        foreach ($entry in [regex]::Matches($Value, '([\w./-]+): +(''(?:[^'']|'''')*''|"[^"]*"|[^,}]*)')) {
            Add-SettingsValue $Values "$Path.$($entry.Groups[1].Value)" $entry.Groups[2].Value.Trim()
        }
        return
    }
    if ($Value -match '\A(''.*''|".*")\z') { $Value = $Value.Substring(1, $Value.Length - 2).Replace("''", "'") }
    $Values[$Path.TrimStart('.')] = $Value
}

function Get-InstalledSetting([string]$Name) {
    $file = Join-Path $Settings $Name
    if ($ResetSettings -or -not (Test-Path -LiteralPath $file)) { return @{} }
    return ConvertFrom-SettingsYaml ([System.IO.File]::ReadAllLines($file))
}

function Restore-Option([string]$Name, [string]$Value) {
    $option = Get-Variable -Name $Name -Scope Script
    if ($option.Value -eq '') { $option.Value = $Value }
}

# Gives the options that were left out their installed values.
function Restore-Setting {
    if ($Uninstall) { return }
    $script:KeptSupervisor = Get-InstalledSetting 'supervisor.yaml'
    $script:KeptUpdater = Get-InstalledSetting 'updater.yaml'
    # Another -Server brings its own endpoint.
    $marker = Join-Path $Settings 'endpoint-override'
    $isOverridden = (Test-Text $Server "https?://$AuthorityPattern/?") -and (Test-Path -LiteralPath $marker) -and
        [System.IO.File]::ReadAllLines($marker) -contains (Get-Origin $Server)
    if ($Server -eq '' -or $isOverridden) { Restore-Option 'OpampEndpoint' $KeptSupervisor['server.endpoint'] }
    Restore-Option 'CaFile' $KeptSupervisor['server.tls.ca_file']
    Restore-Option 'TrustedRoot' $KeptUpdater['update.trustedRootFile']
    Restore-Option 'UpdaterMinimumVersion' $KeptUpdater['update.minimumVersion']
    if ($KeptUpdater['update.allowDowngrade'] -eq 'true') { $script:UpdaterAllowDowngrade = $true }
    if (-not $ResetSettings) { Restore-Option 'Proxy' (Get-SupervisorVariables)['MYRIARCH_HOST_SUPERVISOR_PROXY'] }
    Restore-Option 'Proxy' $KeptUpdater['server.proxyUrl']
    if ($Proxy -ne '') { Restore-Option 'CollectorNoProxy' $KeptSupervisor['agent.env.NO_PROXY'] }
    $at = 'agent.description.non_identifying_attributes'
    Restore-Option 'SiteType' $KeptSupervisor["$at.site.type"]
    Restore-Option 'SiteId' $KeptSupervisor["$at.site.id"]
    # A host with another site ID, such as a copy of an image, takes none of the old site's attributes.
    if ($SiteId -ceq $KeptSupervisor["$at.site.id"]) {
        foreach ($name in @('Name', 'Country', 'Region', 'Timezone')) { Restore-Option "Site$name" $KeptSupervisor["$at.site.$name"] }
        Restore-Option 'Environment' $KeptSupervisor["$at.deployment.environment.name"]
    }
    if ("$Distribution$DistributionKey$DistributionIdentity$DistributionIssuer$DistributionBinary" -eq '') {
        $keys = @{ '' = 'name'; Binary = 'binary'; Key = 'publicKeyFile'; Identity = 'certificateIdentityRegexp'; Issuer = 'oidcIssuer' }
        foreach ($name in $keys.Keys) { Restore-Option "Distribution$name" $KeptUpdater["update.distributions.0.$($keys[$name])"] }
    }
    # Without a server's plan, the default version would undo a rollout.
    if ("$Server$CollectorVersion" -eq '' -and $KeptSupervisor.Count -gt 0) {
        $build = @((Get-ActiveCollector) -split '\+dist\.') + ''
        Restore-Option 'CollectorVersion' $build[0]
        # The signer that a host accepts need not be that of the collector that it runs.
        if ($build[0] -ne '' -and -not (Test-Text $Distribution $BuiltIn)) {
            $script:KeptDistribution = $(if ($build[1] -ne '') { $build[1] } else { 'otelcol-contrib' })
        }
        Restore-Option 'SupervisorVersion' (Get-InstalledVersion $SupervisorHome $SupervisorProgram)
    }
}

# The file names the server whose OpAMP endpoint -OpampEndpoint has replaced.
function Write-OverrideMarker([bool]$Overrides) {
    $marker = Join-Path $Settings 'endpoint-override'
    if ($Overrides) {
        Set-Text $marker "$(Get-Origin $Server)`n"
    } elseif (($Server -ne '' -or $ResetSettings) -and (Test-Path -LiteralPath $marker)) {
        Invoke-Change "remove $marker" { Remove-Item -LiteralPath $marker }
    }
}

# Stops before a run would overwrite a setting that was edited by hand and that no option carries.
function Assert-Unedited([string]$Name, $Installed) {
    $template = ConvertFrom-SettingsYaml ([System.IO.File]::ReadAllLines((Join-Path $Deploy "templates\$Name")))
    $written = 'server\.tls\.(ca|cert|key)_file|agent\.env\.(MYRIARCH_CA_FILE|(MYRIARCH_HOST_)?OTEL_EXPORTER_OTLP_\w+)'
    if ($Proxy -ne '' -or $KeptUpdater['server.proxyUrl'] -or (Get-SupervisorVariables)['MYRIARCH_HOST_SUPERVISOR_PROXY']) {
        $written += '|agent\.env\.(HTTPS|NO)_PROXY'
    }
    $edited = @($Installed.Keys | Where-Object {
            -not (Test-Text $_ $written) -and "$($template[$_])" -notlike '*@@*' -and $template[$_] -cne $Installed[$_]
        })
    if ($edited.Count -gt 0) {
        Stop-Install 'option_conflict' "$Name has settings that this run would overwrite: $($edited -join ', '). Remove them, or pass -ResetSettings with all options and add them again afterwards"
    }
}

# The certificate and key that a service's settings name. Those that are there already stay in their place.
function Get-ClientFile([string]$Service) {
    if ($ClientCert -ne '') { return @((Join-Path $Settings 'client.crt'), (Join-Path $Settings 'client.key')) }
    $supervisor = @("$($KeptSupervisor['server.tls.cert_file'])", "$($KeptSupervisor['server.tls.key_file'])")
    $updater = @("$($KeptUpdater['server.clientCertFile'])", "$($KeptUpdater['server.clientKeyFile'])")
    if ($supervisor[0] -eq '' -or ($Service -eq 'updater' -and $updater[0] -ne '')) { return $updater }
    return $supervisor
}

# For the installer's own requests. Windows PowerShell cannot read a key in PEM, and uses the machine's store.
function Get-ClientIdentity {
    $files = @($ClientCert, $ClientKey)
    if ($ClientCert -eq '') { $files = Get-ClientFile 'supervisor' }
    if ($files[0] -eq '') { return $null }
    $type = [System.Security.Cryptography.X509Certificates.X509Certificate2]
    try {
        # TLS on Windows takes no key that exists only in memory.
        if ($PSVersionTable.PSVersion.Major -ge 7) { return $type::new($type::CreateFromPemFile($files[0], $files[1]).Export('Pkcs12')) }
        $thumbprint = $type::new($files[0]).Thumbprint
    } catch {
        Stop-Install 'file_unreadable' "$($files[0]) and $($files[1]) are not a certificate and its key in PEM"
    }
    $stored = Get-Item -LiteralPath "Cert:\LocalMachine\My\$thumbprint" -ErrorAction SilentlyContinue
    if ($null -eq $stored) { Write-Host "WARNING: the installer's own requests have no client certificate: import it with its key into LocalMachine\My, or use PowerShell 7" }
    return $stored
}

# Only before the first installation: afterwards the ports are this host's own.
function Assert-NoOtherCollector {
    if ($null -ne (Get-Service -Name 'otelcol-supervisor' -ErrorAction SilentlyContinue)) { return }
    foreach ($service in @(Get-CimInstance -ClassName Win32_Service)) {
        $isUsed = $service.State -eq 'Running' -or $service.StartMode -eq 'Auto'
        if ($isUsed -and -not $BesideCollector -and "$($service.PathName)" -match '\\(otelcol[\w-]*|opampsupervisor|[a-z-]*otel-?collector[a-z-]*)\.exe') {
            Stop-Install 'conflicting_install' "the service $($service.Name) runs a collector: stop and disable it first, or pass -BesideCollector"
        }
    }
    $ports = @([System.Net.NetworkInformation.IPGlobalProperties]::GetIPGlobalProperties().GetActiveTcpListeners() | ForEach-Object { $_.Port })
    foreach ($port in @(13134, 13136)) {
        if ($ports -contains $port) { Stop-Install 'conflicting_install' "port $port is in use, and the health checks need it: see netstat -ano" }
    }
    foreach ($port in @(4317, 4318, 8888)) {
        if ($ports -contains $port) { Write-Output "WARNING: port $port is in use; a collector whose configuration opens it will not start" }
    }
}

function Get-InstalledCredential {
    $file = Join-Path $Settings 'enrollment-token'
    $found = "$((Get-SupervisorVariables)['MYRIARCH_ENROLLMENT_TOKEN'])"
    if ($found -eq '' -and (Test-Path -LiteralPath $file)) { $found = [string](Get-Content -LiteralPath $file -TotalCount 1) }
    if (Test-Text $found '[A-Za-z0-9_.~+/=-]+') { return $found }
    return ''
}

# Empty until the supervisor has run. Agents are bound to the credential with which they first connected.
function Get-InstanceUid {
    $file = Join-Path $Data 'supervisor\persistent_state.yaml'
    if (-not (Test-Path -LiteralPath $file)) { return '' }
    return [regex]::Match([System.IO.File]::ReadAllText($file), 'instance_id: *"?([0-9a-f-]{36})').Groups[1].Value
}

# The name that the collector reports. COMPUTERNAME is in upper case, and cut to 15 characters.
function Get-AgentHostName {
    return [System.Net.Dns]::GetHostName()
}

# Calls a route below the OpAMP path. The answer also has the first 4096 bytes of its body, as Lines.
function Send-HostRequest([string]$Url, [string]$Bearer, [string]$Body, [string]$Renewed) {
    $file = Join-Path $Work 'answer'
    for ($try = 1; $try -le 4; $try++) {
        [System.IO.File]::WriteAllText($file, '')
        $answer = Send-Request ($Url -replace '\Aws', 'http') $Bearer $Body $file 4096 15 $Renewed
        if (@(429, 503) -notcontains $answer.Status -or $try -eq 4) { break }
        Start-Sleep -Seconds (3 * $try)
    }
    $answer.Lines = @([System.IO.File]::ReadAllLines($file) | ForEach-Object { $_ -replace '[^ -~]', '' }) + ''
    return $answer
}

# What the server says of a credential and an agent. Its key credential is own, shared, refused, silent (no
# answer) or unknown (an answer that is not from this route).
function Get-HostStatus([string]$Endpoint, [string]$Bearer, [string]$Agent) {
    $query = $(if ($Agent -ne '') { "?instanceUid=$Agent&hostName=$([Uri]::EscapeDataString((Get-AgentHostName)))" })
    $answer = Send-HostRequest "$Endpoint/status$query" $Bearer ''
    $status = @{ credential = 'unknown' }
    if ($answer.Status -eq 200 -and $answer.Lines[0] -ceq 'format=1') {
        foreach ($line in $answer.Lines) {
            $key, $value = $line -split '=', 2
            $status[$key] = $value
        }
    } elseif ($answer.Status -eq 401 -and $answer.Lines[0].StartsWith('the token, host credential or client certificate')) {
        $status['credential'] = 'refused'
    } elseif (@(0, 429) -contains $answer.Status -or $answer.Status -ge 500) {
        $status['credential'] = 'silent'
    }
    return $status
}

# True when the installed credential stays, by the rules of keeps_credential in linux/enroll.sh.
function Test-KeptCredential([string]$Endpoint, [string]$Installed, [string]$Token) {
    $standing = (Get-HostStatus $Endpoint $Installed '')['credential']
    if ($standing -eq 'own') {
        $script:IsOwnCredential = $true
        return $true
    }
    if ($standing -eq 'shared' -or -not $IsOwnCredential) { return $false }
    if ($standing -eq 'refused' -and @('own', 'shared') -contains (Get-HostStatus $Endpoint $Token '')['credential']) { return $false }
    Write-Host 'WARNING: this host keeps its credential, which the server could not check; -Credential new replaces it'
    return $true
}

# The credential to store, by the rules of linux/enroll.sh.
function Select-Credential([string]$Endpoint, [string]$Token) {
    $installed = Get-InstalledCredential
    $mode = $Credential
    if ($mode -eq '' -and -not $ResetSettings -and (Test-Path -LiteralPath (Join-Path $Settings 'use-shared-token'))) { $mode = 'shared' }
    $script:IsOwnCredential = Test-Path -LiteralPath (Join-Path $Settings 'has-host-credential')
    if ($installed -cne $Token) {
        if ($installed -ne '' -and $mode -ne 'new' -and (Get-InstanceUid) -ne '' -and (Test-KeptCredential $Endpoint $installed $Token)) { return $installed }
        $script:IsOwnCredential = $false
    }
    # Every copy of an image would share one host's credential.
    if (($Root -ne '' -or $NoStart) -and @('own', 'new') -notcontains $Credential) { return $Token }
    $standing = (Get-HostStatus $Endpoint $Token '')['credential']
    if ($standing -eq 'refused' -and $ConnectWait -ne '0') {
        Stop-Install 'not_connected' 'the server refuses the token or the client certificate: one is missing, unknown, revoked or expired; nothing was changed'
    }
    if (@('own', 'shared') -contains $standing) { $script:IsOwnCredential = $standing -eq 'own' }
    if ($mode -eq 'shared' -or $IsOwnCredential -or $DryRun) { return $Token }
    if ($standing -eq 'shared') {
        $renewed = ''
        if ($mode -eq 'new') { $renewed = $installed }
        $query = "hostName=$([Uri]::EscapeDataString((Get-AgentHostName)))&instanceUid=$(Get-InstanceUid)"
        $answer = Send-HostRequest "$Endpoint/credential?$query" $Token '{}' $renewed
        if ($answer.Status -eq 201 -and (Test-Text $answer.Lines[0] 'myre_[A-Za-z0-9_-]{32,400}')) {
            Write-Host 'exchanged the enrollment token for a credential of this host'
            $script:IsOwnCredential = $true
            return $answer.Lines[0]
        }
    }
    if ($mode -eq 'new' -and (Test-Path -LiteralPath (Join-Path $Settings 'has-host-credential'))) {
        Stop-Install 'not_connected' "the server issued no new credential; nothing was changed. It needs this host's token or a successor; for any other, first run myrctl agent reenroll --whole-host"
    }
    if ($DeleteTokenFile) {
        Stop-Install 'not_connected' 'the server did not answer or issued no host credential, and -DeleteTokenFile forbids storing the token; nothing was changed. For a multiplex token, leave out that option'
    }
    Write-Host 'WARNING: storing the shared token, because the server did not answer or issued no host credential; run the installer again later'
    return $Token
}

# Ends the credential before the new one, once the services have stopped using it.
function Confirm-NewCredential([string]$Endpoint, [string]$Token) {
    if ($Credential -ne 'new' -or -not $IsOwnCredential -or $DryRun) { return }
    if ($Root -ne '' -or $NoStart -or (Send-HostRequest "$Endpoint/credential/confirm" $Token '{}').Status -ne 204) {
        Write-Host 'WARNING: the previous credential stays valid, because the new one was not confirmed; run this again, and let it start the services'
    }
}

function Write-CredentialMode {
    $own = Join-Path $Settings 'has-host-credential'
    if ($IsOwnCredential) {
        Set-Text $own "# The stored credential is this host's own, which the installer keeps.`n"
    } elseif (Test-Path -LiteralPath $own) {
        Invoke-Change "remove $own" { Remove-Item -LiteralPath $own }
    }
    $marker = Join-Path $Settings 'use-shared-token'
    if ($Credential -eq 'shared') {
        Set-Text $marker "# This host stays on the shared token until the installer runs with -Credential own.`n"
    } elseif (($Credential -ne '' -or $ResetSettings) -and (Test-Path -LiteralPath $marker)) {
        Invoke-Change "remove $marker" { Remove-Item -LiteralPath $marker }
    }
}

# Waits until the server sees the host working. Fails only on the server's word that it is not connected.
function Write-ConnectionReport([string]$Endpoint, [string]$Bearer, [bool]$Updater) {
    $clock = [System.Diagnostics.Stopwatch]::StartNew()
    while ($true) {
        $status = Get-HostStatus $Endpoint $Bearer (Get-InstanceUid)
        if ($status['credential'] -eq 'refused') { Stop-Install 'not_connected' 'the host is installed, but the server refuses its credential or client certificate' }
        if (@('own', 'shared') -notcontains $status['credential']) {
            Write-Output 'WARNING: the server does not report on this host, so the connection is not confirmed; see myrctl get agents'
            return
        }
        $missing = ''
        if ($Updater -and $status['updater'] -ne 'online') { $missing = 'myriarch-updater' }
        if ($status['collector'] -ne 'online') { $missing = 'otelcol-supervisor' }
        $state = "$($status['configuration']):$($status['health'])"
        $isSettled = Test-Text $state '(in_sync|waiting):healthy|(config_failed|config_error|no_fleet|several_fleets):.*'
        if (($missing -eq '' -and $isSettled -and -not $status.ContainsKey('conflict')) -or $clock.Elapsed.TotalSeconds -ge [int]$ConnectWait) { break }
        Start-Sleep -Seconds 2
    }
    if ($missing -ne '') { Stop-Install 'not_connected' "the host is installed, but $missing is not connected after $ConnectWait seconds; see its log" }
    if ($status.ContainsKey('conflict')) {
        Write-Output "WARNING: the connection is not confirmed, because the server may be reporting on another machine: $($status['conflict']). If this one is a copy, run -Uninstall -Purge and install it again"
    } elseif ($state -eq 'in_sync:healthy') {
        Write-Output "the server confirms: connected, healthy, and running the configuration of the fleet $($status['fleet'])"
    } else {
        Write-Output "WARNING: the host is connected, but its configuration is $($status['configuration']) and its health is $($status['health']): $($status['cause'])"
    }
}

# The service's variables with the proxy, which a supervisor takes only from HTTPS_PROXY. The host's own value
# moves to MYRIARCH_HOST_HTTPS_PROXY, from where supervisor.yaml gives it back to the collector.
function Add-ProxyVariable([string[]]$Entries) {
    $variables = Get-SupervisorVariables
    $hadProxy = $variables.ContainsKey('MYRIARCH_HOST_SUPERVISOR_PROXY')
    if ($Proxy -eq '' -and -not $hadProxy) { return $Entries }
    $own = "$($variables[$(if ($hadProxy) { 'MYRIARCH_HOST_HTTPS_PROXY' } else { 'HTTPS_PROXY' })])"
    $Entries | Where-Object { $_ -notmatch '\A(HTTPS_PROXY|MYRIARCH_HOST_(HTTPS|SUPERVISOR)_PROXY)=' }
    if ($Proxy -eq '') {
        if ($own -ne '') { "HTTPS_PROXY=$own" }
        return
    }
    "HTTPS_PROXY=$Proxy"
    "MYRIARCH_HOST_SUPERVISOR_PROXY=$Proxy"
    if ($own -ne '') { "MYRIARCH_HOST_HTTPS_PROXY=$own" }
}

function Assert-Distribution {
    Assert-Option 'Distribution' $Distribution $DistributionPattern 'lower-case letters, digits and dashes'
    if (Test-Text $Distribution $WithoutOpamp) { Stop-Install 'option_invalid' "the distribution $Distribution $LacksOpamp" }
    if ($Distribution -eq '' -or (Test-Text $Distribution $BuiltIn)) {
        if ("$DistributionKey$DistributionIdentity$DistributionIssuer$DistributionBinary" -ne '') {
            Stop-Install 'option_conflict' 'a key, identity or binary needs -Distribution with the name of your own build'
        }
        return
    }
    if ("$Server$KeptDistribution" -eq '') { Stop-Install 'option_conflict' "-Distribution $Distribution needs -Server, which has its files" }
    if (($DistributionKey -eq '') -eq ($DistributionIdentity -eq '') -or ($DistributionIdentity -eq '') -ne ($DistributionIssuer -eq '')) {
        Stop-Install 'option_missing' "-Distribution $Distribution needs either -DistributionKey, or -DistributionIdentity and -DistributionIssuer"
    }
    Assert-Option 'DistributionBinary' $DistributionBinary '[A-Za-z0-9_][A-Za-z0-9_.+-]{0,95}' 'a file name'
    Assert-Option 'DistributionIdentity' $DistributionIdentity '\^[!#-&(-~]+\$' 'a pattern from ^ to $, without spaces and quotes'
    Assert-Option 'DistributionIssuer' $DistributionIssuer "https?://$AuthorityPattern($PathPattern)?/?" 'a URL'
    $script:OwnDistribution = $Distribution
    if ($DistributionBinary -eq '') { $script:DistributionBinary = $Distribution }
}

# Copies the key, so that the key that verifies is the key that is installed. Returns the copy's path.
function Copy-DistributionKey {
    if ($DistributionKey -eq '') { return '' }
    try {
        if ($DistributionKey.StartsWith('base64:')) {
            $text = [System.Text.Encoding]::ASCII.GetString([Convert]::FromBase64String($DistributionKey.Substring(7)))
        } else {
            $text = [string](Get-Content -LiteralPath $DistributionKey -Raw -ErrorAction Stop)
        }
    } catch {
        Stop-Install 'file_unreadable' '-DistributionKey is neither a readable file nor base64: and an encoded one'
    }
    if ($text.Contains('PRIVATE KEY')) { Stop-Install 'option_invalid' '-DistributionKey takes the public key, not the private one' }
    $copy = Join-Path $Work 'distribution.pub'
    [System.IO.File]::WriteAllText($copy, $text)
    return $copy
}

# Archives are named distribution_version_os_arch.tar.gz.
function Get-Distribution($Plan) {
    return ($Plan['collector.url'] -split '/')[-1].Split('_')[0]
}

function Read-Token {
    foreach ($file in @($TokenFile, $CaFile, $TrustedRoot, $FallbackConfig, $ClientCert, $ClientKey)) {
        if ($file -ne '' -and -not (Test-Path -LiteralPath $file -PathType Leaf)) {
            Stop-Install 'file_unreadable' "$file cannot be read"
        }
    }
    if ($TokenFile -eq '') { return Get-InstalledCredential }
    $token = [string](Get-Content -LiteralPath $TokenFile -TotalCount 1)
    if ($token -eq '' -or $token.Contains('@@')) {
        Stop-Install 'option_missing' "$TokenFile has no enrollment token in its first line"
    }
    if (-not (Test-Text $token '[A-Za-z0-9_.~+/=-]+')) {
        Stop-Install 'option_invalid' "the first line of $TokenFile is not an enrollment token"
    }
    return $token
}

# Everything that can be known before a server is asked, so that no token leaves a host on which the
# installation must not go on.
function Assert-Host {
    if ($Root -ne '') { return }
    $levels = & "$env:SystemRoot\System32\whoami.exe" /groups | Out-String
    if ($levels -notmatch 'S-1-16-(12288|16384)') {
        Stop-Install 'privilege_required' 'run this in an elevated PowerShell; -Root FOLDER installs into a folder without it'
    }
    if ($env:PROCESSOR_ARCHITECTURE -ne 'AMD64') {
        Stop-Install 'option_invalid' "there is no supervisor for Windows on $env:PROCESSOR_ARCHITECTURE"
    }
    foreach ($name in @('otelcol-supervisor', 'myriarch-updater')) {
        $service = Get-ItemProperty -Path "HKLM:\SYSTEM\CurrentControlSet\Services\$name" -ErrorAction SilentlyContinue
        if ($null -ne $service -and "$($service.ImagePath)" -notlike "*$ProgramHome*") {
            Stop-Install 'conflicting_install' "the service $name was not created by this installer: remove it first"
        }
    }
    if ($Uninstall) { return }
    $uninstallers = 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Uninstall\*'
    foreach ($entry in @(Get-ItemProperty -Path $uninstallers -ErrorAction SilentlyContinue)) {
        $shown = $entry.PSObject.Properties['DisplayName']
        if ($null -ne $shown -and "$($shown.Value)" -match '(?i)opentelemetry collector|otelcol|opampsupervisor') {
            Stop-Install 'conflicting_install' "'$($shown.Value)' is installed and starts a collector of its own: remove it first"
        }
    }
    Assert-NoOtherCollector
    Assert-Private $UpdaterSource
    # Every user can make folders below %ProgramData%.
    Assert-Private $DataHome
}

# The updater of the bundle verifies what SYSTEM runs, and is a service of SYSTEM afterwards.
function Assert-Private([string]$Folder) {
    if (-not (Test-Path -LiteralPath $Folder)) { return }
    $trusted = @('S-1-5-18', 'S-1-5-32-544', 'S-1-5-80-956008885-3418522649-1831038044-1853292631-2271478464')
    $writes = [System.Security.AccessControl.FileSystemRights]'Write, Delete, DeleteSubdirectoriesAndFiles, ChangePermissions, TakeOwnership'
    $acl = Get-Acl -LiteralPath $Folder
    $owner = $acl.GetOwner([System.Security.Principal.SecurityIdentifier]).Value
    $others = @($acl.GetAccessRules($true, $true, [System.Security.Principal.SecurityIdentifier]) | Where-Object {
            $_.AccessControlType -eq 'Allow' -and ($_.FileSystemRights -band $writes) -ne 0 -and
            $trusted -notcontains $_.IdentityReference.Value -and $_.IdentityReference.Value -ne 'S-1-3-0'
        })
    if ($trusted -notcontains $owner -or $others.Count -gt 0) {
        Stop-Install 'directory_unsafe' "non-administrators can change ${Folder}: unpack the archive under %ProgramFiles%"
    }
}

# A new folder for SYSTEM and the administrators alone, whoever could write above it.
function New-PrivateFolder([string]$Folder) {
    # Without -Force, which would take one that somebody else has made.
    New-Item -ItemType Directory -Path $Folder | Out-Null
    if ($Root -ne '') { return }
    Invoke-Program 'acl_failed' 'icacls.exe' @($Folder, '/setowner', '*S-1-5-32-544') | Out-Null
    Invoke-Program 'acl_failed' 'icacls.exe' @($Folder, '/inheritance:r', '/grant:r', '*S-1-5-18:(OI)(CI)F', '*S-1-5-32-544:(OI)(CI)F') | Out-Null
    # Until then others could write to it where they can write above it.
    $isLink = (Get-Item -LiteralPath $Folder -Force).Attributes -band [System.IO.FileAttributes]::ReparsePoint
    if ($isLink -or @(Get-ChildItem -LiteralPath $Folder -Force).Count -gt 0) {
        Stop-Install 'directory_unsafe' "somebody else has changed the new folder ${Folder}: remove it"
    }
}

function Get-Origin([string]$Url) {
    $uri = New-Object System.Uri $Url
    return ('{0}://{1}:{2}' -f $uri.Scheme, $uri.Host, $uri.Port).ToLowerInvariant()
}

# Asks a URL and writes at most so many bytes of the answer to a file. Status 0: no answer, -1: too long.
# The bearer is in the header and nowhere else.
function Send-Request([string]$Url, [string]$Bearer, [string]$Body, [string]$File, [long]$Limit, [int]$Seconds, [string]$Renewed) {
    $request = [System.Net.HttpWebRequest]::Create($Url)
    $request.AllowAutoRedirect = $false
    $request.Timeout = $Seconds * 1000
    $request.ReadWriteTimeout = $Seconds * 1000
    $request.Accept = 'text/plain, */*'
    if ($Bearer -ne '') { $request.Headers['Authorization'] = "Bearer $Bearer" }
    if ($Renewed -ne '') { $request.Headers['Myriarch-Host-Credential'] = $Renewed }
    if ($Proxy -ne '') { $request.Proxy = New-Object System.Net.WebProxy $Proxy }
    if ($null -ne $ClientIdentity) { $request.ClientCertificates.Add($ClientIdentity) | Out-Null }
    $response = $null
    $answer = @{ Status = 0; Location = ''; RetryAfter = ''; Reason = '' }
    try {
        if ($Body -ne '') {
            $bytes = [System.Text.Encoding]::UTF8.GetBytes($Body)
            $request.Method = 'POST'
            $request.ContentType = 'application/json'
            $request.ContentLength = $bytes.Length
            $stream = $request.GetRequestStream()
            $stream.Write($bytes, 0, $bytes.Length)
            $stream.Close()
        }
        $response = $request.GetResponse()
    } catch {
        # PowerShell wraps what .NET throws; an answer such as 404 is in it.
        $problem = $_.Exception
        while ($null -ne $problem -and $problem -isnot [System.Net.WebException]) { $problem = $problem.InnerException }
        if ($null -ne $problem) { $response = $problem.Response }
        $answer.Reason = ("$($_.Exception.Message)" -replace '[^ -~]', '')
    }
    if ($null -eq $response) { return $answer }
    try {
        $answer.Location = "$($response.Headers['Location'])"
        $answer.RetryAfter = "$($response.Headers['Retry-After'])"
        $size = Save-Stream $response.GetResponseStream() $File $Limit
        $answer.Status = [int]$response.StatusCode
        if ($size -gt $Limit) { $answer.Status = -1 }
    } catch {
        $answer.Reason = ("$($_.Exception.Message)" -replace '[^ -~]', '')
    } finally {
        $response.Close()
    }
    return $answer
}

function Save-Stream([System.IO.Stream]$From, [string]$File, [long]$Limit) {
    $to = [System.IO.File]::Create($File)
    try {
        $buffer = New-Object byte[] 65536
        $size = [long]0
        while ($size -le $Limit) {
            $count = $From.Read($buffer, 0, $buffer.Length)
            if ($count -le 0) { break }
            $to.Write($buffer, 0, $count)
            $size += $count
        }
        return $size
    } finally {
        $to.Close()
    }
}

function Get-PlanRequest {
    $attributes = [ordered]@{
        'host.name' = Get-AgentHostName
        'site.type' = $SiteType
        'site.id' = $SiteId
        'site.name' = $SiteName
        'site.country' = $SiteCountry
        'site.region' = $SiteRegion
        'site.timezone' = $SiteTimezone
        'deployment.environment.name' = $Environment
    }
    $given = [ordered]@{}
    foreach ($name in $attributes.Keys) {
        if ($attributes[$name] -ne '') { $given[$name] = $attributes[$name] }
    }
    $request = [ordered]@{ os = 'windows'; arch = 'amd64'; attributes = $given }
    if ($Fleet -ne '') { $request['fleet'] = $Fleet }
    if ($CollectorVersion -ne '') { $request['collectorVersion'] = $CollectorVersion }
    return $request | ConvertTo-Json -Compress
}

# Waits while the server prepares the files.
function Get-Plan([string]$Token) {
    $url = "$Server/api/v1/install/plan"
    $file = Join-Path $Work 'plan'
    $wait = [int]$PlanWait
    $clock = [System.Diagnostics.Stopwatch]::StartNew()
    $redirects = 0
    $tries = 0
    $request = Get-PlanRequest
    while ($true) {
        $answer = Send-Request $url $Token $request $file 65536 ([Math]::Min(30, $wait))
        $passed = [int]$clock.Elapsed.TotalSeconds
        $pause = 2
        if ($answer.Status -eq 200) { return Read-Plan ([System.IO.File]::ReadAllBytes($file)) }
        if (@(301, 302, 307, 308) -contains $answer.Status) {
            $redirects++
            if ($redirects -gt 3) { Stop-Install 'plan_invalid' "$Server redirects too many times" }
            $url = Get-Redirect $answer.Location
            continue
        }
        if (@(0, 408, 500, 502, 504) -contains $answer.Status) {
            $tries++
            if ($tries -ge 3 -and $passed -ge [Math]::Min(8, $wait)) {
                Stop-Install 'plan_failed' "$Server is not responding: $($answer.Status) $($answer.Reason)"
            }
        } elseif ($answer.Status -eq 503 -and (Get-ProblemCode $file) -eq 'preparing') {
            $pause = 10
            if (Test-Text $answer.RetryAfter '[0-9]{1,4}') { $pause = [Math]::Max(1, [Math]::Min(60, [int]$answer.RetryAfter)) }
            if ($passed + $pause -gt $wait) {
                Stop-Install 'plan_unavailable' "$Server is still preparing the files after $passed seconds; run the same command again later"
            }
            Write-Host "the server is preparing the files, retrying in $pause seconds"
        } elseif (@(503, 429) -contains $answer.Status) {
            Stop-Install 'plan_unavailable' "$Server is unavailable; try again in a minute"
        } elseif ($answer.Status -eq -1) {
            Stop-Install 'plan_invalid' "$Server sent a response that is too large for a plan"
        } else {
            $code = Get-ProblemCode $file
            if ($code -eq '') { $code = "http_$($answer.Status)" }
            if ($code -ceq 'distribution_without_opamp') { Stop-Install 'plan_rejected' "${code}: the distribution of this fleet $LacksOpamp" }
            $cause = Get-IssueMessage $file 'release_list_unavailable'
            if ($cause -ne '') { Stop-Install 'plan_rejected' "${code}: the server does not know this release, because $cause; see its Releases page" }
            Stop-Install 'plan_rejected' "${code}: docs/operate/install-a-host.md says what to do"
        }
        Start-Sleep -Seconds $pause
    }
}

function Get-Redirect([string]$Target) {
    if ($Target.StartsWith('/')) { $Target = "$Server$Target" }
    if ((Test-Text $Target "https?://$AuthorityPattern$PathPattern") -and (Get-Origin $Target) -eq (Get-Origin $Server)) {
        return $Target
    }
    if ($Target.StartsWith('http://')) {
        Stop-Install 'https_required' "$Server redirects to an address without TLS, which would get the token"
    }
    Stop-Install 'plan_invalid' "$Server redirects to another server, which must not get the token; name that one in -Server"
}

# The code of the first issue of a problem document, or of the document, when it looks like one.
function Get-ProblemCode([string]$File) {
    try {
        $problem = [System.IO.File]::ReadAllText($File) | ConvertFrom-Json
        $code = "$($problem.code)"
        if ($null -ne $problem.PSObject.Properties['issues'] -and @($problem.issues).Count -gt 0) {
            $code = "$(@($problem.issues)[0].code)"
        }
        if (Test-Text $code '[a-z][a-z0-9_]{1,62}') { return $code }
    } catch {
        return ''
    }
    return ''
}

# The message of the issue with this code, without what a terminal would obey.
function Get-IssueMessage([string]$File, [string]$Code) {
    try {
        $issues = @(([System.IO.File]::ReadAllText($File) | ConvertFrom-Json).issues | Where-Object { $_.code -ceq $Code })
        $message = "$($issues[0].message)" -replace '[^ -~]', ''
        return $message.Substring(0, [Math]::Min(600, $message.Length))
    } catch {
        return ''
    }
}

function Stop-Plan([string]$Problem) {
    Stop-Install 'plan_invalid' "the plan from $Server $Problem; nothing was installed"
}

# Reads a plan by the rules of the server's own reader (PlanText). It is data: nothing in it is run.
function Read-Plan([byte[]]$Bytes) {
    if ($Bytes.Length -eq 0 -or $Bytes.Length -gt $MostPlanBytes) { Stop-Plan 'has an invalid length' }
    $allowed = New-Object bool[] 256
    foreach ($character in "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._:/@+=-[]`n".ToCharArray()) {
        $allowed[[int]$character] = $true
    }
    foreach ($byte in $Bytes) {
        if (-not $allowed[$byte]) { Stop-Plan 'contains invalid characters' }
    }
    if ($Bytes[$Bytes.Length - 1] -ne 10) { Stop-Plan 'ends in the middle of a line' }
    $grant = 'myrd_[A-Za-z0-9_-]{32,400}'
    $url = "https?://$AuthorityPattern$PathPattern"
    $patterns = New-Object System.Collections.Hashtable ([System.StringComparer]::Ordinal)
    $patterns['format'] = '1'
    $patterns['fleet'] = '[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?'
    $patterns['version.source'] = 'git|ui|rollout|request'
    $patterns['opamp.endpoint'] = "wss?://$AuthorityPattern$PathPattern"
    $patterns['collector.version'] = $VersionPattern
    $patterns['collector.url'] = $url
    $patterns['collector.grant'] = $grant
    $patterns['supervisor.version'] = $VersionPattern
    $patterns['supervisor.url'] = $url
    $patterns['supervisor.grant'] = $grant
    $patterns['updater.install'] = 'true|false'
    $plan = New-Object System.Collections.Hashtable ([System.StringComparer]::Ordinal)
    $lines = [System.Text.Encoding]::ASCII.GetString($Bytes, 0, $Bytes.Length - 1).Split([char]10)
    if ($lines.Count -gt 64) { Stop-Plan 'has too many lines' }
    if ($lines[0] -cne 'format=1') { Stop-Plan 'has a format that this installer does not support' }
    foreach ($line in $lines) {
        $at = $line.IndexOf('=')
        if ($at -lt 1) { Stop-Plan 'has a line without a value' }
        $key = $line.Substring(0, $at)
        $value = $line.Substring($at + 1)
        if (-not $patterns.ContainsKey($key)) { Stop-Plan 'has a line with an unknown key' }
        if ($plan.ContainsKey($key)) { Stop-Plan 'has a duplicate key' }
        if (-not (Test-Text $value $patterns[$key])) { Stop-Plan "has an invalid value for $key" }
        $plan[$key] = $value
    }
    if ($plan.Count -ne $patterns.Count) { Stop-Plan 'lacks a value' }
    Assert-Plan $plan
    return $plan
}

# What only the host can know: everything comes from the server that was named, and is what was asked for.
function Assert-Plan($Plan) {
    $own = Get-Origin $Server
    $wanted = Get-Distribution $Plan
    if (-not (Test-Text $wanted $DistributionPattern)) { Stop-Plan 'names a file that is no collector' }
    if (Test-Text $wanted $WithoutOpamp) { Stop-Plan "has the distribution $wanted, which $LacksOpamp" }
    if (-not (Test-Text $wanted $BuiltIn) -and $wanted -cne $OwnDistribution) {
        Stop-Plan "has the distribution $wanted, whose signer this host does not know: pass -Distribution $wanted and -DistributionKey"
    }
    $names = @{
        'collector.url' = "${wanted}_$($Plan['collector.version'])_windows_amd64.tar.gz"
        'supervisor.url' = "opampsupervisor_$($Plan['supervisor.version'])_windows_amd64.exe"
    }
    foreach ($key in $names.Keys) {
        if ((Get-Origin $Plan[$key]) -ne $own) { Stop-Plan 'names a file on another server; if server.publicUrl has changed, pass the new URL in -Server' }
        if (-not $Plan[$key].EndsWith('/' + $names[$key], [System.StringComparison]::Ordinal)) {
            Stop-Plan "names a file other than $($names[$key])"
        }
    }
    # The same scheme in the words of HTTP, so that the usual ports are compared as well.
    if ($OpampEndpoint -eq '' -and (Get-Origin ($Plan['opamp.endpoint'] -replace '^ws', 'http')) -ne $own) {
        Stop-Plan 'points the agents on this host to another server; if you trust it, pass it in -OpampEndpoint'
    }
    if ($Fleet -ne '' -and $Plan['fleet'] -cne $Fleet) { Stop-Plan "is for a fleet other than $Fleet" }
    if ($CollectorVersion -ne '' -and $Plan['collector.version'] -cne $CollectorVersion) {
        Stop-Plan "has a collector version other than $CollectorVersion"
    }
}

function Get-Hash([string]$File) {
    return (Get-FileHash -LiteralPath $File -Algorithm SHA256).Hash.ToLowerInvariant()
}

# Copies the updater of the bundle, so that nobody changes it between its check and its use. Its program
# also verifies signatures.
function Copy-Updater {
    $program = Join-Path $UpdaterSource 'myriarch-updater.exe'
    $manifest = Join-Path (Split-Path -Parent $UpdaterSource) 'MANIFEST.sha256'
    if (-not (Test-Path -LiteralPath $program -PathType Leaf) -or -not (Test-Path -LiteralPath $manifest -PathType Leaf)) {
        Stop-Install 'sigstore_verifier_missing' "there is no $program with its MANIFEST.sha256, which verifies signatures: unpack the whole archive, or name its folder with -Verifier"
    }
    $links = @(Get-ChildItem -LiteralPath $UpdaterSource -Recurse -Force | Where-Object {
            $_.Attributes -band [System.IO.FileAttributes]::ReparsePoint
        })
    if ($links.Count -gt 0) { Stop-Install 'archive_invalid' "$UpdaterSource contains links: unpack the archive again" }
    $copy = Join-Path $Work 'myriarch-updater'
    Copy-Item -LiteralPath $UpdaterSource -Destination $copy -Recurse
    $listed = 0
    foreach ($line in [System.IO.File]::ReadAllLines($manifest)) {
        if (-not (Test-Text $line '[0-9a-f]{64}  myriarch-updater/.+')) { continue }
        $listed++
        $file = Join-Path $Work $line.Substring(66)
        if (-not (Test-Path -LiteralPath $file -PathType Leaf) -or (Get-Hash $file) -ne $line.Substring(0, 64)) {
            Stop-Install 'checksum_mismatch' "$UpdaterSource does not match ${manifest}: unpack the archive again"
        }
    }
    $files = @(Get-ChildItem -LiteralPath $copy -Recurse -Force | Where-Object { -not $_.PSIsContainer })
    if ($listed -eq 0 -or $files.Count -ne $listed) {
        Stop-Install 'checksum_mismatch' "$UpdaterSource has more files than $manifest lists: unpack the archive again"
    }
    return $copy
}

# Tries again what may be better the next time. A server that has a plan redirects to nobody.
function Get-File([string]$Url, [string]$Grant, [string]$File, [long]$Limit) {
    $idle = [Math]::Min(60, [int]$PlanWait)
    $redirects = 0
    for ($try = 1; $try -le 3; $try++) {
        $answer = Send-Request $Url $Grant '' $File $Limit $idle
        if ($answer.Status -eq 200) { return }
        if ($Server -eq '' -and @(301, 302, 307, 308) -contains $answer.Status -and $redirects -lt 5 -and $answer.Location.StartsWith('https://')) {
            $redirects++
            $try--
            $Url = $answer.Location
            continue
        }
        if ($answer.Status -gt 0 -and $answer.Status -lt 500 -and @(408, 429) -notcontains $answer.Status) { break }
        Start-Sleep -Seconds (2 * $try)
    }
    Stop-Install 'download_failed' "$(Split-Path -Leaf $File) could not be downloaded: $($answer.Status) $($answer.Reason)"
}

# The exit code is not enough: a Java that cannot start also exits with 1.
function Assert-Signature([string]$Name, [string[]]$Arguments) {
    # Windows PowerShell would take the first line on standard error for an exception.
    $ErrorActionPreference = 'Continue'
    try {
        $lines = @(& (Join-Path $UpdaterCopy 'myriarch-updater.exe') @Arguments 2>&1 | ForEach-Object { "$_" })
        if ($LASTEXITCODE -eq 0 -and @($lines -clike 'verified: *').Count -gt 0) { return }
        $outcome = "exited with $LASTEXITCODE"
    } catch {
        $lines = @($_.Exception.Message -split '\r?\n' | Select-Object -First 1)
        $outcome = 'did not start'
    }
    $refusals = @($lines -clike 'refused: *')
    if ($refusals.Count -gt 0) { Stop-Install 'signature_invalid' "$Name has no valid signature: $($refusals[0])" }
    $advice = "check that the archive is for this host's architecture, that App Control and antivirus software allow myriarch-updater.exe, and free memory and JAVA_TOOL_OPTIONS"
    if (@($lines -clike 'myriarch-updater: *').Count -gt 0) { $advice = 'correct what the verifier reports, and run the installer again' }
    $output = @($lines | Select-Object -First 4) -join ' '
    Stop-Install 'sigstore_verifier_failed' "the signature of $Name was not checked, so it was not installed: $advice. The verifier ${outcome}: $output"
}

# Returns the path of a file whose hash and signature are right. The identity is put together here: no
# server says who has to have signed.
function Get-Package([string]$Url, [string]$Grant, [string]$Version, [string]$Workflow) {
    $name = $Url.Substring($Url.LastIndexOf('/') + 1)
    $file = Join-Path $Work $name
    Write-Host "downloading $name"
    Get-File $Url $Grant $file $MostDownloadBytes
    Get-File "$Url.sha256" $Grant "$file.sha256" 4096
    $expected = ([System.IO.File]::ReadAllText("$file.sha256") -split '\s')[0].ToLowerInvariant()
    $actual = Get-Hash $file
    if ($expected -ne $actual) {
        Stop-Install 'checksum_mismatch' "$name has the SHA-256 $actual, which does not match its .sha256 file; it was deleted"
    }
    if ($VerifySignatures -eq 'skip') { return $file }
    Get-File "$Url.sigstore.json" $Grant "$file.sigstore.json" 1048576
    $identity = '^https://github\.com/open-telemetry/opentelemetry-collector-releases/\.github/workflows/' +
    $Workflow + '\.yaml@refs/tags/v' + [System.Text.RegularExpressions.Regex]::Escape($Version) + '$'
    $arguments = @('--identity-regexp', $identity, '--issuer', $Issuer)
    if ($Workflow -eq 'own') { $arguments = @('--any-tag', '--identity-regexp', $DistributionIdentity, '--issuer', $DistributionIssuer) }
    if ($TrustedRoot -ne '') { $arguments += @('--trusted-root', $TrustedRoot) }
    # The server mirrors Sigstore's keys. A verifier from another bundle may not know that.
    if ($Server -ne '' -and "$TrustedRoot$Verifier" -eq '') {
        $arguments += @('--tuf-cache', (Join-Path $Work 'tuf'), '--server', $Server)
        if ($CaFile -ne '') { $arguments += @('--ca-file', $CaFile) }
        if ($Proxy -ne '') { $arguments += @('--proxy', $Proxy) }
    }
    if ($Workflow -eq 'own' -and $KeyCopy -ne '') { $arguments = @('--public-key', $KeyCopy) }
    $arguments = @('verify-bundle', '--artifact', $file, '--bundle', "$file.sigstore.json", '--version', $Version) + $arguments
    Assert-Signature $name $arguments
    Write-Host "verified $name"
    return $file
}

# The marker that the updater reads, too.
function Set-Marker([string]$Folder, [string]$Program, [string]$Version, [string]$ArchiveHash, [string]$Previous) {
    $marker = [ordered]@{
        format = 1
        version = $Version
        archiveSha256 = $ArchiveHash
        binarySha256 = Get-Hash $Program
        previousVersion = $Previous
        installedAt = [DateTime]::UtcNow.ToString('yyyy-MM-ddTHH:mm:ssZ', [System.Globalization.CultureInfo]::InvariantCulture)
        source = 'package'
    }
    [System.IO.File]::WriteAllText((Join-Path $Folder 'install.json'), ($marker | ConvertTo-Json -Compress))
}

# The version of a program that is as it was installed; empty for any other.
function Get-InstalledVersion([string]$Folder, [string]$Program) {
    $marker = Join-Path $Folder 'install.json'
    if (-not (Test-Path -LiteralPath $marker) -or -not (Test-Path -LiteralPath $Program)) { return '' }
    $found = [System.IO.File]::ReadAllText($marker) | ConvertFrom-Json
    if ($found.binarySha256 -ne (Get-Hash $Program)) { return '' }
    return "$($found.version)"
}

# The program in bin is a copy, because a link needs a privilege that services do not have.
function Get-ActiveCollector {
    foreach ($folder in @(Get-ChildItem -LiteralPath (Join-Path $CollectorHome 'versions') -ErrorAction SilentlyContinue)) {
        if ((Get-InstalledVersion $folder.FullName $ActiveProgram) -eq $folder.Name) { return $folder.Name }
    }
    return ''
}

# The supervisor adds opamp to every configuration, and health.yaml adds health_check.
function Assert-Extensions([string]$Program) {
    $ErrorActionPreference = 'Continue'
    $components = & $Program 'components' 2>$null | Out-String
    $extensions = [regex]::Match($components, '(?m)^extensions:.*\n([ -].*\n)*')
    if ($LASTEXITCODE -ne 0 -or -not $extensions.Success) {
        Write-Output 'the collector does not list its components, so its extensions were not checked'
        return
    }
    foreach ($need in @('opamp, which the supervisor needs', 'health_check, which installed hosts need')) {
        if ($extensions.Value -cnotmatch "- name: $($need.Split(',')[0])\s") {
            Stop-Install 'archive_invalid' "the collector contains no extension ${need}: add it to the build"
        }
    }
}

function Install-Collector($Chosen) {
    $version = $Chosen['collector.version']
    $binary = Get-Distribution $Chosen
    # The name of the version's directory, as the updater forms it.
    $build = $version
    if ($binary -cne 'otelcol-contrib') { $build = "$version+dist.$binary" }
    $signer = 'base-release'
    if ($binary -ceq $OwnDistribution) {
        $signer = 'own'
        $binary = $DistributionBinary
    }
    $before = Get-ActiveCollector
    if ($before -eq $build) { return }
    # The plan has the version before the rollout, for new hosts. This one gets its own by the rollout.
    if ($before -ne '' -and $Chosen['version.source'] -ceq 'rollout') { return }
    if ($DryRun) {
        Invoke-Change "install collector $version" { return }
        return
    }
    $archive = Get-Package $Chosen['collector.url'] $Chosen['collector.grant'] $version $signer
    $staging = Join-Path $Work 'collector'
    New-Item -ItemType Directory -Path $staging | Out-Null
    # Only the program: the archive does not decide where a file goes.
    Invoke-Program 'archive_invalid' $Tar @('-xzf', $archive, '-C', $staging, "$binary.exe") | Out-Null
    $item = Get-Item -LiteralPath (Join-Path $staging "$binary.exe") -Force
    if ($item.PSIsContainer -or $item.Attributes -band [System.IO.FileAttributes]::ReparsePoint) {
        Stop-Install 'archive_invalid' "the $binary.exe in the archive is not a regular file"
    }
    # The supervisor starts every distribution under this name.
    $program = Join-Path $staging 'otelcol-contrib.exe'
    if ($binary -ne 'otelcol-contrib') { Move-Item -LiteralPath $item.FullName -Destination $program }
    $says = Invoke-Program 'archive_invalid' $program @('--version')
    if (($says -split '\s') -notcontains $version) {
        Stop-Install 'archive_invalid' "the collector does not report version $version"
    }
    Assert-Extensions $program
    Invoke-Change "install collector $version" {
        Set-Marker $staging $program $build (Get-Hash $archive) $before
        $target = Join-Path $CollectorHome "versions\$build"
        New-Item -ItemType Directory -Force -Path (Split-Path -Parent $target), (Split-Path -Parent $ActiveProgram) | Out-Null
        if (Test-Path -LiteralPath $target) { Remove-Item -LiteralPath $target -Recurse -Force }
        Move-Item -LiteralPath $staging -Destination $target
        Stop-OwnService 'otelcol-supervisor'
        Copy-Item -LiteralPath (Join-Path $target 'otelcol-contrib.exe') -Destination $ActiveProgram -Force
    }
}

function Install-Supervisor($Chosen) {
    $version = $Chosen['supervisor.version']
    if ((Get-InstalledVersion $SupervisorHome $SupervisorProgram) -eq $version) { return }
    if ($DryRun) {
        Invoke-Change "install supervisor $version" { return }
        return
    }
    $file = Get-Package $Chosen['supervisor.url'] $Chosen['supervisor.grant'] $version 'base-binary-release'
    Invoke-Change "install supervisor $version" {
        New-Item -ItemType Directory -Force -Path $SupervisorHome | Out-Null
        Stop-OwnService 'otelcol-supervisor'
        Copy-Item -LiteralPath $file -Destination $SupervisorProgram -Force
        Set-Marker $SupervisorHome $SupervisorProgram $version '' ''
    }
    if (-not (Test-Path -LiteralPath $SupervisorProgram -PathType Leaf)) {
        Stop-Install 'supervisor_missing' "$SupervisorProgram is missing"
    }
}

function Install-Updater {
    $program = Join-Path $UpdaterHome 'myriarch-updater.exe'
    $manifest = Join-Path (Split-Path -Parent $UpdaterSource) 'MANIFEST.sha256'
    $installed = Join-Path $UpdaterHome 'MANIFEST.sha256'
    if ((Test-Path -LiteralPath $installed) -and (Get-Hash $installed) -eq (Get-Hash $manifest)) { return }
    Invoke-Change 'install the updater' {
        Stop-OwnService 'myriarch-updater'
        if (Test-Path -LiteralPath $UpdaterHome) { Remove-Item -LiteralPath $UpdaterHome -Recurse -Force }
        Copy-Item -LiteralPath $UpdaterCopy -Destination $UpdaterHome -Recurse
        if ((Get-Hash $program) -ne (Get-Hash (Join-Path $UpdaterCopy 'myriarch-updater.exe'))) {
            Stop-Install 'checksum_mismatch' "$program is not what was verified"
        }
        Copy-Item -LiteralPath $manifest -Destination $installed
    }
}

# An exact copy, which App Control knows by the same hash. It stays with the settings until a purge.
function Install-Uninstaller {
    $source = Join-Path $Deploy 'scripts\install-windows.ps1'
    $copy = Join-Path $DataHome 'install-windows.ps1'
    if ((Test-Path -LiteralPath $copy) -and (Get-Hash $copy) -eq (Get-Hash $source)) { return }
    Invoke-Change "write $copy" { [System.IO.File]::WriteAllBytes($copy, [System.IO.File]::ReadAllBytes($source)) }
}

# Writes a text unless it is there already; with a copy of the one before.
function Set-Text([string]$File, [string]$Text) {
    $exists = Test-Path -LiteralPath $File
    if ($exists -and [System.IO.File]::ReadAllText($File) -ceq $Text) { return }
    if ($File -notmatch '(updater\.yaml|trusted_root\.json|distribution\.pub|token|has-host-credential|endpoint-override)\z') { $script:Outdated += 'otelcol-supervisor' }
    if ($File -notmatch '((supervisor|health|fallback|fallback-base)\.yaml|use-shared-token|has-host-credential|endpoint-override)\z') { $script:Outdated += 'myriarch-updater' }
    Invoke-Change "write $File" {
        if ($exists -and $File.EndsWith('.yaml')) { Copy-Item -LiteralPath $File -Destination "$File.old" -Force }
        [System.IO.File]::WriteAllText($File, $Text)
    }
}

# A line whose value is empty is left out, and so is one that ends in "# @@SINCE V@@" or
# "# @@BEFORE V@@" when the supervisor is older, or is not.
function Expand-Template([string]$Name, [string]$Supervisor, $Values) {
    $release = [version]($Supervisor -replace '-.*', '')
    $result = New-Object System.Text.StringBuilder
    foreach ($line in [System.IO.File]::ReadAllLines((Join-Path $Deploy "templates\$Name"))) {
        $rule = [regex]::Match($line, ' # @@(SINCE|BEFORE) ([0-9.]+)@@\z')
        if ($rule.Success) {
            $line = $line.Substring(0, $rule.Index)
            $older = $release -lt [version]$rule.Groups[2].Value
            if ($older -ne ($rule.Groups[1].Value -ceq 'BEFORE')) { continue }
        }
        $empty = $false
        foreach ($place in [regex]::Matches($line, '@@([A-Z_]+)@@')) {
            $value = "$($Values[$place.Groups[1].Value])"
            if ($value -eq '') { $empty = $true }
            $line = $line.Replace($place.Value, $value)
        }
        if (-not $empty) { $result.Append($line).Append("`n") | Out-Null }
    }
    return $result.ToString()
}

# What the supervisor inherits: the variables of the machine, and those of its service.
function Get-SupervisorVariables {
    $variables = @{}
    $machine = Get-ItemProperty -Path 'HKLM:\SYSTEM\CurrentControlSet\Control\Session Manager\Environment' -ErrorAction SilentlyContinue
    if ($null -ne $machine) { $machine.PSObject.Properties | ForEach-Object { $variables[$_.Name] = "$($_.Value)" } }
    foreach ($entry in Get-ServiceEnvironment) {
        $name, $value = "$entry" -split '=', 2
        $variables[$name] = $value
    }
    return $variables
}

# Entries of agent.env that hide OTLP variables as templates\supervisor-environment.sh does. No shell
# starts the service, so they cover the variables that are set now.
function Get-HiddenOtlpVariables {
    $variables = Get-SupervisorVariables
    foreach ($signal in @('', 'METRICS_', 'LOGS_')) {
        foreach ($setting in @('ENDPOINT', 'INSECURE', 'CERTIFICATE', 'CLIENT_CERTIFICATE')) {
            $name = "OTEL_EXPORTER_OTLP_$signal$setting"
            if (Test-Text "$setting=$($variables[$name])" '[A-Z_]+=|ENDPOINT=https://.*|INSECURE=false') { continue }
            "MYRIARCH_HOST_${name}: '`${env:$name}'"
            "${name}: '`$`${MYRIARCH_HOST_$name}'"
        }
    }
}

function Get-ServiceEnvironment {
    $service = Get-ItemProperty -Path 'HKLM:\SYSTEM\CurrentControlSet\Services\otelcol-supervisor' -ErrorAction SilentlyContinue
    if ($null -ne $service -and $null -ne $service.PSObject.Properties['Environment']) { $service.Environment }
}

function Set-Settings($Chosen, [string]$Endpoint, [string]$Token, [bool]$Updater) {
    $copies = @{ 'ca.pem' = $CaFile; 'trusted_root.json' = $TrustedRoot; 'fallback.yaml' = $FallbackConfig; 'distribution.pub' = $KeyCopy }
    $copies['client.crt'] = $ClientCert
    $copies['client.key'] = $ClientKey
    foreach ($name in $copies.Keys) {
        if ($copies[$name] -ne '') { Set-Text (Join-Path $Settings $name) ([System.IO.File]::ReadAllText($copies[$name])) }
    }
    $fallback = Join-Path $Settings 'fallback.yaml'
    $hasFallback = $FallbackConfig -ne '' -or ((Test-Path -LiteralPath $fallback) -and
        (Get-FileHash -LiteralPath $fallback -Algorithm SHA256).Hash -ne $PlaceholderFallback)
    $collectorEnvironment = @(Get-HiddenOtlpVariables)
    if ($CaFile -ne '') { $collectorEnvironment += "MYRIARCH_CA_FILE: '$(Join-Path $Settings 'ca.pem')'" }
    if ($CollectorNoProxy -ne '') {
        $collectorEnvironment += "NO_PROXY: '$CollectorNoProxy'"
    } elseif ($Proxy -ne '') {
        $collectorEnvironment += "HTTPS_PROXY: '`${env:MYRIARCH_HOST_HTTPS_PROXY:-}'"
    }
    $tls = @()
    if ($CaFile -ne '') { $tls += "ca_file: '$(Join-Path $Settings 'ca.pem')'" }
    $client = Get-ClientFile 'supervisor'
    if ($client[0] -ne '') { $tls += "cert_file: '$($client[0])', key_file: '$($client[1])'" }
    $client = Get-ClientFile 'updater'
    $values = @{
        ENDPOINT = $Endpoint
        TLS = $tls -join ', '
        CLIENT_CERT = $client[0]
        CLIENT_KEY = $client[1]
        PROXY = $Proxy
        COLLECTOR_ENV = $collectorEnvironment -join ', '
        CA_FILE = $(if ($CaFile -ne '') { Join-Path $Settings 'ca.pem' })
        TRUSTED_ROOT = $(if ($TrustedRoot -ne '') { Join-Path $Settings 'trusted_root.json' })
        DISTRIBUTION = $OwnDistribution
        DISTRIBUTION_BINARY = $DistributionBinary
        DISTRIBUTION_KEY = $(if ($KeyCopy -ne '') { Join-Path $Settings 'distribution.pub' })
        DISTRIBUTION_IDENTITY = $DistributionIdentity
        DISTRIBUTION_ISSUER = $DistributionIssuer
        COLLECTOR = $ActiveProgram
        INSTALL_DIR = $CollectorHome
        HEALTH_CONFIG = Join-Path $Settings 'health.yaml'
        FALLBACK_BASE = Join-Path $Settings 'fallback-base.yaml'
        FALLBACK_CONFIG = $(if ($hasFallback) { $fallback })
        SUPERVISOR_STATE = Join-Path $Data 'supervisor'
        UPDATER_STATE = Join-Path $Data 'updater'
        TOKEN_FILE = Join-Path $Settings 'enrollment-token'
        ACTIVATION = 'copy'
        ALLOW_DOWNGRADE = "$([bool]$UpdaterAllowDowngrade)".ToLowerInvariant()
        MINIMUM_VERSION = $UpdaterMinimumVersion
        SITE_TYPE = $SiteType
        SITE_ID = $SiteId
        SITE_NAME = $SiteName.Replace("'", "''")
        SITE_COUNTRY = $SiteCountry
        SITE_REGION = $SiteRegion.Replace("'", "''")
        SITE_TIMEZONE = $SiteTimezone
        ENVIRONMENT = $Environment
    }
    $supervisor = $Chosen['supervisor.version']
    $names = @('health.yaml', 'supervisor.yaml')
    if ($hasFallback) { $names = @('fallback-base.yaml') + $names }
    foreach ($name in $names) {
        Set-Text (Join-Path $Settings $name) (Expand-Template $name $supervisor $values)
    }
    if ($Updater) {
        Set-Text (Join-Path $Settings 'updater.yaml') (Expand-Template 'updater.yaml' $supervisor $values)
        Set-Text (Join-Path $Settings 'enrollment-token') "$Token`n"
    }
}

function Stop-OwnService([string]$Name) {
    if ($Root -eq '' -and $null -ne (Get-Service -Name $Name -ErrorAction SilentlyContinue)) {
        Stop-Service -Name $Name -Force
    }
}

function Register-OwnService([string]$Name, [string]$Shown, [string]$Command) {
    if ($null -ne (Get-Service -Name $Name -ErrorAction SilentlyContinue)) { return }
    Invoke-Change "create the service $Name" {
        New-Service -Name $Name -DisplayName $Shown -BinaryPathName $Command -StartupType Automatic
        Invoke-Program 'service_failed' 'sc.exe' @('failure', $Name, 'reset=', '86400', 'actions=', 'restart/5000/restart/5000/restart/60000')
    }
}

# Both services report a failed start as a stop with an error code, which only this flag makes a failure.
function Enable-RestartAfterError([string]$Name) {
    $service = Get-ItemProperty -Path "HKLM:\SYSTEM\CurrentControlSet\Services\$Name" -ErrorAction SilentlyContinue
    $flag = 'FailureActionsOnNonCrashFailures'
    if ($null -ne $service -and $null -ne $service.PSObject.Properties[$flag] -and $service.$flag -eq 1) { return }
    Invoke-Change "let Windows restart the service $Name after a failed start" {
        Invoke-Program 'service_failed' 'sc.exe' @('failureflag', $Name, '1')
    }
}

# Without a source, the event log says of each entry that its description is missing.
function Register-EventSource {
    if (Test-Path -LiteralPath $EventSourceKey) { return }
    Invoke-Change 'register the event source otelcol-supervisor' {
        New-Item -Path $EventSourceKey
        New-ItemProperty -Path $EventSourceKey -Name 'EventMessageFile' -PropertyType ExpandString -Value '%SystemRoot%\System32\EventCreate.exe'
        New-ItemProperty -Path $EventSourceKey -Name 'TypesSupported' -PropertyType DWord -Value 7
    }
}

# False also when the members cannot be listed, as for a group with a deleted account.
function Test-CounterAccess {
    try {
        return $null -ne (Get-LocalGroupMember -SID $PerformanceMonitorUsers -Member $SupervisorAccount)
    } catch {
        return $false
    }
}

# Host metrics read disk and load from performance counters. A collector without them still runs, so this only warns.
function Grant-CounterAccess {
    if (Test-CounterAccess) { return }
    try {
        # There, the group is that of the whole domain.
        if ((Get-CimInstance -ClassName Win32_OperatingSystem).ProductType -eq 2) { throw 'this host is a domain controller' }
        if (-not $DryRun) { Add-LocalGroupMember -SID $PerformanceMonitorUsers -Member $SupervisorAccount }
        Invoke-Change "add $SupervisorAccount to the group Performance Monitor Users" { return }
    } catch {
        if ($_.FullyQualifiedErrorId -like 'MemberExists*') { return }
        Write-Output "WARNING: host metrics can lack disk and load, because $SupervisorAccount was not added to the group Performance Monitor Users: $($_.Exception.Message)"
    }
}

function Unregister-Supervisor {
    if (Test-CounterAccess) {
        Invoke-Change "remove $SupervisorAccount from the group Performance Monitor Users" {
            Remove-LocalGroupMember -SID $PerformanceMonitorUsers -Member $SupervisorAccount
        }
    }
    if (Test-Path -LiteralPath $EventSourceKey) {
        Invoke-Change 'remove the event source otelcol-supervisor' { Remove-Item -LiteralPath $EventSourceKey -Recurse }
    }
}

# The account exists once the service does. The token is in the environment of the service, whose
# registry key every user may read unless it is closed first.
# The service's variables with the feature gate of -SourceBytes, as templates\supervisor-environment.sh sets
# them. A collector exits on a gate that it does not know. No shell starts the service, so it is asked now.
function Add-SourceBytesVariable([string[]]$Entries) {
    if (-not $SourceBytes) { return $Entries }
    $gate = 'telemetry.newPipelineTelemetry'
    $ErrorActionPreference = 'Continue'
    # A dry run has installed no collector.
    $state = 'Stage: Alpha'
    if (Test-Path -LiteralPath $ActiveProgram) { $state = & $ActiveProgram 'featuregate' $gate 2>$null | Out-String }
    if ($state -cnotmatch 'Stage: Alpha|Enabled: true') {
        Write-Warning "the collector has no feature gate $gate, so -SourceBytes has no effect"
        return $Entries
    }
    $gates = @("$((Get-SupervisorVariables)['MYRIARCH_FEATURE_GATES'])" -split ',' | Where-Object { $_ })
    if ($state -cmatch 'Stage: Alpha' -and $gates -cnotcontains $gate) {
        $Entries = @($Entries | Where-Object { $_ -notlike 'MYRIARCH_FEATURE_GATES=*' })
        $Entries += "MYRIARCH_FEATURE_GATES=$(($gates + $gate) -join ',')"
    }
    $Entries | Where-Object { $_ -notlike 'MYRIARCH_OMIT_SCOPE_INFO=*' }
    'MYRIARCH_OMIT_SCOPE_INFO=false'
}

function Register-Supervisor([string]$Token) {
    $name = 'otelcol-supervisor'
    $config = Join-Path $Settings 'supervisor.yaml'
    Register-OwnService $name 'OpenTelemetry Collector, managed by myriarch' "`"$SupervisorProgram`" --config `"$config`""
    $key = "HKLM:\SYSTEM\CurrentControlSet\Services\$name"
    $variable = "MYRIARCH_ENROLLMENT_TOKEN=$Token"
    $added = @()
    if (-not (Get-SupervisorVariables).ContainsKey('MYRIARCH_STATE_DIRECTORY')) {
        $added += "MYRIARCH_STATE_DIRECTORY=$(Join-Path $Data 'supervisor\collector-state')"
    }
    $present = @(Get-ServiceEnvironment)
    $kept = @(Add-SourceBytesVariable @(Add-ProxyVariable $present) | Where-Object { $_ })
    $isSame = "$($kept | Sort-Object)" -ceq "$($present | Sort-Object)"
    if ($isSame -and $kept -ccontains $variable -and $added.Count -eq 0) { return }
    Invoke-Change "give the service $name its account and its token" {
        Invoke-Program 'service_failed' 'sc.exe' @('config', $name, 'obj=', "NT SERVICE\$name")
        Invoke-Program 'acl_failed' 'icacls.exe' @($Settings, '/grant:r', "NT SERVICE\${name}:(OI)(CI)RX")
        Invoke-Program 'acl_failed' 'icacls.exe' @((Join-Path $Data 'supervisor'), '/grant:r', "NT SERVICE\${name}:(OI)(CI)M")
        $tokenFile = Join-Path $Settings 'enrollment-token'
        if (Test-Path -LiteralPath $tokenFile) {
            Invoke-Program 'acl_failed' 'icacls.exe' @($tokenFile, '/inheritance:r', '/grant:r', '*S-1-5-18:F', '*S-1-5-32-544:F')
        }
        Close-RegistryKey $key
        $others = @($kept | Where-Object { -not "$_".StartsWith('MYRIARCH_ENROLLMENT_TOKEN=') })
        New-ItemProperty -Path $key -Name 'Environment' -PropertyType MultiString -Value ($others + $added + $variable) -Force
    }
}

function Close-RegistryKey([string]$Key) {
    try {
        $acl = New-Object System.Security.AccessControl.RegistrySecurity
        $acl.SetAccessRuleProtection($true, $false)
        foreach ($sid in @('S-1-5-18', 'S-1-5-32-544')) {
            $account = New-Object System.Security.Principal.SecurityIdentifier $sid
            $acl.AddAccessRule((New-Object System.Security.AccessControl.RegistryAccessRule(
                        $account, 'FullControl', 'ContainerInherit', 'None', 'Allow')))
        }
        Set-Acl -Path $Key -AclObject $acl
    } catch {
        Stop-Install 'acl_failed' "cannot restrict access to $Key"
    }
}

function Start-OwnService([string]$Name, [bool]$Changed) {
    if ($NoStart) { return }
    $service = Get-Service -Name $Name -ErrorAction SilentlyContinue
    if ($null -ne $service -and $service.Status -eq 'Running' -and -not $Changed) { return }
    Invoke-Change "start the service $Name" {
        try {
            Restart-Service -Name $Name -Force
        } catch {
            Stop-Install 'service_failed' "$Name failed to start; the supervisor logs to the event log, the updater to $Settings\updater.log"
        }
    }
}

function Uninstall-Everything {
    # First, because the account exists only while its service does.
    if ($Root -eq '' -and $null -ne (Get-Service -Name 'otelcol-supervisor' -ErrorAction SilentlyContinue)) { Unregister-Supervisor }
    foreach ($name in @('myriarch-updater', 'otelcol-supervisor')) {
        if ($Root -ne '' -or $null -eq (Get-Service -Name $name -ErrorAction SilentlyContinue)) { continue }
        Invoke-Change "remove the service $name" {
            Stop-Service -Name $name -Force
            Invoke-Program 'service_failed' 'sc.exe' @('delete', $name)
        }
    }
    $folders = @($ProgramHome)
    if ($Purge) { $folders += $DataHome }
    foreach ($folder in $folders) {
        if (-not (Test-Path -LiteralPath $folder)) { continue }
        Invoke-Change "remove $folder" { Remove-Item -LiteralPath $folder -Recurse -Force }
    }
    if ($Changes -eq 0) { Write-Output 'there is nothing to remove' }
}

# The manual path: versions by options, files from the releases or a mirror of them.
function Get-ManualPlan {
    $version = $CollectorVersion
    if ($version -eq '') { $version = $DefaultCollectorVersion }
    if ($version -eq 'latest') {
        $answer = Send-Request "$Releases/latest" '' '' (Join-Path $Work 'latest') 1048576 30
        $version = $answer.Location -replace '\A.*/releases/tag/v', ''
        if (-not (Test-Text $version $VersionPattern)) {
            Stop-Install 'download_failed' "$Releases/latest names no version: name one with -CollectorVersion"
        }
    }
    $supervisor = $SupervisorVersion
    if ($supervisor -eq '') { $supervisor = $version }
    $name = $KeptDistribution
    if ($name -eq '') { $name = $Distribution }
    if ($name -eq '') { $name = 'otelcol-contrib' }
    return @{
        'collector.version' = $version
        'collector.url' = "$ReleaseBaseUrl/v$version/${name}_${version}_windows_amd64.tar.gz"
        'collector.grant' = ''
        'supervisor.version' = $supervisor
        'supervisor.url' = "$ReleaseBaseUrl/cmd/opampsupervisor/v$supervisor/opampsupervisor_${supervisor}_windows_amd64.exe"
        'supervisor.grant' = ''
    }
}

function Install-Everything {
    $token = Read-Token
    Assert-Unedited 'supervisor.yaml' $KeptSupervisor
    Assert-Unedited 'updater.yaml' $KeptUpdater
    $script:ClientIdentity = Get-ClientIdentity
    if ($DryRun) {
        $script:Work = Join-Path ([System.IO.Path]::GetTempPath()) ([Guid]::NewGuid().ToString())
        New-Item -ItemType Directory -Path $Work | Out-Null
    } else {
        $script:Work = Join-Path $ProgramHome ('install-' + [Guid]::NewGuid().ToString())
        New-Item -ItemType Directory -Force -Path $ProgramHome | Out-Null
        New-PrivateFolder $Work
    }
    $script:KeyCopy = Copy-DistributionKey
    if ($Server -ne '') { $chosen = Get-Plan $token } else { $chosen = Get-ManualPlan }
    $updater = [bool]$WithUpdater
    $endpoint = $OpampEndpoint
    if ($Server -ne '') {
        $updater = $chosen['updater.install'] -ceq 'true'
        if ($endpoint -eq '') { $endpoint = $chosen['opamp.endpoint'] }
        Write-Output "the plan: fleet $($chosen['fleet']), collector $($chosen['collector.version']) ($($chosen['version.source']))"
    }
    $before = "$($KeptSupervisor['server.endpoint'])"
    if ($before -ne '' -and $before -cne $endpoint) { Write-Output "the OpAMP endpoint changes to $endpoint; it was $before" }
    # An updater that is installed already must get the new settings too.
    if (Test-Path -LiteralPath $UpdaterHome) { $updater = $true }
    $token = Select-Credential $endpoint $token
    if (-not $DryRun) {
        if ($updater -or $VerifySignatures -ne 'skip') { $script:UpdaterCopy = Copy-Updater }
        # Again: the server may have taken minutes, in which others could make it.
        if ($Root -eq '') { Assert-Private $DataHome }
        foreach ($folder in @($DataHome, $Settings, $Data, (Join-Path $Data 'supervisor'), (Join-Path $Data 'updater'))) {
            if (-not (Test-Path -LiteralPath $folder)) { New-PrivateFolder $folder }
        }
    }
    Install-Uninstaller
    Install-Collector $chosen
    Install-Supervisor $chosen
    if ($updater) { Install-Updater }
    Set-Settings $chosen $endpoint $token $updater
    Write-CredentialMode
    Write-OverrideMarker ($Server -ne '' -and $endpoint -cne $chosen['opamp.endpoint'])
    if ($Root -eq '') { Enable-Services $token $updater }
    if ($DeleteTokenFile) { Remove-TokenFile $token }
    if ($Root -ne '' -and $SourceBytes) { Write-Warning '-Root registers no service, so pass -SourceBytes again on the host' }
    Confirm-NewCredential $endpoint $token
    if ($Root -eq '' -and -not $NoStart -and -not $DryRun -and $ConnectWait -ne '0') { Write-ConnectionReport $endpoint $token $updater }
    if ($Changes -eq 0) { Write-Output "nothing to change: collector $($chosen['collector.version']) is already installed" }
}

function Enable-Services([string]$Token, [bool]$Updater) {
    $before = $Changes
    Register-Supervisor $Token
    # A process gets its groups when it starts.
    Grant-CounterAccess
    $needsRestart = $Changes -gt $before -or $Outdated -contains 'otelcol-supervisor'
    Enable-RestartAfterError 'otelcol-supervisor'
    Register-EventSource
    Start-OwnService 'otelcol-supervisor' $needsRestart
    if (-not $Updater) { return }
    $program = Join-Path $UpdaterHome 'myriarch-updater.exe'
    $config = Join-Path $Settings 'updater.yaml'
    Register-OwnService 'myriarch-updater' 'Updates the OpenTelemetry Collector' "`"$program`" run --config `"$config`""
    Enable-RestartAfterError 'myriarch-updater'
    Start-OwnService 'myriarch-updater' ($Outdated -contains 'myriarch-updater')
}

# .NET does not know the folder in which PowerShell is.
foreach ($option in @('TokenFile', 'CaFile', 'FallbackConfig', 'TrustedRoot', 'Verifier', 'Root', 'ClientCert', 'ClientKey')) {
    $given = Get-Variable -Name $option
    if ($given.Value -ne '') { $given.Value = $PSCmdlet.GetUnresolvedProviderPathFromPSPath($given.Value) }
}
$Deploy = Split-Path -Parent $PSScriptRoot
$UpdaterSource = Join-Path (Split-Path -Parent $Deploy) 'myriarch-updater'
if ($Verifier -ne '') { $UpdaterSource = $Verifier }
$UpdaterCopy = ''
$ProgramHome = Join-Path $env:ProgramFiles 'Myriarch'
$DataHome = Join-Path $env:ProgramData 'Myriarch'
if ($Root -ne '') {
    $ProgramHome = Join-Path $Root 'Program Files\Myriarch'
    $DataHome = Join-Path $Root 'ProgramData\Myriarch'
}
$CollectorHome = Join-Path $ProgramHome 'collector'
$ActiveProgram = Join-Path $CollectorHome 'bin\otelcol-contrib.exe'
$SupervisorHome = Join-Path $ProgramHome 'supervisor'
$SupervisorProgram = Join-Path $SupervisorHome 'opampsupervisor.exe'
$UpdaterHome = Join-Path $ProgramHome 'updater'
$Settings = Join-Path $DataHome 'settings'
$Data = Join-Path $DataHome 'data'
$Tar = "$env:SystemRoot\System32\tar.exe"

if ($Help) {
    Get-Content -LiteralPath $PSCommandPath -TotalCount 54
    exit 0
}
try {
    Restore-Setting
    Assert-Options
    Assert-Host
    if ($Uninstall) { Uninstall-Everything } else { Install-Everything }
} catch {
    if ($null -eq $Failure) { $Failure = @('installer_failed', "$($_.Exception.Message); run the same command again") }
} finally {
    if ($Work -ne '' -and (Test-Path -LiteralPath $Work)) { Remove-Item -LiteralPath $Work -Recurse -Force }
}
if ($null -ne $Failure) {
    [Console]::Error.WriteLine("ERROR [$($Failure[0])] $($Failure[1])")
    exit $StatusOf[$Failure[0]]
}
exit 0
