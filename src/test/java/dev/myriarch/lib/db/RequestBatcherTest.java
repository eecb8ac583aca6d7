package dev.myriarch.lib.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import dev.myriarch.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RequestBatcherTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<List<String>> calls = new CopyOnWriteArrayList<>();
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch gate = new CountDownLatch(1);

    @AfterEach
    void close() {
        gate.countDown();
        threads.close();
    }

    /** The subject of a question is its first letter. */
    private RequestBatcher<String, String> combiner(int waiting, int together, Duration patience) {
        return new RequestBatcher<>(
                new RequestBatcher.Limits(waiting, together, patience),
                question -> question.charAt(0),
                this::answer);
    }

    /** Waits for the gate in the first call. */
    private List<RequestBatcher.Outcome<String>> answer(List<String> questions) {
        calls.add(questions);
        if (questions.contains("first")) {
            begun.countDown();
            await(gate);
        }
        if (questions.contains("broken")) {
            throw new IllegalArgumentException("broken");
        }
        return questions.stream()
                .<RequestBatcher.Outcome<String>>map(question ->
                        question.equals("wrong")
                                ? new RequestBatcher.Outcome.Failed<>(
                                        new IllegalStateException(question))
                                : new RequestBatcher.Outcome.Answered<>(question + "!"))
                .toList();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Asks on threads of their own, one after the other, while the first call is under way. */
    private List<Future<String>> askDuringTheFirst(
            RequestBatcher<String, String> batcher, List<String> questions) throws Exception {
        List<Future<String>> answers = new ArrayList<>();
        answers.add(threads.submit(() -> batcher.ask("first")));
        begun.await();
        for (String question : questions) {
            int before = batcher.waiting();
            answers.add(threads.submit(() -> batcher.ask(question)));
            Await.until("queued", LONG, () -> batcher.waiting() == before + 1);
        }
        return answers;
    }

    @Test
    void whoeverIsAloneIsAnsweredByItself() {
        Thread own = Thread.currentThread();
        Function<List<Integer>, List<RequestBatcher.Outcome<Boolean>>> call =
                _ -> List.of(new RequestBatcher.Outcome.Answered<>(Thread.currentThread() == own));
        RequestBatcher<Integer, Boolean> batcher =
                new RequestBatcher<>(
                        new RequestBatcher.Limits(1, 1, LONG), question -> question, call);
        assertThat(batcher.ask(1)).isTrue();
        assertThat(batcher.ask(2)).isTrue();
    }

    @Test
    void whatIsAskedDuringACallIsAnsweredByTheNextOne() throws Exception {
        RequestBatcher<String, String> batcher = combiner(100, 3, LONG);
        List<Future<String>> answers = askDuringTheFirst(batcher, List.of("a", "b", "c", "d", "e"));
        gate.countDown();
        List<String> got = new ArrayList<>();
        for (Future<String> answer : answers) {
            got.add(answer.get());
        }
        assertThat(got).containsExactly("first!", "a!", "b!", "c!", "d!", "e!");
        assertThat(calls)
                .containsExactly(List.of("first"), List.of("a", "b", "c"), List.of("d", "e"));
        assertThat(batcher.ask("f")).isEqualTo("f!");
    }

    @Test
    void questionsAboutOneSubjectAreAnsweredOneAfterTheOther() throws Exception {
        RequestBatcher<String, String> batcher = combiner(100, 10, LONG);
        List<Future<String>> answers =
                askDuringTheFirst(batcher, List.of("a1", "a2", "b1", "a3", "b2"));
        gate.countDown();
        for (Future<String> answer : answers) {
            assertThat(answer.get()).endsWith("!");
        }
        assertThat(calls)
                .containsExactly(
                        List.of("first"), List.of("a1", "b1"), List.of("a2", "b2"), List.of("a3"));
    }

    @Test
    void aFailureIsOfItsQuestionAndABrokenCallOfAllInIt() throws Exception {
        RequestBatcher<String, String> batcher = combiner(100, 2, LONG);
        List<Future<String>> answers =
                askDuringTheFirst(batcher, List.of("wrong", "right", "broken", "other", "last"));
        gate.countDown();
        assertThatThrownBy(answers.get(1)::get).hasRootCauseMessage("wrong");
        assertThat(answers.get(2).get()).isEqualTo("right!");
        assertThatThrownBy(answers.get(3)::get).hasRootCauseMessage("broken");
        assertThatThrownBy(answers.get(4)::get).hasRootCauseMessage("broken");
        assertThat(answers.get(5).get()).isEqualTo("last!");
    }

    @Test
    void moreThanMayWaitAreTurnedAway() throws Exception {
        RequestBatcher<String, String> batcher = combiner(2, 10, LONG);
        List<Future<String>> answers = askDuringTheFirst(batcher, List.of("a", "b"));
        assertThatThrownBy(() -> batcher.ask("c"))
                .isInstanceOfSatisfying(
                        DatabaseException.class,
                        e -> assertThat(e.kind()).isEqualTo(DatabaseException.Kind.CONNECTION));
        gate.countDown();
        assertThat(answers.get(2).get()).isEqualTo("b!");
    }

    @Test
    void whoeverWaitsTooLongIsNotAskedFor() throws Exception {
        RequestBatcher<String, String> batcher = combiner(10, 10, Duration.ofMillis(1));
        Future<String> first = threads.submit(() -> batcher.ask("first"));
        begun.await();
        assertThatThrownBy(() -> batcher.ask("late"))
                .isInstanceOf(DatabaseException.class)
                .hasMessageContaining("busy");
        gate.countDown();
        assertThat(first.get()).isEqualTo("first!");
        assertThat(batcher.ask("next")).isEqualTo("next!");
        assertThat(calls).containsExactly(List.of("first"), List.of("next"));
    }

    /** Only the first of them has a timer. */
    @Test
    void allWhoWaitTooLongGiveUp() throws Exception {
        RequestBatcher<String, String> batcher = combiner(100, 10, Duration.ofMillis(200));
        Future<String> _ = threads.submit(() -> batcher.ask("first"));
        begun.await();
        List<Future<String>> late =
                IntStream.range(0, 50)
                        .mapToObj(number -> threads.submit(() -> batcher.ask(number + "")))
                        .toList();
        for (Future<String> each : late) {
            assertThatThrownBy(() -> each.get(1, TimeUnit.MINUTES)).hasMessageContaining("busy");
        }
        assertThat(calls).containsExactly(List.of("first"));
    }

    @Test
    void whoeverIsLeftBehindByACallStillGivesUp() throws Exception {
        CountDownLatch secondGate = new CountDownLatch(1);
        RequestBatcher<String, String> batcher =
                new RequestBatcher<>(
                        new RequestBatcher.Limits(10, 1, Duration.ofSeconds(5)),
                        question -> question,
                        questions -> {
                            if (questions.contains("slow")) {
                                await(secondGate);
                            }
                            return answer(questions);
                        });
        List<Future<String>> answers = askDuringTheFirst(batcher, List.of("slow", "behind"));
        gate.countDown();
        try {
            assertThatThrownBy(() -> answers.get(2).get(1, TimeUnit.MINUTES))
                    .hasMessageContaining("busy");
        } finally {
            secondGate.countDown();
        }
    }

    private RequestBatcher<String, String> gathering(Duration lull, Duration interval) {
        return new RequestBatcher<>(
                new RequestBatcher.Limits(100, 100, LONG),
                new RequestBatcher.Pace(lull, interval),
                question -> question,
                this::answer);
    }

    private void shareACall(RequestBatcher<String, String> batcher) throws Exception {
        List<Future<String>> answers = askDuringTheFirst(batcher, List.of("a", "b"));
        gate.countDown();
        for (Future<String> answer : answers) {
            answer.get(1, TimeUnit.MINUTES);
        }
        calls.clear();
    }

    private void askTogether(RequestBatcher<String, String> batcher, int many) throws Exception {
        List<Future<String>> answers =
                IntStream.range(0, many)
                        .mapToObj(number -> threads.submit(() -> batcher.ask("q" + number)))
                        .toList();
        for (Future<String> answer : answers) {
            answer.get(1, TimeUnit.MINUTES);
        }
    }

    @Test
    void afterASharedCallTheNextWaitsUntilThereAreEnough() throws Exception {
        RequestBatcher<String, String> batcher = gathering(LONG, LONG);
        shareACall(batcher);

        askTogether(batcher, RequestBatcher.ENOUGH);

        assertThat(calls).singleElement().asInstanceOf(LIST).hasSize(RequestBatcher.ENOUGH);
    }

    @Test
    void requestsOneAfterTheOtherNeverWait() throws Exception {
        RequestBatcher<String, String> batcher = gathering(LONG, LONG);
        for (int request = 0; request < 3; request++) {
            askTogether(batcher, 1);
        }

        assertThat(calls).hasSize(3);
    }

    @Test
    void aSerialCallerEndsTheWaitOfOthersAndNeverWaitsItself() throws Exception {
        RequestBatcher<String, String> batcher = gathering(LONG, LONG);
        Callable<String> gateway =
                () -> {
                    for (int request = 0; request < RequestBatcher.SERIAL; request++) {
                        batcher.ask("gateway");
                    }
                    shareACall(batcher);
                    for (int request = 0; request < 100; request++) {
                        Future<String> _ = threads.submit(() -> batcher.ask("agent"));
                        Await.until("an agent waits", LONG, () -> batcher.waiting() == 1);
                        batcher.ask("gateway");
                    }
                    return batcher.ask("last");
                };

        assertThat(threads.submit(gateway).get(1, TimeUnit.MINUTES)).isEqualTo("last!");
        assertThat(calls).hasSize(101).containsOnly(List.of("agent", "gateway"), List.of("last"));
    }

    @ParameterizedTest
    @CsvSource({"PT0.001S, PT5M", "PT5M, PT0.001S"})
    void theWaitEndsWithALullOrWithTheInterval(Duration lull, Duration interval) throws Exception {
        RequestBatcher<String, String> batcher = gathering(lull, interval);
        shareACall(batcher);

        askTogether(batcher, 1);

        assertThat(calls).containsExactly(List.of("q0"));
    }

    @Test
    void whoeverIsInterruptedWhileItWaitsGivesUp() throws Exception {
        RequestBatcher<String, String> batcher = combiner(10, 10, LONG);
        Future<String> first = threads.submit(() -> batcher.ask("first"));
        begun.await();
        AtomicBoolean flag = new AtomicBoolean();
        Thread waiting =
                Thread.ofVirtual()
                        .start(() -> {
                            try {
                                batcher.ask("late");
                            } catch (DatabaseException e) {
                                flag.set(Thread.currentThread().isInterrupted());
                            }
                        });
        Await.until("queued", LONG, () -> batcher.waiting() == 1);
        waiting.interrupt();
        waiting.join();
        assertThat(flag).isTrue();
        gate.countDown();
        assertThat(first.get()).isEqualTo("first!");
        assertThat(calls).containsExactly(List.of("first"));
    }

    @Test
    void anInterruptOfOneIsNotOneOfTheCall() throws Exception {
        AtomicBoolean inside = new AtomicBoolean();
        Function<List<String>, List<RequestBatcher.Outcome<String>>> call =
                _ -> {
                    inside.set(Thread.currentThread().isInterrupted());
                    return List.of(new RequestBatcher.Outcome.Answered<>("done"));
                };
        RequestBatcher<String, String> batcher =
                new RequestBatcher<>(
                        new RequestBatcher.Limits(1, 1, LONG), question -> question, call);
        AtomicBoolean after = new AtomicBoolean();
        Thread interrupted =
                Thread.ofVirtual()
                        .start(() -> {
                            Thread.currentThread().interrupt();
                            batcher.ask("question");
                            after.set(Thread.currentThread().isInterrupted());
                        });
        interrupted.join();
        assertThat(inside).isFalse();
        assertThat(after).isTrue();
    }

    @Test
    void aCallThatAsksDoesNotWaitForItself() {
        List<RequestBatcher<Integer, Integer>> self = new ArrayList<>();
        Function<List<Integer>, List<RequestBatcher.Outcome<Integer>>> call =
                questions -> {
                    int number = questions.getFirst();
                    int below = number == 0 ? 0 : self.getFirst().ask(number - 1);
                    return List.of(new RequestBatcher.Outcome.Answered<>(number + below));
                };
        self.add(
                new RequestBatcher<>(
                        new RequestBatcher.Limits(1, 1, LONG), question -> question, call));
        assertThat(self.getFirst().ask(3)).isEqualTo(6);
        assertThat(self.getFirst().ask(2)).isEqualTo(3);
    }

    @Test
    void everyQuestionOfManyThreadsIsAnsweredOnce() throws Exception {
        RequestBatcher<String, String> batcher = combiner(10_000, 7, LONG);
        List<Future<Integer>> counts = new ArrayList<>();
        for (int thread = 0; thread < 50; thread++) {
            String name = (char) ('A' + thread) + "-";
            counts.add(
                    threads.submit(() -> {
                        int right = 0;
                        for (int i = 0; i < 40; i++) {
                            right += batcher.ask(name + i).equals(name + i + "!") ? 1 : 0;
                        }
                        return right;
                    }));
        }
        for (Future<Integer> count : counts) {
            assertThat(count.get()).isEqualTo(40);
        }
        List<String> asked = calls.stream().flatMap(List::stream).toList();
        assertThat(asked).hasSize(50 * 40).doesNotHaveDuplicates();
        for (int thread = 0; thread < 50; thread++) {
            String name = (char) ('A' + thread) + "-";
            List<String> expected = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                expected.add(name + i);
            }
            assertThat(asked.stream().filter(question -> question.startsWith(name)).toList())
                    .isEqualTo(expected);
        }
    }
}
