package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.delivery.edit.yaml.YamlSite;
import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentAliases.Alias;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.myrctl.fix.ComponentMentions.Mention;
import dev.myriarch.myrctl.fix.ComponentMentions.Obstacle;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Replaces the old names of components in the text of a repository. A component is renamed
 * everywhere, from the topmost blueprint that names its type, or nowhere. Confined to one thread.
 */
public final class ComponentRenaming {
    private final Snapshot snapshot;
    private final BlueprintTree tree;
    private final ComponentMentions found;
    private final Map<ComponentRename, List<Mention>> renames = new LinkedHashMap<>();
    private final Map<ComponentRename, String> refused = new LinkedHashMap<>();

    /**
     * @param files only those that change
     * @param refused with the reason
     * @param abandoned those of the renamed exporters
     */
    public record Result(
            List<RepositoryFile> files,
            List<ComponentRename> done,
            Map<ComponentRename, String> refused,
            List<StoredQueue> abandoned,
            List<RemainingMentions.Found> remaining) {}

    private ComponentRenaming(
            Snapshot snapshot, Documents documents, List<PipelineTestFiles> tests) {
        this.snapshot = snapshot;
        this.tree = new BlueprintTree(snapshot);
        this.found = ComponentMentions.in(snapshot, tree, documents, tests);
    }

    /**
     * @param files those of the valid {@code snapshot}
     */
    public static Result plan(
            Snapshot snapshot,
            Collection<RepositoryFile> files,
            List<PipelineTestFiles> tests,
            FleetCollectors collectors) {
        Documents documents = new Documents(files);
        ComponentRenaming renaming = new ComponentRenaming(snapshot, documents, tests);
        renaming.group();
        renaming.renames.forEach((rename, mentions) ->
                renaming.objection(rename, mentions, collectors)
                        .ifPresent(reason -> renaming.refused.put(rename, reason)));
        renaming.refuseSharedScalars();
        renaming.renames.keySet().removeAll(renaming.refused.keySet());
        List<ComponentRename> done = List.copyOf(renaming.renames.keySet());
        Set<YamlSite> references =
                renaming.found.mentions().stream().map(Mention::site).collect(Collectors.toSet());
        return new Result(
                renaming.edit(),
                done,
                renaming.refused,
                renaming.found.storedQueues().stream().filter(renaming::isRenamed).toList(),
                RemainingMentions.ofRenames(snapshot, documents, done, references));
    }

    private boolean isRenamed(StoredQueue queue) {
        return renames.keySet().stream()
                .anyMatch(each ->
                        each.alias().kind() == ComponentKind.EXPORTER
                                && each.id().equals(queue.exporter())
                                && tree.chain(queue.blueprint()).contains(each.blueprint()));
    }

    private void group() {
        Set<List<Object>> typesByBlueprint =
                found.mentions().stream()
                        .map(each ->
                                List.<Object>of(each.scope().blueprint(), each.kind(), each.type()))
                        .collect(Collectors.toSet());
        for (Mention mention : found.mentions()) {
            Optional<Alias> alias = ComponentAliases.byOldName(mention.kind(), mention.type());
            if (alias.isPresent()) {
                String top =
                        tree.chain(mention.scope().blueprint()).stream()
                                .filter(each ->
                                        typesByBlueprint.contains(
                                                List.of(each, mention.kind(), mention.type())))
                                .findFirst()
                                .orElseThrow();
                renames.computeIfAbsent(
                                new ComponentRename(top, alias.get(), mention.id()),
                                _ -> new ArrayList<>())
                        .add(mention);
            }
        }
    }

    private Optional<String> objection(
            ComponentRename rename, List<Mention> mentions, FleetCollectors collectors) {
        return collectors
                .objection(snapshot, rename.blueprint(), rename.alias())
                .or(() -> referenced(rename))
                .or(() -> collision(rename))
                .or(() -> obstacle(rename))
                .or(() -> mentions.stream().flatMap(each -> uneditable(each).stream()).findFirst());
    }

    /**
     * A source or destination keeps its IDs, under which it stores its data, until the user sets
     * others.
     */
    private Optional<String> referenced(ComponentRename rename) {
        String section = rename.alias().kind().plural();
        for (Blueprint blueprint : snapshot.blueprints().all()) {
            for (String id : List.of(rename.id(), rename.newId())) {
                if (tree.areRelated(rename.blueprint(), blueprint.name())
                        && blueprint.fragments().stream()
                                .filter(Fragment::isGenerated)
                                .anyMatch(each ->
                                        each.config().find(List.of(section, id)).isPresent())) {
                    return Optional.of(
                            "a source or destination of the blueprint %s has the ID %s; set its id, and rename it by hand"
                                    .formatted(blueprint.name(), id));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> collision(ComponentRename rename) {
        String newId = rename.newId();
        return found.mentions().stream()
                .filter(each -> each.id().equals(newId) && each.kind() == rename.alias().kind())
                .filter(each -> tree.areRelated(rename.blueprint(), each.scope().blueprint()))
                .map(each ->
                        "%s already has %s; give one of them another name after a slash"
                                .formatted(each.site(), newId))
                .findFirst();
    }

    private Optional<String> obstacle(ComponentRename rename) {
        ComponentKind kind = rename.alias().kind();
        return found.obstacles().stream()
                .filter(each ->
                        each.kind() == kind
                                && each.type().stream().allMatch(rename.alias().oldName()::equals))
                .filter(each -> tree.areRelated(rename.blueprint(), each.blueprint()))
                .map(Obstacle::reason)
                .map(reason -> reason + "; rename it by hand")
                .findFirst();
    }

    private Optional<String> uneditable(Mention mention) {
        if (found.hasOtherUse(mention.site())) {
            return Optional.of(shared(mention.site()));
        }
        return offset(mention) < 0
                ? Optional.of(
                        "%s writes the name with an escape or as a block scalar; rename it by hand"
                                .formatted(mention.site()))
                : Optional.empty();
    }

    private static String shared(YamlSite site) {
        return "the value in %s also has another use, through a parameter or a YAML alias; rename it by hand"
                .formatted(site);
    }

    /** A scalar changes only if all its uses change alike. Each refusal can cause another. */
    private void refuseSharedScalars() {
        Map<Mention, ComponentRename> owners = new HashMap<>();
        renames.forEach((rename, mentions) -> mentions.forEach(each -> owners.put(each, rename)));
        Collection<List<Mention>> scalars =
                found.mentions().stream()
                        .collect(
                                Collectors.groupingBy(
                                        Mention::site, LinkedHashMap::new, Collectors.toList()))
                        .values();
        int known = -1;
        while (known < refused.size()) {
            known = refused.size();
            for (List<Mention> uses : scalars) {
                List<ComponentRename> wanted =
                        uses.stream().filter(owners::containsKey).map(owners::get).toList();
                if (wanted.size() < uses.size()
                        || wanted.stream().anyMatch(refused::containsKey)
                        || wanted.stream().map(ComponentRename::newId).distinct().count() > 1) {
                    wanted.forEach(
                            each -> refused.putIfAbsent(each, shared(uses.getFirst().site())));
                }
            }
        }
    }

    private List<RepositoryFile> edit() {
        Map<SourceFile, NavigableMap<Integer, Alias>> edits =
                new TreeMap<>(Comparator.comparing(SourceFile::path));
        renames.forEach((rename, mentions) ->
                mentions.forEach(each ->
                        edits.computeIfAbsent(each.scope().file(), _ -> new TreeMap<>())
                                .put(offset(each), rename.alias())));
        List<RepositoryFile> files = new ArrayList<>();
        edits.forEach((file, aliases) -> {
            StringBuilder text = new StringBuilder(file.text());
            aliases.descendingMap()
                    .forEach((at, alias) ->
                            text.replace(at, at + alias.oldName().length(), alias.newName()));
            files.add(file.with(text.toString()));
        });
        return files;
    }

    /** Of the type in the file; negative when it is not written literally. */
    private static int offset(Mention mention) {
        return mention
                .scope()
                .file()
                .offsetOf(mention.scalar(), mention.offset() + mention.type().length())
                .stream()
                .map(start -> start + mention.offset())
                .findFirst()
                .orElse(-1);
    }
}
