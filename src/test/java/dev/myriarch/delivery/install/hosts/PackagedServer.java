package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Await;
import java.io.IOException;
import java.util.List;

/** A server from the deb, operated with the commands of docs/operate/own-server.md. */
record PackagedServer(Machine machine, String repositoryUrl) {
    static final String URL = "https://" + LabServer.NAME;

    private static final String INSTALL = "1. Install the server";

    private static ManualSection guide(String heading) throws IOException {
        return ManualSection.read("docs/operate/own-server.md", heading);
    }

    /** Returns the administrator's password. */
    String setUp(String version) throws IOException {
        List<String> commands = guide(INSTALL).blocks("sh").getFirst().lines().toList();
        assertThat(commands).hasSize(4);
        assertThat(install(version)).contains(commands.get(1));
        String screen = answerInit(Terminal.start(machine, "root", commands.get(1)));
        machine.run(commands.get(2));
        String password = machine.run(commands.get(3)).strip();

        assertThat(screen)
                .contains(commands.get(2), commands.get(3))
                .doesNotContain(PackageLab.GIT_TOKEN, PackageLab.BACKEND_TOKEN, password);
        awaitReady();
        assertThat(Shell.run("ss -Hltn sport = :9090")).hasLineCount(1).contains("127.0.0.1");
        passed("four commands start a server on port 443, with Debian's PostgreSQL");
        return password;
    }

    /** The Git server needs a CA and a user, for which init asks after a failure. */
    private String answerInit(Terminal init) throws IOException {
        return init.answer("URL", URL)
                .answer("Create a private CA", "maybe")
                .answer("Create a private CA", "")
                .answer("Git repository", repositoryUrl)
                .answer("Branch", "")
                .answer("Directory", "")
                .answer("Read-only token", PackageLab.GIT_TOKEN)
                .answer("Private networks", "")
                .answer("Git repository", "")
                .answer("Branch", "")
                .answer("Directory", "")
                .answer("Read-only token", "")
                .answer("User of the token", "myriarch")
                .answer("Certificate file", PackageLab.COMPANY_CA)
                .answer("Private networks", "")
                .answer("Bearer token", PackageLab.BACKEND_TOKEN)
                .answer("Create the database", "")
                .awaitSuccess();
    }

    private String install(String version) throws IOException {
        return machine.run(
                guide(INSTALL).replacing("VERSION", version).line("apt install") + " -y");
    }

    void pushFirstFleet() throws IOException {
        machine.run(
                guide("3. Push a first fleet")
                        .replacing("https://git.example.com/platform/fleet.git", repositoryUrl)
                        .blocks("sh")
                        .getFirst());
        machine.run(guide("5. Check that data arrives").line("myrctl login"));
        // The check's rollouts are shorter, and its application uses OTLP over HTTP.
        push(
                "sed -i 's/healthWait: .*/healthWait: 15s/' policies/default.yaml;"
                        + " sed -i 's/^ *grpc:/          http: {endpoint: 127.0.0.1:4318}\\n&/' blueprints/*");
        await("myrctl get host-secrets", " published");
    }

    /** Pushes what a command changes in the directory gitops. */
    void push(String edit) {
        machine.run(
                "cd fleet/gitops; %s; git commit -am Edit; git push origin HEAD:main; myrctl gitops sync"
                        .formatted(edit));
    }

    void runInitAgain() {
        String before = settingsChecksums();

        assertThat(
                        machine.run(
                                "myriarchd init --url https://other.example.com --private-ca --create-database"))
                .contains("changes nothing");

        assertThat(settingsChecksums()).isEqualTo(before);
        passed("a second init changes nothing");
    }

    void upgrade(String version) throws IOException {
        String before = settingsChecksums();
        String pid = machine.mainPid("myriarchd");

        install(version);

        awaitReady();
        assertThat(machine.mainPid("myriarchd")).isNotEqualTo(pid);
        assertThat(machine.run("myriarchd --version")).contains(version);
        assertThat(settingsChecksums()).isEqualTo(before);
        passed("an upgrade of the package restarts the server, and keeps its settings");
    }

    void purgeAndReinstall(String version) throws IOException {
        String before = settingsChecksums();
        String start = guide(INSTALL).line("systemctl");

        machine.run(
                "apt purge -y myriarch; test ! -e /opt/myriarch; test -d /var/lib/myriarch/artifacts");
        assertThat(machine.mainPid("myriarchd")).isEqualTo("0");
        assertThat(install(version)).contains(start);
        machine.run(start);

        awaitReady();
        assertThat(settingsChecksums()).isEqualTo(before);
        assertThat(machine.run("myrctl get rollouts")).contains("completed");
        passed("a purge stops the server, and keeps its settings and data");
    }

    private String settingsChecksums() {
        return machine.run("find /etc/myriarch -type f | sort | xargs sha256sum");
    }

    private void awaitReady() {
        await(
                "curl -sS -w 'status %{http_code}' --cacert /etc/myriarch/ca.crt "
                        + URL
                        + "/api/v1/auth/config",
                "status 200");
    }

    /** Pauses before each attempt, because myrctl would otherwise occupy a core. */
    void await(String command, String expected) {
        Await.patiently(
                () ->
                        "%s prints %s: %s"
                                .formatted(command, expected, machine.attempt(command).output()),
                HostLab.LONG.multipliedBy(2),
                () -> machine.attempt("sleep 8; " + command).output().contains(expected));
    }
}
