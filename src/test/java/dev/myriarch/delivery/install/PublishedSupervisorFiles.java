package dev.myriarch.delivery.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The supervisor files that users get from the web UI and the manual. */
final class PublishedSupervisorFiles {
    private PublishedSupervisorFiles() {}

    static String ofWebUi() throws IOException {
        return Files.readString(Path.of("web/src/shared/lib/supervisor.yaml"));
    }

    static String ofManual() throws IOException {
        String page = Files.readString(Path.of("docs/operate/connect-a-collector.md"));
        String fence = "```yaml\n";
        String beginning = fence + "# For supervisor ";
        assertThat(page).containsOnlyOnce(beginning);
        int start = page.indexOf(beginning) + fence.length();
        return page.substring(start, page.indexOf("```", start));
    }
}
