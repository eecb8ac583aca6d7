package dev.myriarch.delivery.executor;

import dev.myriarch.fleet.gitops.model.Executor.ValueFormat;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.yaml.WrittenScalar;
import dev.myriarch.lib.yaml.YamlException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version that a file for Kubernetes declares, in the tag of an image. Immutable.
 *
 * @param scalar where it stands
 * @param before what stands before the version: the name of the image, a {@code v}
 * @param version may be empty, where a chart would use its own
 * @param after the variant of the image, such as {@code -amd64}
 */
record ImageTag(WrittenScalar scalar, String before, String version, String after) {
    private static final String NUMBERS = "[0-9]+\\.[0-9]+\\.[0-9]+";

    /** What a version of a collector looks like where it can be a tag. */
    private static final Pattern VERSION = Pattern.compile(NUMBERS + "(-[0-9A-Za-z.-]+)?");

    /** A release is told from its variants by the words that releases use. */
    private static final Pattern TAG =
            Pattern.compile(
                    "(?<before>v?)(?<version>"
                            + NUMBERS
                            + "(-(alpha|beta|rc)[0-9A-Za-z.]*)?)(?<after>(-[0-9A-Za-z._-]+)?)");

    /**
     * @param field path of the scalar
     * @param format of the scalar; empty: its text tells
     * @throws LaunchException when there is no version that could be changed
     */
    static ImageTag read(byte[] file, String field, Optional<ValueFormat> format) {
        WrittenScalar scalar;
        try {
            scalar = WrittenScalar.find(file, field);
        } catch (YamlException e) {
            throw new LaunchException(e.located(), e);
        }
        String text = scalar.value();
        if (isDigest(text)
                || scalar.beside("digest").filter(each -> !each.isBlank()).isPresent()
                || scalar.beside("sha").filter(each -> !each.isBlank()).isPresent()) {
            throw new LaunchException(
                    "%s is pinned to a digest, which cannot be derived from a version; remove the digest"
                            .formatted(field));
        }
        int colon = text.lastIndexOf(':');
        boolean isImage = format.orElse(guess(text)) == ValueFormat.IMAGE;
        if (isImage && colon <= text.lastIndexOf('/')) {
            throw new LaunchException(
                    "%s is \"%s\", an image without a tag"
                            .formatted(field, Ellipsis.prefix(text, 80)));
        }
        String name = isImage ? text.substring(0, colon + 1) : "";
        String tag = text.substring(name.length());
        if (tag.isEmpty() && !isImage) {
            return new ImageTag(scalar, "", "", "");
        }
        Matcher parts = TAG.matcher(tag);
        if (!parts.matches()) {
            throw new LaunchException(
                    "%s is \"%s\", which does not contain a version"
                            .formatted(field, Ellipsis.prefix(text, 80)));
        }
        return new ImageTag(
                scalar, name + parts.group("before"), parts.group("version"), parts.group("after"));
    }

    private static boolean isDigest(String text) {
        return text.contains("@") || text.startsWith("sha256:");
    }

    private static ValueFormat guess(String text) {
        return text.contains("/") || text.contains(":") ? ValueFormat.IMAGE : ValueFormat.TAG;
    }

    /** Whether a version can be the tag of an image. */
    static boolean canBe(String version) {
        return VERSION.matcher(version).matches();
    }

    /** The file with another version in the same place; empty lets the chart use its own. */
    byte[] with(String other) {
        return other.isEmpty() ? scalar.emptied() : scalar.with(before + other + after);
    }
}
