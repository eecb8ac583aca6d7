package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.ParsedRepository;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.SamplePaths;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.schema.FieldType.ObjectType;
import dev.myriarch.fleet.gitops.schema.ObjectTypes;
import dev.myriarch.fleet.gitops.schema.SchemaCheck;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.AmbiguousScalars;
import dev.myriarch.lib.yaml.CanonicalYaml;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlNode.ScalarNode;
import dev.myriarch.lib.yaml.YamlNode.SequenceNode;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the files of a repository. Confined to one call. */
public final class RepositoryParser {
    public static final String TOO_LONG =
            "validating the repository timed out; make it smaller or raise gitops.timeBudget";

    /** Bytes of a file that may be an empty one. */
    private static final int SMALL = 1_024;

    /** Keys and values of all files together; each is kept with its place. */
    private static final int MAX_NODES = 500_000;

    /** The same for inventories, whose entries are kept in a compact form. */
    private static final int MAX_INVENTORY_NODES = 3_000_000;

    private final TimeBudget budget;
    private final ParsedFileCache cache;
    private final Issues issues = new Issues();
    private final List<RepositoryObject> objects = new ArrayList<>();
    private final Map<String, Origin> seen = new HashMap<>();
    private long nodes;
    private long inventoryNodes;

    private RepositoryParser(TimeBudget budget, ParsedFileCache cache) {
        this.budget = budget;
        this.cache = cache;
    }

    /** Builds a stored revision again; empty when this version finds errors in its files. */
    public static Optional<Snapshot> parseStored(String revision, List<RepositoryFile> files) {
        return parseStored(revision, files, new ParsedFileCache());
    }

    /** The same without parsing the files that {@code cache} has. */
    public static Optional<Snapshot> parseStored(
            String revision, List<RepositoryFile> files, ParsedFileCache cache) {
        ParsedRepository parsed = parse(files, TimeBudget.UNLIMITED, cache);
        return parsed.issues().stream().anyMatch(issue -> issue.severity() == Issue.Severity.ERROR)
                ? Optional.empty()
                : Optional.of(parsed.snapshot(revision));
    }

    /** Reads everything; a broken file does not keep the others from being read. */
    public static ParsedRepository parse(List<RepositoryFile> files, TimeBudget budget) {
        return parse(files, budget, new ParsedFileCache());
    }

    /**
     * @param cache files that need not be read again; learns what is read now
     */
    public static ParsedRepository parse(
            List<RepositoryFile> files, TimeBudget budget, ParsedFileCache cache) {
        cache.retain(files);
        RepositoryParser parser = new RepositoryParser(budget, cache);
        for (RepositoryFile file :
                files.stream().sorted(Comparator.comparing(RepositoryFile::path)).toList()) {
            if (!parser.parse(file)) {
                break;
            }
        }
        return new ParsedRepository(parser.objects, parser.issues.sorted());
    }

    /** False when reading must end. */
    private boolean parse(RepositoryFile file) {
        Origin beginning = new Origin(file.path(), 0, 0, "", "");
        if (budget.isExceeded()) {
            issues.error(IssueCode.TIME_BUDGET_EXCEEDED, beginning, TOO_LONG);
            return false;
        }
        Optional<ParsedFileCache.Known> unchanged = cache.find(file).filter(this::isNew);
        if (unchanged.isPresent()) {
            unchanged.get().objects().forEach(this::addAgain);
            return count(unchanged.get().nodes(), unchanged.get().inventoryNodes(), beginning);
        }
        int objectsBefore = objects.size();
        int issuesBefore = issues.found();
        long nodesBefore = nodes;
        long inventoryNodesBefore = inventoryNodes;
        boolean goesOn = read(file, beginning);
        if (issues.found() == issuesBefore) {
            cache.remember(
                    file,
                    objects.subList(objectsBefore, objects.size()),
                    nodes - nodesBefore,
                    inventoryNodes - inventoryNodesBefore);
        }
        return goesOn;
    }

    /** An object that another file has too is an issue, and that is for the full way to tell. */
    private boolean isNew(ParsedFileCache.Known file) {
        return file.objects().stream().noneMatch(object -> seen.containsKey(object.meta().key()));
    }

    private void addAgain(RepositoryObject object) {
        seen.put(object.meta().key(), object.meta().origin());
        objects.add(object);
    }

    /** False when there are too many. */
    private boolean count(long more, long moreOfInventories, Origin file) {
        nodes += more;
        inventoryNodes += moreOfInventories;
        if (nodes > MAX_NODES) {
            issues.error(
                    IssueCode.REPOSITORY_TOO_COMPLEX,
                    file,
                    "the files contain more than %d keys and values, not counting inventories; share settings through extends, and keep one sample for each kind of agent"
                            .formatted(MAX_NODES));
            return false;
        }
        if (inventoryNodes > MAX_INVENTORY_NODES) {
            issues.error(
                    IssueCode.REPOSITORY_TOO_COMPLEX,
                    file,
                    "the inventories contain more than %d keys and values; put hosts with the same labels into one entry with an In selector"
                            .formatted(MAX_INVENTORY_NODES));
            return false;
        }
        return true;
    }

    private boolean read(RepositoryFile file, Origin beginning) {
        if (file.isLfsPointer()) {
            issues.error(
                    IssueCode.NOT_REGULAR_FILE,
                    beginning,
                    "the file is stored in Git LFS, which is not supported; commit the file itself");
            return true;
        }
        List<YamlNode> documents;
        try {
            documents = YamlReader.read(file.content(), YamlLimits.defaults());
        } catch (YamlException e) {
            issues.error(
                    IssueCode.YAML_SYNTAX,
                    beginning.at(e.line(), e.column(), ""),
                    String.valueOf(e.getMessage()));
            return true;
        }
        if (isEmpty(file)) {
            issues.warning(
                    IssueCode.MISSING_FIELD,
                    beginning,
                    "the file is empty; delete it if that is intended");
        }
        for (YamlNode document : documents) {
            long size = count(document);
            boolean isInventory =
                    document instanceof MappingNode map
                            && text(map, "kind").equals(Optional.of(ObjectKind.INVENTORY.text()));
            if (!count(isInventory ? 0 : size, isInventory ? size : 0, beginning)) {
                return false;
            }
            parseDocument(document, beginning);
        }
        return true;
    }

    /** Without anything but white space and markers; a comment is there for a reason. */
    private static boolean isEmpty(RepositoryFile file) {
        return file.content().length < SMALL
                && YamlReader.text(file.content())
                        .lines()
                        .allMatch(line -> line.isBlank() || line.strip().equals("---"));
    }

    private static long count(YamlNode node) {
        return switch (node) {
            case MappingNode map ->
                    1 + map.entries().stream().mapToLong(entry -> 1 + count(entry.value())).sum();
            case SequenceNode list ->
                    1 + list.elements().stream().mapToLong(RepositoryParser::count).sum();
            case ScalarNode _ -> 1;
        };
    }

    private void parseDocument(YamlNode document, Origin file) {
        Origin place = file.at(document.position().line(), document.position().column(), "");
        if (document instanceof ScalarNode scalar && scalar.isNull()) {
            return;
        }
        if (!(document instanceof MappingNode map)) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    place,
                    "a document must be a map with apiVersion, kind, metadata and spec");
            return;
        }
        AmbiguousScalars.forEachScalar(
                map,
                "",
                (path, scalar) -> {
                    Optional<String> warning = AmbiguousScalars.text(scalar);
                    warning.or(() -> AmbiguousScalars.backspace(scalar))
                            .ifPresent(message -> {
                                var origin =
                                        file.at(
                                                scalar.position().line(),
                                                scalar.position().column(),
                                                path);
                                if (warning.isPresent()) {
                                    issues.warning(IssueCode.AMBIGUOUS_VALUE, origin, message);
                                } else {
                                    // A warning would fail --strict for a repository that a release
                                    // accepts.
                                    issues.info(IssueCode.BACKSPACE_IN_PATTERN, origin, message);
                                }
                            });
                });
        if (isBareSample(map, file.file())) {
            parse(map, ObjectKind.SAMPLE_AGENT, ObjectTypes.BARE_SAMPLE, place);
            return;
        }
        kind(map, place)
                .ifPresent(kind -> {
                    checkFolder(kind, place);
                    parse(map, kind, ObjectTypes.document(kind), place);
                });
    }

    /** Whether a document has the fields of a sample agent without an envelope. */
    public static boolean isBareSample(MappingNode map, String file) {
        return SamplePaths.holdsAgents(file)
                && map.get("apiVersion").isEmpty()
                && map.get("kind").isEmpty();
    }

    private void parse(MappingNode map, ObjectKind kind, ObjectType type, Origin place) {
        String name = name(map, type);
        Origin origin =
                new Origin(
                        place.file(),
                        place.line(),
                        place.column(),
                        name.isEmpty() ? "" : ObjectMeta.key(kind, name),
                        "");
        SchemaCheck.Result checked = SchemaCheck.check(map, type, origin, issues);
        boolean isNew = checkDuplicate(kind, name, origin);
        if (checked.sound() && isNew) {
            decode(kind, name, ObjectView.of(map, type, origin), checked.positions());
        }
    }

    private Optional<ObjectKind> kind(MappingNode map, Origin place) {
        boolean versioned = map.get("apiVersion").isPresent();
        if (!text(map, "apiVersion").equals(Optional.of(Brand.API_VERSION))) {
            issues.error(
                    versioned ? IssueCode.UNKNOWN_API_VERSION : IssueCode.MISSING_FIELD,
                    at(map, "apiVersion", place),
                    versioned
                            ? "apiVersion must be " + Brand.API_VERSION
                            : isAnsibleInventory(map)
                                    ? "the field apiVersion is required; this looks like an Ansible inventory, which \"myrctl import inventory FILE\" converts"
                                    : "the field apiVersion is required; set it to "
                                            + Brand.API_VERSION);
            return Optional.empty();
        }
        Optional<String> text = text(map, "kind");
        Optional<ObjectKind> kind = text.flatMap(ObjectKind::of);
        if (kind.isEmpty()) {
            List<String> names = Arrays.stream(ObjectKind.values()).map(ObjectKind::text).toList();
            String hint = Nearest.hint(text.orElse(""), names);
            issues.error(
                    map.get("kind").isPresent() ? IssueCode.UNKNOWN_KIND : IssueCode.MISSING_FIELD,
                    at(map, "kind", place),
                    (map.get("kind").isPresent()
                                    ? "kind must be one of "
                                    : "the field kind is required; use one of ")
                            + String.join(", ", names)
                            + hint);
        }
        return kind;
    }

    private static boolean isAnsibleInventory(MappingNode map) {
        return map.entries().stream()
                .anyMatch(entry ->
                        entry.value() instanceof MappingNode group
                                && (group.get("hosts").isPresent()
                                        || group.get("children").isPresent()));
    }

    private static Optional<String> text(MappingNode map, String field) {
        return map.get(field)
                .flatMap(node ->
                        node instanceof ScalarNode scalar
                                        && scalar.value() instanceof Value.Text(String text)
                                ? Optional.of(text)
                                : Optional.empty());
    }

    private static Origin at(MappingNode map, String field, Origin place) {
        return map.get(field)
                .map(node -> place.at(node.position().line(), node.position().column(), field))
                .orElse(place.at(place.line(), place.column(), field));
    }

    private static String name(MappingNode map, ObjectType type) {
        if (type.equals(ObjectTypes.BARE_SAMPLE)) {
            return text(map, "name").orElse("");
        }
        return map.get("metadata").orElse(null) instanceof MappingNode metadata
                ? text(metadata, "name").orElse("")
                : "";
    }

    private void checkFolder(ObjectKind kind, Origin origin) {
        boolean isSample = kind == ObjectKind.SAMPLE_AGENT;
        // Below the root, release 0.4.0 read other objects from such a directory.
        if (isSample
                ? !SamplePaths.holdsAgents(origin.file())
                : origin.file().startsWith(SamplePaths.AGENTS)) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    origin.at(origin.line(), origin.column(), "kind"),
                    (isSample ? "" : "only ") + "sample agents belong under " + SamplePaths.AGENTS);
        }
    }

    private boolean checkDuplicate(ObjectKind kind, String name, Origin origin) {
        if (name.isEmpty()) {
            return true;
        }
        Origin first = seen.putIfAbsent(ObjectMeta.key(kind, name), origin);
        if (first != null) {
            issues.error(
                    IssueCode.DUPLICATE_OBJECT,
                    origin,
                    "%s is also defined in %s, line %d"
                            .formatted(origin.object(), first.file(), first.line()));
        }
        return first == null;
    }

    private void decode(
            ObjectKind kind, String name, ObjectView document, Map<String, Origin> positions) {
        boolean bare = document.isOf(ObjectTypes.BARE_SAMPLE);
        Value.Mapping content = document.toValue();
        Optional<ObjectView> metadata =
                bare ? Optional.empty() : Optional.of(document.object("metadata"));
        ObjectMeta meta =
                new ObjectMeta(
                        kind,
                        name,
                        metadata.flatMap(view -> view.text("description")).orElse(""),
                        metadata.map(view -> view.textMap("labels")).orElse(Map.of()),
                        document.origin(),
                        positions,
                        content,
                        Sha256.hex(CanonicalYaml.write(content)));
        ObjectView spec = bare ? document : document.object("spec");
        switch (kind) {
            case BLUEPRINT -> objects.add(BlueprintDecoder.decode(meta, spec, issues));
            case FLEET -> objects.add(FleetDecoder.decode(meta, spec, issues));
            case ROLLOUT_POLICY -> objects.add(PolicyDecoder.decode(meta, spec, issues));
            case EXECUTOR -> ExecutorDecoder.decode(meta, spec, issues).ifPresent(objects::add);
            case INVENTORY -> objects.add(InventoryDecoder.decode(meta, spec, issues));
            case BOUNDARY -> BoundaryDecoder.decode(meta, spec, issues).ifPresent(objects::add);
            case CHANGE -> ChangeDecoder.decode(meta, spec, issues).ifPresent(objects::add);
            case SAMPLE_AGENT -> objects.add(SampleDecoder.decode(meta, spec, issues));
        }
    }
}
