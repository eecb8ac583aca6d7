package dev.myriarch.delivery.recovery;

/** Plans an unpin and carries it out, as the API does. */
public final class Unpins {
    private Unpins() {}

    public static void unpin(FleetContext context, String fleet, String by, String reason) {
        var reverts = new FleetReverts(context);
        reverts.unpin(reverts.planUnpin(fleet), by, reason);
    }
}
