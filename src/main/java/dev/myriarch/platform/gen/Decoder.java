package dev.myriarch.platform.gen;

import dev.myriarch.lib.base.Value;

/** Turns a JSON value into a Java one. */
@FunctionalInterface
interface Decoder<T> {
    /**
     * @param path where the value is, for messages, such as {@code items[2].name}
     * @throws dev.myriarch.lib.base.MyriarchException {@code bad_request} for a wrong type, {@code
     *     validation_failed} for a value that is not allowed
     */
    T decode(Value value, String path);
}
