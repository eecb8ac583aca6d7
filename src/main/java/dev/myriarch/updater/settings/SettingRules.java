package dev.myriarch.updater.settings;

import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.settings.DistributionTrust;
import dev.myriarch.lib.settings.IdentityPattern;
import dev.myriarch.lib.settings.SettingProblems;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks the format of the updater's settings and their consistency with each other. */
final class SettingRules {
    private static final Pattern FILE_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.+-]*");
    private static final Pattern SERVICE_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.@:-]*");

    private SettingRules() {}

    static void check(UpdaterSettings settings, SettingProblems problems) {
        checkServer(settings.server(), problems);
        checkFolder(settings.stateDir(), "stateDir", problems);
        checkUpdate(settings.update(), problems);
        checkHost(settings.host(), problems);
        RelayRules.check(settings.relay(), problems);
        ContainerRules container = settings.container();
        problems.addIf(
                container.supervisorCommand().isEmpty() != container.seedBinary().isEmpty(),
                container.seedBinary().isEmpty()
                        ? "container.seedBinary"
                        : "container.supervisorCommand",
                "is missing: a container needs both the supervisor and the collector of its image");
    }

    private static void checkServer(ServerAccess server, SettingProblems problems) {
        problems.addIf(
                server.endpoint().equals(ServerAccess.NOWHERE) && server.endpointFile().isPresent(),
                "server.endpointFile",
                "must be a readable file with a URL such as wss://fleet.example.com/v1/opamp");
        problems.addIf(
                server.endpoint().equals(ServerAccess.NOWHERE)
                        && server.endpointFile().isEmpty()
                        && !problems.isNamed("server.endpoint"),
                "server.endpoint",
                "is missing: set it to the server's OpAMP endpoint, such as wss://fleet.example.com/v1/opamp");
        problems.addIf(
                server.tokenFile().isPresent() && !server.token().reveal().isEmpty(),
                "server.token",
                "conflicts with server.tokenFile; set only one");
        problems.addIf(
                server.clientCertificateFile().isPresent() != server.clientKeyFile().isPresent(),
                server.clientKeyFile().isEmpty() ? "server.clientKeyFile" : "server.clientCertFile",
                "is missing: a client certificate needs the certificate and its key");
    }

    private static void checkHost(HostRules host, SettingProblems problems) {
        for (String name : host.allowed()) {
            problems.addIf(
                    HostPackage.parse(name).isEmpty(),
                    "host.allow",
                    name
                            + " is not a host package; use connection, secrets, supervisor or updater");
        }
        checkPackageDirectory(host, host.connectionDir(), "host.connectionDir", problems);
        checkPackageDirectory(host, host.secretsDir(), "host.secretsDir", problems);
        checkPackageDirectory(host, host.supervisorDir(), "host.supervisorDir", problems);
        checkPackageDirectory(host, host.updaterDir(), "host.updaterDir", problems);
    }

    /**
     * On Windows the defaults have a root but no drive. The updater writes there only if a host
     * package is allowed, so until then they must not keep it from starting.
     */
    private static void checkPackageDirectory(
            HostRules host, Path directory, String setting, SettingProblems problems) {
        if (!host.allowed().isEmpty() || directory.getRoot() == null) {
            checkFolder(directory, setting, problems);
        }
    }

    private static void checkUpdate(UpdateRules update, SettingProblems problems) {
        checkFolder(update.place().installDir(), "update.installDir", problems);
        checkFolder(update.service().stateDir(), "update.supervisorStateDir", problems);
        problems.addIf(
                !FILE_NAME.matcher(update.place().binary()).matches(),
                "update.binary",
                "must be a file name, not a path");
        problems.addIf(
                !SERVICE_NAME.matcher(update.service().name()).matches(),
                "update.supervisorService",
                "must be a service name made of letters, digits and . _ @ : -");
        IdentityPattern.problem(update.signatures().identity())
                .ifPresent(problem -> problems.add("update.certificateIdentityRegexp", problem));
        DistributionTrust.check(
                update.signatures().distributions(),
                "update.distributions",
                "oidcIssuer",
                problems);
        for (String prefix : update.downloads().allowedUrlPrefixes()) {
            Optional<URI> uri = Addresses.parse(prefix, "http", "https");
            problems.addIf(
                    uri.filter(each -> each.getHost() != null).isEmpty(),
                    "update.allowedUrlPrefixes",
                    prefix
                            + " must be an http or https URL without credentials, query or fragment");
        }
        UpdateRules.Health health = update.health();
        problems.addIf(
                health.interval().multipliedBy(health.successes() - 1L).compareTo(health.timeout())
                        >= 0,
                "update.healthTimeout",
                "is too short for %d checks, one every %s"
                        .formatted(health.successes(), words(health.interval())));
    }

    private static String words(Duration duration) {
        return duration.toMillis() % 1000 == 0
                ? duration.toSeconds() + "s"
                : duration.toMillis() + "ms";
    }

    private static void checkFolder(Path folder, String setting, SettingProblems problems) {
        problems.addIf(
                !folder.isAbsolute() && !problems.isNamed(setting),
                setting,
                "must be an absolute path, and not " + folder);
    }
}
