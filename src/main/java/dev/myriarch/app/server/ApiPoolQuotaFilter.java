package dev.myriarch.app.server;

import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import java.io.IOException;

/**
 * Runs API requests within the callers' quota of the database pool, so that connections remain for
 * agents and the leader. The quota also covers what a streamed response reads after its handler has
 * returned.
 */
final class ApiPoolQuotaFilter implements ApiFilter {
    private final PooledDatabase database;

    ApiPoolQuotaFilter(PooledDatabase database) {
        this.database = database;
    }

    @Override
    public ApiResponse filter(ApiRequest request, ApiHandler next) throws IOException {
        ApiResponse answer =
                database.<ApiResponse, IOException>forCaller(() -> next.handle(request));
        return switch (answer) {
            case ApiResponse.Stream(var type, var length, var body, var headers) ->
                    new ApiResponse.Stream(
                            type, length, out -> write(() -> body.write(out)), headers);
            case ApiResponse.EventStream(var body, var headers) ->
                    new ApiResponse.EventStream(events -> write(() -> body.write(events)), headers);
            case ApiResponse.Bytes _, ApiResponse.Document _, ApiResponse.Content _ -> answer;
        };
    }

    /** Writes a body. */
    @FunctionalInterface
    private interface Writing {
        void run() throws IOException;
    }

    private void write(Writing body) throws IOException {
        boolean _ =
                database.<Boolean, IOException>forCaller(() -> {
                    body.run();
                    return true;
                });
    }
}
