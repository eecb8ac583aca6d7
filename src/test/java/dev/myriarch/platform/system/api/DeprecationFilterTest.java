package dev.myriarch.platform.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.testing.ApiServer;
import java.net.http.HttpHeaders;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class DeprecationFilterTest {
    @Test
    void callersAreToldSinceWhenAndWhereToRead() throws Exception {
        DeprecationFilter filter =
                new DeprecationFilter(Map.of("listFleets", Instant.parse("2026-12-17T00:00:00Z")));
        try (ApiServer server =
                ApiServer.start(
                        Map.of(
                                Operation.LIST_FLEETS,
                                _ -> ApiResponse.text("text/plain", "old"),
                                Operation.LIST_EXECUTORS,
                                _ -> ApiResponse.text("text/plain", "new")),
                        List.of(filter))) {
            HttpHeaders old = server.get("/fleets").headers();
            assertThat(old.firstValue("Deprecation")).contains("@1797465600");
            assertThat(old.firstValue("Link").orElseThrow()).contains("rel=\"deprecation\"");
            assertThat(server.get("/executors").headers().firstValue("Deprecation")).isEmpty();
        }
    }
}
