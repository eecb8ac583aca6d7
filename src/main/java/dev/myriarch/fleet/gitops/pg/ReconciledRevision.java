package dev.myriarch.fleet.gitops.pg;

import dev.myriarch.fleet.gitops.sync.GitopsSyncer;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The last revision that was followed to its end, in the database. Another version of the program
 * may render another configuration from the same revision, so the version is part of it.
 */
public final class ReconciledRevision implements GitopsSyncer.Reconciled {
    private static final String KEY = "gitops/reconciled-revision";

    private final KeyValueStore store;
    private final String version;

    public ReconciledRevision(KeyValueStore store, String version) {
        this.store = store;
        this.version = version;
    }

    @Override
    public boolean is(String revision) {
        return store.find(KEY).filter(value -> Arrays.equals(value, value(revision))).isPresent();
    }

    @Override
    public void set(String revision) {
        store.put(KEY, value(revision));
    }

    private byte[] value(String revision) {
        return (revision + " " + version).getBytes(StandardCharsets.UTF_8);
    }
}
