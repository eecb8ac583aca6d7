package dev.myriarch.app.setup;

import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.delivery.hostsecret.SecretReading;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.SecretText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Sets up a server. The steps keep their files in memory until all have passed. The database is the
 * last step, because only it can change the machine; the settings are the last file, so their
 * existence means that the setup is complete.
 */
final class ServerSetup {
    private static final Path PACKAGED_INSTALLERS = Path.of("/opt/myriarch/share/installers");

    /** Ignores this shell's variables, which the service does not have. */
    private static final SettingsCheck CHECK = new SettingsCheck(Map.of());

    @Mixin private AddressSetup address = new AddressSetup();
    @Mixin private CertificateSetup certificate = new CertificateSetup();
    @Mixin private RepositorySetup repository = new RepositorySetup();
    @Mixin private ReleaseSetup releases = new ReleaseSetup(Map.of());
    @Mixin private DatabaseSetup database = new DatabaseSetup();

    @Option(
            names = "--gateway-token-file",
            paramLabel = "FILE",
            description =
                    "Bearer token of your telemetry backend. Hosts of the fleet linux-hosts get it as the secret gateway-token.")
    private @Nullable Path gatewayTokenFile;

    boolean hasRequiredOptions() {
        return address.isGiven()
                && certificate.isGiven()
                && repository.isGiven()
                && database.isGiven();
    }

    Optional<String> optionConflict() {
        if (certificate.hasConflict()) {
            return Optional.of("use either --private-ca or your own certificate, not both");
        }
        if (releases.hasConflict()) {
            return Optional.of("--mirror-ca-file needs --mirror");
        }
        return database.hasConflict()
                ? Optional.of("use either --create-database or --dsn-file, not both")
                : Optional.empty();
    }

    void run(SettingsDirectory directory, SetupDialog dialog, Instant now) {
        directory.requireUsable();
        Path file = directory.path(SetupFile.SETTINGS);
        if (directory.has(SetupFile.SETTINGS)) {
            dialog.print(file + " exists, so init applies no option and changes nothing.");
            directory.requireReadableByService(SetupFile.SETTINGS);
            check(file, dialog);
            return;
        }
        if (directory.isForUnit() && SystemdControl.isRunning()) {
            SystemdControl.systemctl("--version").ifPresent(SystemdControl::requireSupported);
        }
        AddressSetup.Addresses addresses = dialog.step("URL", () -> address.run(dialog));
        CertificateSetup.Result tls =
                dialog.step(
                        "certificate",
                        () -> certificate.run(dialog, directory, addresses.host(), now));
        Map<SetupFile, Secret> files = new EnumMap<>(tls.files());
        RepositorySetup.Remote remote =
                dialog.step("repository", () -> repository.run(dialog, directory));
        files.putAll(remote.files());
        ReleaseSetup.Source source =
                dialog.step("releases", () -> releases.run(dialog, directory, remote));
        files.putAll(source.files());
        files.putAll(dialog.step("backend", () -> gatewayToken(dialog, directory)));
        files.putAll(dialog.step("database", () -> database.run(dialog, directory)));
        files.putAll(GeneratedSecrets.missingIn(directory));

        String settings =
                new InitialSettings(directory, files.keySet())
                        .all(addresses, remote, source, installers(dialog));
        directory.create(files);
        // The check below prints the warnings.
        CHECK.load(directory.withStoredPaths(settings), true, new ArrayList<>());
        directory.create(Map.of(SetupFile.SETTINGS, new Secret(settings)));
        dialog.passed("wrote %s and its secrets".formatted(file));
        check(file, dialog);
        tls.renewal().ifPresent(dialog::print);
        dialog.print(
                SignInInstructions.of(directory, addresses.url(), files.containsKey(SetupFile.CA)));
    }

    private Map<SetupFile, Secret> gatewayToken(SetupDialog dialog, SettingsDirectory directory) {
        Map<SetupFile, Secret> files =
                dialog.secret(
                                "Bearer token of your telemetry backend, if the fleet %s needs one"
                                        .formatted(InitialSettings.FIRST_FLEET),
                                "--gateway-token-file",
                                gatewayTokenFile)
                        .map(token -> Map.of(SetupFile.GATEWAY_TOKEN, usableByHosts(token)))
                        .orElse(Map.of());
        directory.requireNoConflict(files);
        return files;
    }

    private static Secret usableByHosts(Secret token) {
        if (SecretReading.of(token) instanceof SecretReading.Unusable(String problem)) {
            throw new StartupException("the token " + problem);
        }
        return SecretText.requireToken(token);
    }

    private static String installers(SetupDialog dialog) {
        if (Files.isDirectory(PACKAGED_INSTALLERS)) {
            return PACKAGED_INSTALLERS.toString();
        }
        dialog.warn(
                "%s does not exist, so \"Add a host\" may have no installer; see docs/reference/installer.md#where-installers-come-from"
                        .formatted(PACKAGED_INSTALLERS));
        return "";
    }

    private static void check(Path file, SetupDialog dialog) {
        SettingsCheck.Report report = CHECK.asServer(Optional.of(file));
        report.warnings().forEach(dialog::warn);
        if (!report.errors().isEmpty()) {
            throw new StartupException(
                    "the settings are wrong: "
                            + TextLogFormatter.oneLine(String.join("; ", report.errors())));
        }
        dialog.passed(
                "the settings, secrets and certificates can be loaded"
                        + (report.isAsService() ? " by the service" : ""));
    }
}
