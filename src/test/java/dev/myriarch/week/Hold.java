package dev.myriarch.week;

import java.util.List;
import java.util.function.Supplier;

/**
 * The week's own model of a stopped change: the settings that differ between two revisions of a
 * fleet. A removed key is a held value too.
 *
 * @param rollout the ID of the stopped rollout; empty for an undo
 * @param offline the hosts that may have been offered the change before the stop
 */
record Hold(
        FleetId fleet,
        Cause cause,
        String rollout,
        Settings good,
        Settings stopped,
        List<Host> offline) {
    enum Cause {
        PAUSE,
        ABORT,
        ROLLBACK,
        UNDO,
        AUTOMATIC_ROLLBACK,
        REPLACED_FAILURE
    }

    boolean isOfPerson() {
        return cause != Cause.AUTOMATIC_ROLLBACK && cause != Cause.REPLACED_FAILURE;
    }

    List<String> keys() {
        return good.keysThatDifferFrom(stopped);
    }

    /** The keys whose held values the host would have with these settings. */
    List<String> keysLeftIn(Settings settings, Host host) {
        return keys().stream()
                .filter(key -> Settings.reaches(key, host))
                .filter(key -> settings.get(key).equals(stopped.get(key)))
                .toList();
    }

    /**
     * A person's hold forbids any of its values, and a check's hold only all of them together.
     *
     * @param followed supplies the values of the fleet's other hosts
     */
    boolean forbids(World.Delivery delivery, Supplier<Settings> followed) {
        Host host = delivery.host();
        List<String> left = keysLeftIn(delivery.offered(), host);
        boolean isNew =
                delivery.isFirst()
                        ? !left.isEmpty()
                        : !keysLeftIn(delivery.before(), host).containsAll(left);
        return isNew
                && (isOfPerson()
                        || keys().stream()
                                .allMatch(key ->
                                        Settings.reaches(key, host)
                                                ? left.contains(key)
                                                : followed.get()
                                                        .get(key)
                                                        .equals(stopped.get(key))));
    }

    @Override
    public String toString() {
        return "%s of %s in %s"
                .formatted(
                        cause,
                        keys().stream().map(key -> key + "=" + stopped.get(key)).toList(),
                        fleet);
    }
}
