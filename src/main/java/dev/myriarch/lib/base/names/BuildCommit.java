package dev.myriarch.lib.base.names;

import java.util.Optional;

/**
 * The Git commit that this program was built from. The build writes it into the manifest as {@code
 * Specification-Version}, which {@link Package} provides without opening the jar again.
 */
public final class BuildCommit {
    private BuildCommit() {}

    /** The full hash, with {@code -dirty} if the checkout had changes. Empty if unknown. */
    public static Optional<String> current() {
        return Optional.ofNullable(BuildCommit.class.getPackage().getSpecificationVersion())
                .filter(commit -> !commit.equals("unknown"));
    }
}
