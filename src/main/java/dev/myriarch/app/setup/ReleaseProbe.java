package dev.myriarch.app.setup;

import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.settings.SettingsResolver;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.distribution.release.ReleaseSource.Page;
import dev.myriarch.distribution.release.io.GithubReleases;
import dev.myriarch.lib.outbound.Outbound;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads the list of releases with the server's own client, proxy and address policy. */
final class ReleaseProbe {
    /** Shorter than the server's, because a user waits, and many firewalls drop packets. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final GithubReleases.Settings settings;
    private final Outbound outbound;

    /**
     * @param caFile the user's file, because init has not copied it yet
     */
    ReleaseProbe(
            SettingsDirectory directory,
            RepositorySetup.Remote remote,
            ReleaseSetup.Source source,
            Optional<Path> caFile,
            Map<String, String> overrides) {
        InitialSettings initial = new InitialSettings(directory, source.files().keySet());
        SettingsResolver resolver =
                new SettingsResolver(
                        new ConfigLoader(Mode.DEVELOPMENT, overrides)
                                .load(
                                        initial.outbound(remote, source.networks())
                                                + InitialSettings.releases(source)));
        Outbound.Settings policy = resolver.outbound();
        settings = resolver.releases().github();
        outbound = new Outbound(new Outbound.Settings(policy.allowed(), caFile, policy.proxy()));
    }

    String host() {
        return settings.api().getHost();
    }

    String blockedNetworks() {
        return BlockedNetworks.of(host(), outbound);
    }

    /** Empty if the source lists a release. */
    Optional<String> problem() {
        GithubReleases releases =
                new GithubReleases(settings, outbound.http(), InstantSource.system());
        FutureTask<Page> request = new FutureTask<>(() -> releases.page(1, Optional.empty()));
        Thread.startVirtualThread(request);
        try {
            return switch (request.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                case Page.Failed failed -> Optional.of(failed.reason());
                case Page.Listed listed when !listed.releases().isEmpty() -> Optional.empty();
                case Page.Listed _, Page.Unchanged _ -> Optional.of(host() + " lists no release");
            };
        } catch (TimeoutException e) {
            return Optional.of(
                    "%s sent no list in %d seconds".formatted(host(), TIMEOUT.toSeconds()));
        } catch (ExecutionException e) {
            throw new IllegalStateException("a release source returns its failures", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartupException("interrupted while waiting for " + host(), e);
        } finally {
            request.cancel(true);
        }
    }
}
