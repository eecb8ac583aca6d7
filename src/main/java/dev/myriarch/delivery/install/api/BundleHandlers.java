package dev.myriarch.delivery.install.api;

import dev.myriarch.delivery.install.Bundle;
import dev.myriarch.delivery.install.Bundle.State;
import dev.myriarch.delivery.install.Bundles;
import dev.myriarch.delivery.install.HostPlanner;
import dev.myriarch.delivery.install.InstallCommands;
import dev.myriarch.delivery.install.io.LocalBundles;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.http.net.BandwidthLimiter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.ContentSource;
import dev.myriarch.lib.http.rest.ProblemException;
import dev.myriarch.lib.http.rest.ProblemIssue;
import dev.myriarch.platform.gen.InstallBundleDto;
import dev.myriarch.platform.gen.InstallBundleListDto;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The archives with the installer: a list for people, the files for new hosts. Thread-safe. */
public final class BundleHandlers {
    private static final Logger LOG = System.getLogger("dev.myriarch.install");

    private final HostAuthenticator hostAuthenticator;
    private final LocalBundles bundles;
    private final BandwidthLimiter rate;
    private final Consumer<String> results;

    /**
     * @param rate of all who download
     * @param results told what became of each download
     */
    public BundleHandlers(
            HostAuthenticator hostAuthenticator,
            LocalBundles bundles,
            BandwidthLimiter rate,
            Consumer<String> results) {
        this.hostAuthenticator = hostAuthenticator;
        this.bundles = bundles;
        this.rate = rate;
        this.results = results;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_INSTALL_BUNDLES,
                _ -> list(),
                Operation.DOWNLOAD_INSTALL_BUNDLE,
                InstallErrorResponses.counted(
                        this::download, result -> results.accept(count(result))));
    }

    private static String count(String result) {
        return switch (result) {
            case "bundle_preparing" -> "preparing";
            case "bundle_failed" -> "failed";
            default -> result;
        };
    }

    private ApiResponse list() {
        Bundles.Shelf shelf = bundles.shelf();
        return ApiResponse.json(
                new InstallBundleListDto(
                                shelf.origin().text(),
                                shelf.version().map(Object::toString),
                                Optional.of(shelf.reason()).filter(text -> !text.isEmpty()),
                                shelf.bundles().stream().map(BundleHandlers::body).toList())
                        .toValue());
    }

    private static InstallBundleDto body(Bundle bundle) {
        Optional<State.Ready> ready =
                bundle.state() instanceof State.Ready known ? Optional.of(known) : Optional.empty();
        return InstallBundleDto.withName(bundle.name().toString())
                .platform(bundle.name().platform().toString())
                .status(
                        switch (bundle.state()) {
                            case State.Pending _ -> "pending";
                            case State.Preparing _ -> "preparing";
                            case State.Ready _ -> "ready";
                            case State.Failed _ -> "failed";
                        })
                .sha256(ready.map(State.Ready::sha256))
                .size(ready.map(State.Ready::bytes))
                .error(
                        bundle.state() instanceof State.Failed failed
                                ? Optional.of(failed.reason())
                                : Optional.empty());
    }

    private ApiResponse download(ApiRequest request) throws IOException {
        HostPlanner.Enrollment enrollment = hostAuthenticator.require(request);
        Bundle bundle =
                bundles.shelf()
                        .find(request.path("filename"))
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.NOT_FOUND,
                                        "this server has no such installer; copy the command again"));
        if (!(bundle.state() instanceof State.Ready)) {
            bundles.prepare();
        }
        State.Ready ready = InstallCommands.ready(bundle);
        CacheDirectory.OpenFile file =
                bundles.open(bundle, ready).orElseThrow(BundleHandlers::fetchedAgain);
        LOG.log(
                Level.INFO,
                "a host with the enrollment token {0} downloads {1}, SHA-256 {2}",
                enrollment.id(),
                bundle.name(),
                ready.sha256());
        return new ApiResponse.Content(
                ContentSource.ofOpenFile(file.channel(), file.modifiedAt(), rate),
                bundle.name().isZip() ? "application/zip" : "application/gzip",
                "\"sha256-" + ready.sha256() + '"',
                Map.of(
                        "Cache-Control",
                        "private, no-store",
                        "Content-Disposition",
                        "attachment; filename=\"" + bundle.name() + '"'));
    }

    private static ProblemException fetchedAgain() {
        String text = "the archive was damaged; the server is fetching it again";
        return new ProblemException(
                ErrorCode.UNAVAILABLE,
                text,
                List.of(new ProblemIssue("bundle_preparing", "", text)),
                Map.of("Retry-After", "5"));
    }
}
