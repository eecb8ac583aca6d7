package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.RevisionImpact;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds a commit of which the later commits of its sync leave nothing, so that no host ever gets
 * it. A value that has moved to another setting or object is still there. Pure.
 */
final class OverwrittenCommits {
    private OverwrittenCommits() {}

    /** The elements of a list share their path. */
    private record Setting(String path, Value value) {}

    /**
     * @param synced the last commit of the sync
     */
    static boolean isOverwritten(Snapshot before, Snapshot after, Snapshot synced) {
        Set<String> own = RevisionImpact.changedKeys(before, after);
        Set<String> later = RevisionImpact.changedKeys(after, synced);
        if (own.isEmpty() || !later.containsAll(own)) {
            return false;
        }
        Set<Setting> had = settings(before, later);
        Set<Setting> has = settings(after, later);
        Set<Setting> left = settings(synced, later);
        Set<Setting> added = without(has, had);
        Set<String> edited = added.stream().map(Setting::path).collect(Collectors.toSet());
        Set<Value> arrived =
                without(left, had).stream().map(Setting::value).collect(Collectors.toSet());
        return !had.equals(has)
                && added.stream().map(Setting::value).noneMatch(arrived::contains)
                && without(had, has).stream()
                        .allMatch(each -> edited.contains(each.path()) || left.contains(each));
    }

    private static Set<Setting> without(Set<Setting> all, Set<Setting> others) {
        return all.stream().filter(each -> !others.contains(each)).collect(Collectors.toSet());
    }

    private static Set<Setting> settings(Snapshot snapshot, Set<String> keys) {
        Set<Setting> settings = new HashSet<>();
        snapshot.objects().stream()
                .map(RepositoryObject::meta)
                .filter(each -> keys.contains(each.key()))
                .forEach(each -> collect(each.key(), each.content(), settings));
        return settings;
    }

    private static void collect(String path, Value value, Set<Setting> settings) {
        value.entriesOrEmpty()
                .forEach((key, each) -> {
                    // A component that a later commit configures differently has still been added.
                    if (each instanceof Value.Mapping) {
                        settings.add(new Setting(path + "::" + key + "::", Value.of(key)));
                    }
                    collect(path + "::" + key, each, settings);
                });
        value.elementsOrEmpty().forEach(each -> collect(path, each, settings));
        if (value.entriesOrEmpty().isEmpty() && value.elementsOrEmpty().isEmpty()) {
            settings.add(new Setting(path, value));
        }
    }
}
