package dev.myriarch.app.server;

import dev.myriarch.platform.gen.Operation;

/** Who calls a route. A listener serves the routes of its audiences, and the health probes. */
enum Audience {
    /** Browsers, API clients, Git webhooks and Prometheus. */
    USERS,

    /** Supervisors, collectors, updaters, relays and installers. */
    HOSTS;

    static Audience of(Operation operation) {
        return operation.isForHosts() ? HOSTS : USERS;
    }
}
