package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What can be checked of docs/operate/containers.md without a container engine. */
class ContainerGuideTest {
    @Test
    void imageThatItRunsIsTheOneThatItBuildsOrLoads() throws IOException {
        String guide = Files.readString(Path.of("docs/operate/containers.md"));
        Matcher run = Pattern.compile("(?s)docker run .*? (\\S+) serve ").matcher(guide);

        assertThat(run.find()).isTrue();
        assertThat(guide)
                .contains("docker build -t %s .".formatted(run.group(1)))
                .contains("docker tag localhost/myriarch:VERSION %s\n".formatted(run.group(1)));
    }
}
