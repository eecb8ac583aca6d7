package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.platform.gen.Operation;
import java.util.List;
import java.util.Map;

/** The commit that {@code myrctl wait} waits for. The server may have synced only a later one. */
record AwaitedRevision(RestClient server, String prefix) {
    /** Whether the revision is this commit or contains it. */
    boolean isIn(String revision) {
        if (revision.isEmpty() || revision.startsWith(prefix)) {
            return revision.startsWith(prefix);
        }
        try {
            return server.get(
                            Operation.GET_COMMIT,
                            Map.of("sha", revision),
                            List.of(new RestClient.Parameter("contains", prefix)))
                    .at("contains")
                    .equals(Value.of(true));
        } catch (RemoteException e) {
            if (e.kind() == RemoteException.Kind.UNREACHABLE) {
                throw e;
            }
            // An older server lacks the route or the parameter; only the commit itself counts
            // there.
            return false;
        }
    }

    /** A restart or revert names a revision too, but does not bring its commits. */
    boolean isDeliveredBy(Value rollout) {
        String revision = ResponseFields.text(rollout, "toRef");
        return ResponseFields.text(rollout, "origin").equals("gitops")
                ? isIn(revision)
                : revision.startsWith(prefix);
    }
}
