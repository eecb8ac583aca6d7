package dev.myriarch.myrctl.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SourceNamesTest {
    @Test
    void aTellingNameStaysBesideOneThatSaysNothing() {
        assertThat(names("web.yaml", "db/config.yaml")).containsExactly("web", "db");
        assertThat(names("web.yaml", "db.yaml", "relay.yaml"))
                .containsExactly("web", "db", "relay");
    }

    @Test
    void foldersTellFilesOfOneNameApart() {
        assertThat(names("eu/web.yaml", "us/web.yaml")).containsExactly("eu", "us");
    }

    private static List<String> names(String... files) {
        return SourceNames.of(Stream.of(files).map(Path::of).toList());
    }
}
