package dev.myriarch.sim.torture;

import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.sim.torture.RawPeer.Heard;

/**
 * The pass or fail rules that several cases share: the server must accept a message, or must reject
 * it.
 */
final class ResponseChecks {
    private ResponseChecks() {}

    /** The server should answer as if nothing were strange. */
    static CaseOutcome ordinary(Heard heard) {
        return switch (heard) {
            case Heard.Message(ServerToAgent answer) when answer.hasErrorResponse() ->
                    CaseOutcome.of(
                            false, "refused it: " + answer.getErrorResponse().getErrorMessage());
            case Heard.Message _ -> CaseOutcome.of(true, "answered");
            case Heard.Closed(int code, _) ->
                    CaseOutcome.of(false, "closed the connection with " + code);
            case Heard.Silence _ -> CaseOutcome.of(false, "did not answer");
        };
    }

    /** The server should not take it, and say so. */
    static CaseOutcome refusal(Heard heard) {
        return switch (heard) {
            case Heard.Message(ServerToAgent answer) when answer.hasErrorResponse() ->
                    CaseOutcome.of(true, "answered with an error");
            case Heard.Message _ -> CaseOutcome.of(false, "took it");
            case Heard.Closed(int code, _) when code == 1006 ->
                    CaseOutcome.of(false, "dropped the connection silently");
            case Heard.Closed(int code, _) ->
                    CaseOutcome.of(true, "closed the connection with " + code);
            case Heard.Silence _ -> CaseOutcome.of(false, "did not answer");
        };
    }
}
