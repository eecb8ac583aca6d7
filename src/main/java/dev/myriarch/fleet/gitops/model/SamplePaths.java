package dev.myriarch.fleet.gitops.model;

/**
 * The layout of a {@code samples} directory. The root can have one, and so can any directory below
 * it, such as a team's. Paths are relative to the root.
 */
public final class SamplePaths {
    public static final String AGENTS = "samples/agents/";
    public static final String TESTS = "samples/tests/";
    public static final String GOLDEN = "samples/golden/";

    private SamplePaths() {}

    /** Whether sample agents are read from this file. */
    public static boolean holdsAgents(String file) {
        return indexOf(AGENTS, file) >= 0;
    }

    /** The directory around its {@link #AGENTS}: empty, or with a slash at its end. */
    public static String owner(SampleAgent sample) {
        String file = sample.meta().origin().file();
        return file.substring(0, Math.max(0, indexOf(AGENTS, file)));
    }

    /**
     * Whether the file is a pipeline test or a golden file. Its path alone does not decide that,
     * because release 0.4.0 read objects from such directories below the root.
     */
    public static boolean isTestData(RepositoryFile file) {
        return isInTestDirectory(file.path()) && !file.namesApiVersion();
    }

    public static boolean isInTestDirectory(String file) {
        return (indexOf(TESTS, file) >= 0 || indexOf(GOLDEN, file) >= 0) && !holdsAgents(file);
    }

    public static String golden(String owner, String sample) {
        return owner + GOLDEN + sample + ".yaml";
    }

    private static int indexOf(String directory, String file) {
        return ("/" + file).indexOf("/" + directory);
    }
}
