package dev.myriarch.sim;

import java.time.Duration;
import java.time.InstantSource;

/** The clock, scheduler, dialer and metrics that every {@link Player} of a simulation shares. */
interface Stage {
    InstantSource clock();

    Alarms scheduler();

    Wire.Dialer dialer();

    SimMetrics metrics();

    Notices connectionLog();

    Downloads downloads();

    /** A random number from 0 to 1. */
    double chance();

    /** Connects a driver after this delay, once the connection rate limit allows it. */
    void connectAfter(Player driver, Duration delay);
}
