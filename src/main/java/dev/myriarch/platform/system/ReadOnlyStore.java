package dev.myriarch.platform.system;

/** Keeps the switch for all replicas. Thread-safe. */
public interface ReadOnlyStore {
    /** {@link ReadOnly#NEVER} when nobody ever used the switch. */
    ReadOnly read();

    void write(ReadOnly state);
}
