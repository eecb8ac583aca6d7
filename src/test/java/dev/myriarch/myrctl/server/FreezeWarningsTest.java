package dev.myriarch.myrctl.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.view.WindowCalendarView;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class FreezeWarningsTest {
    private static final Value CALENDAR =
            Json.read(
                    """
                    {"from": "2030-12-19T20:00:00Z", "items": [
                      {"fleets": ["db", "web"], "timezone": "Asia/Tokyo",
                       "spans": [{"from": "2030-12-19T20:00:00Z", "freeze": "year-end"}]},
                      {"fleets": ["db", "web"], "timezone": "UTC",
                       "spans": [{"from": "2030-12-19T20:00:00Z"}, {"from": "2030-12-20T00:00:00Z", "freeze": "year-end"}]},
                      {"fleets": ["lab"], "timezone": "UTC",
                       "spans": [{"from": "2030-12-21T00:00:00Z", "freeze": "weekend"}]}]}
                    """);

    @Test
    void namesOnlyFreezesOfTheSelectedFleetsThatAreInEffectNow() {
        assertThat(FreezeWarnings.of(new WindowCalendarView(CALENDAR), Set.of("web", "lab", "")))
                .containsExactly(
                        "this ignores the freeze \"year-end\" of fleet web, which is in effect for hosts in Asia/Tokyo; myrctl fleet restart waits for it");
    }
}
