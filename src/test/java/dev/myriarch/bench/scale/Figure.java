package dev.myriarch.bench.scale;

/**
 * What the parts of {@link Production} measure. Those that end in SERVER or DATABASE are seconds of
 * CPU for one agent, at rest for one second. Sizes are in kB.
 */
enum Figure {
    AGENTS,
    SECONDS,
    HANDSHAKES,
    REFUSALS,
    UNANSWERED,
    PAGES,
    PAGE_P99_MILLIS,
    REPORTS,
    /** Of pages or reports. */
    FAILURES,
    KEPT_CONNECTIONS,
    LOST_CONNECTIONS,
    ENROLLMENT_SERVER,
    ENROLLMENT_DATABASE,
    RECONNECT_SERVER,
    RECONNECT_DATABASE,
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
