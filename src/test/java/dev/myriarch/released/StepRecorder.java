package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Records the configuration that a release renders for {@link #INPUT}. */
record StepRecorder(Release release, Build build) {
    static final Path INPUT = Release.RECORDINGS.resolve("step-objects.yaml");

    static Path directory(Release release) {
        return release.directory().resolve("steps");
    }

    void record() throws IOException {
        ServerRecording.write(
                directory(release).resolve("gitops/objects.yaml"), Files.readString(INPUT));
        Files.writeString(renderedFile(), render());
    }

    Path renderedFile() {
        return directory(release).resolve("rendered.txt");
    }

    /** The configuration for the recorded objects. */
    String render() {
        CommandRun run =
                build.myrctl(
                        directory(release).toAbsolutePath(),
                        Map.of(),
                        "render",
                        "gitops",
                        "--attr",
                        "os.type=linux",
                        "--attr",
                        "host.name=shop-1");
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out().stripTrailing() + "\n";
    }
}
