package dev.myriarch.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/**
 * Third-party files that are not in the repository. The environment variable {@code
 * MYRIARCH_TEST_SAMPLES} or the system property {@code samples.dir} names their directory.
 */
public final class Samples {
    private Samples() {}

    /** One subdirectory. Skips the test without the setting, and fails it with a wrong one. */
    public static Path folder(String name, Class<?> test) {
        String directory =
                System.getProperty(
                        "samples.dir", System.getenv().getOrDefault("MYRIARCH_TEST_SAMPLES", ""));
        Skip.unless(
                !directory.isEmpty(), test, "MYRIARCH_TEST_SAMPLES names no third-party samples");
        Path folder = Path.of(directory, name);
        assertThat(folder).isDirectory();
        return folder;
    }
}
