package dev.myriarch.updater.container;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Hears signals. The classes for it are no official part of Java, so they are looked up; without
 * them the signals do what they always do.
 */
final class SignalRelay {
    private static final Map<String, Integer> SIGNALS =
            Map.of(
                    "HUP", NativeProcesses.HANG_UP,
                    "USR1", NativeProcesses.USER_1,
                    "USR2", NativeProcesses.USER_2);

    private SignalRelay() {}

    /**
     * @param heard gets the number of each signal
     */
    static void install(IntConsumer heard) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            for (Map.Entry<String, Integer> each : SIGNALS.entrySet()) {
                Object listener =
                        Proxy.newProxyInstance(
                                SignalRelay.class.getClassLoader(),
                                new Class<?>[] {handler},
                                (_, _, _) -> {
                                    heard.accept(each.getValue());
                                    return null;
                                });
                signal.getMethod("handle", signal, handler)
                        .invoke(
                                null,
                                signal.getConstructor(String.class).newInstance(each.getKey()),
                                listener);
            }
        } catch (ClassNotFoundException
                | NoSuchMethodException
                | InstantiationException
                | IllegalAccessException
                | InvocationTargetException e) {
            System.getLogger("dev.myriarch.updater")
                    .log(System.Logger.Level.WARNING, "signals will not be forwarded: {0}", e);
        }
    }
}
