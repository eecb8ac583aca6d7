package dev.myriarch.updater.install;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.lib.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What lies beside the program of a version and says what it is.
 *
 * @param archiveSha256 empty when it came from no archive
 * @param binarySha256 the {@link Versions#digest} of the version when it was verified
 * @param previous that was active before this one was installed
 */
public record Marker(
        VersionName version,
        String archiveSha256,
        String binarySha256,
        Optional<VersionName> previous,
        Instant installedAt,
        Source source) {
    public static final String FILE = "install.json";
    private static final int FORMAT = 1;

    /** Where a version came from. */
    public enum Source implements LowerCaseEnum {
        /** Downloaded and verified. */
        PACKAGE,
        /** Part of the image of a container. */
        IMAGE
    }

    public Marker {
        Objects.requireNonNull(version, "version");
        Objects.requireNonNull(archiveSha256, "archiveSha256");
        Objects.requireNonNull(binarySha256, "binarySha256");
        Objects.requireNonNull(previous, "previous");
        Objects.requireNonNull(installedAt, "installedAt");
        Objects.requireNonNull(source, "source");
    }

    /** The marker in the directory of a program; empty when there is none. */
    public static Optional<Marker> beside(Path program) throws IOException {
        return StateFiles.read(program.resolveSibling(FILE), Marker::of);
    }

    Marker withPrevious(Optional<VersionName> other, Instant now) {
        return new Marker(version, archiveSha256, binarySha256, other, now, source);
    }

    Value toValue() {
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("format", Value.of(FORMAT));
        fields.put("version", Value.of(version.toString()));
        fields.put("archiveSha256", Value.of(archiveSha256));
        fields.put("binarySha256", Value.of(binarySha256));
        fields.put("previousVersion", StateFiles.version(previous));
        fields.put("installedAt", Value.of(installedAt.toString()));
        fields.put("source", Value.of(source.text()));
        return new Value.Mapping(fields);
    }

    static Marker of(JsonObject stored) {
        StateFiles.requireFormat(stored, FORMAT);
        return new Marker(
                StateFiles.requiredVersion(stored, "version"),
                stored.text("archiveSha256"),
                stored.text("binarySha256"),
                StateFiles.version(stored, "previousVersion"),
                StateFiles.time(stored, "installedAt"),
                stored.optionalChoice("source", List.of("package", "image"))
                        .map(text -> Source.valueOf(text.toUpperCase(Locale.ROOT)))
                        .orElse(Source.PACKAGE));
    }
}
