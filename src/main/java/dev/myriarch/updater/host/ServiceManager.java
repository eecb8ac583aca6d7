package dev.myriarch.updater.host;

import dev.myriarch.updater.install.HostService;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A service of Windows, through its program {@code sc}, whose words depend on the language. */
public final class ServiceManager implements HostService, ServiceHealth.Running {
    private static final Duration CALL = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final int STOPPED = 1;
    private static final int RUNNING = 4;

    /** {@code STATE : 4 RUNNING}: the second line with a number and a name. */
    private static final Pattern NUMBER = Pattern.compile(":\\s+([0-9]+)\\s+[A-Z_]+");

    private final String name;
    private final Duration limit;
    private final String program;

    /**
     * @param limit for a stop or a start
     */
    public ServiceManager(String name, Duration limit) {
        this(name, limit, "sc.exe");
    }

    ServiceManager(String name, Duration limit, String program) {
        this.program = program;
        this.name = name;
        this.limit = limit;
    }

    /**
     * The account is the one that the installer gives it. Nothing is run as that account here, so
     * all that counts is that it is not taken for the updater's own.
     */
    @Override
    public Optional<Identity> find() throws IOException {
        return state(call("query").output())
                .map(_ -> new Identity("NT SERVICE\\" + name, Optional.empty()));
    }

    @Override
    public void stop() throws IOException {
        await(STOPPED);
    }

    @Override
    public void start() throws IOException {
        if (state() != RUNNING) {
            HostCommand.Result result = call("start");
            // After a failed start, the service's recovery action may be starting it already.
            if (result.exitCode() != 0 && state() == STOPPED) {
                throw new IOException(
                        "the service %s cannot be started: sc exited with %d"
                                .formatted(name, result.exitCode()));
            }
            await(RUNNING);
        }
    }

    private void await(int wanted) throws IOException {
        long end = System.nanoTime() + limit.toNanos();
        for (int state = state(); state != wanted; state = state()) {
            if (state == STOPPED) {
                throw new IOException("the service %s exited right after starting".formatted(name));
            }
            if (state == RUNNING) {
                // Not before: a service that is still starting refuses it.
                call("stop");
            }
            if (System.nanoTime() > end) {
                throw new IOException(
                        "the service %s did not %s within %d s"
                                .formatted(
                                        name,
                                        wanted == STOPPED ? "stop" : "start",
                                        limit.toSeconds()));
            }
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while waiting for the service", e);
            }
        }
    }

    @Override
    public Optional<String> problem() throws IOException {
        return state() == RUNNING
                ? Optional.empty()
                : Optional.of("the service %s is not running".formatted(name));
    }

    private int state() throws IOException {
        return state(call("query").output())
                .orElseThrow(() -> new IOException("there is no service " + name));
    }

    static Optional<Integer> state(String output) {
        List<Integer> numbers = new ArrayList<>();
        Matcher each = NUMBER.matcher(output);
        while (each.find()) {
            numbers.add(Integer.valueOf(each.group(1)));
        }
        return numbers.size() < 2 ? Optional.empty() : Optional.of(numbers.get(1));
    }

    private HostCommand.Result call(String verb) throws IOException {
        return new HostCommand(List.of(program, verb, name), System.getenv(), CALL).run();
    }
}
