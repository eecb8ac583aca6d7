package dev.myriarch.distribution.artifact.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Serves this replica's copy of Sigstore's TUF repository, so that hosts without internet access
 * follow its keys. The files are public and signed, and hosts verify them, so the routes need no
 * credential. A request never causes an outbound call. Thread-safe.
 */
public final class TufMirrorHandler {
    private final Source source;

    /** The files of the copy. */
    @FunctionalInterface
    public interface Source {
        /**
         * @param path as a TUF client requests it
         */
        Optional<byte[]> read(String path) throws IOException;
    }

    public TufMirrorHandler(Source source) {
        this.source = source;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.GET_TUF_METADATA, request -> file(request.path("name")),
                Operation.GET_TUF_TARGET, request -> file("targets/" + request.path("name")));
    }

    private ApiResponse file(String path) throws IOException {
        byte[] content =
                source.read(path)
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.NOT_FOUND,
                                        "this server has no such file of Sigstore's TUF repository"));
        return new ApiResponse.Bytes(200, "application/octet-stream", content, Map.of());
    }
}
