package dev.myriarch.myrctl;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The commands, each created only when it is wanted. */
enum Subcommand {
    VALIDATE,
    RENDER,
    MATCH,
    TEST,
    FMT,
    DIFF,
    PLAN,
    GRAPH,
    EXPLAIN,
    SCHEMA,
    INIT,
    IMPORT,
    LOGIN,
    CONTEXT,
    WHOAMI,
    GET,
    ROLLOUT,
    AGENT,
    FLEET,
    GITOPS,
    RELEASE,
    ARTIFACT,
    NOTIFICATION,
    SYSTEM,
    TOKEN,
    AUDIT,
    VERIFY,
    WAIT,
    MCP,
    COMPLETION,
    MANUAL,
    VERSION;

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<Subcommand> of(String text) {
        return Arrays.stream(values()).filter(each -> each.text().equals(text)).findFirst();
    }

    Object create(Surroundings surroundings) {
        return switch (this) {
            case VALIDATE -> new ValidateCommand(surroundings);
            case RENDER -> new RenderCommand(surroundings);
            case MATCH -> new MatchCommand(surroundings);
            case FMT -> new FmtCommand(surroundings);
            case TEST -> new TestCommand(surroundings);
            case DIFF -> new DiffCommand(surroundings);
            case PLAN -> new PlanCommand(surroundings);
            case GRAPH -> new GraphCommand(surroundings);
            case EXPLAIN -> new ExplainCommand(surroundings);
            case SCHEMA -> new SchemaCommand(surroundings);
            case INIT -> new InitCommand(surroundings);
            case IMPORT -> new ImportCommand(surroundings);
            case LOGIN -> new LoginCommand(surroundings);
            case CONTEXT -> new ContextCommand(surroundings);
            case WHOAMI -> new WhoamiCommand(surroundings);
            case GET -> new GetCommand(surroundings);
            case ROLLOUT -> new RolloutCommand(surroundings);
            case AGENT ->
                    ActionCommand.create(
                            surroundings, text(), "Restarts an agent, or asks it for its state.");
            case FLEET ->
                    ActionCommand.create(surroundings, text(), "Sets a fleet's collector version.");
            case GITOPS ->
                    ActionCommand.create(
                            surroundings,
                            text(),
                            "Syncs the repository now, or confirms a revision that was"
                                    + " held back.");
            case RELEASE ->
                    ActionCommand.create(
                            surroundings,
                            text(),
                            "Checks for new releases, or acknowledges a release's changes.");
            case ARTIFACT ->
                    ActionCommand.create(
                            surroundings,
                            text(),
                            "Downloads a version to the server before hosts need it.");
            case NOTIFICATION ->
                    ActionCommand.create(
                            surroundings,
                            text(),
                            "Sends a test message to a channel and shows the response.");
            case SYSTEM ->
                    ActionCommand.create(
                            surroundings,
                            text(),
                            "Stops all changes to agents, or allows them again.");
            case TOKEN -> new TokenCommand(surroundings);
            case AUDIT -> new AuditCommand(surroundings);
            case VERIFY -> new VerifyCommand(surroundings);
            case WAIT -> new WaitCommand(surroundings);
            case MCP -> new McpCommand(surroundings);
            case COMPLETION -> new CompletionCommand(surroundings);
            case MANUAL -> new ManualCommand(surroundings);
            case VERSION -> new VersionCommand(surroundings);
        };
    }
}
