package dev.myriarch.app.serverconfig;

import dev.myriarch.delivery.hostsecret.SecretGrant;
import dev.myriarch.lib.base.names.HostSecretNames;
import dev.myriarch.lib.settings.SecretFile;
import dev.myriarch.lib.settings.Section;
import dev.myriarch.lib.settings.SettingProblems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The host secrets of section {@code hosts}.
 *
 * @param settleTime how long all replicas must see a change before it is rolled out
 */
public record HostSecretsConfig(
        List<SecretGrant> grants, Optional<SecretFile> keyFile, Duration settleTime) {
    private static final int MAX_SECRETS = 500;
    private static final Path NO_FILE = Path.of("");

    public HostSecretsConfig {
        grants = List.copyOf(grants);
    }

    static HostSecretsConfig decode(Section hosts) {
        return new HostSecretsConfig(
                hosts.sections(
                        "secrets",
                        each ->
                                new SecretGrant(
                                        each.text("name", ""),
                                        each.path("file").orElse(NO_FILE),
                                        each.texts("fleets", List.of()))),
                hosts.secretFile("secretsKeyFile"),
                hosts.duration("secretsSettleTime", "10s", "1s", "1h"));
    }

    void check(Config config, SettingProblems problems) {
        ServerConfig server = config.server();
        AgentListenerConfig agents = config.opamp().listener();
        boolean isExposed =
                (agents.onMainListener() && !server.listenAddr().isLoopback())
                        || agents.listenAddr().filter(address -> !address.isLoopback()).isPresent();
        problems.addIf(
                !grants.isEmpty() && keyFile.isEmpty(),
                "hosts.secretsKeyFile",
                "must be set with hosts.secrets; create it with \"openssl rand -hex 32\", the same on all replicas");
        problems.addIf(grants.size() > MAX_SECRETS, "hosts.secrets", "has more than 500 entries");
        problems.addIf(
                !grants.isEmpty()
                        && !server.tls().isEnabled()
                        && !server.tls().terminatedUpstream()
                        && isExposed,
                "hosts.secrets",
                "would travel over plain HTTP: set server.tls, or listen on a loopback address");
        Set<String> names = new HashSet<>();
        Map<String, Integer> perFleet = new HashMap<>();
        for (int index = 0; index < grants.size(); index++) {
            SecretGrant grant = grants.get(index);
            String at = "hosts.secrets[%d]".formatted(index);
            problems.addIf(
                    !HostSecretNames.isName(grant.name()),
                    at + ".name",
                    "must have " + HostSecretNames.RULE);
            problems.addIf(!names.add(grant.name()), at + ".name", "is used twice");
            problems.addIf(grant.file().equals(NO_FILE), at + ".file", "must be set");
            problems.addIf(
                    keyFile.filter(key -> key.file().equals(grant.file())).isPresent(),
                    at + ".file",
                    "is hosts.secretsKeyFile, which hosts must not get");
            problems.addIf(
                    grant.fleets().isEmpty()
                            || !grant.fleets().stream()
                                    .allMatch(fleet -> fleet.matches("[a-z0-9-]{1,63}")),
                    at + ".fleets",
                    "must list the names of the fleets that get the secret, without wildcards");
            for (String fleet : grant.fleets()) {
                problems.addIf(
                        perFleet.merge(fleet, 1, Integer::sum) == HostSecretNames.MAX_PER_FLEET + 1,
                        at + ".fleets",
                        "gives fleet %s more than %d secrets"
                                .formatted(fleet, HostSecretNames.MAX_PER_FLEET));
            }
        }
    }
}
