package dev.myriarch.bench.verdicts;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZInputStream;
import org.tukaani.xz.XZOutputStream;

/**
 * What the server had to go on in one run of a case.
 *
 * @param rollout {@code createdAt} and {@code endedAt}; {@code targets} as the API shows them;
 *     {@code before} and {@code after}, each agent's configuration; {@code senders}, their agent
 *     IDs
 */
record CaseRecording(Value rollout, List<Report> reports) {
    static final Path DIRECTORY = Case.DIRECTORY.resolve("recordings");

    /** An OTLP request, as the collector sent it. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Report(Instant at, boolean isLogs, byte[] body) {}

    static Path file(Path directory, Case change) {
        return directory.resolve(change.name() + ".xz");
    }

    void write(Path file) throws IOException {
        LZMA2Options options = new LZMA2Options();
        options.setDictSize(1 << 20);
        options.setPb(0);
        try (DataOutputStream out =
                new DataOutputStream(
                        new BufferedOutputStream(
                                new XZOutputStream(Files.newOutputStream(file), options)))) {
            write(out, Json.write(rollout).getBytes(StandardCharsets.UTF_8));
            out.writeInt(reports.size());
            for (Report report : reports) {
                out.writeLong(report.at.toEpochMilli());
                out.writeBoolean(report.isLogs);
                write(out, report.body);
            }
        }
    }

    private static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static CaseRecording read(Path file) throws IOException {
        try (DataInputStream in =
                new DataInputStream(
                        new BufferedInputStream(new XZInputStream(Files.newInputStream(file))))) {
            Value rollout = Json.read(in.readNBytes(in.readInt()));
            List<Report> reports = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                reports.add(
                        new Report(
                                Instant.ofEpochMilli(in.readLong()),
                                in.readBoolean(),
                                in.readNBytes(in.readInt())));
            }
            return new CaseRecording(rollout, reports);
        }
    }
}
