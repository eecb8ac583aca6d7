package dev.myriarch.delivery.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.testing.GoldenFiles;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class InstallPlanFormatTest {
    private static final String ORIGIN = "https://fleet.example.com";

    private final InstallPlan plan = plan(ORIGIN);

    private static InstallPlan plan(String origin) {
        SemanticVersion version = new SemanticVersion(0, 162, 0, "", "");
        return new InstallPlan(
                "edge-linux",
                InstallPlan.Source.GIT,
                origin.replaceFirst("http", "ws") + "/v1/opamp",
                new InstallPlan.File(
                        version,
                        origin
                                + "/api/v1/artifacts/0198c0de-0000-7000-8000-000000000001/content/otelcol-contrib_0.162.0_linux_amd64.tar.gz",
                        new Secret("myrd_" + "c".repeat(110))),
                new InstallPlan.File(
                        version,
                        origin
                                + "/api/v1/artifacts/0198c0de-0000-7000-8000-000000000002/content/opampsupervisor_0.162.0_linux_amd64",
                        new Secret("myrd_" + "s".repeat(110))),
                true);
    }

    @Test
    void aPlanIsTheTextThatTheInstallersRead() {
        GoldenFiles.check("install/plan.txt", InstallPlanFormat.write(plan));
    }

    @Test
    void whatIsWrittenIsRead() {
        for (String origin :
                new String[] {ORIGIN, "http://127.0.0.1:8080", "https://[2001:db8::1]:8443"}) {
            InstallPlan written = plan(origin);

            assertThat(InstallPlanFormat.parse(bytes(InstallPlanFormat.write(written))))
                    .isEqualTo(written);
        }
    }

    @Test
    void theOrderOfTheKeysBehindTheFormatIsFree() {
        String text = InstallPlanFormat.write(plan);
        String moved = text.replace("fleet=edge-linux\n", "") + "fleet=edge-linux\n";

        assertThat(InstallPlanFormat.parse(bytes(moved))).isEqualTo(plan);
    }

    @Test
    void everyBrokenPlanIsRefused() {
        BrokenPlans.of(InstallPlanFormat.write(plan))
                .forEach((name, text) ->
                        assertThatThrownBy(() -> InstallPlanFormat.parse(text))
                                .as(name)
                                .isInstanceOf(IllegalArgumentException.class));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
