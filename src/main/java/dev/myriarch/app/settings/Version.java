package dev.myriarch.app.settings;

import java.util.Optional;
import picocli.CommandLine.IVersionProvider;

/** The version of this build, from the manifest of the jar. */
public final class Version implements IVersionProvider {
    /** {@code dev} when the classes do not come from a jar. */
    public static String current() {
        return Optional.ofNullable(Version.class.getPackage().getImplementationVersion())
                .orElse("dev");
    }

    /** The repository whose release this build is; no URL for a build from source. */
    public static String repository() {
        return Optional.ofNullable(Version.class.getPackage().getImplementationVendor()).orElse("");
    }

    @Override
    public String[] getVersion() {
        return new String[] {"myriarchd " + current()};
    }
}
