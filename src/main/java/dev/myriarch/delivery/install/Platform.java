package dev.myriarch.delivery.install;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * An operating system and the processor that it runs on, as Go spells them.
 *
 * @param os {@code linux} or {@code windows}
 * @param arch {@code amd64} or {@code arm64}
 */
public record Platform(String os, String arch) {
    private static final Set<String> SYSTEMS = Set.of("linux", "windows");
    private static final Set<String> MACHINES = Set.of("amd64", "arm64");

    public Platform {
        Objects.requireNonNull(os, "os");
        Objects.requireNonNull(arch, "arch");
    }

    /** In any case, and with the names that {@code uname -m} has for processors. */
    public static Optional<Platform> of(String os, String arch) {
        String machine =
                switch (arch.toLowerCase(Locale.ROOT)) {
                    case "x86_64" -> "amd64";
                    case "aarch64" -> "arm64";
                    default -> arch.toLowerCase(Locale.ROOT);
                };
        String system = os.toLowerCase(Locale.ROOT);
        return SYSTEMS.contains(system) && MACHINES.contains(machine)
                ? Optional.of(new Platform(system, machine))
                : Optional.empty();
    }

    /**
     * @param text such as {@code linux/amd64}
     */
    public static Optional<Platform> parse(String text) {
        int slash = text.indexOf('/');
        return slash < 0
                ? Optional.empty()
                : of(text.substring(0, slash), text.substring(slash + 1));
    }

    public boolean isWindows() {
        return os.equals("windows");
    }

    /** Such as {@code linux/amd64}. */
    @Override
    public String toString() {
        return os + "/" + arch;
    }
}
