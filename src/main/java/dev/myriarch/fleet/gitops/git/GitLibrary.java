package dev.myriarch.fleet.gitops.git;

import org.eclipse.jgit.lib.Config;
import org.eclipse.jgit.storage.file.FileBasedConfig;
import org.eclipse.jgit.storage.file.WindowCacheConfig;
import org.eclipse.jgit.util.FS;
import org.eclipse.jgit.util.SystemReader;
import org.jspecify.annotations.Nullable;

/**
 * JGit as a library and nothing more: no configuration of the user or the machine is read, no
 * program is started, and nothing is written outside of the clone.
 */
final class GitLibrary {
    private static final int MEBIBYTE = 1 << 20;

    static {
        SystemReader.setInstance(new Surroundings());
        WindowCacheConfig cache = new WindowCacheConfig();
        cache.setPackedGitLimit(8L * MEBIBYTE);
        cache.setDeltaBaseCacheLimit(4 * MEBIBYTE);
        cache.setStreamFileThreshold(8 * MEBIBYTE);
        cache.install();
    }

    private GitLibrary() {}

    /** Call it before anything else of JGit. */
    static void prepare() {
        // The work is done once, when the class is initialized.
    }

    /** What JGit may know of the machine; the deprecated methods are abstract ones. */
    @SuppressWarnings("deprecation")
    private static final class Surroundings extends SystemReader {
        Surroundings() {
            setPlatformChecker();
        }

        @Override
        public String getHostname() {
            return "localhost";
        }

        /**
         * As if there were none: variables could name programs, proxies and other configurations.
         */
        @Override
        public @Nullable String getenv(String variable) {
            return null;
        }

        @Override
        public String getProperty(String key) {
            return System.getProperty(key);
        }

        @Override
        public FileBasedConfig openUserConfig(Config parent, FS fs) {
            return new Nothing(parent, fs);
        }

        @Override
        public FileBasedConfig openSystemConfig(Config parent, FS fs) {
            return new Nothing(parent, fs);
        }

        @Override
        public FileBasedConfig openJGitConfig(Config parent, FS fs) {
            return new Nothing(parent, fs);
        }

        @Override
        public long getCurrentTime() {
            return System.currentTimeMillis();
        }

        @Override
        public int getTimezone(long when) {
            return 0;
        }
    }

    /** A configuration that has no file. */
    private static final class Nothing extends FileBasedConfig {
        Nothing(Config parent, FS fs) {
            super(parent, null, fs);
        }

        /**
         * How exactly this disk tells times. Else JGit measures it, which takes seconds and leaves
         * files in the clone; a coarse answer is always right.
         */
        @Override
        public @Nullable String getString(String section, String subsection, String name) {
            return !section.equalsIgnoreCase("filesystem")
                    ? super.getString(section, subsection, name)
                    : name.equalsIgnoreCase("timestampResolution") ? "1 s" : "10 ms";
        }

        @Override
        public void load() {
            // There is nothing.
        }

        @Override
        public void save() {
            // Nobody else is to see it.
        }

        @Override
        public boolean isOutdated() {
            return false;
        }
    }
}
