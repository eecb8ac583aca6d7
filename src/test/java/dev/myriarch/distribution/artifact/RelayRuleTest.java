package dev.myriarch.distribution.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.distribution.artifact.RelayRule.Step;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelayRuleTest {
    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
    private static final AgentId ID = new AgentId(new UUID(1, 1));
    private static final String WANTED = "aa".repeat(32);
    private static final String OTHER = "bb".repeat(32);

    private static Relay relay(boolean online, String site, String held, String failed) {
        return new Relay(
                ID,
                "host",
                online,
                site,
                true,
                "http://10.0.0.5:8485",
                "",
                new Relay.Archives(
                        held.isEmpty() ? Map.of() : Map.of(held, 10L),
                        failed.isEmpty() ? Map.of() : Map.of(failed, "no space"),
                        10,
                        200));
    }

    private static Step step(String held, String failed, String offered, Duration age) {
        PackageOffer offer =
                new PackageOffer(
                        ID,
                        new PackageOffer.Content(
                                new ArtifactId(new UUID(2, 2)),
                                SemanticVersion.parseStrict("1.0.0").orElseThrow(),
                                offered,
                                "a.tar.gz",
                                Optional.empty()),
                        Optional.empty(),
                        NOW.minus(age));
        return RelayRule.decide(
                relay(true, "a", held, failed),
                WANTED,
                Optional.of(offer).filter(_ -> !offered.isEmpty()),
                NOW);
    }

    @Test
    void hostsWaitWhileTheirRelayLoadsAndNoLonger() {
        Duration minute = Duration.ofMinutes(1);
        assertThat(step("", "", "", minute)).isEqualTo(Step.LOAD);
        assertThat(step("", "", WANTED, minute)).isEqualTo(Step.WAIT);
        assertThat(step(WANTED, "", WANTED, minute)).isEqualTo(Step.GO);
        assertThat(step("", WANTED, WANTED, minute)).as("it failed").isEqualTo(Step.GO);
        assertThat(step("", "", WANTED, RelayRule.PATIENCE)).as("too slow").isEqualTo(Step.GO);
        assertThat(step("", WANTED, WANTED, RelayRule.AGAIN)).as("again").isEqualTo(Step.LOAD);
    }

    @Test
    void aRelayLoadsOnePackageAfterTheOther() {
        Duration minute = Duration.ofMinutes(1);
        assertThat(step("", "", OTHER, minute)).isEqualTo(Step.WAIT);
        assertThat(step(OTHER, "", OTHER, minute)).isEqualTo(Step.LOAD);
    }

    /** Else the packages of two architectures would take turns, and their hosts wait for ever. */
    @Test
    void aRelayThatFailedOrIsTooSlowIsNotWaitedForWithAnotherPackage() {
        assertThat(step("", OTHER, OTHER, Duration.ofMinutes(1))).isEqualTo(Step.GO);
        assertThat(step("", "", OTHER, RelayRule.PATIENCE)).isEqualTo(Step.GO);
        assertThat(step("", OTHER, OTHER, RelayRule.AGAIN)).isEqualTo(Step.LOAD);
        assertThat(step("", "", OTHER, RelayRule.AGAIN)).isEqualTo(Step.LOAD);
    }

    @Test
    void settingsSayForEachSiteWhetherItsRelayIsUsed() {
        RelayStore store = store(relay(false, "a", WANTED, ""), relay(true, "a", WANTED, ""));
        assertThat(found(store, true, Set.of())).isTrue();
        assertThat(found(store, true, Set.of("a"))).isFalse();
        assertThat(found(store, false, Set.of())).isFalse();
        assertThat(found(store, false, Set.of("a"))).isTrue();
        assertThat(found(store(relay(false, "a", WANTED, "")), true, Set.of())).isFalse();
        assertThat(found(store(relay(true, "b", WANTED, "")), true, Set.of())).isFalse();
        assertThat(found(store(relay(true, "a", OTHER, "")), true, Set.of())).isFalse();
    }

    /** They become headers, which hosts without relays pass on. */
    @ParameterizedTest
    @CsvSource({
        "http://10.0.0.5:8485, true",
        "https://relay.site.example, true",
        "'http://[fd00::5]:8485', true",
        "http://10.0.0.5/path, false",
        "http://user@10.0.0.5, false",
        "'http://10.0.0.5\nX: y', false",
        "http://10.0.0.5:99999, false",
        "ftp://10.0.0.5, false"
    })
    void onlyAPlainAddressIsOffered(String url, boolean isOffered) {
        Relay odd =
                new Relay(
                        ID,
                        "host",
                        true,
                        "a",
                        true,
                        url,
                        "",
                        new Relay.Archives(Map.of(WANTED, 1L), Map.of(), 0, 0));
        assertThat(found(store(odd), true, Set.of())).isEqualTo(isOffered);
    }

    private static RelayStore store(Relay... relays) {
        return new RelayStore() {
            @Override
            public List<Relay> all() {
                return List.of(relays);
            }

            @Override
            public Set<String> sites(String fleet) {
                return Set.of();
            }
        };
    }

    private static boolean found(RelayStore store, boolean auto, Set<String> except) {
        return new Relays(store, new Relays.Rule(auto, except))
                .with(WANTED, "a", NOW, NOW)
                .isPresent();
    }
}
