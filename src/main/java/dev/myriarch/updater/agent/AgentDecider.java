package dev.myriarch.updater.agent;

import dev.myriarch.lib.base.ReconnectDelay;
import dev.myriarch.lib.proto.PackagesAvailable;
import dev.myriarch.lib.proto.ServerErrorResponse;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.lib.proto.ServerToAgentFlags;
import dev.myriarch.updater.agent.UpdaterState.Link;
import dev.myriarch.updater.agent.UpdaterState.Part;
import dev.myriarch.updater.agent.UpdaterState.Work;
import dev.myriarch.updater.install.InstalledState;
import dev.myriarch.updater.install.OfferedPackage;
import dev.myriarch.updater.install.Outcome;
import dev.myriarch.updater.install.Progress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Decides what an updater does next. Only an offer that has arrived leads to an installation: a
 * server that is away, refuses or errs changes nothing on the host.
 */
public final class AgentDecider {
    private static final Duration SHORTEST_HEARTBEAT = Duration.ofSeconds(1);
    private static final Duration LONGEST_HEARTBEAT = Duration.ofHours(1);
    private static final Duration LONGEST_PAUSE = Duration.ofDays(1);

    private static final Duration REDIAL_PAUSE = Duration.ofSeconds(3);

    private final Instant now;
    private final List<UpdaterEffect> effects = new ArrayList<>();
    private UpdaterState state;

    private AgentDecider(UpdaterState state, Instant now) {
        this.state = state;
        this.now = now;
    }

    /**
     * What follows from an event.
     *
     * @param wakeAt when {@link Event.Woken} is due if nothing else happens
     */
    public record Decision(UpdaterState state, List<UpdaterEffect> effects, Instant wakeAt) {
        public Decision {
            effects = List.copyOf(effects);
        }
    }

    public static Decision decide(UpdaterState state, Event event, Instant now) {
        AgentDecider decider = new AgentDecider(state, now);
        decider.take(event);
        decider.installNext();
        decider.tell();
        UpdaterState next = decider.state;
        Link link = next.link();
        boolean waits =
                link.phase() == Link.Phase.WAITING || (link.isOpen() && !link.heartbeat().isZero());
        return new Decision(next, decider.effects, waits ? link.at() : Instant.MAX);
    }

    private void take(Event event) {
        switch (event) {
            case Event.Woken() -> dialWhenDue();
            case Event.Connected() -> state = state.with(state.link().open(now));
            case Event.Disconnected(Optional<Duration> retryAfter, double chance) ->
                    disconnected(retryAfter, chance);
            case Event.Received(ServerToAgent message, double chance) -> received(message, chance);
            case Event.Observed(HostFacts seen) -> {
                HostFacts facts = seen.orCollectorOf(state.facts());
                if (!facts.isDescribedBy(state.facts())) {
                    state = state.toTell(Part.DESCRIPTION);
                }
                changed(state, state.with(facts));
            }
            case Event.Progressed(String name, Progress progress) ->
                    changed(state, state.with(state.work().heard(name, progress)));
            case Event.Rested(Map<String, InstalledState> installed) -> rested(installed);
            case Event.AccessChanged() -> redial();
            case Event.Stopping() -> stopping();
        }
    }

    private void dialWhenDue() {
        Link link = state.link();
        if (link.phase() == Link.Phase.WAITING && !now.isBefore(link.at())) {
            state = state.with(link.dialing());
            effects.add(new UpdaterEffect.Dial());
        }
    }

    /**
     * The pause lets the server see the old connection end, so it takes the new one for no clone.
     */
    private void redial() {
        Link link = state.link();
        if (link.isOpen()) {
            effects.add(new UpdaterEffect.Send(Reports.goodbye(state)));
            link = link.sent(now);
        }
        effects.add(new UpdaterEffect.HangUp());
        state =
                state.with(link.waiting(now.plus(REDIAL_PAUSE), ReconnectDelay.NONE))
                        .toTell(Part.values());
    }

    private void disconnected(Optional<Duration> retryAfter, double chance) {
        ReconnectDelay delay = state.link().delay();
        Instant until = now.plus(delay.delay(retryAfter, chance));
        state = state.with(state.link().waiting(until, delay.next()));
    }

    private void received(ServerToAgent message, double chance) {
        if (message.hasErrorResponse() && isToWait(message.getErrorResponse(), chance)) {
            return;
        }
        if (message.hasAgentIdentification()) {
            rename(message.getAgentIdentification().getNewInstanceUid().asReadOnlyByteBuffer());
        }
        if ((message.getFlags() & ServerToAgentFlags.ServerToAgentFlags_ReportFullState_VALUE)
                != 0) {
            state = state.toTell(Part.values());
        }
        long heartbeat = message.getConnectionSettings().getOpamp().getHeartbeatIntervalSeconds();
        if (heartbeat > 0) {
            // Nothing else of the settings is taken: where a host gets its programs from is
            // decided on the host.
            Duration wanted =
                    Duration.ofSeconds(Math.min(heartbeat, LONGEST_HEARTBEAT.toSeconds()));
            Duration interval =
                    wanted.compareTo(SHORTEST_HEARTBEAT) < 0 ? SHORTEST_HEARTBEAT : wanted;
            state = state.with(state.link().withHeartbeat(interval, now));
        }
        if (message.hasPackagesAvailable()) {
            offered(message.getPackagesAvailable());
        }
    }

    /** A server that cannot work now is left alone for as long as it asks. */
    private boolean isToWait(ServerErrorResponse error, double chance) {
        effects.add(
                new UpdaterEffect.Note(
                        "the server rejected a message: " + error.getErrorMessage()));
        if (!error.hasRetryInfo()) {
            return false;
        }
        long nanos = error.getRetryInfo().getRetryAfterNanoseconds();
        // The number is unsigned.
        Duration asked =
                nanos < 0 || nanos > LONGEST_PAUSE.toNanos()
                        ? LONGEST_PAUSE
                        : Duration.ofNanos(nanos);
        effects.add(new UpdaterEffect.HangUp());
        // What the refused message told may be lost.
        state = state.toTell(Part.values());
        disconnected(Optional.of(asked), chance);
        return true;
    }

    private void rename(ByteBuffer uid) {
        if (uid.remaining() != 16) {
            return;
        }
        UUID other = new UUID(uid.getLong(), uid.getLong());
        if (!other.equals(state.memory().uid())) {
            effects.add(
                    new UpdaterEffect.Note(
                            "the server gave this updater the instance UID " + other));
            remember(state.memory().withUid(other));
            state = state.toTell(Part.values());
        }
    }

    private void offered(PackagesAvailable offer) {
        Work work = state.work();
        Offered before = state.memory().offered();
        Offered offered = Offered.of(offer, work.installed().keySet());
        remember(state.memory().withOffered(offered));
        state = state.toTell(Part.PACKAGES);
        // The same set again is a retry. A change of one package must not retry the others.
        boolean isRetry = offered.taken().equals(before.taken());
        List<OfferedPackage> next = new ArrayList<>();
        for (String name : new TreeSet<>(offered.taken().keySet())) {
            OfferedPackage wanted = Offered.installation(name, offer.getPackagesOrThrow(name));
            boolean isDue =
                    isRetry || work.isQueued(name) || !offered.item(name).equals(before.item(name));
            if (isDue && !work.isInstalling(wanted)) {
                String what = (name + " " + wanted.version()).strip();
                effects.add(new UpdaterEffect.Note("the server offers " + what));
                if (work.isInstalling(name)) {
                    effects.add(new UpdaterEffect.Cancel());
                }
                next.add(wanted);
            }
        }
        state = state.with(work.withNext(next));
    }

    private void remember(PersistentState memory) {
        if (!memory.equals(state.memory())) {
            state = state.with(memory);
            effects.add(new UpdaterEffect.Remember(memory));
        }
    }

    private void rested(Map<String, InstalledState> installed) {
        UpdaterState before = state;
        Work rested = state.work().resting(installed);
        boolean succeeded =
                state.work().now() instanceof Work.Task.Installing(OfferedPackage offer, _)
                        && offer.name().equals(OfferedPackage.COLLECTOR)
                        && rested.collector()
                                .attempt()
                                .filter(last -> last.version().equals(offer.version()))
                                .flatMap(Progress::outcome)
                                .filter(Outcome.Succeeded.class::isInstance)
                                .isPresent();
        if (succeeded && !rested.isQueued(OfferedPackage.COLLECTOR)) {
            state.memory()
                    .offered()
                    .collector()
                    .ifPresent(offered -> remember(state.memory().withInstalled(offered.hash())));
        }
        if (hasLostServerInDownload(rested)) {
            // The server then gets no failure, and repeats its offer if that still stands.
            remember(state.memory().withOffered(Offered.NOTHING));
        }
        changed(before, state.with(rested));
    }

    private boolean hasLostServerInDownload(Work rested) {
        return !state.link().isOpen()
                && state.work().now() instanceof Work.Task.Installing(OfferedPackage offer, _)
                && !offer.sha256().isEmpty()
                && rested.installed(offer.name())
                        .attempt()
                        .filter(Progress::hasFailedToDownload)
                        .isPresent();
    }

    /** Of an installation the server hears only what it did not hear before. */
    private void changed(UpdaterState before, UpdaterState next) {
        state = next;
        if (!before.work()
                .collector()
                .distribution()
                .equals(next.work().collector().distribution())) {
            state = state.toTell(Part.DESCRIPTION);
        }
        if (!Reports.health(before).equals(Reports.health(next))) {
            state = state.toTell(Part.HEALTH);
        }
        if (!Reports.packages(before).equals(Reports.packages(next))) {
            state = state.toTell(Part.PACKAGES);
        }
    }

    private void installNext() {
        Work work = state.work();
        if (work.isResting() && !work.next().isEmpty()) {
            state = state.with(work.startingNext());
            effects.add(new UpdaterEffect.Install(work.next().getFirst()));
        }
    }

    /** Sends what is not known yet, or a heartbeat when one is due. */
    private void tell() {
        Link link = state.link();
        boolean due = !link.heartbeat().isZero() && !now.isBefore(link.at());
        if (link.isOpen() && (due || !state.untold().isEmpty())) {
            effects.add(new UpdaterEffect.Send(Reports.message(state)));
            state = state.told().with(link.sent(now));
        }
    }

    private void stopping() {
        effects.add(new UpdaterEffect.Cancel());
        if (state.link().isOpen()) {
            effects.add(new UpdaterEffect.Send(Reports.goodbye(state)));
            effects.add(new UpdaterEffect.HangUp());
        }
        // Nothing is said or dialed any more.
        state = state.with(state.link().dialing());
    }
}
