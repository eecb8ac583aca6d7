# What the command for a Windows host does before the installer takes over. $P has the values; these
# comments are left out. Only cmdlets and programs of Windows: where App Control rules, a typed
# command may use no type of .NET.
$ErrorActionPreference = 'Stop'
$ProgressPreference = 'SilentlyContinue'
$system = "$env:SystemRoot\System32"
function Stop-Install($Code, $Text) { throw "ERROR [$Code] $Text" }
# High: an elevated administrator. System: scheduled tasks, software distribution.
$groups = (& "$system\whoami.exe" /groups) -join ' '
if ($groups -notmatch 'S-1-16-(12288|16384)\b') { Stop-Install 'privilege_required' 'run this command in an elevated PowerShell' }
# A policy of the domain wins over the one that this command sets for the installer.
$policy = Get-ExecutionPolicy -List | Where-Object { "$($_.Scope)" -in 'MachinePolicy', 'UserPolicy' -and "$($_.ExecutionPolicy)" -ne 'Undefined' } | Select-Object -First 1
if ($policy -and "$($policy.ExecutionPolicy)" -in 'AllSigned', 'Restricted') { Stop-Install 'execution_policy_blocked' 'Group Policy allows signed scripts only, and the installer is not signed' }
$token = $P.Token
if ($P.Prompt) { $token = "$(Read-Host $P.Prompt)".Trim() }
if ($P.TokenFile) {
  if (-not (Test-Path -LiteralPath $P.TokenFile -PathType Leaf)) { Stop-Install 'file_unreadable' "there is no file $($P.TokenFile) with the enrollment token" }
  $token = "$(Get-Content -LiteralPath $P.TokenFile -TotalCount 1)"
}
if (-not $token -or $token -like '@@*') { Stop-Install 'option_missing' 'the command has no enrollment token: replace the placeholder with one' }
if ($token -cnotmatch '^[A-Za-z0-9_.~+/=-]+\z') { Stop-Install 'option_invalid' 'the enrollment token contains an invalid character' }
# Standard users cannot write to the program folder, so nobody has a handle of the new directory.
$dir = Join-Path $env:ProgramFiles "myriarch-install-$(New-Guid)"
$null = New-Item -ItemType Directory -Path $dir
try {
  $null = & "$system\icacls.exe" $dir /inheritance:r /grant:r '*S-1-5-18:(OI)(CI)F' '*S-1-5-32-544:(OI)(CI)F'
  if ($LASTEXITCODE -ne 0) { Stop-Install 'acl_failed' "the permissions of $dir cannot be set" }
  $null = & "$system\icacls.exe" $dir /setowner '*S-1-5-32-544'
  if ($LASTEXITCODE -ne 0) { Stop-Install 'acl_failed' "the owner of $dir cannot be set" }
  $file = $P.TokenFile
  if (-not $file) {
    $file = Join-Path $dir 'token'
    Set-Content -LiteralPath $file -Value $token -Encoding ascii
  }
  $archive = Join-Path $dir $P.Bundle
  Write-Host "Getting the installer from $($P.Server)"
  try { Invoke-WebRequest -UseBasicParsing -MaximumRedirection 0 -Headers @{ Authorization = "Bearer $token" } -Uri "$($P.Server)/api/v1/install/bundles/$($P.Bundle)" -OutFile $archive }
  catch {
    $status = $_.Exception.Response.StatusCode
    if ($status -eq 401) { Stop-Install 'download_failed' 'the server rejected the enrollment token: create a new one' }
    if ($status -eq 503) { Stop-Install 'download_failed' 'the server is unavailable (status 503), as it is until a restore has been reviewed: see its log' }
    Stop-Install 'download_failed' "the installer could not be downloaded from $($P.Server): $($_.Exception.Message)"
  }
  if (-not (Test-Path -LiteralPath $archive)) { Stop-Install 'download_failed' "the installer could not be downloaded from $($P.Server)" }
  if ((Get-FileHash -LiteralPath $archive -Algorithm SHA256).Hash -ne $P.Sha256) { Stop-Install 'checksum_mismatch' 'the installer does not match the checksum in this command: copy the command again' }
  $bundle = Join-Path $dir 'bundle'
  try { Expand-Archive -LiteralPath $archive -DestinationPath $bundle }
  catch { Stop-Install 'archive_invalid' 'the installer archive cannot be unpacked' }
  $script = Join-Path $bundle 'deploy\scripts\install-windows.ps1'
  if (-not (Test-Path -LiteralPath $script)) { Stop-Install 'archive_invalid' 'the archive has no installer for Windows' }
  Unblock-File -LiteralPath $script
  $options = $P.Options
  & "$system\WindowsPowerShell\v1.0\powershell.exe" -NoProfile -ExecutionPolicy RemoteSigned -File $script -Server $P.Server -TokenFile $file @options
  if ($LASTEXITCODE -ne 0) { Stop-Install 'installer_failed' "the installer exited with code $LASTEXITCODE" }
}
finally { Remove-Item -LiteralPath $dir -Recurse -Force }
