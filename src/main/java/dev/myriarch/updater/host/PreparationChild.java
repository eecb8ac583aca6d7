package dev.myriarch.updater.host;

import dev.myriarch.updater.install.CollectorPreparation;
import dev.myriarch.updater.install.DownloadListener;
import dev.myriarch.updater.install.IoErrors;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** What the child of a {@link ChildPreparation} does. */
public final class PreparationChild {
    static final String PERCENT = "percent";
    static final String DOWNLOADED = "downloaded";
    static final String PREPARED = "prepared";
    static final String FAILED = "failed";

    private PreparationChild() {}

    /**
     * Prepares what is asked for on the standard input, and tells how it goes on the standard
     * output. The process ends at once when the input does, because then its parent has ended.
     *
     * @return exit code
     */
    public static int run(CollectorPreparation preparation, InputStream in, PrintStream out) {
        BufferedReader input =
                new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        try {
            String line = input.readLine();
            if (line == null) {
                return 1;
            }
            PreparationRequest request = PreparationRequest.of(line);
            Thread.ofPlatform().daemon().name("updater-parent").start(() -> endWith(input));
            String sha256 =
                    preparation.prepare(
                            request.offer(),
                            request.staging(),
                            request.service(),
                            new ParentListener(out));
            say(out, PREPARED + " " + sha256);
            return 0;
        } catch (IOException e) {
            say(out, FAILED + " " + IoErrors.of(e).replaceAll("\\s+", " "));
            return 1;
        }
    }

    private record ParentListener(PrintStream out) implements DownloadListener {
        @Override
        public void completed() {
            say(out, DOWNLOADED);
        }

        @Override
        public void progressed(int percent) {
            say(out, PERCENT + " " + percent);
        }
    }

    private static void say(PrintStream out, String line) {
        out.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    private static void endWith(BufferedReader input) {
        try {
            while (input.read() >= 0) {
                // Nothing more is said.
            }
        } catch (IOException e) {
            // The same as an end.
        }
        Runtime.getRuntime().halt(1);
    }
}
