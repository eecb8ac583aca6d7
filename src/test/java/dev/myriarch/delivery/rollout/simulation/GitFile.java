package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.testing.TestRepository;

/** A file with one object, parsed once for all commits that have it. */
record GitFile(RepositoryFile file, RepositoryObject object) {
    static GitFile of(String kind, String name, String spec) {
        TestRepository repository = TestRepository.empty().object(kind, name, spec);
        Snapshot parsed =
                RepositoryParser.parseStored("", repository.files())
                        .orElseThrow(() -> new AssertionError(repository.issues()));
        return new GitFile(repository.files().getFirst(), parsed.objects().getFirst());
    }
}
