package dev.myriarch.myrctl.edit;

import dev.myriarch.delivery.edit.draft.Draft;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.edit.preview.DraftPreview;
import dev.myriarch.myrctl.edit.preview.DraftPreviewer;
import dev.myriarch.myrctl.edit.preview.PreviewSample;
import dev.myriarch.myrctl.edit.save.ReviewSamples;
import dev.myriarch.myrctl.edit.save.SavePlan;
import dev.myriarch.platform.gen.view.ViewValues;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The state of one run of {@code myrctl edit}. Thread-safe: changes take turns, and readers get the
 * last complete state without waiting. A change holds the lock while its collector runs, so that a
 * preview always belongs to the draft beside it.
 */
final class EditSession implements AutoCloseable {
    private final EditWorkspace workspace;
    private final DraftPreviewer previewer;
    private final ReentrantLock lock = new ReentrantLock(true);
    private volatile Published published;

    /** The diff that the user last saw; every change withdraws it. */
    private Optional<SavePlan> plan = Optional.empty();

    private boolean isUnreadable;
    private boolean isClosed;

    private record Published(EditState state, CountDownLatch replaced) {}

    EditSession(EditWorkspace workspace, DraftPreviewer previewer, EditTarget target) {
        this.workspace = workspace;
        this.previewer = previewer;
        this.published = new Published(EditState.first(target), new CountDownLatch(1));
    }

    EditWorkspace workspace() {
        return workspace;
    }

    EditState state() {
        return published.state();
    }

    void awaitNewer(int version, Duration timeout) {
        Published current = published;
        try {
            boolean _ =
                    current.state().version() > version
                            || current.replaced().await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Applies the draft to the files again if another program has changed them. */
    void reload() {
        change(() -> {
            try {
                EditTarget target = onDisk();
                if (isUnreadable || !target.draft().equals(state().target().draft())) {
                    preview(target, state().samples());
                }
                isUnreadable = false;
            } catch (CommandException e) {
                showUnreadable(String.valueOf(e.getMessage()));
            } catch (RuntimeException e) {
                // It would end the command, and with it the draft. Its message can quote a record.
                showUnreadable(
                        "internal error after a change of the files, please report it: %s at %s"
                                .formatted(
                                        e.getClass().getName(),
                                        Stream.of(e.getStackTrace()).limit(3).toList()));
            }
        });
    }

    private void showUnreadable(String message) {
        if (!isUnreadable) {
            plan = Optional.empty();
            publish(
                    state().with(
                                    state().target(),
                                    state().samples(),
                                    new DraftPreview.Failed(message)));
        }
        isUnreadable = true;
    }

    void apply(Value operation) {
        edit(draft -> draft.apply(operation, state().shownFields()));
    }

    void edit(UnaryOperator<Draft> operation) {
        change(() -> {
            EditTarget target = onDisk();
            preview(target.with(operation.apply(target.draft())), state().samples());
        });
    }

    void load(Function<EditTarget, PreviewSample> source) {
        change(() -> {
            requireNoTap();
            add(source.apply(state().target()));
            if (state().tap().isPresent()) {
                publish(state().with(Optional.empty()));
            }
        });
    }

    private void add(PreviewSample sample) {
        EditTarget target = state().target();
        preview(target, state().samples().with(sample, target.pipeline()));
    }

    /** Previews a loaded sample, in the pipeline for which it was loaded. */
    void showSample(String label) {
        change(() -> {
            EditTarget target = state().target();
            preview(
                    target.preferring(state().samples().named(label).pipeline()),
                    state().samples().showing(label));
        });
    }

    void removeSample(String label) {
        change(() -> {
            EditTarget target = state().target();
            preview(target, state().samples().without(label, target.pipeline()));
        });
    }

    /** What is absent stays. Another fleet starts without records. */
    void select(Optional<String> fleet, Optional<String> sampleAgent, Optional<String> pipeline) {
        change(() -> {
            EditTarget target = state().target();
            String chosen = fleet.orElse(target.fleet());
            boolean isSameFleet = chosen.equals(target.fleet());
            if (!isSameFleet
                    || (sampleAgent.isPresent() && !sampleAgent.equals(target.sampleAgent()))) {
                requireNoTap();
                if (target.unsavedEdits() > 0) {
                    throw conflict(
                            "save or undo your edits before you open another fleet or sample agent");
                }
                target = workspace.open(Optional.of(chosen), sampleAgent);
            }
            target = pipeline.map(target::select).orElse(target);
            preview(
                    target,
                    isSameFleet
                            ? state().samples().forPipeline(target.pipeline())
                            : LoadedSamples.NONE);
        });
    }

    /** Returns what to tap. The fleet stays open until the tap has ended. */
    EditTarget beginTap(TapRecorder.Progress progress) {
        return exclusively(() -> {
            requireNoTap();
            state().samples().requireRoom();
            publish(state().with(Optional.of(progress)));
            return state().target();
        });
    }

    /** Does nothing once the session is closed, so that the tap can still end. */
    void reportTap(TapRecorder.Progress progress, Optional<PreviewSample> sample) {
        lock.lock();
        try {
            if (sample.isPresent() && !isClosed) {
                add(sample.get());
            }
        } finally {
            publish(state().with(Optional.of(progress)));
            lock.unlock();
        }
    }

    Value planSave(Value request) {
        return exclusively(() -> {
            reload();
            EditState state = state();
            if (!state.issues().isEmpty()) {
                throw conflict(
                        ViewValues.text(state.issues().getFirst().at("message"))
                                + "; correct it or undo the edit before you save");
            }
            SavePlan planned = workspace.plan(state.target().draft(), forReview(state), request);
            plan = Optional.of(planned);
            return planned.toValue();
        });
    }

    private ReviewSamples forReview(EditState state) {
        Draft draft = state.target().draft();
        return new ReviewSamples(
                state.samples().all().stream()
                        .map(each ->
                                new ReviewSamples.Sample(
                                        each.label(), () -> previewer.runs(draft, each.sample())))
                        .toList(),
                state.preview() instanceof DraftPreview.Ready ready
                        ? Optional.of(ready.runs())
                        : Optional.empty());
    }

    Value save(Value request) {
        return exclusively(() -> {
            reload();
            Value saved =
                    workspace.save(
                            plan.orElseThrow(() ->
                                    conflict(
                                            "the files, the edits or the records have changed since the diff was shown; nothing was written. Review the diff again")),
                            request);
            EditTarget target = state().target();
            preview(
                    target.with(Draft.open(workspace.read(), target.fleet(), target.sampleAgent())),
                    state().samples());
            return saved;
        });
    }

    private EditTarget onDisk() {
        EditTarget target = state().target();
        return target.with(target.draft().on(workspace.read()));
    }

    private void preview(EditTarget target, LoadedSamples samples) {
        plan = Optional.empty();
        previewer.retain(samples.all().stream().map(LoadedSamples.Loaded::sample).toList());
        DraftPreview result =
                samples.shown()
                        .map(each -> previewer.preview(target.draft(), target.pipeline(), each))
                        .orElseGet(DraftPreview.Empty::new);
        publish(state().with(target, samples, result));
    }

    private void publish(EditState next) {
        Published previous = published;
        published = new Published(next, new CountDownLatch(1));
        previous.replaced().countDown();
    }

    private void requireNoTap() {
        if (state().tap().filter(TapRecorder.Progress::isRunning).isPresent()) {
            throw conflict("a tap is running; stop it first");
        }
    }

    private static MyriarchException conflict(String message) {
        return new MyriarchException(ErrorCode.CONFLICT, message);
    }

    private void change(Runnable work) {
        boolean _ =
                exclusively(() -> {
                    work.run();
                    return true;
                });
    }

    private <T> T exclusively(Supplier<T> work) {
        lock.lock();
        try {
            if (isClosed) {
                throw new MyriarchException(ErrorCode.UNAVAILABLE, "myrctl edit is stopping");
            }
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for the running change, and refuses later ones. */
    @Override
    public void close() {
        change(() -> isClosed = true);
    }
}
