package dev.myriarch.lib.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class SpanTest {
    private final List<Span.Ended> ended = new CopyOnWriteArrayList<>();
    private final Tracer tracer = new Tracer(ended::add, InstantSource.system());

    @Test
    void aSpanInAnotherOneBelongsToItsTrace() {
        tracer.run(
                "outer",
                () -> {
                    Span.run("inner", () -> {});
                    Span.run("second", () -> {});
                });
        tracer.run("other", () -> {});
        assertThat(ended)
                .extracting(Span.Ended::name)
                .containsExactly("inner", "second", "outer", "other");
        Span.Context outer = ended.get(2).context();
        assertThat(ended.get(0).parent()).contains(outer);
        assertThat(ended.get(1).parent()).contains(outer);
        assertThat(ended.get(2).parent()).isEmpty();
        assertThat(ended.get(1).context().trace()).isEqualTo(outer.trace());
        assertThat(ended.get(3).context().trace()).isNotEqualTo(outer.trace());
    }

    @Test
    void aFailureIsNamedByItsKindAndPassesOn() {
        assertThatThrownBy(() ->
                        tracer.run(
                                "fails",
                                () -> {
                                    throw new IllegalStateException("password=secret");
                                }))
                .isInstanceOf(IllegalStateException.class);
        assertThat(ended.getFirst().attributes())
                .containsOnly(Map.entry(Span.ERROR, Value.of("java.lang.IllegalStateException")));
    }

    @Test
    void whatIsDroppedIsNotRecordedButWhatIsInItIs() {
        boolean _ =
                tracer.<Boolean, RuntimeException>call(() ->
                        Span.call(
                                "nothing to do",
                                span -> {
                                    span.drop();
                                    Span.run("inside", () -> {});
                                    return true;
                                }));
        assertThat(ended).extracting(Span.Ended::name).containsExactly("inside");
    }

    @Test
    void attributesAreBounded() {
        boolean _ =
                tracer.<Boolean, RuntimeException>call(() ->
                        Span.call(
                                "much",
                                span -> {
                                    span.put("long", "x".repeat(5000));
                                    for (int i = 0; i < 100; i++) {
                                        span.put("attribute" + i, i);
                                    }
                                    return true;
                                }));
        assertThat(ended.getFirst().attributes())
                .hasSize(32)
                .containsEntry("long", Value.of("x".repeat(1024)));
    }

    @Test
    void withoutATracerTheWorkOnlyRuns() {
        Optional<Span.Context> seen =
                Span.call(
                        "unseen",
                        span -> {
                            span.put("a", "b");
                            span.drop();
                            return Span.current();
                        });
        assertThat(seen).isEmpty();
        Tracer.OFF.run("unseen", () -> assertThat(Span.current()).isEmpty());
    }

    @Test
    void threadsOfTheTracerBeginTracesOfTheirOwn() throws InterruptedException {
        Thread thread = tracer.threads().newThread(() -> Span.run("on a thread", () -> {}));
        tracer.run("starts it", thread::start);
        thread.join();
        assertThat(ended).hasSize(2).allMatch(span -> span.parent().isEmpty());
    }
}
