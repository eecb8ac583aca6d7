package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.files.FileTrees;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StatusWarningServerTest {
    private static final String UNREADABLE =
            "Git cannot be read, so newer commits are unknown (last successful sync: ";

    @TempDir Path folder;

    @Test
    void everyStatusNamesAnUnreadableRepositoryUntilASyncSucceeds() throws Exception {
        try (QuickstartInGit fleet = new QuickstartInGit(folder, StatusWarningServerTest.class)) {
            assertThat(fleet.myrctl("status").err()).doesNotContain("warning");

            String token = Files.readString(folder.resolve("token"));
            Files.writeString(folder.resolve("token"), "expired-0123456789");
            sync(fleet, true);

            assertThat(fleet.myrctl("status").out())
                    .startsWith("FLEET")
                    .doesNotContain("up to date\n");
            for (String command : List.of("status linux-hosts", "describe fleet linux-hosts")) {
                assertThat(fleet.myrctl(command).out())
                        .as(command)
                        .containsSubsequence("Warning:", UNREADABLE, "Git:");
            }
            for (String command :
                    List.of(
                            "status",
                            "get fleets",
                            "get fleet linux-hosts -o json",
                            "get agents",
                            "get commits",
                            "gitops sync",
                            "wait gitops --for=0123456789 --timeout=1s",
                            "wait rollout linux-hosts --for=completed --revision=0123456789 --timeout=1s")) {
                assertThat(fleet.myrctl(command).err())
                        .as(command)
                        .containsOnlyOnce("warning: " + UNREADABLE);
            }

            Files.writeString(folder.resolve("token"), token);
            sync(fleet, false);

            assertThat(fleet.myrctl("get fleets").err()).isEmpty();
        }
    }

    @Test
    void deletedDirectoryIsNamedBeforeTheInvalidFileOfAnEarlierCommit() throws Exception {
        try (QuickstartInGit fleet =
                new QuickstartInGit(folder, StatusWarningServerTest.class, "gitops")) {
            fleet.edit(
                    "blueprints/linux-host.yaml", "kind: Blueprint", "kind: Blueprint\nspeck: 1");
            fleet.commit("Add a typo");
            FileTrees.delete(folder.resolve("served/fleet/gitops"));
            Files.writeString(folder.resolve("served/fleet/README.md"), "Moved\n");
            String deletion = fleet.repository().commit("Delete the directory");
            sync(fleet, true);

            String cause = "there is no directory gitops in commit " + deletion.substring(0, 7);
            assertThat(fleet.myrctl("status linux-hosts").out())
                    .containsSubsequence("Warning:", cause, "Git:");
            for (String command :
                    List.of(
                            "status",
                            "get commits",
                            "wait gitops --timeout=1s --for=" + deletion)) {
                assertThat(fleet.myrctl(command).err())
                        .as(command)
                        .contains(cause)
                        .doesNotContain("linux-host.yaml");
            }
        }
    }

    private void sync(QuickstartInGit fleet, boolean fails) {
        assertThat(fleet.myrctl("gitops sync").exitCode()).isZero();
        Await.until(
                "the sync to end",
                Duration.ofMinutes(1),
                () ->
                        ApiClient.at(fleet.api().get("/fleet-history"), "warnings").isPresent()
                                == fails);
    }
}
