package dev.myriarch.bench.scale;

/**
 * What the parts of {@link Production} measure. Those that end in SERVER or DATABASE are seconds of
 * CPU for one agent, at rest for one second. Sizes are in kB.
 */
enum Figure {
    AGENTS,
    FLEETS,
    /** Agents that a rollout is changing or verifying. */
    TARGETS,
    SECONDS,
    OUTAGE_SECONDS,
    BACKOFF_SECONDS,
    FEWEST_CONNECTED,
    FULL_STATES,
    HANDSHAKES,
    REFUSALS,
    UNANSWERED,
    PAGES,
    PAGE_P99_MILLIS,
    REPORTS,
    FAILED_REPORTS,
    /** Of pages, reports or verdicts. */
    FAILURES,
    KEPT_CONNECTIONS,
    LOST_CONNECTIONS,
    ENROLLMENT_SERVER,
    ENROLLMENT_DATABASE,
    /** All work during an event. */
    USED_SERVER,
    USED_DATABASE,
    PROXY_SECONDS,
    CLIENT_SECONDS,
    REGISTRATION_SERVER,
    REGISTRATION_DATABASE,
    ROLLOUT_SERVER,
    ROLLOUT_DATABASE,
    ROLLOUT_ABOVE_REST_SERVER,
    ROLLOUT_ABOVE_REST_DATABASE,
    REST_SERVER,
    REST_DATABASE,
    HEAP_PER_AGENT,
    RESIDENT_PER_AGENT,
    DATABASE_SIZE_PER_AGENT,
    PEAK_RESIDENT
}
