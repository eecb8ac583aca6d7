package dev.myriarch.bench.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What processes and their children have used so far.
 *
 * @param cpuSeconds of all cores, also of children that have ended
 * @param kilobytes in RAM; what processes share is counted once
 */
record ScaleUsage(double cpuSeconds, long kilobytes) {
    /** Of /proc/PID/stat; fixed on Linux whatever the kernel counts with inside. */
    private static final double TICKS_PER_SECOND = 100;

    private static final ScaleUsage NOTHING = new ScaleUsage(0, 0);

    static ScaleUsage of(List<ProcessHandle> processes) {
        return processes.stream()
                .flatMap(each -> Stream.concat(Stream.of(each), each.descendants()))
                .map(ScaleUsage::of)
                .reduce(NOTHING, ScaleUsage::plus);
    }

    private static ScaleUsage of(ProcessHandle process) {
        Path folder = Path.of("/proc", Long.toString(process.pid()));
        try {
            String stat = Files.readString(folder.resolve("stat"));
            // The name of the program, in brackets, may have spaces.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            long ticks = 0;
            for (int field = 11; field < 15; field++) {
                ticks += Long.parseLong(fields[field]);
            }
            long memory = kilobytes(folder.resolve("smaps_rollup"), "Pss:");
            return new ScaleUsage(ticks / TICKS_PER_SECOND, memory);
        } catch (IOException ended) {
            return NOTHING;
        }
    }

    /** The most that a process has had in RAM since it started; 0 when it has ended. */
    static long peakKilobytes(ProcessHandle process) {
        try {
            return kilobytes(Path.of("/proc", Long.toString(process.pid()), "status"), "VmHWM:");
        } catch (IOException ended) {
            return 0;
        }
    }

    /** What a process has in RAM now, with the pages that it shares. */
    static long residentKilobytes(ProcessHandle process) {
        try {
            return kilobytes(Path.of("/proc", Long.toString(process.pid()), "status"), "VmRSS:");
        } catch (IOException ended) {
            throw new AssertionError("a process ended while it was measured", ended);
        }
    }

    private static long kilobytes(Path file, String field) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private ScaleUsage plus(ScaleUsage other) {
        return new ScaleUsage(cpuSeconds + other.cpuSeconds, kilobytes + other.kilobytes);
    }
}
