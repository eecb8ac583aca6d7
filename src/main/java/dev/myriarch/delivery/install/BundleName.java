package dev.myriarch.delivery.install;

import dev.myriarch.lib.base.SemanticVersion;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the archive with the installer and the updater of a platform is called, as in {@code
 * myriarch-updater_0.1.0_linux_amd64.tar.gz}.
 */
public record BundleName(SemanticVersion version, Platform platform) {
    private static final Pattern TEXT =
            Pattern.compile(
                    "myriarch-updater_([0-9A-Za-z.-]{5,100})_([a-z]+)_([a-z0-9]+)\\.(tar\\.gz|zip)");

    public BundleName {
        Objects.requireNonNull(version, "version");
        Objects.requireNonNull(platform, "platform");
    }

    /** Only as {@link #toString} writes it. */
    public static Optional<BundleName> parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        return SemanticVersion.parseStrict(matcher.group(1))
                .flatMap(version ->
                        Platform.of(matcher.group(2), matcher.group(3))
                                .map(platform -> new BundleName(version, platform)))
                .filter(name -> name.toString().equals(text));
    }

    public boolean isZip() {
        return platform.isWindows();
    }

    @Override
    public String toString() {
        return "myriarch-updater_%s_%s_%s.%s"
                .formatted(version, platform.os(), platform.arch(), isZip() ? "zip" : "tar.gz");
    }
}
