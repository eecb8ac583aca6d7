package dev.myriarch.app;

import dev.myriarch.db.PooledDatabase;
import dev.myriarch.http.ApiFilter;
import dev.myriarch.http.ApiHandler;
import dev.myriarch.http.ApiRequest;
import dev.myriarch.http.ApiResponse;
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
            case ApiResponse.Bytes _, ApiResponse.Content _ -> answer;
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
