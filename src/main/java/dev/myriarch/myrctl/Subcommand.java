package dev.myriarch.myrctl;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.distribution.DistributionCommand;
import dev.myriarch.myrctl.distribution.MirrorCommand;
import dev.myriarch.myrctl.edit.EditCommand;
import dev.myriarch.myrctl.repo.AddCommand;
import dev.myriarch.myrctl.repo.DiffCommand;
import dev.myriarch.myrctl.repo.ExplainCommand;
import dev.myriarch.myrctl.repo.FixCommand;
import dev.myriarch.myrctl.repo.FmtCommand;
import dev.myriarch.myrctl.repo.GraphCommand;
import dev.myriarch.myrctl.repo.ImportCommand;
import dev.myriarch.myrctl.repo.InitCommand;
import dev.myriarch.myrctl.repo.MatchCommand;
import dev.myriarch.myrctl.repo.RenderCommand;
import dev.myriarch.myrctl.repo.SchemaCommand;
import dev.myriarch.myrctl.repo.TestCommand;
import dev.myriarch.myrctl.repo.ValidateCommand;
import dev.myriarch.myrctl.server.AgentCommand;
import dev.myriarch.myrctl.server.ArtifactCommand;
import dev.myriarch.myrctl.server.CommitCommand;
import dev.myriarch.myrctl.server.ConnectionCommand;
import dev.myriarch.myrctl.server.ContextCommand;
import dev.myriarch.myrctl.server.DescribeCommand;
import dev.myriarch.myrctl.server.FleetCommand;
import dev.myriarch.myrctl.server.GetCommand;
import dev.myriarch.myrctl.server.GitOpsCommand;
import dev.myriarch.myrctl.server.LoginCommand;
import dev.myriarch.myrctl.server.LogsCommand;
import dev.myriarch.myrctl.server.McpCommand;
import dev.myriarch.myrctl.server.NotificationCommand;
import dev.myriarch.myrctl.server.PlanCommand;
import dev.myriarch.myrctl.server.ReleaseCommand;
import dev.myriarch.myrctl.server.RolloutCommand;
import dev.myriarch.myrctl.server.ServerTraffic;
import dev.myriarch.myrctl.server.SystemCommand;
import dev.myriarch.myrctl.server.TokenCommand;
import dev.myriarch.myrctl.server.TopCommand;
import dev.myriarch.myrctl.server.WaitCommand;
import dev.myriarch.myrctl.server.WhoamiCommand;
import dev.myriarch.myrctl.server.host.HostActionsCommand;
import dev.myriarch.myrctl.server.status.FleetStatusCommand;
import dev.myriarch.myrctl.server.tap.TapCommand;
import dev.myriarch.myrctl.verify.AuditVerifyCommand;
import dev.myriarch.myrctl.verify.VerifyCommand;
import java.util.Arrays;
import java.util.Optional;

/** The commands, each created only when it is wanted. */
enum Subcommand implements LowerCaseEnum {
    INIT(Task.REPOSITORY, "Creates a small GitOps repository, with CI files"),
    IMPORT(Task.REPOSITORY, "Imports collector configurations, or an inventory of hosts"),
    ADD(Task.REPOSITORY, "Adds a source, processing step or destination to a blueprint"),
    EDIT(Task.REPOSITORY, "Edits pipelines in a browser, with a preview of their records"),
    FMT(Task.REPOSITORY, "Formats the files of a repository"),
    FIX(Task.REPOSITORY, "Updates deprecated component names and catalogue fragments"),
    SCHEMA(Task.REPOSITORY, "Prints the JSON Schema of the objects, for editors"),
    EXPLAIN(Task.REPOSITORY, "Explains a field, an issue code, or where a value comes from"),
    VALIDATE(Task.REVIEW, "Checks a repository as the server would"),
    RENDER(Task.REVIEW, "Prints the configuration of an agent"),
    MATCH(Task.REVIEW, "Shows which fleet matches an agent, and why"),
    TEST(Task.REVIEW, "Runs pipeline tests, and compares configurations with golden files"),
    DIFF(Task.REVIEW, "Shows what changes between two directories or Git revisions"),
    PLAN(Task.REVIEW, "Previews what a change would do to a server's agents"),
    GRAPH(Task.REVIEW, "Shows how fleets, blueprints and policies are linked"),
    STATUS(Task.INSPECT, "Shows what each fleet runs, which commits wait, and why"),
    GET(Task.INSPECT, "Lists agents, fleets, rollouts and more, or prints one"),
    DESCRIBE(Task.INSPECT, "Shows an agent, fleet, blueprint, rollout or commit in detail"),
    TOP(Task.INSPECT, "Shows the data flow, CPU and memory of fleets and agents"),
    LOGS(Task.INSPECT, "Prints the warnings and errors of a collector"),
    TAP(Task.INSPECT, "Shows live records of a pipeline, and where their bytes are"),
    WAIT(Task.INSPECT, "Waits until a revision is applied or a rollout reaches a status"),
    COMMIT(Task.OPERATE, "Undoes, accepts, promotes or approves a commit"),
    ROLLOUT(Task.OPERATE, "Watches, approves, pauses or rolls back a rollout"),
    FLEET(Task.OPERATE, "Changes what a fleet runs, without a commit"),
    AGENT(Task.OPERATE, "Restarts, resyncs, re-enrolls or deletes agents"),
    HOST(Task.OPERATE, "Decommissions hosts, and manages their credentials"),
    GITOPS(Task.OPERATE, "Syncs the repository, or confirms a revision"),
    RELEASE(Task.OPERATE, "Checks for collector releases, or acknowledges one"),
    ARTIFACT(Task.OPERATE, "Downloads a collector version to the server"),
    DISTRIBUTION(Task.ADMINISTER, "Packages your own collector build for a server"),
    MIRROR(Task.ADMINISTER, "Fills a mirror for a server without internet access"),
    TOKEN(Task.ADMINISTER, "Lists, creates and revokes tokens"),
    CONNECTION(Task.ADMINISTER, "Rolls a new server URL, CA bundle or credential out to hosts"),
    NOTIFICATION(Task.ADMINISTER, "Tests a notification channel"),
    SYSTEM(Task.ADMINISTER, "Stops all changes to agents, or allows them again"),
    AUDIT(Task.ADMINISTER, "Verifies an exported audit log"),
    VERIFY(Task.ADMINISTER, "Verifies the signed report of a rollout"),
    LOGIN(Task.SETUP, "Signs in to a server"),
    CONTEXT(Task.SETUP, "Lists servers, or switches to one"),
    WHOAMI(Task.SETUP, "Shows your user and permissions"),
    MCP(Task.SETUP, "Serves an assistant over the Model Context Protocol"),
    COMPLETION(Task.SETUP, "Prints the completion script for bash and zsh"),
    MANUAL(Task.SETUP, "Prints a man page"),
    VERSION(Task.SETUP, "Prints the version");

    /** The headings of {@code myrctl --help}, in their order. */
    private enum Task {
        REPOSITORY("Write a repository"),
        REVIEW("Check a change"),
        INSPECT("Inspect a server"),
        OPERATE("Operate fleets"),
        ADMINISTER("Administer and audit"),
        SETUP("Set up myrctl");

        private final String heading;

        Task(String heading) {
            this.heading = heading;
        }
    }

    private final Task task;
    private final String summary;

    Subcommand(Task task, String summary) {
        this.task = task;
        this.summary = summary;
    }

    /** All commands by task, one line each. */
    static String overview() {
        StringBuilder text = new StringBuilder();
        for (Task task : Task.values()) {
            text.append("%n%s:%n".formatted(task.heading));
            for (Subcommand command : values()) {
                if (command.task == task) {
                    text.append("  %-14s%s%n".formatted(command.text(), command.summary));
                }
            }
        }
        return text.toString();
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
            case FIX -> new FixCommand(cli);
            case TEST -> new TestCommand(cli);
            case DIFF -> new DiffCommand(cli, new ServerTraffic(cli));
            case PLAN -> new PlanCommand(cli);
            case GRAPH -> new GraphCommand(cli);
            case EXPLAIN -> new ExplainCommand(cli);
            case SCHEMA -> new SchemaCommand(cli);
            case ADD -> new AddCommand(cli);
            case EDIT -> new EditCommand(cli);
            case INIT -> new InitCommand(cli);
            case IMPORT -> new ImportCommand(cli);
            case LOGIN -> new LoginCommand(cli);
            case CONTEXT -> new ContextCommand(cli);
            case WHOAMI -> new WhoamiCommand(cli);
            case STATUS -> new FleetStatusCommand(cli);
            case GET -> new GetCommand(cli);
            case DESCRIBE -> new DescribeCommand(cli);
            case TOP -> new TopCommand(cli);
            case LOGS -> new LogsCommand(cli);
            case TAP -> new TapCommand(cli);
            case ROLLOUT -> new RolloutCommand(cli);
            case COMMIT -> new CommitCommand(cli);
            case AGENT -> new AgentCommand(cli);
            case HOST -> new HostActionsCommand(cli);
            case FLEET -> new FleetCommand(cli);
            case CONNECTION -> new ConnectionCommand(cli);
            case GITOPS -> new GitOpsCommand(cli);
            case RELEASE -> new ReleaseCommand(cli);
            case ARTIFACT -> new ArtifactCommand(cli);
            case DISTRIBUTION -> new DistributionCommand();
            case MIRROR -> new MirrorCommand(cli);
            case NOTIFICATION -> new NotificationCommand(cli);
            case SYSTEM -> new SystemCommand(cli);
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
