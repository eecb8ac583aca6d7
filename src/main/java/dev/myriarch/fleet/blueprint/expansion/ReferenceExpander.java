package dev.myriarch.fleet.blueprint.expansion;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.BlueprintLibrary;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Reference;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Expands the references of one revision, and limits their number. Confined to one library. */
public final class ReferenceExpander implements BlueprintLibrary.Expander {
    private final Function<Reference, EntryInstance> instances;
    private int inRevision;

    /** Expands with the bundled catalogue. */
    public ReferenceExpander() {
        this(EntryInstance::of);
    }

    public ReferenceExpander(Function<Reference, EntryInstance> instances) {
        this.instances = instances;
    }

    @Override
    public Optional<Blueprint> expand(Chain chain, List<Finding> findings) {
        List<Reference> own = chain.leaf().references();
        inRevision += own.size();
        if (chain.references().size() > Reference.MAX_PER_CHAIN) {
            findings.add(
                    chain.references()
                            .get(Reference.MAX_PER_CHAIN)
                            .error(
                                    "use",
                                    "a blueprint and its parents can have at most %d sources and destinations; split the fleet, or read several files with one source"
                                            .formatted(Reference.MAX_PER_CHAIN)));
            return Optional.empty();
        }
        if (inRevision > Reference.MAX_PER_REVISION) {
            findings.add(
                    own.getLast()
                            .error(
                                    "use",
                                    "a repository can have at most %d sources and destinations; share them through extends"
                                            .formatted(Reference.MAX_PER_REVISION)));
            return Optional.empty();
        }
        return new BlueprintExpansion(chain, instances).expand(findings);
    }
}
