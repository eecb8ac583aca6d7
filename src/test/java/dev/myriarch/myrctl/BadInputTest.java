package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.RawServer;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever is wrong with the input: a message that says where, and never a stack trace. */
final class BadInputTest {
    @TempDir private Path folder;

    @Test
    void nobodyIsSentToTheBrowserForAServerThatIsNotTrusted() {
        TestCertificate authority = TestCertificate.authority("authority");
        try (GitHttpServer stranger = new GitHttpServer(folder, authority.issue("localhost"))) {
            CommandRun run = CommandRun.in(folder, "login", stranger.url(""), "--browser");

            assertThat(run.exitCode()).isEqualTo(5);
            assertThat(run.err())
                    .contains("from an unknown CA", "--ca-file")
                    .doesNotContain("browser on this machine", "PKIX");
        }
    }

    @Test
    void noPlanIsMadeOfAFolderWithoutTheFileThatTheServerWouldRefuse() {
        CommandRun.write(folder, "huge.yaml", "#".repeat(5 << 20));

        CommandRun run =
                CommandRun.in(
                        folder,
                        Map.of("MYRCTL_SERVER", "http://127.0.0.1:1", "MYRCTL_TOKEN", "myra_x"),
                        "plan");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(1);
        assertThat(run.err()).contains("huge.yaml");
    }

    /** A proxy in front of the server, or somebody else in its place. */
    @ParameterizedTest
    @CsvSource({
        "200 OK, 2, is it a myriarch server",
        "502 Bad Gateway, 5, the server returned 502"
    })
    void aPageInPlaceOfAnAnswerIsToldAsSuch(String status, int exitCode, String said)
            throws IOException {
        String page = "<html>welcome</html>";
        try (RawServer proxy =
                new RawServer(socket -> {
                    RawServer.head(socket);
                    socket.getOutputStream()
                            .write(
                                    "HTTP/1.1 %s\r\nContent-Length: %d\r\n\r\n%s"
                                            .formatted(status, page.length(), page)
                                            .getBytes(StandardCharsets.US_ASCII));
                })) {
            CommandRun run =
                    CommandRun.in(
                            folder,
                            Map.of(
                                    "MYRCTL_SERVER",
                                    "http://127.0.0.1:" + proxy.port(),
                                    "MYRCTL_TOKEN",
                                    "myra_x"),
                            "whoami");

            assertThat(run.exitCode()).as(run.err()).isEqualTo(exitCode);
            assertThat(run.err()).contains(said);
        }
    }

    @Test
    void fileWithByteOrderMarkIsReadAsItIsMeant() {
        CommandRun.warned(folder);
        CommandRun.write(folder, "fleet.yaml", "\uFEFF" + read("fleet.yaml"));

        assertThat(CommandRun.in(folder, "validate").exitCode()).isEqualTo(0);
    }

    @Test
    void fileInUtf16IsRead() throws IOException {
        Files.write(
                folder.resolve("a.yaml"), "\uFEFFkind: Fleet".getBytes(StandardCharsets.UTF_16BE));

        assertThat(refused())
                .contains("a.yaml:1:1: error missing_field: the field apiVersion is required");
    }

    @Test
    void bytesThatAreNoUtf8AreRefused() throws IOException {
        Files.write(folder.resolve("a.yaml"), new byte[] {'a', ':', ' ', (byte) 0xE9, '\n'});

        assertThat(refused())
                .contains(
                        "a.yaml:1:4: error yaml_syntax: the text is not valid UTF-8; save the file as UTF-8");
    }

    @Test
    void tabsAreRefusedWhereTheyAre() {
        CommandRun.write(folder, "a.yaml", "kind: Fleet\nspec:\n\tpriority: 1\n");

        assertThat(refused()).contains("a.yaml:3:1: error yaml_syntax: ");
    }

    @Test
    void secondKeyIsRefusedWhereItIs() {
        CommandRun.write(folder, "a.yaml", "kind: Fleet\nspec: {}\nkind: Fleet\n");

        assertThat(refused()).contains("a.yaml:3:1: error yaml_syntax: ");
    }

    @Test
    void deepNestingIsRefused() {
        CommandRun.write(folder, "a.yaml", "a: " + "[".repeat(5_000) + "\n");

        assertThat(refused()).contains("a.yaml:1:").contains("error yaml_syntax: ");
    }

    @Test
    void documentsThatAreNoObjectsAreRefused() {
        CommandRun.write(folder, "a.yaml", "--- text\n---\n- list\n---\n{}\n---\nkind: Flet\n");

        assertThat(refused().lines().filter(line -> line.contains(" error "))).hasSize(4);
    }

    @Test
    void symbolicLinkIsRefused() throws IOException {
        Files.createSymbolicLink(folder.resolve("a.yaml"), Path.of("/etc/hostname"));

        assertThat(refused()).contains("a.yaml: error not_regular_file: ");
    }

    @Test
    void unreadableFileIsTrouble() throws IOException {
        Path file = Files.writeString(folder.resolve("a.yaml"), "a: 1\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("---------"));
        Skip.unless(
                !Files.isReadable(file),
                BadInputTest.class,
                "this user may read every file; run it as an ordinary user");

        CommandRun run = CommandRun.in(folder, "validate");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("permission denied reading").contains("a.yaml");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    validate missing                     | the directory
                    validate --strikt                    | Possible solutions: --strict
                    validate --output yaml               | there is no output format "yaml"
                    validate --output json=              | the file after --output json= is empty
                    validate --output json=no/such/file  | cannot be written: it does not exist
                    validate --components missing.yaml   | missing.yaml cannot be read: it does not exist
                    validate --components .              | . cannot be read
                    validate --components bad.txt        | bad.txt:2:1: yaml_syntax:
                    validate --components other.txt      | lists no components
                    validate . more                      | unexpected argument "more"
                    validat                              | did you mean validate?
                    render . --attr os.type              | should be in KEY=VALUE format
                    render .                             | which agent? Give --attr KEY=VALUE
                    render . --sample agent-c            | there is no sample agent "agent-c"; choose from agent-a, agent-b
                    render . --sample agent-a --fleet linx  | did you mean linux?
                    match . --sample agent-a -o xml      | choose from text, json
                    test . -o json                       | choose from text, junit
                    diff                                 | compare with what?
                    diff missing .                       | does not exist
                    explain unknown_feld                 | did you mean unknown_field?
                    fmt missing                          | cannot be read: it does not exist
                    fmt . -o xml                         | choose from text, json
                    explain Fleet.spec.blueprnt          | did you mean Fleet.spec.blueprint?
                    explain Fleet.nothing.like.this      | "myrctl explain Fleet" lists them
                    schema --kind Flet                   | did you mean Fleet?
                    schema --annotate                    | --write DIR is missing
                    schema --write s --annotate          | --annotate needs the directory with the objects
                    schema . --write s --annotate=vi     | expected one of
                    init --ci jenkins                    | expected one of
                    """)
    void wrongUsageIsTroubleWithAHint(String command, String message) {
        CommandRun.warned(folder);
        CommandRun.write(folder, "bad.txt", "a: 1\na: 2\n");
        CommandRun.write(folder, "other.txt", "a: 1\n");

        CommandRun run = CommandRun.in(folder, command.split(" "));

        assertThat(run.err()).startsWith("myrctl: ").contains(message);
        assertThat(run.err()).doesNotContain("\tat ").doesNotContain("internal error");
        assertThat(run.out()).isEmpty();
        assertThat(run.exitCode()).isEqualTo(2);
    }

    @Test
    void commandIsRequired() {
        CommandRun run = CommandRun.in(folder);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("Missing required subcommand");
    }

    @ParameterizedTest
    @CsvSource({"render", "match", "test", "graph"})
    void commandsThatNeedAValidRepositoryShowWhatIsWrong(String command) {
        CommandRun.broken(folder);

        CommandRun run = CommandRun.in(folder, command, "config");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).isEmpty();
        assertThat(run.err())
                .startsWith("myrctl: the repository is not valid\n")
                .contains("config/fleets/one.yaml:8:3: error unknown_field");
    }

    private String refused() {
        CommandRun run = CommandRun.in(folder, "validate");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).isEmpty();
        return run.out();
    }

    private String read(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
