package dev.myriarch.updater.install;

import java.io.IOException;
import java.nio.file.Path;

/** Downloads, verifies, unpacks and test-runs a new collector without touching the running one. */
public interface CollectorPreparation {
    /**
     * @param staging a folder that is not there yet, in which the program lies afterwards
     * @param service as which the program is tried
     * @return SHA-256 of the program, 64 lower-case hex digits
     * @throws IOException with a message for people
     */
    String prepare(
            OfferedPackage offer,
            Path staging,
            HostService.Identity service,
            DownloadListener download)
            throws IOException;

    /** Lets a preparation that runs fail soon. */
    void cancel();
}
