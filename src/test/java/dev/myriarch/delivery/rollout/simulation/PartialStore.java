package dev.myriarch.delivery.rollout.simulation;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;

/** Implements a wide store interface by the few methods that the simulated code calls. */
final class PartialStore {
    private PartialStore() {}

    /** Each call goes to the target's method with the same signature, and fails if it has none. */
    static <T> T of(Class<T> type, Object target) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, arguments) -> {
                            try {
                                return target.getClass()
                                        .getDeclaredMethod(
                                                method.getName(), method.getParameterTypes())
                                        .invoke(target, arguments);
                            } catch (NoSuchMethodException e) {
                                throw new AssertionError(
                                        "the simulation has no model of " + method, e);
                            } catch (InvocationTargetException e) {
                                throw Objects.requireNonNull(e.getCause());
                            }
                        }));
    }
}
