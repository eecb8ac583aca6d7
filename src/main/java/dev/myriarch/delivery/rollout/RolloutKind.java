package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Locale;
import java.util.Optional;

/** What a rollout changes on its agents. A fleet has at most one live rollout of each kind. */
public enum RolloutKind implements LowerCaseEnum {
    CONFIG,
    /** The collector's version. */
    VERSION,
    SUPERVISOR,
    UPDATER,
    CONNECTION,
    SECRETS;

    public static RolloutKind of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }

    public static RolloutKind of(HostPackage hostPackage) {
        return valueOf(hostPackage.name());
    }

    /** Present for a host rollout. */
    public Optional<HostPackage> hostPackage() {
        return switch (this) {
            case CONFIG, VERSION -> Optional.empty();
            case SUPERVISOR -> Optional.of(HostPackage.SUPERVISOR);
            case UPDATER -> Optional.of(HostPackage.UPDATER);
            case CONNECTION -> Optional.of(HostPackage.CONNECTION);
            case SECRETS -> Optional.of(HostPackage.SECRETS);
        };
    }

    public boolean isHostPackage() {
        return hostPackage().isPresent();
    }

    /** Whether its references are versions that an executor installs, and not configurations. */
    public boolean isVersioned() {
        return this != CONFIG;
    }

    /** One of the two kinds that the released API and the previous release's code know. */
    public RolloutKind released() {
        return isVersioned() ? VERSION : CONFIG;
    }
}
