package dev.myriarch.lib.base;

import java.util.function.Function;

/**
 * Runs work on several stores so that all of its changes take effect or none. Thread-safe.
 *
 * @param <S> the stores that take part, usually a record of them
 */
public interface Transactions<S> {
    /**
     * Commits when {@code work} returns, and undoes everything when it throws. It may run more than
     * once, so it must do nothing but use the stores that it is given, and only until it returns.
     */
    <T> T run(Function<S, T> work);
}
