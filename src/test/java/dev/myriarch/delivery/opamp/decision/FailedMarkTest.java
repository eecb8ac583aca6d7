package dev.myriarch.delivery.opamp.decision;

import static dev.myriarch.delivery.opamp.decision.DecisionFixtures.NEW;
import static dev.myriarch.delivery.opamp.decision.DecisionFixtures.NOW;
import static dev.myriarch.delivery.opamp.decision.DecisionFixtures.OLD;
import static dev.myriarch.delivery.opamp.decision.DecisionFixtures.collector;
import static dev.myriarch.delivery.opamp.decision.DecisionFixtures.reported;
import static dev.myriarch.delivery.opamp.decision.DecisionFixtures.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.wire.AgentMessage;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.AgentWrite;
import dev.myriarch.fleet.agent.ConfigFailure;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.testing.RecordedFailures;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The last status was reported at {@link DecisionFixtures#NOW}, and NEW is desired. */
class FailedMarkTest {
    private static final Optional<Instant> ALL = Optional.empty();
    private static final Optional<Instant> BEFORE = Optional.of(NOW.minusSeconds(1));
    private static final Optional<Instant> SINCE_THEN = Optional.of(NOW);
    private static final Optional<Instant> NONE = Optional.of(Instant.MAX);

    private record Case(
            ConfigHash about,
            RemoteConfigStatus status,
            Optional<Instant> failuresFrom,
            boolean marked,
            boolean isToBeMarked) {}

    private static KnownAgent agent(Case c) {
        KnownAgent agent = collector(Optional.of(NEW), reported(c.about(), c.status()));
        return agent.withWanted(
                new KnownAgent.Wanted(
                        agent.wanted().fleet(),
                        agent.wanted().desired(),
                        c.marked() ? Optional.of(NEW) : Optional.empty(),
                        c.failuresFrom(),
                        Optional.empty(),
                        false));
    }

    @Test
    void aFailureCountsThatWasReportedAfterTheOffer() {
        for (Case c :
                List.of(
                        new Case(NEW, RemoteConfigStatus.FAILED, ALL, false, true),
                        new Case(NEW, RemoteConfigStatus.FAILED, BEFORE, false, true),
                        // The agent repeats what it said before somebody asked for another try.
                        new Case(NEW, RemoteConfigStatus.FAILED, SINCE_THEN, false, false),
                        new Case(NEW, RemoteConfigStatus.FAILED, NONE, false, false),
                        new Case(NEW, RemoteConfigStatus.FAILED, BEFORE, true, true),
                        new Case(OLD, RemoteConfigStatus.FAILED, ALL, false, false),
                        // Back to what it had.
                        new Case(OLD, RemoteConfigStatus.APPLIED, ALL, true, true),
                        new Case(NEW, RemoteConfigStatus.APPLIED, ALL, true, false),
                        new Case(NEW, RemoteConfigStatus.APPLYING, ALL, true, true),
                        new Case(NEW, RemoteConfigStatus.APPLYING, ALL, false, false),
                        new Case(NEW, RemoteConfigStatus.UNSET, ALL, true, true))) {
            assertThat(FailedMark.of(agent(c)))
                    .as("%s", c)
                    .isEqualTo(c.isToBeMarked() ? Optional.of(NEW) : Optional.empty());
        }
    }

    @Test
    void whatIsAppliedAfterAllIsNotMarkedAnyMoreAndAnEventTells() {
        KnownAgent failed =
                collector(Optional.of(NEW), reported(NEW, RemoteConfigStatus.FAILED))
                        .withFailed(NEW);
        MessageDecision decision =
                MessageDecider.decide(
                        session(failed),
                        DecisionFixtures.status(8, NEW, RemoteConfigStatus.APPLIED),
                        DecisionFixtures.ORIGIN,
                        NOW);
        assertThat(decision.changes()).contains(new AgentWrite.NotFailed(NEW));
        assertThat(decision.changes())
                .filteredOn(AgentWrite.Event.class::isInstance)
                .extracting(change -> ((AgentWrite.Event) change).event())
                .extracting(AgentEvent::type)
                .containsExactly("config_applied", "config_recovered");
        assertThat(decision.state().agent().wanted().failed()).isEmpty();
    }

    @Test
    void applyTimeoutIsStoredWithTheErrorOfTheUnhealthyComponent() {
        String timeout = RecordedFailures.read("apply-timeout");
        String refused = RecordedFailures.read("memory-limiter-health");
        Value tree = Json.read("{\"healthy\":false,\"lastError\":\"%s\"}".formatted(refused));
        AgentMessage.Report report =
                new AgentMessage.Report(
                        Optional.empty(),
                        Optional.of(new AgentMessage.HealthReport(false, tree)),
                        Optional.empty(),
                        Optional.of(
                                new AgentMessage.RemoteConfigReport(
                                        Optional.of(NEW), RemoteConfigStatus.FAILED, timeout)),
                        Optional.empty());
        SessionState applying =
                session(collector(Optional.of(NEW), reported(NEW, RemoteConfigStatus.APPLYING)));

        assertThat(
                        MessageDecider.decide(
                                        applying,
                                        DecisionFixtures.message(8, report),
                                        DecisionFixtures.ORIGIN,
                                        NOW)
                                .changes())
                .contains(
                        new AgentWrite.Failed(
                                new ConfigFailure(NEW, timeout + ": " + refused, NOW)));
    }

    @Test
    void rollbackKeepsTheMarkAndTheEventNamesIt() {
        KnownAgent failed =
                collector(Optional.of(NEW), reported(NEW, RemoteConfigStatus.FAILED))
                        .withFailed(NEW);
        MessageDecision decision =
                MessageDecider.decide(
                        session(failed),
                        DecisionFixtures.status(8, OLD, RemoteConfigStatus.APPLIED),
                        DecisionFixtures.ORIGIN,
                        NOW);

        assertThat(decision.state().agent().wanted().failed()).contains(NEW);
        assertThat(decision.changes())
                .noneMatch(AgentWrite.Failed.class::isInstance)
                .filteredOn(AgentWrite.Event.class::isInstance)
                .extracting(change -> ((AgentWrite.Event) change).event().text())
                .containsExactly("the supervisor rolled back to the previous configuration");
    }

    @Test
    void anOfferThatChangesNothingOfAFailureIsUnanswered() {
        SessionState state =
                session(collector(Optional.of(NEW), reported(NEW, RemoteConfigStatus.FAILED)));
        var failure = state.agent().remoteConfig().orElseThrow();
        assertThat(FailedMark.isUnanswered(state, failure)).isFalse();
        assertThat(FailedMark.isUnanswered(offered(state, NEW, NOW), failure)).isFalse();
        SessionState again = offered(state, NEW, NOW.plusSeconds(1));
        assertThat(FailedMark.isUnanswered(again, failure)).isTrue();
        assertThat(FailedMark.isUnanswered(offered(again, OLD, NOW.plusSeconds(2)), failure))
                .isFalse();
    }

    private static SessionState offered(SessionState state, ConfigHash hash, Instant at) {
        return state.withOffers(state.offers().withOffer(hash, at, false));
    }
}
