package dev.myriarch.updater.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.updater.install.CollectorPreparation;
import dev.myriarch.updater.install.DownloadListener;
import dev.myriarch.updater.install.HostService.Identity;
import dev.myriarch.updater.install.OfferedPackage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildPreparationTest {
    private static final Identity SERVICE =
            new Identity("otel", Optional.of(Map.of("REGION", "eu")));

    @TempDir private Path folder;

    /** What the child does here: it answers with what it was told, by the version that it gets. */
    static final class Child implements CollectorPreparation {
        private Child() {}

        public static void main(String[] arguments) {
            System.exit(PreparationChild.run(new Child(), System.in, System.out));
        }

        @Override
        public String prepare(
                OfferedPackage offer, Path staging, Identity service, DownloadListener downloaded)
                throws IOException {
            System.out.println("a line that nobody expects");
            downloaded.progressed(50);
            downloaded.completed();
            return switch (offer.version()) {
                case "vBad" -> throw new IOException("the signature\nis refused");
                case "vSlow" -> forEver();
                default ->
                        "%s %s %s %s"
                                .formatted(
                                        offer.headers().getOrDefault("A", new Secret("")).reveal(),
                                        staging.getFileName(),
                                        service.account(),
                                        service.environment().orElse(Map.of()));
            };
        }

        private static String forEver() throws IOException {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new IOException("interrupted");
        }

        @Override
        public void cancel() {}
    }

    private static List<String> command() {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dstdout.encoding=US-ASCII",
                "-cp",
                System.getProperty("java.class.path"),
                Child.class.getName());
    }

    private static OfferedPackage offer(String version) {
        return new OfferedPackage(
                version, "http://a/b", Map.of("A", new Secret("b — c")), "", "{}");
    }

    @Test
    void theChildIsToldEverythingAndTellsHowItEnds() throws IOException {
        ChildPreparation preparation = new ChildPreparation(command());
        DownloadMeterTest.Recorder download = new DownloadMeterTest.Recorder();
        String answer =
                preparation.prepare(offer("v1.1.0"), folder.resolve("new"), SERVICE, download);
        assertThat(answer).isEqualTo("b — c new otel {REGION=eu}");
        assertThat(download.percents).containsExactly(50);
        assertThat(download.isCompleted).isTrue();
        assertThatThrownBy(() -> preparation.prepare(offer("vBad"), folder, SERVICE, () -> {}))
                .isInstanceOf(IOException.class)
                .hasMessage("the signature is refused");
        assertThatThrownBy(() ->
                        preparation.prepare(offer("vSlow"), folder, SERVICE, preparation::cancel))
                .hasMessageContaining("exited early");
    }

    /** Seen with a packaged updater: the child did not start. */
    @Test
    void theChildDoesNotInheritWhatTheLauncherOfItsParentLeft() {
        Map<String, String> environment =
                new HashMap<>(Map.of("_JPACKAGE_LAUNCHER", "x", "A", "b"));
        ChildPreparation.forgetLauncher(environment);
        assertThat(environment).containsOnlyKeys("A");
    }

    @Test
    void theChildEndsWithItsParent() throws IOException {
        try (ProcessUnderTest child = ProcessUnderTest.start(command(), folder, Map.of())) {
            child.process()
                    .outputWriter()
                    .write(new PreparationRequest(offer("vSlow"), folder, SERVICE).toLine() + "\n");
            child.process().outputWriter().flush();
            child.awaitLine(PreparationChild.DOWNLOADED, Duration.ofSeconds(60));
            child.endInput();
            assertThat(child.awaitExit(Duration.ofSeconds(60))).isEqualTo(1);
        }
    }
}
