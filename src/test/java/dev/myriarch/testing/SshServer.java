package dev.myriarch.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** OpenSSH's server for the user of the test, with keys of its own in a folder. */
public final class SshServer implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Path folder;
    private final String address;
    private final int port;
    private final ProcessUnderTest process;

    private SshServer(Path folder, String address, int port, ProcessUnderTest process) {
        this.folder = folder;
        this.address = address;
        this.port = port;
        this.process = process;
    }

    /** As {@link #start(Path, String, int, String, Class)} on a free port of 127.0.0.1. */
    public static SshServer start(Path folder, String keyType, Class<?> test) {
        return start(folder, "127.0.0.1", ListenPorts.next(), keyType, test);
    }

    /**
     * Starts it; {@code test} is left out where it is not installed.
     *
     * @param keyType of the keys of server and client: rsa, ecdsa or ed25519
     */
    public static SshServer start(
            Path folder, String address, int port, String keyType, Class<?> test) {
        Path program = Skip.unlessInstalled("sshd", test);
        try {
            // Its home for what it does before it knows who comes; packages make it at the start.
            Path separated = Path.of("/run/sshd");
            if (Files.isWritable(Path.of("/run"))) {
                Files.createDirectories(separated);
            }
            Files.createDirectories(folder);
            makeKey(folder, "host", keyType);
            makeKey(folder, "client", keyType);
            Files.copy(folder.resolve("client.pub"), folder.resolve("authorized"));
            Path config =
                    Files.writeString(
                            folder.resolve("sshd_config"),
                            """
                            ListenAddress %s:%d
                            HostKey %s
                            AuthorizedKeysFile %s
                            PidFile none
                            UsePAM no
                            StrictModes no
                            PasswordAuthentication no
                            PermitRootLogin prohibit-password
                            """
                                    .formatted(
                                            address,
                                            port,
                                            folder.resolve("host"),
                                            folder.resolve("authorized")));
            SshServer server =
                    new SshServer(
                            folder,
                            address,
                            port,
                            ProcessUnderTest.start(
                                    List.of(
                                            program.toString(),
                                            "-D",
                                            "-e",
                                            "-f",
                                            config.toString()),
                                    folder,
                                    Map.of()));
            Await.until("an SSH server that listens", LIMIT, server::listens);
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean listens() {
        if (!process.process().isAlive()) {
            throw new AssertionError("sshd ended: " + process.errors());
        }
        try (Socket _ = new Socket(address, port)) {
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Makes the key {@code name} and {@code name.pub} in place of an old one. */
    public static void makeKey(Path folder, String name, String type) {
        try {
            Files.deleteIfExists(folder.resolve(name));
            Process process =
                    new ProcessBuilder(
                                    "ssh-keygen",
                                    "-q",
                                    "-t",
                                    type,
                                    "-N",
                                    "",
                                    "-f",
                                    folder.resolve(name).toString())
                            .redirectErrorStream(true)
                            .start();
            String output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new AssertionError("ssh-keygen failed: " + output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** A line of known_hosts for this server, under a name. */
    public String knownHost(String name) {
        try {
            String[] key = Files.readString(folder.resolve("host.pub")).split(" ");
            String host = port == 22 ? name : "[%s]:%d".formatted(name, port);
            return "%s %s %s\n".formatted(host, key[0], key[1].strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path clientKey() {
        return folder.resolve("client");
    }

    public int port() {
        return port;
    }

    @Override
    public void close() {
        process.close();
    }
}
