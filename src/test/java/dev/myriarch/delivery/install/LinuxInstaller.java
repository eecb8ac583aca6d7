package dev.myriarch.delivery.install;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The installer of Linux hosts as it is in an archive of a release, and what it is told in every
 * run. It installs into a folder. The updater beside it, which verifies signatures, is the real
 * one, started from the class path.
 */
final class LinuxInstaller {
    private final Path bundle;
    private final List<String> always = new ArrayList<>();
    final Path root;
    final Path tokenFile;

    /** What a run ended with. */
    record Result(int status, List<String> output, List<String> errors) {
        String text() {
            return String.join("\n", output) + "\n" + String.join("\n", errors);
        }
    }

    LinuxInstaller(Path folder, InstallServer server) throws IOException {
        bundle = folder.resolve("bundle");
        copy(Path.of("deploy"), bundle.resolve("deploy"));
        Path program = bundle.resolve("myriarch-updater/bin/myriarch-updater");
        Files.createDirectories(program.getParent());
        Files.writeString(
                program,
                "#!/bin/sh\nexec '%s/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '%s' dev.myriarch.updater.MyriarchUpdater \"$@\"\n"
                        .formatted(
                                System.getProperty("java.home"),
                                System.getProperty("java.class.path")));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(
                bundle.resolve("MANIFEST.sha256"),
                Sha256.hex(Files.readAllBytes(program))
                        + "  myriarch-updater/bin/myriarch-updater\n");
        root = folder.resolve("root");
        tokenFile = Files.writeString(folder.resolve("token"), InstallServer.TOKEN + "\n");
        Path trust = server.signer().writeRoot(folder.resolve("trusted_root.json"));
        Path authority = server.authority().writeCertificate(folder, "ca");
        for (String each :
                List.of(
                        "--server=" + server.url(),
                        "--token-file=" + tokenFile,
                        "--ca-file=" + authority,
                        "--trusted-root=" + trust,
                        "--root=" + root,
                        "--site-type=store",
                        "--site-id=0042")) {
            always.addAll(List.of(each.split("=", 2)));
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.walkFileTree(
                from,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path folder, BasicFileAttributes attributes) throws IOException {
                        Files.createDirectories(to.resolve(from.relativize(folder)));
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                            throws IOException {
                        Files.copy(file, to.resolve(from.relativize(file)));
                        return FileVisitResult.CONTINUE;
                    }
                });
    }

    /** Replaces the verifier, which saves a JVM for each file in tests of other steps. */
    void acceptAnySignature() throws IOException {
        replaceVerifier("#!/bin/sh\necho 'verified: any'\n");
    }

    void replaceVerifier(String content) throws IOException {
        Path program = Files.writeString(updater().resolve("bin/myriarch-updater"), content);
        Files.writeString(
                bundle.resolve("MANIFEST.sha256"),
                Sha256.hex(Files.readAllBytes(program))
                        + "  myriarch-updater/bin/myriarch-updater\n");
    }

    /** Runs only the last step, which an installation into a folder leaves out. */
    Result report(String credential) {
        String script =
                """
                set -eu
                for part in common options server settings enroll; do . "deploy/scripts/linux/$part.sh"; done
                read_options --ca-file "$3" --connect-wait 1 --with-updater --opamp-endpoint "ws${2#http}/v1/opamp"
                credential=$1 work=. curl_cert=
                instance_uid() { echo 01942b7e-be22-7deb-8fe4-ad1dc54e0909; }
                report_connection
                """;
        String url = always.get(always.indexOf("--server") + 1);
        String ca = always.get(always.indexOf("--ca-file") + 1);
        List<String> command = List.of("dash", "-c", script, "sh", credential, url, ca);
        try (ProcessUnderTest process = ProcessUnderTest.start(command, bundle, Map.of())) {
            int status = process.awaitEnd(Duration.ofMinutes(2));
            return new Result(status, process.output(), process.errors());
        }
    }

    /** Runs only the check of one signature. */
    Result verify(String shell) {
        String script =
                """
                set -eu
                for part in common options packages; do . "deploy/scripts/linux/$part.sh"; done
                read_options --site-id 0042
                work=. bundle=. home=/opt/myriarch
                verify file 1.0.0 base-release file
                """;
        try (ProcessUnderTest process =
                ProcessUnderTest.start(
                        List.of(shell, "-c", script), bundle, Map.of("LC_ALL", "C"))) {
            int status = process.awaitEnd(Duration.ofMinutes(2));
            return new Result(status, process.output(), process.errors());
        }
    }

    Path updater() {
        return bundle.resolve("myriarch-updater");
    }

    /** Installs from the server, with further options. */
    Result install(String shell, String... more) {
        return run(shell, Stream.concat(always.stream(), Stream.of(more)).toList(), Map.of());
    }

    /**
     * Lets the installer read plans, all in one process, which saves many.
     *
     * @return exit status of each
     */
    Map<String, Integer> read(Map<String, byte[]> plans, String server) throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "dash",
                                "-c",
                                """
                                set -eu
                                export LC_ALL=C
                                for part in common options server; do . "deploy/scripts/linux/$part.sh"; done
                                server=$1 architecture=$2 fleet= opamp_endpoint=
                                shift 2
                                for plan in "$@"; do
                                  status=0
                                  (collector_version= && read_plan >/dev/null) || status=$?
                                  echo "$status"
                                done
                                """,
                                "sh",
                                server,
                                InstallServer.machine()));
        for (Map.Entry<String, byte[]> plan : plans.entrySet()) {
            command.add(
                    Files.write(bundle.resolve("plan-" + command.size()), plan.getValue())
                            .toString());
        }
        try (ProcessUnderTest process = ProcessUnderTest.start(command, bundle, Map.of())) {
            process.awaitEnd(Duration.ofMinutes(2));
            Map<String, Integer> statuses = new LinkedHashMap<>();
            Iterator<String> lines = process.output().iterator();
            plans.keySet().forEach(name -> statuses.put(name, Integer.valueOf(lines.next())));
            return statuses;
        }
    }

    ProcessUnderTest start(String shell, List<String> options, Map<String, String> environment) {
        List<String> command = new ArrayList<>(List.of(shell));
        command.add(bundle.resolve("deploy/scripts/install-linux.sh").toString());
        command.addAll(options);
        return ProcessUnderTest.start(command, bundle, environment);
    }

    /** Starts one whose environment has variables with the names of secrets in the script. */
    ProcessUnderTest startWatched() {
        return start(
                "dash",
                always,
                Map.of("token", "x", "collector_grant", "x", "supervisor_grant", "x"));
    }

    Result run(String shell, List<String> options, Map<String, String> environment) {
        try (ProcessUnderTest process = start(shell, options, environment)) {
            int status = process.awaitEnd(Duration.ofMinutes(2));
            return new Result(status, process.output(), process.errors());
        }
    }
}
