package dev.myriarch.distribution.release.io;

import dev.myriarch.distribution.release.PublishedRelease;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonItems;
import dev.myriarch.lib.json.JsonLimits;
import dev.myriarch.lib.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads a page of releases as GitHub's API writes it, one release after the other. */
final class ReleaseList {
    /** A release has several hundred files, each with a few thousand characters. */
    private static final JsonLimits RELEASE = new JsonLimits(16 << 20, 10, 100_000, 20);

    private static final Set<String> FIELDS =
            Set.of(
                    "tag_name",
                    "draft",
                    "prerelease",
                    "published_at",
                    "html_url",
                    "assets",
                    "name",
                    "size",
                    "browser_download_url");

    private ReleaseList() {}

    /**
     * The releases that count: no drafts, no nightly builds, no other tools.
     *
     * @throws dev.myriarch.lib.json.JsonException when it is no such list
     */
    static List<PublishedRelease> read(InputStream in) throws IOException {
        JsonItems items = new JsonItems(in, FIELDS, RELEASE);
        List<PublishedRelease> releases = new ArrayList<>();
        for (Optional<Value> next = items.next(); next.isPresent(); next = items.next()) {
            JsonObject release = JsonObject.ofStored(next.get(), "a release");
            if (!release.optionalFlag("draft").orElse(false)) {
                PublishedRelease.Tag.parse(release.text("tag_name"))
                        .flatMap(tag -> published(tag, release))
                        .ifPresent(releases::add);
            }
        }
        return releases;
    }

    /** Empty while it has no date, as drafts have none. */
    private static Optional<PublishedRelease> published(
            PublishedRelease.Tag tag, JsonObject release) {
        return release.optionalText("published_at")
                .map(time ->
                        new PublishedRelease(
                                tag,
                                release.optionalFlag("prerelease").orElse(false),
                                instant(release, time),
                                release.optionalText("html_url").orElse(""),
                                release.objects("assets").stream()
                                        .map(ReleaseList::file)
                                        .toList()));
    }

    private static Instant instant(JsonObject release, String time) {
        try {
            return Instant.parse(time);
        } catch (DateTimeException e) {
            throw release.invalid("published_at", "must be a time");
        }
    }

    private static PublishedRelease.File file(JsonObject asset) {
        return new PublishedRelease.File(
                asset.text("name"),
                asset.optionalInteger("size", 0, Long.MAX_VALUE).orElse(0),
                asset.optionalText("browser_download_url").orElse(""));
    }
}
