package dev.myriarch.delivery.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.distribution.release.Release;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.testing.TestRepository;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What an updater could not verify is not offered; other executors have their own sources. */
class ChoiceRulesTest {
    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
    private static final SemanticVersion NEXT =
            SemanticVersion.parseStrict("0.150.0").orElseThrow();

    @Test
    void aReleaseWithoutSignaturesIsNotForTheUpdater() {
        Release unsigned = release(asset("amd64", true, false), asset("arm64", true, false));

        assertThat(refusal("updater", unsigned))
                .hasValueSatisfying(refusal -> {
                    assertThat(refusal.reason().code()).isEqualTo("artifact_unsigned");
                    assertThat(refusal.reason().issue()).isEqualTo("artifact_unsigned");
                    assertThat(refusal.text()).contains("0.150.0 has no signatures");
                });
        assertThat(refusal("manual", unsigned)).isEmpty();
    }

    @Test
    void aReleaseThatLacksThePlatformOfACollectorIsNotForTheUpdater() {
        for (Release incomplete :
                List.of(
                        release(asset("amd64", true, true)),
                        release(asset("amd64", true, true), asset("arm64", true, false)),
                        release(asset("amd64", true, true), asset("arm64", false, true)))) {
            assertThat(refusal("updater", incomplete))
                    .hasValueSatisfying(refusal -> {
                        assertThat(refusal.reason().code()).isEqualTo("artifact_incomplete");
                        assertThat(refusal.reason().issue()).isEqualTo("artifact_incomplete");
                        assertThat(refusal.text())
                                .contains("linux/arm64", "which 3 collectors need");
                    });
            assertThat(refusal("manual", incomplete)).isEmpty();
        }
    }

    @Test
    void aCompleteReleaseCanBeChosen() {
        Release complete = release(asset("amd64", true, true), asset("arm64", true, true));
        assertThat(refusal("updater", complete)).isEmpty();
    }

    @Test
    void anOptionSaysWhenAChangelogOnTheWayIsMissing() {
        Release unread =
                new Release(
                        "otelcol-contrib",
                        NEXT,
                        release().publication(),
                        List.of(),
                        List.of(),
                        Optional.of("no heading"),
                        NOW,
                        Optional.empty());
        FleetState state =
                new FleetState(
                        fleet("manual"),
                        Optional.empty(),
                        List.of(),
                        List.of(unread),
                        Optional.empty());

        assertThat(VersionOption.of(state))
                .extracting(VersionOption::changelogMissing)
                .containsExactly(true, false);
    }

    private static Optional<ChoiceRules.Refusal> refusal(String executor, Release release) {
        FleetState state =
                new FleetState(
                        fleet(executor),
                        Optional.empty(),
                        List.of(
                                new FleetState.Members("0.149.0", "linux", "amd64", 2),
                                new FleetState.Members("0.149.0", "linux", "arm64", 3),
                                new FleetState.Members("0.149.0", "", "", 1)),
                        List.of(release),
                        Optional.empty());
        return ChoiceRules.refusal(state, NEXT);
    }

    private static Release release(Release.Asset... assets) {
        return new Release(
                "otelcol-contrib",
                NEXT,
                new Release.Publication("v0.150.0", "https://example.com", NOW, false),
                List.of(assets),
                List.of(),
                Optional.empty(),
                NOW,
                Optional.empty());
    }

    private static Release.Asset asset(String arch, boolean hasChecksum, boolean hasSignature) {
        return new Release.Asset(
                "otelcol-contrib_0.150.0_linux_" + arch + ".tar.gz",
                "linux",
                arch,
                "tar.gz",
                "https://example.com/" + arch,
                1,
                hasChecksum,
                hasSignature);
    }

    private static Fleet fleet(String executor) {
        return TestRepository.empty()
                .blueprint("b", TestRepository.MINIMAL_CONFIG)
                .object(
                        "Fleet",
                        "f",
                        """
                        blueprint: b
                        collector: {version: 0.149.0}
                        update:
                          executor: %s
                          selection: {enabled: true, versionRange: '>=0.149.0'}
                        """
                                .formatted(executor))
                .snapshot()
                .fleet("f")
                .orElseThrow();
    }
}
