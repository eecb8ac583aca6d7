package dev.myriarch.distribution.artifact;

/** Whether an artifact can be given to hosts now. */
public sealed interface Preparation {
    /** It was fetched and checked. */
    record Ready(Artifact artifact) implements Preparation {}

    /** This or another replica fetches it. */
    record Pending() implements Preparation {}

    /**
     * The last attempt failed. The next one follows within a minute, when somebody asks.
     *
     * @param reason for people
     */
    record Failed(String reason) implements Preparation {}

    /** Where artifacts come from; asking never waits for a download. Thread-safe. */
    @FunctionalInterface
    interface Source {
        Preparation prepare(Artifact.Key key);
    }
}
