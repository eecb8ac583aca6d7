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
        return new CatalogueEntryDto(
                entry.name(),
                description.title(),
                entry.category().text(),
                description.summary(),
                entry.signals(),
                entry.tested().text(),
                description.needs().stream().map(name::expand).toList(),
                description.loses().stream().map(name::expand).toList(),
                description.keywords(),
                StepEntries.bundled().latest(entry.name()).map(Step.Use::toString),
                description.documentation(),
                ChartValues.of(entry, name),
                entry.parameters().stream().map(each -> parameter(each, name)).toList());
    }

    private static CatalogueParameterDto parameter(
            CatalogueEntry.Parameter parameter, InstanceName name) {
        return new CatalogueParameterDto(
                parameter.name(),
                name.parameter(parameter.name()),
                parameter.type(),
                name.expand(parameter.description()),
                parameter.required(),
                ParameterValues.text(name.expand(parameter.value())),
                parameter.constraints().at("enum").textsOrEmpty());
    }
}
