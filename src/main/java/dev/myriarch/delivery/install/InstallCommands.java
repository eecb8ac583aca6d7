package dev.myriarch.delivery.install;

import dev.myriarch.distribution.artifact.Distribution;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.SemanticVersion;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Renders the commands that install hosts, and never sees an enrollment token. Thread-safe. */
public final class InstallCommands {
    static final Duration SOON = Duration.ofSeconds(5);
    static final Duration AFTER_FAILURE = Duration.ofSeconds(30);

    private static final Pattern ORIGIN =
            Pattern.compile("https?://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+])(:[0-9]{1,5})?");

    private final Server server;
    private final Bundles bundles;
    private final Function<String, Optional<Distribution>> distributionOfFleet;

    /**
     * @param publicUrl where hosts reach the server
     * @param platforms that hosts may have
     * @param certificateRequired whether hosts need a client certificate
     * @param updaterKeys PEM; present if installers and updaters are signed with a key
     * @param privateCas PEM; present if hosts need them to verify this server
     */
    public record Server(
            String publicUrl,
            Set<Platform> platforms,
            boolean isDevelopment,
            boolean certificateRequired,
            Optional<String> updaterKeys,
            Supplier<Optional<String>> privateCas) {
        public Server {
            Objects.requireNonNull(publicUrl, "publicUrl");
            platforms = Set.copyOf(platforms);
        }
    }

    public InstallCommands(
            Server server,
            Bundles bundles,
            Function<String, Optional<Distribution>> distributionOfFleet) {
        this.distributionOfFleet = distributionOfFleet;
        this.server = server;
        this.bundles = bundles;
    }

    /**
     * @param placeholder stands in the commands for the token; empty where they have none
     */
    public record Rendered(
            CommandRequest request,
            String server,
            SemanticVersion version,
            Optional<String> placeholder,
            List<Command> commands) {
        public Rendered {
            commands = List.copyOf(commands);
        }
    }

    /**
     * @param bundle the archive that the command accepts
     */
    public record Command(BundleName bundle, Bundle.State.Ready content, String text) {}

    /**
     * All commands or none.
     *
     * @throws RefusedException when something is wrong, or not there yet; then it is on its way
     */
    public Rendered render(CommandRequest.Raw raw) {
        CommandRequest request =
                CommandRequest.check(raw, server.platforms(), server.isDevelopment());
        requireCertificate(request);
        requireServer(request.variant() == CommandRequest.Variant.LAB);
        Bundles.Shelf shelf = bundles.shelf();
        List<Bundle> wanted = wanted(shelf, request);
        bundles.prepare();
        return new Rendered(
                request,
                server.publicUrl(),
                shelf.version().orElseThrow(),
                request.variant().hasTokenInCommand()
                        ? Optional.of(InstallCommandText.TOKEN_PLACEHOLDER)
                        : Optional.empty(),
                wanted.stream().map(bundle -> command(bundle, request)).toList());
    }

    /** The script that a command for Linux downloads and verifies. It contains no secret. */
    public String linuxBootstrap() {
        return InstallCommandText.linuxBootstrap(server.privateCas().get());
    }

    private void requireCertificate(CommandRequest request) {
        Set<Platform> platforms =
                request.platforms().isEmpty() ? server.platforms() : request.platforms();
        if (server.certificateRequired()
                && (request.linux().clientCertFile().isEmpty()
                        || platforms.stream().anyMatch(Platform::isWindows))) {
            throw settings(
                    "hosts of this server need a client certificate (opamp.requireClientCert): choose a Linux platform and name the certificate and its key, or install manually");
        }
    }

    private void requireServer(boolean isLab) {
        if (!ORIGIN.matcher(server.publicUrl()).matches()) {
            throw settings(
                    "opamp.publicUrl, by default server.publicUrl, has a path, and installers take none: install manually");
        }
        if (!isLab && !server.publicUrl().startsWith("https://")) {
            throw settings(
                    "opamp.publicUrl, by default server.publicUrl, is not https, so the enrollment token could be read in transit"
                            + (server.isDevelopment() ? "; use the variant lab to try it" : ""));
        }
    }

    private static RefusedException settings(String message) {
        return RefusedException.of(
                ErrorCode.PRECONDITION_FAILED, InstallProblem.SERVER_SETTINGS, message);
    }

    private static List<Bundle> wanted(Bundles.Shelf shelf, CommandRequest request) {
        if (shelf.bundles().isEmpty()) {
            throw none(shelf.reason());
        }
        return request.platforms().isEmpty()
                ? shelf.bundles()
                : request.platforms().stream()
                        .map(platform ->
                                shelf.find(platform).orElseThrow(() -> none(Bundles.NO_BUNDLE)))
                        .toList();
    }

    private static RefusedException none(String reason) {
        return RefusedException.of(
                ErrorCode.PRECONDITION_FAILED,
                reason,
                reason.equals(Bundles.LOCAL_BUILD)
                        ? "this server was built from source and has no installer of a release; set install.bundleDir to the installers of its package, or start myriarchd dev with --install-bundle-dir"
                        : "the directory of install.bundleDir or --install-bundle-dir has no installer for this platform; make one with scripts/package/updater");
    }

    private Command command(Bundle bundle, CommandRequest request) {
        Bundle.State.Ready ready = ready(bundle);
        return new Command(
                bundle.name(),
                ready,
                InstallCommandText.of(
                        new InstallCommandText.Facts(
                                server.publicUrl(),
                                bundle.name(),
                                ready.sha256(),
                                request.fleet().flatMap(distributionOfFleet),
                                server.updaterKeys(),
                                server.privateCas().get()),
                        request));
    }

    /**
     * @throws RefusedException while hosts cannot have it
     */
    public static Bundle.State.Ready ready(Bundle bundle) {
        return switch (bundle.state()) {
            case Bundle.State.Ready ready -> ready;
            case Bundle.State.Pending _, Bundle.State.Preparing _ ->
                    throw RefusedException.later(
                            "bundle_preparing",
                            SOON,
                            "the server is still fetching and verifying %s"
                                    .formatted(bundle.name()));
            case Bundle.State.Failed failed ->
                    throw RefusedException.later(
                            "bundle_failed",
                            AFTER_FAILURE,
                            "the server could not get %s and will retry: %s"
                                    .formatted(bundle.name(), failed.reason()));
        };
    }
}
