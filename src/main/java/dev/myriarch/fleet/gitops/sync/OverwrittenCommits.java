package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.RevisionImpact;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.lib.base.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        return isOverwritten(
                settings(before, later), settings(after, later), settings(synced, later));
    }

    /**
     * The fleets that get nothing of the commit, also because they override the rest of it.
     *
     * @param touched the fleets that the commit changes
     */
    static Set<String> fleets(
            Snapshot before,
            Snapshot after,
            Snapshot synced,
            Set<String> touched,
            TimeBudget time) {
        if (isOverwritten(before, after, synced)) {
            // A later commit may have renamed one.
            return synced.fleets().stream()
                    .map(Fleet::name)
                    .filter(name -> touched.contains(name) || after.fleet(name).isEmpty())
                    .collect(Collectors.toSet());
        }
        // The settings lack the entries of inventories.
        if (RevisionImpact.changedKeys(after, synced).isEmpty()
                || RevisionImpact.changedKeys(before, after).stream()
                        .anyMatch(
                                key -> key.startsWith(ObjectMeta.key(ObjectKind.INVENTORY, "")))) {
            return Set.of();
        }
        return touched.stream()
                .takeWhile(_ -> !time.isExceeded())
                .filter(name ->
                        Stream.of(before, after, synced)
                                .allMatch(each -> each.fleet(name).isPresent()))
                .filter(name ->
                        isOverwritten(
                                ofFleet(before, name), ofFleet(after, name), ofFleet(synced, name)))
                .collect(Collectors.toSet());
    }

    /** Of the fleet, and of its blueprints without what a child replaces. */
    private static Set<Setting> ofFleet(Snapshot snapshot, String name) {
        Fleet fleet = snapshot.fleet(name).orElseThrow();
        Set<Setting> all = settings(snapshot, Set.of(fleet.meta().key()));
        List<String> leafFirst =
                snapshot.blueprints().chain(fleet.blueprint()).stream()
                        .flatMap(chain -> chain.layers().reversed().stream())
                        .map(layer -> ObjectMeta.key(ObjectKind.BLUEPRINT, layer.name()))
                        .toList();
        Set<String> replaced = new HashSet<>();
        for (String key : leafFirst) {
            Set<String> paths = new HashSet<>();
            for (Setting each : settings(snapshot, Set.of(key))) {
                String path = each.path().substring(key.length());
                if (!path.startsWith("::spec::config::")) {
                    all.add(each);
                } else if (!replaced.contains(path)) {
                    all.add(new Setting(path, each.value()));
                    paths.add(path);
                }
            }
            replaced.addAll(paths);
        }
        return all;
    }

    private static boolean isOverwritten(Set<Setting> had, Set<Setting> has, Set<Setting> left) {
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
