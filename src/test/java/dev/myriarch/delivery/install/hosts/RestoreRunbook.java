package dev.myriarch.delivery.install.hosts;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Backs up and restores the lab's database with the manual's commands. It runs nothing on a host.
 */
final class RestoreRunbook {
    private RestoreRunbook() {}

    static void backup(HostLab lab) throws IOException {
        onDatabaseMachine(
                lab,
                lab.createDatabase("myriarch"),
                ManualSection.read("docs/operate/backup-restore.md", "Backup")
                        .blocks("sh")
                        .getFirst());
    }

    private static ManualSection runbook() throws IOException {
        return ManualSection.read("docs/operate/runbooks.md", "Restore a backup");
    }

    /** Stops the server, and gives it a new database with the backup. */
    static void load(HostLab lab, String database) throws IOException {
        run(lab.server(), "systemctl stop myriarchd");
        String dsn = lab.createDatabase(database);
        lab.server().putSecret("dsn", dsn);
        runbook().commands(2).stream()
                .filter(code -> code.contains("$DSN"))
                .forEach(command -> onDatabaseMachine(lab, dsn, command));
    }

    /**
     * @param returning the hosts to admit, which the backup knows
     */
    static void follow(HostLab lab, List<Machine> returning) throws IOException {
        load(lab, "restored");
        List<String> blocks =
                runbook()
                        .replacing("--log myriarchd.log", "--log myriarchd.log --complete yes")
                        .replacing("host admit", "host admit --yes")
                        .blocks("sh");
        run(lab.server(), blocks.get(0));
        lab.server().awaitReady();
        returning.forEach(host -> awaitRefused(lab, host));
        for (String command : blocks.get(1).lines().toList()) {
            run(lab.server(), command);
            if (command.contains("host admit")) {
                admitTokens(lab);
                awaitOnline(lab, returning);
                lab.await(
                        "the secrets are published",
                        () ->
                                items(lab, "/host-secrets").stream()
                                        .allMatch(secret ->
                                                ApiClient.text(secret, "status")
                                                        .equals("published")));
            }
        }
        run(lab.server(), "myriarchd audit verify");
    }

    /** Returns the host's entry among the refused hosts. */
    static Value awaitRefused(HostLab lab, Machine host) {
        Supplier<Optional<Value>> entry =
                () ->
                        items(lab, "/refused-hosts").stream()
                                .filter(each ->
                                        ApiClient.text(each, "hostName").equals(host.name()))
                                .findFirst();
        lab.await(host.name() + " is listed as refused", () -> entry.get().isPresent());
        return entry.get().orElseThrow();
    }

    private static void admitTokens(HostLab lab) throws IOException {
        for (Value token : items(lab, "/enrollment-tokens")) {
            if (ApiClient.text(token, "revokedAt").isEmpty()) {
                run(lab.server(), "myrctl host admit --yes " + ApiClient.text(token, "id"));
            }
        }
    }

    static void awaitOnline(HostLab lab, List<Machine> hosts) {
        for (Machine host : hosts) {
            lab.await(
                    host.name() + " and its updater reconnect",
                    () ->
                            Stream.of(lab.collector(host), lab.updater(host))
                                    .allMatch(agent ->
                                            ApiClient.text(agent, "status").equals("online")));
        }
    }

    static List<Value> items(HostLab lab, String path) {
        return lab.api().get(path).at("items").elementsOrEmpty();
    }

    private static void run(LabServer server, String command) {
        System.out.print("$ " + command + "\n" + server.machine().run(command));
    }

    /** PostgreSQL and its tools run beside the machines. */
    private static void onDatabaseMachine(HostLab lab, String dsn, String commands) {
        Shell.run("cd %s; DSN='%s'\n%s".formatted(lab.shared(), dsn, commands));
    }
}
