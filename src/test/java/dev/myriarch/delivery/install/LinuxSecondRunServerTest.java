package dev.myriarch.delivery.install;

import static dev.myriarch.delivery.install.InstallServer.TOKEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.install.LinuxInstaller.Result;
import dev.myriarch.testing.DistributionSite;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.TestCertificate;
import dev.myriarch.testing.TunnelProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the Linux installer keeps of an earlier run, and which credential it stores. */
class LinuxSecondRunServerTest {
    @TempDir private Path folder;
    private InstallServer server;
    private LinuxInstaller installer;
    private Path settings;

    @BeforeEach
    void start() throws IOException {
        Skip.unlessInstalled("dash", LinuxSecondRunServerTest.class);
        Skip.unlessInstalled("curl", LinuxSecondRunServerTest.class);
        server = new InstallServer();
        installer = new LinuxInstaller(folder, server);
        installer.acceptAnySignature();
        settings = installer.root.resolve("etc/myriarch");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Result install(String options) {
        return installer.install("dash", options.isEmpty() ? new String[0] : options.split(" "));
    }

    private String succeeded(Result result) {
        assertThat(result.status()).as(result.text()).isZero();
        assertThat(result.text()).doesNotContain("myre_");
        return result.text();
    }

    private String credential() throws IOException {
        return Files.readString(settings.resolve("enrollment-token")).strip();
    }

    private void startSupervisor() throws IOException {
        Files.writeString(
                Files.createDirectories(installer.root.resolve("var/lib/otelcol/supervisor"))
                        .resolve("persistent_state.yaml"),
                "instance_id: 01942b7e-be22-7deb-8fe4-ad1dc54e0909\n");
    }

    private void edit(String file, String old, String now) throws IOException {
        String text = Files.readString(settings.resolve(file));
        assertThat(text).contains(old);
        Files.writeString(settings.resolve(file), text.replace(old, now));
    }

    @Test
    void deletesTheTokenFileButNeverTheCredential() throws IOException {
        String options = "--credential own --delete-token-file";
        assertThat(succeeded(install(options + " --dry-run"))).contains("would delete");

        succeeded(install(options));

        assertThat(installer.tokenFile).doesNotExist();
        startSupervisor();
        Files.writeString(installer.tokenFile, InstallServer.TOKEN);
        assertThat(succeeded(install(options))).contains("delete ", "nothing to change");
        assertThat(succeeded(install(options))).contains("nothing to change");
        succeeded(install(options + " --token-file " + settings.resolve("./enrollment-token")));
        assertThat(server.credentials).containsEntry(credential(), "own");
    }

    @Test
    void installsNothingIfATokenThatMustBeDeletedWouldStay() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), installer.tokenFile);
        assertThat(install("--delete-token-file").text()).contains("an image");
        assertThat(install("--delete-token-file --credential shared").status()).isEqualTo(14);
        assertThat(install("--delete-token-file --credential own --token-file " + link).text())
                .contains("is a link");
        server.credentials.clear();

        assertThat(install("--delete-token-file --credential own").text())
                .contains("ERROR [not_connected]", "forbids storing the token");

        assertThat(settings).doesNotExist();
        assertThat(installer.tokenFile).exists();
    }

    @Test
    void sourceBytesAddOneVariableAfterThoseOfTheOperator() throws IOException {
        Path variables = settings.resolve("myriarch.env");
        succeeded(install(""));
        assertThat(variables).content().doesNotContain("SOURCE_BYTES");
        Files.writeString(variables, "API_KEY=a");

        succeeded(install("--source-bytes"));

        assertThat(succeeded(install("--source-bytes"))).contains("nothing to change");
        assertThat(variables).hasContent("API_KEY=a\nMYRIARCH_SOURCE_BYTES=true\n");
    }

    @Test
    void keepsEveryOptionThatTheSecondRunLeavesOut() throws IOException {
        TestCertificate client = server.authority().issue("host");
        Path dropIns = installer.root.resolve("etc/systemd/system");
        try (TunnelProxy proxy = new TunnelProxy(URI.create(server.url()).getPort())) {
            succeeded(
                    install(
                            "--allow updater,connection --site-name O'Hare#1 --environment test"
                                    + " --updater-allow-downgrade --updater-minimum-version 0.150.0"
                                    + " --collector-no-proxy .example.com,10.0.0.0/8"
                                    + " --proxy %s --client-cert %s --client-key %s"
                                            .formatted(
                                                    proxy.uri(),
                                                    client.writeCertificate(folder, "host"),
                                                    client.writeKey(folder, "host"))));
            assertThat(proxy.asked()).isNotEmpty();
            assertThat(settings.resolve("updater.yaml"))
                    .content()
                    .contains("allow: [connection, updater]", "allowDowngrade: true", "client.key");
            assertThat(dropIns.resolve("myriarch-updater.service.d/host-packages.conf"))
                    .content()
                    .contains("/etc/myriarch/connection", "/opt/myriarch/updater")
                    .doesNotContain("secrets", "supervisor");

            List<String> bare = new ArrayList<>(List.of("--root", installer.root.toString()));
            assertThat(succeeded(installer.run("dash", bare, Map.of())))
                    .contains("nothing to change");
        }

        succeeded(install("--allow none --proxy none"));
        assertThat(settings.resolve("updater.yaml"))
                .content()
                .doesNotContain("\nhost:", "proxyUrl")
                .contains("client.key");
        assertThat(settings.resolve("supervisor.yaml")).content().doesNotContain("PROXY");
        assertThat(dropIns).isDirectoryNotContaining("glob:**.d");

        succeeded(install("--site-id 0043"));
        assertThat(settings.resolve("supervisor.yaml")).content().doesNotContain("Hare");
    }

    @Test
    void keepsAnEndpointThatOverridesTheSameServersPlan() {
        String planned = server.url().replace("https", "wss") + "/v1/opamp";
        server.next(
                InstallServer.text(server.plan().replace(planned, "wss://other.test/v1/opamp")));
        succeeded(install("--opamp-endpoint " + planned + "/proxy"));

        assertThat(succeeded(install(""))).contains("nothing to change");
        assertThat(succeeded(install("--opamp-endpoint " + planned)))
                .contains("endpoint changes to " + planned + ";");

        server.next(InstallServer.text(server.plan().replace(planned, planned + "/moved")));
        succeeded(install(""));
        assertThat(settings.resolve("supervisor.yaml")).content().contains(planned + "/moved");
    }

    @Test
    void anOverrideForAnotherServerIsNotKept() throws IOException {
        String planned = server.url().replace("https", "wss") + "/v1/opamp";
        succeeded(install("--opamp-endpoint " + planned + "/proxy"));
        edit("endpoint-override", "localhost", "earlier.test");

        succeeded(install(""));

        assertThat(settings.resolve("supervisor.yaml")).content().contains("'" + planned + "'");
        assertThat(settings.resolve("endpoint-override")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRunWithoutOptionsKeepsTheCollectorAndTheSignerOfAnOwnDistribution(boolean runsIt)
            throws Exception {
        KeyPair key = DistributionSite.newKey();
        if (runsIt) {
            server.next(InstallServer.text(server.releaseOwn(key, false)));
        }
        Path pem = Files.writeString(folder.resolve("acme.pub"), DistributionSite.pem(key));
        succeeded(
                install(
                        "--distribution acme --distribution-binary collector --distribution-key "
                                + pem));

        assertThat(
                        succeeded(
                                installer.run(
                                        "dash",
                                        List.of("--root", installer.root.toString()),
                                        Map.of())))
                .contains("nothing to change");
    }

    @Test
    void refreshesTheSecretsOfAnImageButNotOfAHostInService() throws IOException {
        Path current = settings.resolve("collector-secrets/current");
        server.secrets = "a".repeat(16) + "\nkey b2xk\nremoved b2xk\n";
        succeeded(install("--allow secrets"));
        server.secrets = "invalid\n";
        assertThat(succeeded(install(""))).contains("may be outdated");
        assertThat(current.resolve("key")).hasContent("old");

        server.secrets = "b".repeat(16) + "\nkey bmV3\n";
        succeeded(install(""));
        assertThat(current.resolve("key")).hasContent("new");
        assertThat(current.resolve("removed")).hasContent("old");
        assertThat(current.resolve("removed.retained")).exists();

        Files.delete(current.resolveSibling(".from-image"));
        server.secrets = "c".repeat(16) + "\nkey b2xk\n";
        assertThat(succeeded(install(""))).contains("nothing to change");
    }

    @Test
    void warnsOfSecretsThatStayWhenTheyAreNoLongerAllowed() throws IOException {
        succeeded(install("--allow secrets"));
        assertThat(succeeded(install("--allow none"))).doesNotContain("secrets stay");
        Path value = Files.writeString(settings.resolve("collector-secrets/current/key"), "value");

        assertThat(succeeded(install(""))).contains("WARNING: the host secrets stay in");
        assertThat(value).exists();
    }

    @Test
    void keepsACertificateAddedByHandAndStopsAtOtherEdits() throws IOException {
        succeeded(install(""));
        TestCertificate client = server.authority().issue("host");
        client.writeCertificate(settings, "by-hand");
        client.writeKey(settings, "by-hand");
        edit(
                "supervisor.yaml",
                "capabilities:",
                "    cert_file: /etc/myriarch/by-hand.crt # renewed daily\n"
                        + "    key_file: \"/etc/myriarch/by-hand.key\"\ncapabilities:");
        edit(
                "supervisor.yaml",
                "tls: {ca_file: '/etc/myriarch/ca.pem'}",
                "tls:\n    ca_file: /etc/myriarch/ca.pem");
        succeeded(install(""));
        for (String file : List.of("supervisor.yaml", "updater.yaml")) {
            assertThat(settings.resolve(file))
                    .content()
                    .contains("'/etc/myriarch/by-hand.crt'", "'/etc/myriarch/by-hand.key'");
        }

        edit("supervisor.yaml", "timeout: 30s", "timeout: 60s");
        edit("supervisor.yaml", "health.yaml']", "health.yaml', /etc/local.yaml]");
        edit("supervisor.yaml", "env: {", "env: {GOGC: '50', ");
        Result stopped = install("");
        assertThat(stopped.status()).isEqualTo(14);
        assertThat(stopped.text())
                .contains("agent.env.GOGC, agent.config_files, agent.config_apply_timeout.");

        succeeded(install("--reset-settings"));
        assertThat(settings.resolve("supervisor.yaml")).content().doesNotContain("GOGC", "by-hand");
    }

    @Test
    void imageGetsTheSharedTokenAndAHostKeepsItsOwnCredentialUntilItIsRevoked() throws IOException {
        succeeded(install(""));
        assertThat(credential()).isEqualTo(TOKEN);
        startSupervisor();

        assertThat(succeeded(install("--credential own"))).contains("exchanged");
        String own = credential();
        assertThat(server.credentials).containsEntry(own, "own");
        for (String options : List.of("", "--credential own", "--reset-settings")) {
            assertThat(succeeded(install(options))).as(options).contains("nothing to change");
        }

        server.credentials.remove(own);
        assertThat(succeeded(install("--credential own")))
                .contains("refuses the stored credential");
        assertThat(credential()).isNotEqualTo(own).isNotEqualTo(TOKEN);

        String second = credential();
        server.credentials.remove(TOKEN);
        assertThat(install("--credential new").status()).isEqualTo(44);
        assertThat(credential()).isEqualTo(second);
    }

    @Test
    void replacesAHostCredentialOnlyIfTheServerRefusesItAndAcceptsTheToken() throws IOException {
        succeeded(install("--credential own"));
        startSupervisor();
        String own = credential();

        // An earlier release, as after a rollback of the server.
        server.credentials.clear();
        assertThat(succeeded(install(""))).contains("keeps its credential");
        assertThat(install("--credential new").text()).contains("issued no new credential");
        assertThat(credential()).isEqualTo(own);

        // Both are refused, as without a client certificate.
        server.credentials.put("myre_other", "shared");
        assertThat(succeeded(install("--connect-wait 0"))).contains("keeps its credential");
        assertThat(credential()).isEqualTo(own);
    }

    @Test
    void replacesASharedTokenWhileTheServerDoesNotAnswer() throws IOException {
        succeeded(install(""));
        startSupervisor();
        Files.writeString(settings.resolve("enrollment-token"), "myre_earlier\n");

        int closed;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = socket.getLocalPort();
        }
        succeeded(install("--opamp-endpoint wss://localhost:%d/v1/opamp".formatted(closed)));
        assertThat(credential()).isEqualTo(TOKEN);
    }

    @Test
    void storesTheSharedTokenAndSaysSoWhenTheServerIssuesNoCredential() throws IOException {
        assertThat(
                        succeeded(
                                install(
                                        "--credential own --opamp-endpoint wss://127.0.0.1:1/v1/opamp")))
                .contains("WARNING: storing the shared token, because the exchange failed");
        server.credentials.clear();
        assertThat(succeeded(install("--credential own --reset-settings")))
                .contains("WARNING: storing the shared token, because the server issues no");
        assertThat(credential()).isEqualTo(TOKEN);
    }

    @Test
    void reportsOnlyWhatTheServerSaysOfTheHost() {
        String online = "collector=online\nupdater=online\nfleet=edge\n";
        server.agents = online + "configuration=in_sync\nhealth=healthy\n";
        assertThat(succeeded(installer.report(TOKEN)))
                .contains("the server confirms", "fleet edge");

        server.agents = online + "configuration=in_sync\nhealth=healthy\nconflict=two machines\n";
        assertThat(succeeded(installer.report(TOKEN)))
                .contains("WARNING", "another machine: two machines")
                .doesNotContain("confirms");
        assertThat(server.requests().getLast()).contains("&hostName=");

        server.agents =
                online + "configuration=config_failed\nhealth=unhealthy\ncause=port\u001b\n";
        assertThat(succeeded(installer.report(TOKEN)))
                .contains("WARNING", "config_failed", "unhealthy: port\n")
                .doesNotContain("confirms");

        server.agents =
                "collector=online\nupdater=offline\nconfiguration=in_sync\nhealth=healthy\n";
        assertThat(installer.report(TOKEN).text())
                .contains("ERROR [not_connected]", "myriarch-updater is not connected");
        assertThat(installer.report("myre_other").status()).isEqualTo(44);

        server.credentials.clear();
        assertThat(succeeded(installer.report(TOKEN))).contains("not confirmed");
    }

    @Test
    void warnsUntilAHostThatAllowsUpdatersCanVerifyThem() throws IOException {
        installer.replaceVerifier(
                "#!/bin/sh\n[ $1 = default-signer ] && echo none || echo 'verified: any'\n");
        String warning = "no key to verify updaters";

        assertThat(succeeded(install("--allow updater"))).contains("install the updater", warning);
        assertThat(succeeded(install("--allow supervisor"))).doesNotContain(warning);
        assertThat(succeeded(install("--allow updater"))).contains(warning);
        assertThat(succeeded(install("--updater-key base64:UEVN"))).doesNotContain(warning);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0-SNAPSHOT.100", "0.7.0-SNAPSHOT", "0.7.0-SNAPSHOT.3"})
    void onlyALaterBuildFromSourceReplacesTheUpdaterOfARollout(String later) throws IOException {
        Path home = installer.root.resolve("opt/myriarch/updater");
        Path rolledOut = Files.createDirectories(home.resolve("versions/0.1.0-SNAPSHOT.20/bin"));
        Files.writeString(rolledOut.resolveSibling("install.json"), "{}");
        Files.createSymbolicLink(home.resolve("bin"), home.relativize(rolledOut));
        String updater = "#!/bin/sh\necho 'verified: any'\necho myriarch-updater ";

        installer.replaceVerifier(updater + "0.1.0-SNAPSHOT.3\n");
        assertThat(succeeded(install(""))).contains("keeping updater");
        installer.replaceVerifier(updater + later + "\n");
        assertThat(succeeded(install(""))).doesNotContain("keeping updater");
    }
}
