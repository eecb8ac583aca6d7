package dev.myriarch.week;

import java.util.stream.Stream;

/** The four fleets, whatever Git calls them after a rename. */
enum FleetId {
    WEB_STAGING("web", "staging"),
    PAY_STAGING("pay", "staging"),
    WEB_PRODUCTION("web", "production"),
    PAY_PRODUCTION("pay", "production");

    final String team;
    private final String stage;

    FleetId(String team, String stage) {
        this.team = team;
        this.stage = stage;
    }

    /** From the name of the fleet, also after a rename, or of one of its hosts. */
    static FleetId of(String name) {
        return Stream.of(values())
                .filter(each -> name.startsWith(each.toString()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no fleet " + name));
    }

    boolean isProduction() {
        return stage.equals("production");
    }

    /** One fleet is checked only for health. */
    boolean hasSelfTelemetry() {
        return this != PAY_PRODUCTION;
    }

    /** One fleet has no control group. */
    int initialHosts() {
        return this == PAY_STAGING ? 1 : 2;
    }

    FleetId staging() {
        return of(team + "-staging");
    }

    FleetId production() {
        return of(team + "-production");
    }

    @Override
    public String toString() {
        return team + "-" + stage;
    }
}
