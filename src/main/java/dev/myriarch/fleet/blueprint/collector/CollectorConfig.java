package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.Entry;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ScalarLeaf;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks an evaluated configuration as far as that is possible without the collector: sections,
 * ids, pipelines, references, component types, settings and signals. Confined to one check.
 */
public final class CollectorConfig {
    private static final Pattern TYPE = Pattern.compile("[a-zA-Z][0-9a-zA-Z_]{0,62}");
    private static final Pattern NAME = Pattern.compile("[^\\p{Z}\\p{C}\\p{S}]{1,1024}");

    private final MapNode tree;
    private final Optional<ComponentSet> components;
    private final Optional<String> version;
    private final ComponentFields.Basis basis;
    private final List<Finding> findings = new ArrayList<>();
    private final ComponentTable table = new ComponentTable();
    private @Nullable CollectorStorage storage;

    private CollectorConfig(
            MapNode tree,
            Optional<ComponentSet> components,
            Optional<String> version,
            ComponentFields.Basis basis) {
        this.basis = basis;
        this.tree = tree;
        this.components = components;
        this.version = version;
    }

    /**
     * Everything that is wrong or remarkable, errors and warnings mixed.
     *
     * @param version release of the collector, when it is known
     */
    public static List<Finding> check(
            MapNode tree,
            Optional<ComponentSet> components,
            Optional<String> version,
            ComponentFields.Basis basis) {
        CollectorConfig check = new CollectorConfig(tree, components, version, basis);
        check.checkSections();
        check.checkComponents();
        new ServiceSection(check.table, check.findings).check(tree);
        if (!check.table.mayUseAny()) {
            check.findings.addAll(RouteCheck.check(tree, check.table));
            check.findings.addAll(ExtensionCheck.check(tree, check.table));
            check.checkUse();
            check.findings.addAll(
                    RestartCost.check(tree, check.table.used(ComponentKind.RECEIVER)));
        }
        check.findings.addAll(SupervisorSettingsCheck.check(tree));
        check.findings.addAll(PlaintextSecretCheck.check(tree));
        check.findings.addAll(WeakMaskingCheck.check(tree));
        check.findings.addAll(LogSamplerCheck.check(tree));
        check.findings.addAll(RetryCheck.check(tree));
        check.findings.addAll(TraceSamplerCheck.check(tree));
        check.findings.addAll(TailSamplingCheck.check(tree));
        check.findings.addAll(DeltaMetricsCheck.check(tree));
        check.findings.addAll(OutageLossCheck.check(tree));
        check.findings.addAll(SignalPathCheck.check(tree));
        check.findings.addAll(FileExcludeCheck.check(tree));
        check.checkReferences(tree);
        check.findings.addAll(ReleaseSettingsCheck.check(tree, basis));
        return check.findings;
    }

    /** The remark for a reference in place of a section, a list or a component. */
    static Finding opaque(ConfigNode reference) {
        return Finding.info(
                IssueCode.UNCHECKED_SETTINGS,
                reference.origin(),
                "the collector resolves this reference on the host, so its content is not checked");
    }

    /** Whether {@code id} has the form {@code type} or {@code type/name}. */
    static boolean isComponentId(String id) {
        int slash = id.indexOf('/');
        return slash < 0
                ? TYPE.matcher(id).matches()
                : TYPE.matcher(id.substring(0, slash)).matches()
                        && NAME.matcher(id.substring(slash + 1)).matches();
    }

    private void checkSections() {
        tree.entries()
                .forEach((key, entry) -> {
                    if (!key.equals("service") && section(key).isEmpty()) {
                        findings.add(
                                Finding.error(
                                        IssueCode.CONFIG_INVALID_TOPLEVEL,
                                        entry.keyOrigin(),
                                        "unknown section "
                                                + Quote.of(key)
                                                + "; valid sections are receivers, processors, exporters, connectors, extensions and service"));
                    }
                });
    }

    private static Optional<ComponentKind> section(String key) {
        return ComponentKind.of(key).filter(kind -> kind.plural().equals(key));
    }

    private void checkComponents() {
        for (ComponentKind kind : ComponentKind.values()) {
            Entry section = tree.entries().get(kind.plural());
            if (section == null || section.value().isNull()) {
                continue;
            }
            if (section.value() instanceof MapNode map) {
                map.entries()
                        .forEach((id, entry) -> {
                            table.define(kind, id, entry.keyOrigin());
                            checkComponent(kind, id, entry);
                        });
            } else if (section.value().isReference()) {
                table.defineAny(kind);
                findings.add(opaque(section.value()));
            } else {
                findings.add(
                        Finding.error(
                                IssueCode.CONFIG_INVALID_TOPLEVEL,
                                section.value().origin(),
                                "%s must be a map of components, not a %s"
                                        .formatted(kind.plural(), section.value().typeName())));
            }
        }
        checkConnectorNames();
    }

    private void checkComponent(ComponentKind kind, String id, Entry entry) {
        if (!isComponentId(id)) {
            findings.add(
                    Finding.error(
                            IssueCode.INVALID_COMPONENT_ID,
                            entry.keyOrigin(),
                            "%s is not a valid component ID; use type or type/name"
                                    .formatted(Quote.of(id))));
            return;
        }
        if (entry.value().isReference()) {
            findings.add(opaque(entry.value()));
        } else if (!(entry.value() instanceof MapNode) && !entry.value().isNull()) {
            findings.add(
                    Finding.error(
                            IssueCode.CONFIG_INVALID_TOPLEVEL,
                            entry.value().origin(),
                            "the settings of %s %s must be a map, not a %s"
                                    .formatted(kind.singular(), id, entry.value().typeName())));
        }
        String type = FieldCheck.type(id);
        Optional<Finding> listed =
                ComponentCheck.check(components, version, kind, type, entry.keyOrigin());
        // What the collector lists is better evidence than a description of its release.
        boolean isListed = components.filter(set -> set.contains(kind, type)).isPresent();
        Optional<Finding> named =
                isListed
                        ? Optional.empty()
                        : ReleaseNameCheck.check(version, basis, kind, type, entry.keyOrigin());
        listed.filter(Finding::isError)
                .or(() -> named.filter(Finding::rejected))
                .or(() -> listed)
                .or(() -> named)
                .map(finding ->
                        kind == ComponentKind.EXPORTER
                                        && finding.code() == IssueCode.DEPRECATED_COMPONENT
                                ? ComponentCheck.withQueues(finding, storage().queuesNamedAfter(id))
                                : finding)
                .ifPresent(findings::add);
    }

    private CollectorStorage storage() {
        if (storage == null) {
            storage = CollectorStorage.of(tree.toValue());
        }
        return storage;
    }

    private void checkConnectorNames() {
        table.defined(ComponentKind.CONNECTOR)
                .forEach((id, origin) -> {
                    for (ComponentKind kind :
                            List.of(ComponentKind.RECEIVER, ComponentKind.EXPORTER)) {
                        if (table.defines(kind, id)) {
                            findings.add(
                                    Finding.error(
                                            IssueCode.INVALID_COMPONENT_ID,
                                            origin,
                                            "connector %s has the id of an %s; give it a name after a slash"
                                                    .formatted(id, kind.singular())));
                        }
                    }
                });
    }

    private void checkUse() {
        for (ComponentKind kind : ComponentKind.values()) {
            table.defined(kind)
                    .forEach((id, origin) -> {
                        if (!table.uses(kind, id)) {
                            findings.add(
                                    Finding.warning(
                                            IssueCode.UNUSED_COMPONENT,
                                            origin,
                                            "nothing uses the %s %s"
                                                    .formatted(kind.singular(), Quote.of(id))));
                        }
                    });
        }
    }

    private void checkReferences(ConfigNode node) {
        switch (node) {
            case MapNode(_, var entries) ->
                    entries.values().forEach(entry -> checkReferences(entry.value()));
            case ConfigNode.ListNode(_, var elements) -> elements.forEach(this::checkReferences);
            case ScalarLeaf(Origin origin, Value.Text(String text)) ->
                    EnvSyntax.problem(text)
                            .ifPresent(problem ->
                                    findings.add(
                                            Finding.warning(
                                                    IssueCode.ENV_SYNTAX, origin, problem)));
            case ScalarLeaf _, ConfigNode.TemplateLeaf _ -> {}
        }
    }
}
