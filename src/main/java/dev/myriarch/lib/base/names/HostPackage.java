package dev.myriarch.lib.base.names;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** A part of a host, other than the collector, that its updater installs as an OpAMP package. */
public enum HostPackage implements LowerCaseEnum {
    SUPERVISOR,
    UPDATER,
    CONNECTION,
    SECRETS;

    /** Of an updater: the packages that it accepts, separated by commas. Old updaters lack it. */
    public static final String ACCEPTED_ATTRIBUTE = "dev.myriarch.updater.accepted_packages";

    /** Of an updater: the version of its host's supervisor, whatever the host allows. */
    public static final String SUPERVISOR_VERSION_ATTRIBUTE =
            "dev.myriarch.updater.supervisor_version";

    /** Of an updater: the collector's damaged files that are set aside, with their sizes. */
    public static final String DAMAGED_FILES_ATTRIBUTE = "dev.myriarch.updater.damaged_files";

    /** {@code true} on a host that allows {@link #UPDATER}, but trusts no signer of updaters. */
    public static final String NO_SIGNER_ATTRIBUTE = "dev.myriarch.updater.no_signer";

    /** The version of a package without content, which a host that reports none has too. */
    public static final String EMPTY_VERSION = "none";

    private static final Pattern VERSION = Pattern.compile("[0-9A-Za-z][0-9A-Za-z.+-]{0,127}");

    public static Optional<HostPackage> parse(String text) {
        return Arrays.stream(values()).filter(each -> each.text().equals(text)).findFirst();
    }

    /** Reads {@link #ACCEPTED_ATTRIBUTE}, without the names that only a later release knows. */
    public static Set<HostPackage> parseList(String text) {
        Set<HostPackage> found = EnumSet.noneOf(HostPackage.class);
        for (String name : text.split(",", -1)) {
            parse(name).ifPresent(found::add);
        }
        return Collections.unmodifiableSet(found);
    }

    /** Whether the text can be a package's version, which is also a directory name on the host. */
    public static boolean isVersion(String text) {
        return VERSION.matcher(text).matches();
    }

    /** What a host that has this version may report. */
    public static List<String> reportsOf(String version) {
        return version.equals(EMPTY_VERSION) ? List.of(version, "") : List.of(version);
    }
}
