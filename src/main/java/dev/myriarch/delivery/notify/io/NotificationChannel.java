package dev.myriarch.delivery.notify.io;

import dev.myriarch.delivery.notify.MessageBodies.Form;
import dev.myriarch.delivery.notify.NotificationEvent;
import dev.myriarch.delivery.notify.NotificationRoute;
import dev.myriarch.lib.base.Secret;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A webhook that receives notifications.
 *
 * @param url a secret, because it grants write access to the channel; read again for each message
 * @param key signs the messages
 */
public record NotificationChannel(
        String name,
        Form form,
        NotificationRoute route,
        Supplier<Secret> url,
        Optional<Supplier<Secret>> key) {
    /**
     * A chat channel that subscribes to paused rollouts also receives regressions, which are the
     * same findings after completion. A plain webhook receives only the events that it names,
     * because a program may rely on that.
     */
    boolean takes(NotificationEvent event) {
        return route.takes(event)
                || (event == NotificationEvent.ROLLOUT_REGRESSION
                        && form != Form.WEBHOOK
                        && route.takes(NotificationEvent.ROLLOUT_PAUSED));
    }
}
