package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigReader;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.TextPattern;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.TextForm;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.template.Template;
import dev.myriarch.lib.template.TemplateException;
import dev.myriarch.platform.domain.IssueCode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads blueprints. Confined to one blueprint. */
final class BlueprintDecoder {
    /** A path of a section as other tools write it; a section has no dot in its name. */
    private static final Pattern DOTTED =
            Pattern.compile("(receivers|processors|exporters|connectors|extensions|service)\\.");

    private final ObjectMeta meta;
    private final ObjectView spec;
    private final Issues issues;

    private BlueprintDecoder(ObjectMeta meta, ObjectView spec, Issues issues) {
        this.meta = meta;
        this.spec = spec;
        this.issues = issues;
    }

    static BlueprintObject decode(ObjectMeta meta, ObjectView spec, Issues issues) {
        BlueprintDecoder decoder = new BlueprintDecoder(meta, spec, issues);
        Blueprint blueprint =
                new Blueprint(
                        meta.name(),
                        spec.text("extends")
                                .map(name -> new Blueprint.Parent(name, spec.at("extends"))),
                        decoder.parameters(),
                        decoder.config(spec),
                        ListEditDecoder.decode(spec, issues),
                        decoder.fragments(),
                        decoder.remove(spec),
                        new StepDecoder(issues).decode(spec),
                        new ReferenceDecoder(issues).decode(spec),
                        meta.origin());
        return new BlueprintObject(
                meta,
                spec.text("displayName", meta.name()),
                spec.text("description", meta.description()),
                blueprint);
    }

    private ConfigNode.MapNode config(ObjectView view) {
        List<Finding> findings = new ArrayList<>();
        ConfigNode.MapNode config =
                view.node("config")
                        .map(node -> ConfigReader.read(node, view.at("config"), findings))
                        .orElseGet(() -> ConfigNode.emptyMap(meta.origin()));
        findings.forEach(issues::add);
        return config;
    }

    private List<String> remove(ObjectView view) {
        List<String> paths = view.texts("remove");
        for (int index = 0; index < paths.size(); index++) {
            String path = paths.get(index);
            if (path.isEmpty() || Template.isTemplate(path)) {
                issues.error(
                        IssueCode.INVALID_FIELD,
                        view.at("remove[" + index + "]"),
                        "a path must be map keys joined by ::, without templates");
            } else if (DOTTED.matcher(path).lookingAt()) {
                issues.warning(
                        IssueCode.INVALID_FIELD,
                        view.at("remove[" + index + "]"),
                        "keys are joined by ::, so this removes nothing; write "
                                + path.replace(".", "::"));
            }
        }
        return paths;
    }

    private List<Fragment> fragments() {
        List<Fragment> fragments = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (ObjectView view : spec.objects("fragments")) {
            String name = view.text("name", "");
            if (!TextForm.FRAGMENT_NAME.matches(name)) {
                issues.error(
                        IssueCode.INVALID_NAME,
                        view.at("name"),
                        "a fragment name must have " + TextForm.FRAGMENT_NAME.words());
            }
            if (!names.add(name)) {
                issues.error(
                        IssueCode.DUPLICATE_OBJECT,
                        view.at("name"),
                        "two fragments are named \"%s\"".formatted(name));
            }
            Optional<Template> when = when(view, issues);
            fragments.add(
                    new Fragment(
                            name,
                            when,
                            config(view),
                            ListEditDecoder.decode(view, issues),
                            remove(view),
                            when.isPresent() ? view.at("when") : view.origin(),
                            false));
        }
        return fragments;
    }

    static Optional<Template> when(ObjectView view, Issues issues) {
        Optional<String> text = view.text("when").filter(each -> !each.isBlank());
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            Template template = Template.parse(text.get());
            if (!template.isWholeExpression()) {
                issues.error(
                        IssueCode.TEMPLATE_SYNTAX,
                        view.at("when"),
                        "a condition must be exactly one expression, such as [[ .params.name ]]");
            }
            return Optional.of(template);
        } catch (TemplateException e) {
            issues.error(
                    IssueCode.TEMPLATE_SYNTAX, view.at("when"), String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private List<BlueprintParameter> parameters() {
        List<BlueprintParameter> parameters = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (ObjectView view : spec.objects("parameters")) {
            BlueprintParameter parameter = parameter(view);
            if (!names.add(parameter.name())) {
                issues.error(
                        IssueCode.INVALID_PARAMETER,
                        view.at("name"),
                        "the parameter %s is declared twice".formatted(parameter.name()));
            }
            parameters.add(parameter);
        }
        return parameters;
    }

    private BlueprintParameter parameter(ObjectView view) {
        String name = view.text("name", "");
        if (!TextForm.PARAMETER_NAME.matches(name)) {
            issues.error(
                    IssueCode.INVALID_PARAMETER,
                    view.at("name"),
                    "a parameter name must start with a letter and contain only letters, digits and _");
        }
        BlueprintParameter.Type type =
                BlueprintParameter.Type.valueOf(view.text("type", "").toUpperCase(Locale.ROOT));
        Origin origin = view.has("default") ? view.at("default") : view.origin();
        return new BlueprintParameter(
                name,
                type,
                view.text("description", ""),
                view.flag("required", false),
                view.value("default").filter(value -> !(value instanceof Value.Null)),
                new BlueprintParameter.Constraints(
                        view.values("enum"),
                        pattern(view, type),
                        bound(view, type, "min"),
                        bound(view, type, "max")),
                view.text("fromAttribute").filter(key -> !key.isEmpty()),
                origin);
    }

    private Optional<TextPattern> pattern(ObjectView view, BlueprintParameter.Type type) {
        Optional<String> text = view.text("pattern");
        if (text.isEmpty()) {
            return Optional.empty();
        }
        if (type != BlueprintParameter.Type.STRING) {
            issues.error(
                    IssueCode.INVALID_PARAMETER,
                    view.at("pattern"),
                    "only strings can have a pattern");
            return Optional.empty();
        }
        try {
            return Optional.of(TextPattern.compile(text.get()));
        } catch (IllegalArgumentException e) {
            issues.error(
                    IssueCode.INVALID_PARAMETER,
                    view.at("pattern"),
                    String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private Optional<BigDecimal> bound(
            ObjectView view, BlueprintParameter.Type type, String field) {
        Optional<BigDecimal> bound = view.number(field);
        if (bound.isPresent()
                && type != BlueprintParameter.Type.INT
                && type != BlueprintParameter.Type.NUMBER) {
            issues.error(
                    IssueCode.INVALID_PARAMETER,
                    view.at(field),
                    "only int and number can have a %s".formatted(field));
        }
        return bound;
    }
}
