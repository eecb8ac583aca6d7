package dev.myriarch.delivery.install;

import dev.myriarch.delivery.install.LinuxInstaller.Result;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The installer of Windows hosts in a PowerShell for Linux; it installs into a folder. The programs
 * of System32 are fakes, so nothing here shows permissions or services.
 */
final class WindowsInstaller {
    private static final String SHELL = System.getenv().getOrDefault("MYRIARCH_TEST_PWSH", "");

    private final Path folder;
    private final String server;
    final Path bundle;
    final Path root;

    WindowsInstaller(Path folder, InstallServer server) throws IOException {
        this.folder = folder;
        this.server = server.url();
        // The archives differ in the name of the program alone.
        LinuxInstaller linux = new LinuxInstaller(folder, server);
        root = linux.root;
        bundle = folder.resolve("bundle");
        Files.move(
                linux.updater().resolve("bin/myriarch-updater"),
                linux.updater().resolve("myriarch-updater.exe"));
        Path manifest = bundle.resolve("MANIFEST.sha256");
        Files.writeString(
                manifest,
                Files.readString(manifest).replace("bin/myriarch-updater", "myriarch-updater.exe"));
        Files.createDirectories(programFiles());
        fake("tar.exe", "exec tar \"$@\"");
    }

    static void skipWithoutPowerShell(Class<?> test) {
        Skip.unless(
                !SHELL.isEmpty(),
                test,
                "MYRIARCH_TEST_PWSH names no PowerShell 7; see docs/develop/testing.md");
    }

    void replaceVerifier(String content) throws IOException {
        String name = "myriarch-updater/myriarch-updater.exe";
        Path program = Files.writeString(bundle.resolve(name), content);
        Files.writeString(
                bundle.resolve("MANIFEST.sha256"),
                Sha256.hex(Files.readAllBytes(program)) + "  " + name + "\n");
    }

    Path programFiles() {
        return folder.resolve("Program Files");
    }

    /** Puts a shell script in the place of a program of System32. */
    void fake(String name, String script) throws IOException {
        Path program = folder.resolve("Windows/System32/" + name);
        Files.createDirectories(program.getParent());
        Files.writeString(program, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Installs from the server, with further options. */
    Result install(String... more) {
        List<String> options = new ArrayList<>(List.of("-Server", server, "-TokenFile", "token"));
        options.addAll(
                List.of(
                        "-TrustedRoot",
                        "trusted_root.json",
                        "-SiteType",
                        "store",
                        "-SiteId",
                        "0042"));
        options.addAll(List.of(more));
        return run(options);
    }

    Result run(List<String> options) {
        return script(
                bundle.resolve("deploy/scripts/install-windows.ps1"),
                Stream.concat(Stream.of("-Root", root.toString()), options.stream()).toList());
    }

    /** Runs the copy that the installer has left on the host. */
    Result uninstall(String... more) {
        return script(
                root.resolve("ProgramData/Myriarch/install-windows.ps1"),
                Stream.concat(Stream.of("-Root", root.toString(), "-Uninstall"), Stream.of(more))
                        .toList());
    }

    /** As if somebody pasted it. */
    Result paste(String text) throws IOException {
        return script(Files.writeString(folder.resolve("pasted.ps1"), text), List.of());
    }

    private Result script(Path file, List<String> options) {
        List<String> command =
                new ArrayList<>(List.of(SHELL, "-NoProfile", "-File", file.toString()));
        command.addAll(options);
        Map<String, String> environment =
                Map.of(
                        "SystemRoot",
                        folder + "/Windows",
                        "ProgramFiles",
                        programFiles().toString(),
                        "ProgramData",
                        folder + "/ProgramData",
                        "SSL_CERT_FILE",
                        folder + "/ca.crt",
                        "NO_COLOR",
                        "1",
                        "POWERSHELL_TELEMETRY_OPTOUT",
                        "1");
        try (ProcessUnderTest process = ProcessUnderTest.start(command, folder, environment)) {
            int status = process.awaitEnd(Duration.ofMinutes(5));
            return new Result(status, process.output(), process.errors());
        }
    }
}
