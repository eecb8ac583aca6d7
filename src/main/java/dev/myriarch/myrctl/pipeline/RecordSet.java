package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.otlp.OtlpRecords;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.lib.otlp.OtlpSize;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The records at one place of a replay. They are parsed on first use, because a comparison reads
 * few of the places. Thread-safe.
 */
public final class RecordSet {
    public static final RecordSet EMPTY = of(List.of());

    private static final Comparator<ReplayRecord> INPUT_ORDER =
            Comparator.<ReplayRecord>comparingInt(each ->
                            each.id().map(ReplayRecord.Id::numbering).orElse(Integer.MAX_VALUE))
                    .thenComparingInt(each -> each.id().map(ReplayRecord.Id::index).orElse(0));

    private final boolean isEmpty;
    private final Supplier<Content> parser;
    private final Supplier<Stream<Value>> requests;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable Content content;

    /** Without the requests, which take several times the memory. */
    private record Content(List<ReplayRecord> records, List<ReplayRecord> complete, long bytes) {}

    private RecordSet(boolean isEmpty, Supplier<Content> parser, Supplier<Stream<Value>> requests) {
        this.isEmpty = isEmpty;
        this.parser = parser;
        this.requests = requests;
    }

    /** Records that no collector has sent, such as raw lines. They have no requests. */
    static RecordSet of(List<Value> fields) {
        return ofRecords(
                fields.stream().map(each -> new ReplayRecord(Optional.empty(), each)).toList());
    }

    static RecordSet ofRecords(List<ReplayRecord> records) {
        return new RecordSet(
                records.isEmpty(), () -> new Content(records, records, 0), Stream::empty);
    }

    /**
     * Reads the marked requests of one replay.
     *
     * @param ignored the fields that the test ignores
     */
    record Reader(RecordMarks marks, Predicate<Instant> isDuringRun, List<String> ignored) {
        RecordSet ofBodies(List<byte[]> bodies) {
            return ofMarked(bodies.isEmpty(), () -> bodies.stream().map(PipelineRunner::parse));
        }

        RecordSet ofRequests(List<Value> requests) {
            return ofMarked(requests.isEmpty(), requests::stream);
        }

        private RecordSet ofMarked(boolean isEmpty, Supplier<Stream<Value>> marked) {
            return new RecordSet(
                    isEmpty,
                    () -> read(marked.get()),
                    () -> marked.get().map(each -> marks.unmark(each).request()));
        }

        private Content read(Stream<Value> marked) {
            List<ReplayRecord> records = new ArrayList<>();
            long bytes = 0;
            for (Iterator<Value> requests = marked.iterator(); requests.hasNext(); ) {
                Value request = requests.next();
                RecordMarks.Unmarked unmarked = marks.unmark(request);
                bytes += OtlpSize.of(unmarked.request());
                boolean hasIds = !OtlpSignal.of(request).contains(OtlpSignal.METRICS);
                List<Value> fields = OtlpRecords.of(unmarked.request(), isDuringRun);
                for (int index = 0; index < fields.size(); index++) {
                    records.add(
                            new ReplayRecord(
                                    hasIds ? unmarked.ids().get(index) : Optional.empty(),
                                    fields.get(index)));
                }
            }
            records.sort(INPUT_ORDER);
            List<ReplayRecord> complete = List.copyOf(records);
            return new Content(
                    ignored.isEmpty()
                            ? complete
                            : complete.stream().map(this::withoutIgnored).toList(),
                    complete,
                    bytes);
        }

        private ReplayRecord withoutIgnored(ReplayRecord record) {
            return new ReplayRecord(record.id(), PipelineRunner.without(record.fields(), ignored));
        }
    }

    public boolean isEmpty() {
        return isEmpty;
    }

    /** In the order of the input. */
    public List<ReplayRecord> records() {
        return content().records();
    }

    /** Includes the fields that the test ignores, which a host exports all the same. */
    List<ReplayRecord> completeRecords() {
        return content().complete();
    }

    /** In OTLP JSON; each call parses them again. */
    List<Value> requests() {
        return requests.get().toList();
    }

    /** As uncompressed protobuf. */
    public long bytes() {
        return content().bytes();
    }

    private Content content() {
        lock.lock();
        try {
            if (content == null) {
                content = parser.get();
            }
            return content;
        } finally {
            lock.unlock();
        }
    }
}
