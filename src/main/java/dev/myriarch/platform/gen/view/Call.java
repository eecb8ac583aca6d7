package dev.myriarch.platform.gen.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.Operation;
import java.util.function.Function;

/** An operation with the type of its response. Each is a constant of that view. */
public record Call<T extends View>(Operation operation, Function<Value, T> view) {}
