package dev.myriarch.myrctl;

import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.repo.DiffCommand;
import dev.myriarch.myrctl.repo.ExplainCommand;
import dev.myriarch.myrctl.repo.FmtCommand;
import dev.myriarch.myrctl.repo.GraphCommand;
import dev.myriarch.myrctl.repo.ImportCommand;
import dev.myriarch.myrctl.repo.InitCommand;
import dev.myriarch.myrctl.repo.MatchCommand;
import dev.myriarch.myrctl.repo.RenderCommand;
import dev.myriarch.myrctl.repo.SchemaCommand;
import dev.myriarch.myrctl.repo.TestCommand;
import dev.myriarch.myrctl.repo.ValidateCommand;
import dev.myriarch.myrctl.server.ActionCommand;
import dev.myriarch.myrctl.server.ContextCommand;
import dev.myriarch.myrctl.server.GetCommand;
import dev.myriarch.myrctl.server.LoginCommand;
import dev.myriarch.myrctl.server.McpCommand;
import dev.myriarch.myrctl.server.PlanCommand;
import dev.myriarch.myrctl.server.RolloutCommand;
import dev.myriarch.myrctl.server.TokenCommand;
import dev.myriarch.myrctl.server.WaitCommand;
import dev.myriarch.myrctl.server.WhoamiCommand;
import dev.myriarch.myrctl.verify.AuditVerifyCommand;
import dev.myriarch.myrctl.verify.VerifyCommand;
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

    Object create(CliContext cli) {
        return switch (this) {
            case VALIDATE -> new ValidateCommand(cli);
            case RENDER -> new RenderCommand(cli);
            case MATCH -> new MatchCommand(cli);
            case FMT -> new FmtCommand(cli);
            case TEST -> new TestCommand(cli);
            case DIFF -> new DiffCommand(cli);
            case PLAN -> new PlanCommand(cli);
            case GRAPH -> new GraphCommand(cli);
            case EXPLAIN -> new ExplainCommand(cli);
            case SCHEMA -> new SchemaCommand(cli);
            case INIT -> new InitCommand(cli);
            case IMPORT -> new ImportCommand(cli);
            case LOGIN -> new LoginCommand(cli);
            case CONTEXT -> new ContextCommand(cli);
            case WHOAMI -> new WhoamiCommand(cli);
            case GET -> new GetCommand(cli);
            case ROLLOUT -> new RolloutCommand(cli);
            case AGENT ->
                    ActionCommand.create(
                            cli, text(), "Restarts an agent, or asks it for its state.");
            case FLEET -> ActionCommand.create(cli, text(), "Sets a fleet's collector version.");
            case GITOPS ->
                    ActionCommand.create(
                            cli,
                            text(),
                            "Syncs the repository now, or confirms a revision that was"
                                    + " held back.");
            case RELEASE ->
                    ActionCommand.create(
                            cli,
                            text(),
                            "Checks for new releases, or acknowledges a release's changes.");
            case ARTIFACT ->
                    ActionCommand.create(
                            cli, text(), "Downloads a version to the server before hosts need it.");
            case NOTIFICATION ->
                    ActionCommand.create(
                            cli,
                            text(),
                            "Sends a test message to a channel and shows the response.");
            case SYSTEM ->
                    ActionCommand.create(
                            cli, text(), "Stops all changes to agents, or allows them again.");
            case TOKEN -> new TokenCommand(cli);
            case AUDIT -> new AuditVerifyCommand(cli);
            case VERIFY -> new VerifyCommand(cli);
            case WAIT -> new WaitCommand(cli);
            case MCP -> new McpCommand(cli);
            case COMPLETION -> new CompletionCommand(cli);
            case MANUAL -> new ManualCommand(cli);
            case VERSION -> new VersionCommand(cli);
        };
    }
}
