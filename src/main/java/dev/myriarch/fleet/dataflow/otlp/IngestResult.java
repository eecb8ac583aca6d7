package dev.myriarch.fleet.dataflow.otlp;

/**
 * What became of a request. None has status 429 or 503: a collector retries those, which adds load
 * and delays its stop. A report that the server has no capacity for gets 200 and is discarded.
 *
 * @param label for the metric
 * @param message for the collector's log; empty when all was accepted
 */
record IngestResult(String label, int status, String message) {
    static final IngestResult ACCEPTED = new IngestResult("accepted", 200, "");
    static final IngestResult RATE_LIMITED =
            new IngestResult("rate_limited", 200, "discarded: this collector reports too often");
    static final IngestResult OVERLOADED =
            new IngestResult("overloaded", 200, "discarded: the server is overloaded");
    static final IngestResult UNAVAILABLE =
            new IngestResult("unavailable", 200, "discarded: the server's database is unavailable");
    static final IngestResult UNAUTHORIZED =
            new IngestResult(
                    "unauthorized",
                    401,
                    "the enrollment token or the client certificate is missing or invalid");
    static final IngestResult UNBOUND =
            new IngestResult(
                    "unknown_agent",
                    403,
                    "service.instance.id matches no agent that is bound to this credential; use the token with which the agent connects, and leave that attribute to the supervisor");

    boolean isDiscardedByServer() {
        return equals(OVERLOADED) || equals(UNAVAILABLE);
    }

    static IngestResult invalid(int status, String message) {
        return new IngestResult("invalid", status, message);
    }
}
