package dev.myriarch.updater.settings;

import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.settings.Section;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Section {@code host}: the host packages that this host accepts, and their directories. No host
 * package can change it.
 *
 * @param allowed the names as written; {@link SettingRules} rejects unknown ones
 */
public record HostRules(
        List<String> allowed,
        Path connectionDir,
        Path secretsDir,
        Path supervisorDir,
        Path updaterDir,
        ProgramRules programs) {
    public HostRules {
        allowed = List.copyOf(allowed);
    }

    static HostRules decode(Section section) {
        return new HostRules(
                section.texts("allow", List.of()),
                Paths.read(section, "connectionDir", "/etc/myriarch/connection"),
                Paths.read(section, "secretsDir", "/etc/myriarch/collector-secrets"),
                Paths.read(section, "supervisorDir", "/opt/myriarch/supervisor"),
                Paths.read(section, "updaterDir", "/opt/myriarch/updater"),
                ProgramRules.decode(section));
    }

    public List<HostPackage> allow() {
        return allowed.stream()
                .distinct()
                .flatMap(name -> HostPackage.parse(name).stream())
                .toList();
    }

    /** Tells the server if this host would refuse every updater, although it allows them. */
    public Map<String, String> signerAttributes() {
        return allow().contains(HostPackage.UPDATER)
                        && programs.updaterPublicKeyFile().isEmpty()
                        && programs.updaterRepository().isEmpty()
                ? Map.of(HostPackage.NO_SIGNER_ATTRIBUTE, "true")
                : Map.of();
    }
}
