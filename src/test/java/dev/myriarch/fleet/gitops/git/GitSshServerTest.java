package dev.myriarch.fleet.gitops.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.SshServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Against OpenSSH's server. */
final class GitSshServerTest {
    private static final String USER = System.getProperty("user.name");

    @TempDir private Path folder;
    private GitRepository repository;
    private Path knownHosts;

    @BeforeEach
    void makeRepository() throws IOException {
        repository = GitRepository.in(folder.resolve("fleet"), GitSshServerTest.class);
        repository.commit("a.yaml", "one");
        knownHosts = Files.writeString(folder.resolve("known_hosts"), "");
    }

    @AfterEach
    void nothingIsLeftBehind() {
        assertThat(folder.resolve("clone")).isEmptyDirectory();
    }

    private GitSource source(String url, Path key, String... networks) {
        return new GitSource(
                new GitSettings(
                        url,
                        "main",
                        "",
                        Optional.of(folder.resolve("clone")),
                        new GitSettings.Access(
                                "",
                                Optional.empty(),
                                Optional.of(key),
                                Optional.of(knownHosts),
                                Optional.empty()),
                        new GitSettings.Limits(
                                RepositoryLimits.DEFAULT,
                                1 << 20,
                                16 << 20,
                                Duration.ofSeconds(30))),
                new Outbound(
                        new Outbound.Settings(
                                List.of(networks).stream().map(Cidr::parse).toList(),
                                Optional.empty(),
                                Optional.empty())));
    }

    private Fetch fetch(String url, Path key, String... networks) {
        try (GitSource source = source(url, key, networks)) {
            return source.fetch(Optional.empty());
        }
    }

    private Fetch fetch(SshServer server) {
        return fetch(url(server), server.clientKey(), "127.0.0.0/8", "::1/128");
    }

    private String url(SshServer server) {
        return "ssh://%s@localhost:%d%s".formatted(USER, server.port(), folder.resolve("fleet"));
    }

    private static void assertFailed(Fetch fetch, String reason) {
        assertThat(fetch)
                .isInstanceOfSatisfying(
                        Fetch.Failed.class,
                        failed -> assertThat(failed.message()).contains(reason));
    }

    private SshServer start(String keyType) {
        return SshServer.start(folder.resolve("ssh"), keyType, GitSshServerTest.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa", "ecdsa", "ed25519"})
    void everyKindOfKeyLetsIn(String type) throws Exception {
        try (SshServer server = start(type)) {
            Files.writeString(knownHosts, server.knownHost("localhost"));

            assertThat(fetch(server))
                    .isInstanceOfSatisfying(
                            Fetch.Content.class, content -> assertThat(content.files()).hasSize(1));
        }
    }

    @Test
    void keyWithoutThePortIsAskedForWithIt() throws Exception {
        try (SshServer server = start("ed25519")) {
            String name = "[localhost]:" + server.port();
            Files.writeString(knownHosts, server.knownHost("localhost").replace(name, "localhost"));

            assertFailed(fetch(server), "has no key for " + name + ";");
        }
    }

    /**
     * It was called again and again, because the clone of the fetch before was taken for damaged.
     */
    @Test
    @Timeout(60)
    void aServerThatGoesAwayAfterAFetchIsAFailure() throws Exception {
        SshServer server = start("ed25519");
        Files.writeString(knownHosts, server.knownHost("localhost"));
        try (GitSource source = source(url(server), server.clientKey(), "127.0.0.0/8", "::1/128")) {
            assertThat(source.fetch(Optional.empty())).isInstanceOf(Fetch.Content.class);

            server.close();

            assertThat(source.fetch(Optional.empty())).isInstanceOf(Fetch.Failed.class);
        }
    }

    @Test
    void onlyTheKnownServerIsTalkedTo() throws Exception {
        try (SshServer server = start("ed25519")) {
            assertFailed(
                    fetch(server),
                    "has no key for [localhost]:%d; the server presented SHA256:"
                            .formatted(server.port()));

            Files.writeString(knownHosts, server.knownHost("localhost"));
            SshServer.makeKey(folder, "other", "ed25519");
            String other = Files.readString(folder.resolve("other.pub"));
            Files.writeString(knownHosts, "[localhost]:%d %s".formatted(server.port(), other));
            assertFailed(fetch(server), "localhost presented a host key (SHA256:");

            Files.writeString(
                    knownHosts,
                    server.knownHost("localhost") + "@revoked " + server.knownHost("localhost"));
            assertFailed(fetch(server), "localhost presented a host key (SHA256:");
        }
    }

    @Test
    void aKeyThatIsNotAuthorizedIsNamed() throws Exception {
        try (SshServer server = start("ed25519")) {
            Files.writeString(knownHosts, server.knownHost("localhost"));
            SshServer.makeKey(folder, "stranger", "ed25519");

            assertFailed(
                    fetch(url(server), folder.resolve("stranger"), "127.0.0.0/8", "::1/128"),
                    "the Git server rejected the key in gitops.auth.sshKeyFile");
        }
    }

    /** The library resolves no name by itself. */
    @Test
    void theOutboundPolicyHoldsForSshToo() {
        try (SshServer server = start("ed25519")) {
            assertFailed(
                    fetch(url(server), server.clientKey()), "localhost is blocked: its address");
        }
    }

    @Test
    void moreBytesThanAllowedAreNotTaken() throws Exception {
        byte[] noise = new byte[3 << 20];
        new Random(1).nextBytes(noise);
        Files.write(folder.resolve("fleet/noise.bin"), noise);
        repository.commit("Add noise");
        try (SshServer server = start("ed25519")) {
            Files.writeString(knownHosts, server.knownHost("localhost"));

            assertFailed(fetch(server), "see gitops.maxRepoBytes");
        }
    }

    /** As forges show it: user, host and a path from the home of the user; always port 22. */
    @Test
    void theShortFormOfAnAddressIsUnderstood() throws Exception {
        Skip.unless(USER.equals("root"), GitSshServerTest.class, "only root may listen on port 22");
        String address = "127.20.%d.%d".formatted(folder.hashCode() & 127, 1);
        try (SshServer server =
                SshServer.start(
                        folder.resolve("ssh"), address, 22, "ed25519", GitSshServerTest.class)) {
            Files.writeString(knownHosts, server.knownHost(address));
            String fromHome =
                    Path.of(System.getProperty("user.home"))
                            .relativize(folder.resolve("fleet"))
                            .toString();

            assertThat(fetch("root@" + address + ":" + fromHome, server.clientKey(), "127.0.0.0/8"))
                    .isInstanceOf(Fetch.Content.class);
        }
    }
}
