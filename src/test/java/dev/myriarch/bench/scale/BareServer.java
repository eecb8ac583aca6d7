package dev.myriarch.bench.scale;

import dev.myriarch.testing.ProcessUnderTest;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A process of {@code src/test/go/bare}: opamp-go without authentication or storage. */
final class BareServer implements MeasuredServer {
    private final ScaleWatch watch = new ScaleWatch(Duration.ofMinutes(30), false);
    private final ProcessUnderTest process;
    private final URI url;
    private final boolean polling;

    BareServer(List<Path> certificateAndKey, boolean polling) {
        this.polling = polling;
        List<String> command =
                List.of(
                        "target/go/bare",
                        "-tls-cert=" + certificateAndKey.getFirst(),
                        "-tls-key=" + certificateAndKey.getLast());
        process =
                ProcessUnderTest.start(
                        ScaleMachine.asService(command), Path.of("").toAbsolutePath(), Map.of());
        url = URI.create(process.awaitLine("url: ", Duration.ofMinutes(1)));
    }

    URI url() {
        return url;
    }

    @Override
    public GoAgents newAgents() {
        return new GoAgents(url, "none", polling);
    }

    @Override
    public Cpu cpu() {
        if (!process.process().isAlive()) {
            throw new AssertionError("the opamp-go server ended: " + process.errors());
        }
        return new Cpu(ScaleUsage.of(List.of(process.process().toHandle())).cpuSeconds(), 0);
    }

    @Override
    public void awaitStored(int agents) {
        // It stores nothing.
    }

    @Override
    public void awaitDisconnected() {
        rest(Duration.ofSeconds(1));
    }

    @Override
    public void await(String what, Supplier<String> standing, BooleanSupplier condition) {
        watch.until(what, List::of, standing, condition);
    }

    @Override
    public void close() {
        process.close();
    }
}
