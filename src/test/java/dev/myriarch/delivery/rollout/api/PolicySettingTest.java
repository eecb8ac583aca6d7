package dev.myriarch.delivery.rollout.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Joining;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.setting.PolicySetting;
import dev.myriarch.fleet.gitops.setting.SettingType;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.testing.TestRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Follows each declared setting from the file to the stored policy, the API and the UI. */
class PolicySettingTest {
    private static final Set<PolicySetting> NOT_IN_UI =
            Set.of(
                    PolicySetting.REQUIRE_RUNNING_PROOF,
                    PolicySetting.TIMEZONE_ATTRIBUTE,
                    PolicySetting.JOINING);

    /** With only the keys that release 0.6.0 always stores. Never add one. */
    private static final String RELEASED_POLICY =
            """
            {"name": "p", "path": "p.yaml", "commit": "c0ffee",
             "waves": [{"name": "all", "percent": 100, "requireApproval": false}],
             "maxConcurrent": 0, DATA_FLOW
             "healthWait": "1m0s", "applyTimeout": "10m0s", "offlineGracePeriod": "15m0s",
             "requireRunningProof": true, "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0},
             "onFailure": "pause", "timezoneAttribute": "site.timezone", "defaultTimezone": "UTC",
             "maintenanceWindows": [], "freezes": []}
            """;

    private static final String RELEASED_DATA_FLOW =
            """
            "dataFlow": {"enabled": true, "maxFailedPercent": 5, "maxRefusedPercent": 1,
             "maxVolumeDropPercent": 50, "failOnStalledQueue": true, "failOnMissingReports": true},
            """;

    @ParameterizedTest
    @EnumSource(PolicySetting.class)
    void valueFromTheFileIsStoredAndReadBack(PolicySetting setting) {
        PolicySnapshot policy =
                PolicySnapshot.of(withOtherValue(setting), "default", RolloutKind.CONFIG, "UTC");

        Value.Mapping stored = PolicyJson.write(policy);

        assertThat(find(stored, setting))
                .as("a new setting needs a whenNotStored value")
                .contains(otherValue(setting));
        assertThat(PolicyJson.read(stored)).isEqualTo(policy);
    }

    @ParameterizedTest
    @EnumSource(PolicySetting.class)
    void valueFromTheFileReachesTheApi(PolicySetting setting) {
        Snapshot snapshot = withOtherValue(setting);
        Value body =
                new PolicyHandlers(() -> Optional.of(snapshot), "UTC")
                        .ofFleet(
                                snapshot.fleet("f").orElseThrow(),
                                RolloutKind.CONFIG,
                                FleetScope.EVERYTHING)
                        .toValue();
        Optional<Value> shown =
                setting == PolicySetting.DIFFERENT_PERSON
                        ? JsonObject.ofStored(body, "a policy").value(setting.key())
                        : find(body, setting);

        assertThat(shown)
                .as("add %s to RolloutPolicy in openapi.yaml and to PolicyHandlers", setting.key())
                .contains(otherValue(setting));
    }

    @ParameterizedTest
    @EnumSource(PolicySetting.class)
    void uiReadsTheSetting(PolicySetting setting) throws IOException {
        String source = Files.readString(Path.of("web/src/shared/lib/policy.ts"));

        assertThat(source.matches("(?s).*\\w\\." + setting.key() + "\\b.*"))
                .as("policy.ts shows %s, unless NOT_IN_UI lists it", setting.key())
                .isEqualTo(!NOT_IN_UI.contains(setting));
    }

    @Test
    void releasedPolicyKeepsItsStoredFormAndMeaning() {
        for (String dataFlow : new String[] {"", RELEASED_DATA_FLOW}) {
            var stored =
                    new Value.Mapping(
                            JsonObject.readStored(
                                            RELEASED_POLICY.replace("DATA_FLOW", dataFlow),
                                            "a policy")
                                    .entries());

            PolicySnapshot policy = PolicyJson.read(stored);

            assertThat(Json.write(PolicyJson.write(policy))).isEqualTo(Json.write(stored));
            assertThat(policy.gates().rollbackFailedAgents()).isFalse();
            assertThat(policy.gates().oneAtATime()).isFalse();
            assertThat(policy.gates().joining()).isEqualTo(Joining.IMMEDIATE);
            DataFlowRules rules = policy.gates().dataFlow();
            assertThat(rules.maxFailedPercent()).isEqualTo(dataFlow.isEmpty() ? 1 : 5);
            assertThat(rules.maxRefusedPercent()).isEqualTo(1);
            assertThat(rules.maxVolumeDropPercent()).isEqualTo(50);
            assertThat(rules.maxIncreaseFactor()).isEqualTo(3);
            assertThat(
                            List.of(
                                    rules.enabled(),
                                    rules.failOnStalledQueue(),
                                    rules.failOnMissingReports(),
                                    rules.pauseOnNewWarnings()))
                    .containsOnly(true);
            assertThat(List.of(rules.pausesIfInconclusive(), rules.pausesOnUndeclaredEffect()))
                    .containsOnly(false);
        }
    }

    /** Differs from what a missing key means in a stored policy, or else from the default. */
    private static Value otherValue(PolicySetting setting) {
        Value usual = setting.whenNotStored().orElse(setting.type().defaultValue());
        return switch (setting.type()) {
            case SettingType.Flag _ -> Value.of(usual.equals(Value.of(false)));
            case SettingType.Range range ->
                    Value.of(usual.equals(Value.of(range.max())) ? range.min() : range.max());
            case SettingType.Factor factor -> Value.of(factor.min() + 0.5);
            case SettingType.Time _ -> Value.of("7m7s");
            case SettingType.Text _ -> Value.of("other");
            case SettingType.Choice choice ->
                    choice.values().stream()
                            .map(Value::of)
                            .filter(each -> !each.equals(usual))
                            .findFirst()
                            .orElseThrow();
        };
    }

    private static Snapshot withOtherValue(PolicySetting setting) {
        String field = setting.key() + ": " + Json.write(otherValue(setting));
        return TestRepository.empty()
                .blueprint("b", TestRepository.MINIMAL_CONFIG)
                .object("Fleet", "f", "selector: {}\nblueprint: b")
                .object(
                        "RolloutPolicy",
                        "default",
                        setting.section().isEmpty()
                                ? field
                                : setting.section() + ": {" + field + "}")
                .snapshot();
    }

    private static Optional<Value> find(Value policy, PolicySetting setting) {
        JsonObject top = JsonObject.ofStored(policy, "a policy");
        return setting.section().isEmpty()
                ? top.value(setting.key())
                : top.optionalObject(setting.section()).flatMap(each -> each.value(setting.key()));
    }
}
