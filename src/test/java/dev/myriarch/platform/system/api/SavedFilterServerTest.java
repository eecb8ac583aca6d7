package dev.myriarch.platform.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.gen.SavedFilterDto;
import dev.myriarch.platform.gen.SavedFilterListDto;
import dev.myriarch.platform.system.pg.SavedFilterStorePg;
import dev.myriarch.testing.ApiServer;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SavedFilterServerTest {
    private static final Principal ALICE =
            new Principal("user:1", "Alice", Rights.everywhere(Role.OPERATOR));
    private static final Principal BOB =
            new Principal("user:2", "Bob", Rights.everywhere(Role.VIEWER));

    private final TestDatabase database = TestDatabase.create();
    private Principal caller = ALICE;
    private ApiServer server;

    @BeforeEach
    void start() throws IOException {
        server =
                ApiServer.start(
                        new SavedFilterHandlers(
                                        new SavedFilterStorePg(database.database()),
                                        InstantSource.fixed(Instant.EPOCH))
                                .handlers(),
                        List.<ApiFilter>of(
                                (request, next) -> {
                                    request.attribute(Principal.class, caller);
                                    return next.handle(request);
                                },
                                new QueryCheck()));
    }

    @AfterEach
    void stop() {
        server.close();
        database.close();
    }

    private HttpResponse<String> save(String name, String page, boolean shared) throws Exception {
        return server.post(
                "/saved-filters",
                "{\"name\":\"%s\",\"page\":\"%s\",\"query\":\"?status=offline\",\"shared\":%s}"
                        .formatted(name, page, shared));
    }

    private List<SavedFilterDto> seen(String query) throws Exception {
        return SavedFilterListDto.read(Json.read(server.get("/saved-filters" + query).body()))
                .items();
    }

    private int delete(SavedFilterDto filter) throws Exception {
        return server.send(server.request("/saved-filters/" + filter.id()).DELETE().build())
                .statusCode();
    }

    @Test
    void everybodySeesTheirOwnAndWhatIsShared() throws Exception {
        assertThat(save("offline", "agents", false).statusCode()).isEqualTo(201);
        assertThat(save("All that is off", "agents", true).statusCode()).isEqualTo(201);
        assertThat(save("offline", "audit", false).statusCode()).isEqualTo(201);
        assertThat(seen("")).hasSize(3);
        assertThat(seen("?page=agents"))
                .extracting(SavedFilterDto::name)
                .containsExactly("All that is off", "offline");
        assertThat(seen("?page=agents").getFirst().query()).isEqualTo("status=offline");
        assertThat(seen("?page=agents").getFirst().userId()).isEqualTo("1");

        caller = BOB;
        assertThat(seen("")).extracting(SavedFilterDto::name).containsExactly("All that is off");
    }

    @Test
    void whoCannotOperateSharesNothingAndDeletesOnlyTheirOwn() throws Exception {
        assertThat(save("of Alice", "agents", true).statusCode()).isEqualTo(201);
        caller = BOB;
        assertThat(save("of Bob", "agents", true).statusCode()).isEqualTo(403);
        assertThat(save("of Bob", "agents", false).statusCode()).isEqualTo(201);
        assertThat(delete(seen("").getFirst())).isEqualTo(404);
        assertThat(delete(seen("").getLast())).isEqualTo(204);
        assertThat(seen("")).extracting(SavedFilterDto::name).containsExactly("of Alice");
        caller = new Principal("user:3", "Carol", Rights.everywhere(Role.OPERATOR));
        assertThat(delete(seen("").getFirst())).isEqualTo(204);
        assertThat(seen("")).isEmpty();
    }

    @Test
    void aNameIsThereOnceAndCanBeRead() throws Exception {
        assertThat(save("offline", "agents", false).statusCode()).isEqualTo(201);
        assertThat(save(" offline ", "agents", false).statusCode()).isEqualTo(409);
        assertThat(save(" ", "agents", false).statusCode()).isEqualTo(422);
        assertThat(save("a\\u0000b", "agents", false).statusCode()).isEqualTo(422);
        assertThat(save("x", "elsewhere", false).statusCode()).isEqualTo(422);
    }

    @Test
    void nobodyFillsTheDatabase() throws Exception {
        for (int number = 0; number < SavedFilterHandlers.MOST; number++) {
            assertThat(save("f" + number, "agents", false).statusCode()).isEqualTo(201);
        }
        HttpResponse<String> refused = save("one more", "agents", false);
        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(refused.body()).contains("delete one of them first");
    }
}
