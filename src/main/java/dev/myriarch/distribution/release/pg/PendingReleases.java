package dev.myriarch.distribution.release.pg;

import dev.myriarch.distribution.release.Release;
import dev.myriarch.distribution.release.ReleaseAnnouncer;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.platform.cluster.KeyValueOutbox;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Releases that people are to be told of. Thread-safe. */
public final class PendingReleases implements ReleaseAnnouncer {
    private final KeyValueOutbox values;

    public PendingReleases(KeyValueStore values) {
        this.values = new KeyValueOutbox(values, "release/notice/");
    }

    /**
     * @param key names it among all notices
     * @param at when the release was stored
     */
    public record Pending(String key, String distribution, SemanticVersion version, Instant at) {}

    @Override
    public void add(Release release, Instant now) {
        values.add(
                Map.of(
                        "distribution", release.distribution(),
                        "version", release.version().toString()),
                now);
    }

    /** The oldest first. */
    public List<Pending> list() {
        return values.list().stream().map(PendingReleases::read).toList();
    }

    private static Pending read(KeyValueOutbox.Pending stored) {
        return new Pending(
                stored.key(),
                stored.texts().text("distribution"),
                SemanticVersion.parseStrict(stored.texts().text("version")).orElseThrow(),
                stored.at());
    }

    public void remove(Pending release) {
        values.remove(release.key());
    }
}
