package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.CatalogueEntryDto;
import dev.myriarch.platform.gen.CatalogueEntryListDto;
import dev.myriarch.platform.gen.CatalogueParameterDto;
import java.util.List;

/** Catalogue entries as the API and {@code myrctl add} show them. */
public final class CatalogueBodies {
    private CatalogueBodies() {}

    public static Value list(List<CatalogueEntry> entries) {
        return new CatalogueEntryListDto(
                        entries.stream()
                                .map(entry -> entry(entry, new InstanceName(entry.name())))
                                .toList())
                .toValue();
    }

    public static CatalogueEntryDto entry(CatalogueEntry entry, InstanceName name) {
        CatalogueEntry.Description description = entry.description();
        return CatalogueEntryDto.withName(entry.name())
                .title(description.title())
                .category(entry.category().text())
                .summary(description.summary())
                .signals(entry.signals())
                .tested(entry.tested().text())
                .needs(description.needs().stream().map(name::expand).toList())
                .loses(description.loses().stream().map(name::expand).toList())
                .keywords(description.keywords())
                .step(StepEntries.bundled().latest(entry.name()).map(Step.Use::toString))
                .documentation(description.documentation())
                .helmValues(ChartValues.of(entry, name))
                .parameters(
                        entry.parameters().stream().map(each -> parameter(each, name)).toList());
    }

    private static CatalogueParameterDto parameter(
            CatalogueEntry.Parameter parameter, InstanceName name) {
        return CatalogueParameterDto.withName(parameter.name())
                .blueprintName(name.parameter(parameter.name()))
                .type(parameter.type())
                .description(name.expand(parameter.description()))
                .required(parameter.required())
                .value(ParameterValues.text(name.expand(parameter.value())))
                .allowed(parameter.constraints().at("enum").textsOrEmpty());
    }
}
