package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Await;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A server from the deb, operated with the commands of docs/operate/own-server.md. */
record PackagedServer(Machine machine, PackageLab company) {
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
        passed(
                "four commands start a server on port 443, with the system's CAs for Git and a mirror");
        return password;
    }

    /** The Git server needs a user, and GitHub is unreachable: init asks after each failure. */
    private String answerInit(Terminal init) throws IOException {
        machine.run("cp /check/root.json .");
        init.answer("URL", URL)
                .answer("Create a private CA", "maybe")
                .answer("Create a private CA", "")
                .answer("Git repository", company.repositoryUrl())
                .answer("Branch", "")
                .answer("Directory", "")
                .answer("Read-only token", PackageLab.GIT_TOKEN)
                .answer("Private networks", "")
                .answer("Git repository", "")
                .answer("Branch", "")
                .answer("Directory", "")
                .answer("Read-only token", "")
                .answer("User of the token", "myriarch")
                .answer("Certificate file", "")
                .answer("Private networks", "")
                .answer("URL of a release mirror", PackageLab.MIRROR)
                .answer("Certificate file", "")
                .answer("Copy of the mirror's", "~/root.json")
                .answer("Private networks", "")
                .answer("Bearer token", PackageLab.BACKEND_TOKEN)
                .answer("Create the database", "");
        Optional<String> dsn = company.createExternalDatabase();
        if (dsn.isPresent()) {
            init.answer("Create the database", "no").answer("Connection string", dsn.get());
        }
        String screen = init.awaitSuccess();
        assertThat(screen).contains("the release check failed: api.github.com");
        assertThat(screen.contains("PostgreSQL 13 is too old")).isEqualTo(dsn.isPresent());
        return screen;
    }

    /** Runs init without questions. The options must name the certificate. */
    String initWithOptions(String options) {
        Optional<String> dsn = company.createExternalDatabase();
        dsn.ifPresent(text -> machine.write("/root/dsn", text));
        machine.write("/root/git-token", PackageLab.GIT_TOKEN);
        machine.write("/root/gateway-token", PackageLab.BACKEND_TOKEN);
        return machine.run(
                "myriarchd init --url %s --repo %s --git-username myriarch --git-token-file git-token --gateway-token-file gateway-token --allow-cidr 127.0.0.1/32,%s/32 %s %s"
                        .formatted(
                                URL,
                                company.repositoryUrl(),
                                Machines.GATEWAY,
                                dsn.isPresent() ? "--dsn-file dsn" : "--create-database",
                                options));
    }

    void start() {
        machine.run("systemctl enable --now myriarchd");
        awaitReady();
    }

    String install(String version) throws IOException {
        return machine.run(
                guide(INSTALL).replacing("VERSION", version).line("apt install") + " -y");
    }

    /** With the installer of the server's package. */
    void installHost(Machine host) {
        machine.run(
                """
                mkdir /check/installer; tar -C /check/installer -xzf /opt/myriarch/share/installers/*.tar.gz
                cp /etc/myriarch/ca.crt /check
                myrctl token create hosts --enrollment --fleet linux-hosts --ttl 1h >/check/token
                """);
        host.run(
                "sh /check/installer/deploy/scripts/install-linux.sh --server %s --token-file /check/token --ca-file /check/ca.crt --trusted-root /check/root.json --site-type edge --site-id 1 --allow all"
                        .formatted(URL));
    }

    void commitAndUndo(Machine host) {
        push("sed -i 's/^  parameters:/&\\n    memoryLimitPercent: 40/' fleets/*");
        awaitMemoryLimit(host, 40);
        push("git revert --no-commit HEAD");
        awaitMemoryLimit(host, 50);
        passed("a commit and its undo reach the host");
    }

    private void awaitMemoryLimit(Machine host, int percent) {
        company.lab()
                .await(
                        "the host's memory limit is " + percent,
                        () ->
                                host.attempt("cat /var/lib/otelcol/supervisor/effective.yaml")
                                        .output()
                                        .contains("limit_percentage: " + percent));
    }

    void pushFirstFleet() throws IOException {
        machine.run(
                guide("3. Push a first fleet")
                        .replacing(
                                "https://git.example.com/platform/fleet.git",
                                company.repositoryUrl())
                        .blocks("sh")
                        .getFirst()
                        .replaceFirst("(--collector-version) \\S+", "$1 " + HostLab.VERSION));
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

    void awaitReady() {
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
