package dev.myriarch.myrctl.server;

import dev.myriarch.platform.gen.Operation;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Everything that can be done to a server, each under the command that it belongs to. A test holds
 * it against the contract and the web UI.
 */
enum ServerAction {
    APPROVE("rollout", "approve", Operation.APPROVE_ROLLOUT_WAVE),
    PAUSE("rollout", "pause", Operation.PAUSE_ROLLOUT),
    RESUME("rollout", "resume", Operation.RESUME_ROLLOUT),
    ABORT("rollout", "abort", Operation.ABORT_ROLLOUT),
    RETRY("rollout", "retry", Operation.RETRY_FAILED_ROLLOUT_TARGETS),
    ROLLBACK("rollout", "rollback", Operation.ROLLBACK_ROLLOUT),
    OVERRIDE_FREEZE("rollout", "override-freeze", Operation.OVERRIDE_ROLLOUT_FREEZE),
    RESTART("agent", "restart", Operation.RESTART_AGENT),
    RESYNC("agent", "resync", Operation.RESYNC_AGENT),
    REENROLL("agent", "reenroll", Operation.REENROLL_AGENT),
    DELETE("agent", "delete", Operation.DELETE_AGENT),
    SET_VERSION("fleet", "set-version", Operation.SELECT_FLEET_VERSION),
    CLEAR_VERSION("fleet", "clear-version", Operation.CLEAR_FLEET_VERSION_SELECTION),
    PREFETCH("artifact", "prefetch", Operation.PREFETCH_ARTIFACTS),
    SYNC("gitops", "sync", Operation.TRIGGER_GIT_OPS_SYNC),
    CONFIRM("gitops", "confirm", Operation.CONFIRM_GIT_OPS_REVISION),
    REFRESH_RELEASES("release", "refresh", Operation.REFRESH_RELEASES),
    ACKNOWLEDGE_RELEASE("release", "acknowledge", Operation.ACKNOWLEDGE_RELEASE),
    TEST_CHANNEL("notification", "test", Operation.TEST_NOTIFICATION_CHANNEL),
    PLAN("plan", "", Operation.PLAN_GIT_OPS_REVISION),
    STOP_CHANGES("system", "stop-changes", Operation.SET_READ_ONLY),
    ALLOW_CHANGES("system", "allow-changes", Operation.SET_READ_ONLY);

    private final String command;
    private final String text;
    private final Operation operation;

    ServerAction(String command, String text, Operation operation) {
        this.command = command;
        this.text = text;
        this.operation = operation;
    }

    String text() {
        return text;
    }

    Operation operation() {
        return operation;
    }

    static List<ServerAction> of(String command) {
        return Arrays.stream(values()).filter(each -> each.command.equals(command)).toList();
    }

    /** Their names, for people. */
    static String texts(String command) {
        return of(command).stream().map(ServerAction::text).collect(Collectors.joining(", "));
    }
}
