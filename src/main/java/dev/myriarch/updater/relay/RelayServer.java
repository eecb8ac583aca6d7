package dev.myriarch.updater.relay;

import dev.myriarch.lib.http.server.TlsIdentity;
import dev.myriarch.lib.outbound.HttpCaller;
import dev.myriarch.updater.disk.Disk;
import dev.myriarch.updater.host.PackageDownload;
import dev.myriarch.updater.install.Installer;
import dev.myriarch.updater.settings.RelayRules;
import dev.myriarch.updater.settings.UpdateRules;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/**
 * A running relay: caches the packages that the server offers it and serves them to the hosts of
 * its site.
 */
public final class RelayServer implements AutoCloseable {
    private final RelayedArchives archives;
    private final Installer installer;
    private final RelayListener listener;
    private final Optional<RelayCertificate> certificate;

    private RelayServer(
            RelayedArchives archives,
            Installer installer,
            RelayListener listener,
            Optional<RelayCertificate> certificate) {
        this.archives = archives;
        this.installer = installer;
        this.listener = listener;
        this.certificate = certificate;
    }

    /**
     * @param folder that nobody else uses
     * @param http the way to the server
     */
    public static RelayServer open(
            RelayRules rules,
            UpdateRules.Downloads downloads,
            Path folder,
            Disk disk,
            HttpCaller http)
            throws IOException {
        InstantSource clock = InstantSource.system();
        disk.createFolder(folder);
        RelayedArchives archives =
                RelayedArchives.open(folder.resolve("archives"), rules.maxCacheBytes(), clock);
        RelayKey key = RelayKey.in(folder);
        Optional<RelayCertificate> certificate =
                rules.isSecure()
                        ? Optional.of(RelayCertificate.in(folder, clock))
                        : Optional.empty();
        Optional<TlsIdentity> tls = certificate.map(own -> own.identity(clock));
        RelayListener listener = RelayListener.open(rules, tls, archives, key);
        return new RelayServer(
                archives,
                new RelayInstaller(
                        archives,
                        key,
                        new PackageDownload(http, disk, folder.resolve("spool"), downloads),
                        clock),
                listener,
                certificate);
    }

    /** Takes what the server offers. */
    public Installer installer() {
        return installer;
    }

    public RelayedArchives archives() {
        return archives;
    }

    /** Fingerprint of the certificate, 64 hex digits; empty when there is no TLS. */
    public String certificateSha256() {
        return certificate.map(RelayCertificate::sha256).orElse("");
    }

    /** On which it listens. */
    public int port() {
        return listener.port();
    }

    @Override
    public void close() {
        listener.close();
    }
}
