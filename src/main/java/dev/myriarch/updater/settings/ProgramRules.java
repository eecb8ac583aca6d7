package dev.myriarch.updater.settings;

import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.settings.Section;
import dev.myriarch.lib.sigstore.ReleaseWorkflow;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The keys of section {@code host} that say which supervisors and updaters this host accepts.
 *
 * @param updaterPublicKeyFile if present, the only signer of updaters
 * @param updaterRepository whose release workflow signs updaters; empty for a build from source
 *     whose settings name none
 */
public record ProgramRules(
        Optional<SemanticVersion> minimumSupervisor,
        Optional<SemanticVersion> minimumUpdater,
        Optional<Path> updaterPublicKeyFile,
        Optional<String> updaterRepository) {

    static ProgramRules decode(Section section) {
        Optional<SemanticVersion> supervisor =
                UpdateRules.minimumVersion(section, "minimumSupervisorVersion");
        Optional<SemanticVersion> updater =
                UpdateRules.minimumVersion(section, "minimumUpdaterVersion");
        Optional<Path> key = section.path("updaterPublicKeyFile");
        String repository =
                section.parsed(
                        "updaterRepository",
                        "",
                        text -> Optional.of(text).filter(_ -> text.isEmpty() || isRepository(text)),
                        "must be the https URL of a repository");
        return new ProgramRules(
                supervisor,
                updater,
                key,
                repository.isEmpty() ? ownRepository() : Optional.of(repository));
    }

    /** The repository that released this updater; empty for a build from source. */
    public static Optional<String> ownRepository() {
        return Optional.ofNullable(ProgramRules.class.getPackage().getImplementationVendor())
                .filter(ProgramRules::isRepository);
    }

    private static boolean isRepository(String text) {
        return text.matches(ReleaseWorkflow.REPOSITORY);
    }
}
