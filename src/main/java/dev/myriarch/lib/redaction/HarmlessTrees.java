package dev.myriarch.lib.redaction;

import dev.myriarch.lib.base.Value;
import java.lang.ref.SoftReference;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** Like {@link HarmlessTexts}, for configurations. Gives way when memory is short. Thread-safe. */
final class HarmlessTrees {
    private static final int SLOTS = 1 << 10;

    private final AtomicReferenceArray<SoftReference<Value>> trees =
            new AtomicReferenceArray<>(SLOTS);

    boolean contain(Value tree) {
        SoftReference<Value> known = trees.get(slot(tree));
        return known != null && tree.equals(known.get());
    }

    void add(Value tree) {
        trees.set(slot(tree), new SoftReference<>(tree));
    }

    private static int slot(Value tree) {
        return Math.floorMod(tree.hashCode(), SLOTS);
    }
}
