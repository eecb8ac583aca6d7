package dev.myriarch.sim.torture;

import dev.myriarch.opamp.proto.ServerToAgent;
import dev.myriarch.sim.torture.RawPeer.Heard;

/**
 * The pass or fail rules that several cases share: the server must accept a message, or must reject
 * it.
 */
final class Answers {
    private Answers() {}

    /** The server should answer as if nothing were strange. */
    static Finding ordinary(Heard heard) {
        return switch (heard) {
            case Heard.Message(ServerToAgent answer) when answer.hasErrorResponse() ->
                    Finding.of(false, "refused it: " + answer.getErrorResponse().getErrorMessage());
            case Heard.Message _ -> Finding.of(true, "answered");
            case Heard.Closed(int code, _) ->
                    Finding.of(false, "closed the connection with " + code);
            case Heard.Silence _ -> Finding.of(false, "did not answer");
        };
    }

    /** The server should not take it, and say so. */
    static Finding refusal(Heard heard) {
        return switch (heard) {
            case Heard.Message(ServerToAgent answer) when answer.hasErrorResponse() ->
                    Finding.of(true, "answered with an error");
            case Heard.Message _ -> Finding.of(false, "took it");
            case Heard.Closed(int code, _) when code == 1006 ->
                    Finding.of(false, "dropped the connection silently");
            case Heard.Closed(int code, _) ->
                    Finding.of(true, "closed the connection with " + code);
            case Heard.Silence _ -> Finding.of(false, "did not answer");
        };
    }
}
