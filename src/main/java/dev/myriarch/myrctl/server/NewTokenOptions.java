package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CommandException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code myrctl token create}. */
final class NewTokenOptions {
    @Option(
            names = "--role",
            paramLabel = "ROLE",
            description = "API token role: viewer, operator or admin.")
    private @Nullable String role;

    @Option(
            names = "--fleet",
            paramLabel = "FLEET",
            description =
                    "Limits a viewer or operator to this fleet and hides the others;"
                            + " repeatable. With --enrollment: the only fleet whose host secrets its hosts may get.")
    private List<String> fleets = List.of();

    @Option(
            names = "--read-all",
            description = "With --fleet: adds read-only access to the other fleets.")
    private boolean readAll;

    @Option(
            names = "--ttl",
            paramLabel = "DURATION",
            description = "Token lifetime, such as 720h (default: the longest the server allows).")
    private @Nullable String ttl;

    @Option(
            names = "--label",
            paramLabel = "KEY=VALUE",
            description = "Label for agents that enroll with the token; repeatable.")
    private Map<String, String> labels = new LinkedHashMap<>();

    @Option(
            names = "--multiplex",
            description = "For gateways: lets one connection carry many agents.")
    private boolean multiplex;

    @Option(
            names = "--replaces",
            paramLabel = "NAME",
            description = "Makes the new enrollment token the successor of this one.")
    private @Nullable String replaces;

    List<String> fleets() {
        return fleets;
    }

    /**
     * The body of the request that creates the token.
     *
     * @param ids finds the ID of an enrollment token by its name
     */
    Map<String, Value> body(String name, boolean enrollment, Function<String, String> ids) {
        Map<String, Value> body = new LinkedHashMap<>();
        body.put("name", Value.of(name));
        if (ttl != null) {
            Instant end = InstantSource.system().instant().plus(RolloutCommand.duration(ttl));
            body.put("expiresAt", Value.of(end.toString()));
        }
        if (enrollment) {
            rejectIf(role != null, "--role is for API tokens");
            rejectIf(fleets.size() > 1, "an enrollment token can be limited to one fleet only");
            fleets.forEach(fleet -> body.put("fleet", Value.of(fleet)));
            if (replaces != null) {
                body.put("replaces", Value.of(ids.apply(replaces)));
            }
            body.put("labels", Value.ofTexts(labels));
            body.put("multiplex", Value.of(multiplex));
            return body;
        }
        rejectIf(!labels.isEmpty() || multiplex, "--label and --multiplex need --enrollment");
        rejectIf(replaces != null, "--replaces needs --enrollment");
        rejectIf(role == null, "--role is required: viewer, operator or admin");
        body.put("role", Value.of(String.valueOf(role)));
        rejectIf(readAll && fleets.isEmpty(), "--read-all needs --fleet");
        if (!fleets.isEmpty()) {
            body.put(
                    "fleets",
                    new Value.Mapping(Map.of(readAll ? "changes" : "sees", Value.ofTexts(fleets))));
        }
        return body;
    }

    private static void rejectIf(boolean wrong, String message) {
        if (wrong) {
            throw CommandException.trouble(message);
        }
    }
}
