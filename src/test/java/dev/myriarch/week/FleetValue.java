package dev.myriarch.week;

/**
 * A value such as {@code v3-drops} in one fleet. Each edit of a week sets a new value, unless it
 * copies one.
 */
record FleetValue(FleetId fleet, String value) {}
