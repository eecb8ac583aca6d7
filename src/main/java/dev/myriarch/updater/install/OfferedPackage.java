package dev.myriarch.updater.install;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.names.DistributionNames;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A package as the server offers it, not yet validated. The installer validates it, so that a bad
 * offer becomes a failed attempt with a reason that operators can see.
 *
 * @param name {@link #COLLECTOR}, or the name of a host package
 * @param version of a collector with a leading v, such as {@code v0.162.0}
 * @param url of the archive; empty when the offer has none
 * @param headers to send with the request, such as the download token
 * @param sha256 of the archive, 64 lower-case hex digits; empty when the offer has none
 * @param signature the Sigstore bundle of the archive as JSON; empty when the offer has none
 */
public record OfferedPackage(
        String name,
        String version,
        String url,
        Map<String, Secret> headers,
        String sha256,
        String signature) {
    /** The package without a name is the collector. */
    public static final String COLLECTOR = "";

    private static final int MAX_VERSION = 128;

    public OfferedPackage {
        Objects.requireNonNull(name, "name");
        version = boundedVersion(version);
        Objects.requireNonNull(url, "url");
        headers = Map.copyOf(headers);
        Objects.requireNonNull(sha256, "sha256");
        Objects.requireNonNull(signature, "signature");
    }

    /** A collector. */
    public OfferedPackage(
            String version,
            String url,
            Map<String, Secret> headers,
            String sha256,
            String signature) {
        this(COLLECTOR, version, url, headers, sha256, signature);
    }

    /**
     * Archives are named {@code distribution_version_os_arch.tar.gz}; any other is of the default
     * one.
     */
    public String distribution() {
        String number = Pattern.quote(version.startsWith("v") ? version.substring(1) : version);
        Matcher name =
                Pattern.compile(
                                "("
                                        + DistributionNames.PATTERN
                                        + ")_"
                                        + number
                                        + "_[a-z0-9]+_[a-z0-9]+\\.tar\\.gz")
                        .matcher(url.substring(url.lastIndexOf('/') + 1).replace("%2B", "+"));
        return name.matches() ? name.group(1) : DistributionNames.DEFAULT;
    }

    /**
     * Even a refused version is logged and stored, in a file that has a size limit. A version that
     * was cut is not valid, so it is never installed.
     */
    public static String boundedVersion(String offered) {
        return Ellipsis.atEnd(offered, MAX_VERSION);
    }
}
