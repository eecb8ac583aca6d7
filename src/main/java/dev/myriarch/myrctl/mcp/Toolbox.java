package dev.myriarch.myrctl.mcp;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RolloutPages;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tools that an assistant may use, on one server. Thread-safe. */
public final class Toolbox {
    private static final String PAGE = "20";

    private final RestClient server;
    private final boolean mayAct;

    /**
     * @param mayAct whether there are tools that change something
     */
    public Toolbox(RestClient server, boolean mayAct) {
        this.server = server;
        this.mayAct = mayAct;
    }

    /** All tools that may be used, with the schemas of their arguments. */
    Value.Sequence list() {
        return new Value.Sequence(
                Arrays.stream(Tool.values())
                        .filter(this::isAllowed)
                        .map(Toolbox::description)
                        .toList());
    }

    private boolean isAllowed(Tool tool) {
        return mayAct || !tool.isAction();
    }

    private static Value description(Tool tool) {
        Map<String, Value> properties = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        for (Argument argument : tool.arguments()) {
            properties.put(argument.name(), argument.schema());
            if (argument.isRequired()) {
                required.add(argument.name());
            }
        }
        return new Value.Mapping(
                Map.of(
                        "name",
                        Value.of(tool.text()),
                        "description",
                        Value.of(tool.about()),
                        "inputSchema",
                        new Value.Mapping(
                                Map.of(
                                        "type",
                                        Value.of("object"),
                                        "properties",
                                        new Value.Mapping(properties),
                                        "required",
                                        Value.ofTexts(required),
                                        "additionalProperties",
                                        Value.of(false))),
                        "annotations",
                        new Value.Mapping(
                                Map.of(
                                        "readOnlyHint",
                                        Value.of(!tool.isAction()),
                                        "destructiveHint",
                                        Value.of(tool.isAction()),
                                        "openWorldHint",
                                        Value.of(false)))));
    }

    /**
     * Does what the tool does. What goes wrong is in the answer, so that the assistant can correct
     * itself.
     *
     * @param assistant what the program calls itself; the audit log has it
     * @throws MyriarchException when there is no such tool, or it is not allowed
     */
    Map<String, Value> call(String name, JsonObject arguments, String assistant) {
        Tool tool =
                Tool.of(name)
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.BAD_REQUEST,
                                        "there is no such tool; see tools/list"));
        if (!isAllowed(tool)) {
            throw new MyriarchException(
                    ErrorCode.FORBIDDEN,
                    "%s changes something, and myrctl mcp was started without --allow-actions"
                            .formatted(tool.text()));
        }
        try {
            return content(DataText.marked(tool.arranged(ask(tool, arguments, assistant))), false);
        } catch (MyriarchException wrong) {
            return content(DataText.refusal(String.valueOf(wrong.getMessage())), true);
        } catch (RemoteException refusal) {
            return content(DataText.refused(String.valueOf(refusal.getMessage())), true);
        }
    }

    private Value ask(Tool tool, JsonObject given, String assistant) {
        List<Argument> arguments = tool.arguments();
        given.allowOnly(arguments.stream().map(Argument::name).toArray(String[]::new));
        Map<String, String> path = new LinkedHashMap<>();
        List<RestClient.Parameter> query = new ArrayList<>();
        Map<String, Value> body = new LinkedHashMap<>();
        for (Argument argument : arguments) {
            String name = argument.name();
            Optional<String> value = argument.read(given);
            if (name.equals("limit")) {
                value = value.or(() -> Optional.of(PAGE));
            }
            value.ifPresent(text -> {
                switch (argument.place()) {
                    case PATH -> path.put(name, text);
                    case QUERY -> query.add(new RestClient.Parameter(name, text));
                    case BODY -> body.put(name, Value.of(text));
                }
            });
        }
        RestClient asked = server.onBehalfOf(assistant);
        if (tool == Tool.ROLLOUTS) {
            return RolloutPages.get(asked, query).raw();
        }
        return tool.operation().method().equals("GET")
                ? asked.get(tool.operation(), path, query)
                : asked.post(tool.operation(), path, new Value.Mapping(body));
    }

    private static Map<String, Value> content(String text, boolean isError) {
        return Map.of(
                "content",
                new Value.Sequence(List.of(Value.ofTexts(Map.of("type", "text", "text", text)))),
                "isError",
                Value.of(isError));
    }
}
