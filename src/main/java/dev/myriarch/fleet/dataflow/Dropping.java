package dev.myriarch.fleet.dataflow;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.time.Instant;

/**
 * The state "dropping data" of an agent, as {@link DroppingRule} decides it.
 *
 * @param since when the agent entered the state, whatever the component was then
 * @param isSilent the exporter does not report its loss; see {@link ExportBalance}
 */
public record Dropping(Instant since, ComponentSignal source, Reason reason, boolean isSilent) {

    /** Causes come before their effects: a stalled queue leads to refused data. */
    public enum Reason implements LowerCaseEnum {
        EXPORT_FAILED,
        QUEUE_STALLED,
        REFUSED
    }

    /** Such as {@code otlp_http/gateway: exports of logs are failing}. */
    public String describe() {
        String signal = source.signal().text();
        return source.component().id()
                + ": "
                + switch (reason) {
                    case EXPORT_FAILED ->
                            isSilent
                                    ? signal
                                            + " are lost without an error; check the disk of its queue"
                                    : "exports of " + signal + " are failing";
                    case QUEUE_STALLED -> signal + " are queued and nothing is sent";
                    case REFUSED -> signal + " are being refused";
                };
    }
}
