package dev.myriarch.updater.relay;

import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.updater.host.PackageDownload;
import dev.myriarch.updater.install.InstalledState;
import dev.myriarch.updater.install.Installer;
import dev.myriarch.updater.install.IoErrors;
import dev.myriarch.updater.install.OfferedPackage;
import dev.myriarch.updater.install.Outcome;
import dev.myriarch.updater.install.Progress;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * “Installs” a package by keeping its archive for others. Only the server decides what is loaded:
 * no host can make a relay load anything. Nothing is remembered of earlier attempts, so that the
 * server offers again after a restart what is wanted now. Thread-safe.
 */
final class RelayInstaller implements Installer {
    private final RelayedArchives archives;
    private final RelayKey key;
    private final PackageDownload download;
    private final InstantSource clock;
    private volatile InstalledState state = new InstalledState("", "", Optional.empty());
    private volatile @Nullable Thread working;

    RelayInstaller(
            RelayedArchives archives, RelayKey key, PackageDownload download, InstantSource clock) {
        this.archives = archives;
        this.key = key;
        this.download = download;
        this.clock = clock;
    }

    @Override
    public void recover(Consumer<Progress> heard) {}

    @Override
    public void install(OfferedPackage offer, Consumer<Progress> heard) {
        Progress begun = Progress.begin(offer.version(), state.version(), clock.instant());
        heard.accept(begun);
        Outcome outcome;
        working = Thread.currentThread();
        try {
            load(offer);
            outcome = new Outcome.Succeeded();
        } catch (IOException e) {
            archives.failed(offer.sha256(), IoErrors.of(e));
            outcome = new Outcome.Failed(IoErrors.of(e), true);
        } finally {
            working = null;
            // Clears a late interrupt, which must not cancel the next attempt.
            boolean _ = Thread.interrupted();
        }
        Progress ended = begun.end(outcome, clock.instant());
        state =
                outcome instanceof Outcome.Succeeded
                        ? new InstalledState(offer.version(), offer.sha256(), Optional.of(ended))
                        : new InstalledState(
                                state.version(), state.archiveSha256(), Optional.of(ended));
        heard.accept(ended);
    }

    private void load(OfferedPackage offer) throws IOException {
        Secret told = offer.headers().get(Brand.RELAY_KEY_HEADER);
        if (told == null) {
            throw new IOException("the server does not support relays; update it first");
        }
        if (!offer.sha256().matches("[0-9a-f]{64}")) {
            throw new IOException("the offer has no SHA-256 of the archive");
        }
        key.learn(told);
        if (archives.find(offer.sha256()).isEmpty()) {
            archives.keep(download.load(offer, () -> {}), offer.sha256());
        }
    }

    @Override
    public void cancel() {
        Thread loading = working;
        if (loading != null) {
            loading.interrupt();
        }
    }

    @Override
    public InstalledState state() {
        return state;
    }
}
