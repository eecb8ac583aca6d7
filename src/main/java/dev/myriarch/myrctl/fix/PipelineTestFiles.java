package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.yaml.YamlNode;
import java.util.Optional;

/** A parsed pipeline test with its golden file, which name receivers, processors and exporters. */
public record PipelineTestFiles(
        SourceFile file, YamlNode root, Optional<PipelineTestFiles> golden) {
    /**
     * Empty for a file without a document.
     *
     * @throws dev.myriarch.lib.yaml.YamlException when it is not YAML
     * @throws dev.myriarch.lib.base.TextException when it is not text
     */
    public static Optional<PipelineTestFiles> parse(
            RepositoryFile file, Optional<PipelineTestFiles> golden) {
        SourceFile source = new SourceFile(file);
        return source.documents().stream()
                .findFirst()
                .map(root -> new PipelineTestFiles(source, root, golden));
    }

    /** The blueprint whose rendering the test runs. */
    Optional<String> blueprint(Snapshot snapshot) {
        return snapshot.samples().stream()
                .filter(sample -> sample.name().equals(Documents.text(root, "sample")))
                .map(sample -> snapshot.match(FleetCollectors.agent(snapshot, sample).attributes()))
                .<String>mapMulti((match, out) -> {
                    if (match instanceof FleetMatcher.Match.Member(Fleet fleet)) {
                        out.accept(fleet.blueprint());
                    }
                })
                .findFirst();
    }
}
