package dev.myriarch.fleet.blueprint;

import dev.myriarch.lib.base.Nearest;
import dev.myriarch.lib.template.Template;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Finds templates that name a parameter which nobody declares, also in branches and fragments that
 * no sample agent reaches. Confined to one check.
 */
public final class TemplateCheck {
    private final Chain chain;
    private final List<Finding> findings = new ArrayList<>();

    private TemplateCheck(Chain chain) {
        this.chain = chain;
    }

    /** Looks through all layers of a blueprint that a fleet names. */
    public static List<Finding> undeclared(Chain chain) {
        TemplateCheck check = new TemplateCheck(chain);
        chain.forEachTemplate(check::look);
        return check.findings;
    }

    private void look(Template template, Origin origin) {
        for (String name : new TreeSet<>(template.referencedParameters())) {
            if (!chain.parameters().containsKey(name)) {
                findings.add(
                        Finding.error(
                                IssueCode.TEMPLATE_ERROR,
                                origin,
                                "blueprint %s and its parents declare no parameter %s%s"
                                        .formatted(
                                                chain.leaf().name(),
                                                Quote.of(name),
                                                Nearest.hint(name, chain.parameters().keySet()))));
            }
        }
    }
}
