package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.ReleaseMirror;
import dev.myriarch.testing.SigningAuthority;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.TufRepositories;
import dev.myriarch.updater.MyriarchUpdater;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole server that learns by TUF whose signatures count. */
final class FollowedKeysServerTest {
    private static final String LINUX = "linux/amd64";
    private static final String READY = "\"signatureVerified\":true";
    private static final String REFUSED = "was rejected";

    @TempDir private Path folder;

    private final TestDatabase database = TestDatabase.create();
    private final ReleaseMirror releases = ReleaseMirror.start();
    private final ReleaseMirror keys = ReleaseMirror.start();

    @AfterEach
    void stop() {
        keys.close();
        releases.close();
        database.close();
    }

    @Test
    void newKeysCountWithoutARestartAndOldOnesDoNotComeBackWithOne() throws IOException {
        SigningAuthority before = new SigningAuthority();
        SigningAuthority after = new SigningAuthority();
        TufRepositories.write(folder, before, after);
        Path story = folder.resolve("all_keys_rotated_past_an_expired_root");
        Path settings = settings(story.resolve("root.json"));
        Path repository = QuickstartCopy.in(folder.resolve("repository")).folder();

        try (DevServer server = ServerInTest.start(settings, repository)) {
            assertThat(fetch(server, "0.158.0", before)).contains("timestamp.json is not there");
            TufRepositories.serve(story.resolve("before"), keys);
            assertThat(fetch(server, "0.159.0", before)).contains(READY);
            assertThat(fetch(server, "0.160.0", after)).contains(REFUSED);
            assertThat(hostAccepts(server, story, before)).isTrue();
            assertThat(hostAccepts(server, story, after)).isFalse();
            TufRepositories.serve(story.resolve("after"), keys);
            assertThat(fetch(server, "0.161.0", after)).contains(READY);
            assertThat(hostAccepts(server, story, after)).isTrue();
            assertThat(hostAccepts(server, story, before)).isFalse();
        }

        TufRepositories.serve(story.resolve("before"), keys);
        keys.replace("2.root.json", Optional.empty());
        try (DevServer server = ServerInTest.start(settings, repository)) {
            assertThat(fetch(server, "0.162.0", before)).contains(REFUSED);
            assertThat(fetch(server, "0.163.0", after)).contains(READY);
        }
    }

    /** Verifies as an installer does, on a host that reaches only the server. */
    private boolean hostAccepts(DevServer server, Path story, SigningAuthority signer)
            throws IOException {
        byte[] archive = {1, 2, 3};
        List<String> arguments =
                List.of(
                        "verify-bundle",
                        "--version",
                        "0.161.0",
                        "--artifact",
                        Files.write(folder.resolve("archive"), archive).toString(),
                        "--bundle",
                        Files.write(folder.resolve("bundle"), signer.sign(archive, "0.161.0"))
                                .toString(),
                        "--tuf-cache",
                        folder.resolve("host-cache").toString(),
                        "--tuf-root",
                        story.resolve("root.json").toString(),
                        "--server",
                        server.url().toString());
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                MyriarchUpdater.class.getName()));
        command.addAll(arguments);
        try (ProcessUnderTest updater = ProcessUnderTest.start(command, folder, Map.of())) {
            int exit = updater.awaitEnd(Duration.ofMinutes(2));
            assertThat(updater.errors().toString()).doesNotContain("no trusted root");
            assertThat(exit).as("%s", updater.errors()).isIn(0, 1);
            return exit == 0;
        }
    }

    private Path settings(Path firstRoot) throws IOException {
        return Files.writeString(
                folder.resolve("myriarchd.yaml"),
                """
                database: {dsn: "%s"}
                outbound: {allowedCidrs: [127.0.0.1/32, "::1/128"]}
                artifacts:
                  dir: "%s"
                  sourceBaseUrl: %s
                  verify: {tufRepositoryUrl: "%s", tufRootFile: "%s"}
                """
                        .formatted(
                                MigrateCommandPgTest.dsn(database.url()),
                                folder.resolve("artifacts"),
                                releases.url(),
                                keys.url(),
                                firstRoot));
    }

    /** Releases a version, and returns what the API says of it when the server has tried it. */
    private String fetch(DevServer server, String version, SigningAuthority signer) {
        byte[] archive = releases.release(version, LINUX, ReleaseMirror.program(LINUX));
        releases.replace(
                ReleaseMirror.asset(version, LINUX) + ".sigstore.json",
                Optional.of(signer.sign(archive, version)));
        ApiClient api = new ApiClient(server.url(), server.credentials().apiToken().reveal());
        String wanted =
                "{\"distribution\":\"otelcol-contrib\",\"version\":\"%s\",\"platforms\":[\"%s\"]}"
                        .formatted(version, LINUX);
        assertThat(api.post("/artifacts/actions/prefetch", wanted)).isEqualTo(202);
        Value found =
                Await.present(
                        "the end of the download",
                        Duration.ofSeconds(60),
                        () ->
                                api.find("/artifacts?version=" + version)
                                        .filter(list ->
                                                ApiClient.text(list, "items.0.status")
                                                        .matches("ready|failed")));
        return Json.write(found);
    }
}
