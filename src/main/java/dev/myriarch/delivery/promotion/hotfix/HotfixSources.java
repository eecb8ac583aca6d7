package dev.myriarch.delivery.promotion.hotfix;

import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.lib.base.names.HotfixId;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a revision with hotfixes is composed of.
 *
 * @param names the fleet's name in each of the patches, one of which may rename it
 */
public record HotfixSources(PromotedRevision base, List<Hotfix.Patch> patches, List<String> names) {
    public HotfixSources {
        patches = List.copyOf(patches);
        names = List.copyOf(names);
    }

    /** The promoted revision, then each hotfix. */
    public List<String> revisions() {
        return Stream.concat(
                        Stream.of(base.revision()), patches.stream().map(Hotfix.Patch::revision))
                .toList();
    }

    public boolean areThoseOf(PromotedRevision composed) {
        return HotfixId.parse(composed.revision())
                .filter(id -> id.equals(HotfixId.of(id.hash(), revisions())))
                .isPresent();
    }
}
