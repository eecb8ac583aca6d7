package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.view.Column;
import dev.myriarch.myrctl.view.CommitDescription;
import dev.myriarch.myrctl.view.CsvTable;
import dev.myriarch.myrctl.view.Durations;
import dev.myriarch.myrctl.view.HostColumns;
import dev.myriarch.myrctl.view.RolloutDescription;
import dev.myriarch.myrctl.view.ShortId;
import dev.myriarch.myrctl.view.Terms;
import dev.myriarch.myrctl.view.TextTable;
import dev.myriarch.platform.gen.Operation;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The kinds that {@code myrctl get} lists, each with its API operation and columns. A released
 * column keeps its title and place, so a new one goes to the end. Tables have the web UI's terms,
 * and CSV has the API's values.
 */
enum ResourceTable {
    AGENTS(
            Operation.LIST_AGENTS,
            "id",
            column("HOST", "hostname"),
            column("FLEET", "fleetName"),
            column("VERSION", "version"),
            column("STATUS", "status").shownAs(new Column("STATUS", Terms::statusOf)),
            column("HEALTH", "health").shownAs(new Column("HEALTH", Terms::healthOf)),
            column("CONFIG", "configSync").shownAs(new Column("SYNC", Terms::syncOf)),
            tableOnly(Column.of("ID", "id", ShortId::of)),
            column("KIND", "kind"),
            wide("OS", "osType"),
            csvOnly("ID", "id"),
            wide("CAUSE", "cause"),
            tableOnly(Column.of("GIT", "revisionStatus.text"))),
    HOSTS(
            Operation.LIST_HOSTS,
            "hostname",
            column("HOST", "hostname"),
            column("FLEET", "fleetName"),
            column("COLLECTOR", "collectorVersion"),
            hostPackage("supervisor"),
            hostPackage("updater"),
            hostPackage("connection"),
            hostPackage("secrets"),
            column("ALLOWS", "allows").shownAs(new Column("ALLOWS", HostColumns::allows)),
            wide("ID", "id").shownAs("ID", ShortId::of),
            wide(new Column("NOTES", HostColumns::notes))),
    FLEETS(
            Operation.LIST_FLEETS,
            "fleet.name",
            column("NAME", "fleet.name"),
            column("AGENTS", "status.agents.total"),
            column("ONLINE", "status.agents.online"),
            tableOnly(new Column("HEALTHY", ResourceTable::healthyAgents)),
            column("IN SYNC", "status.agents.inSync"),
            column("FAILED", "status.agents.failed"),
            column("VERSION", "status.versionTarget.version"),
            column("BLUEPRINT", "fleet.blueprint"),
            tableOnly(Column.of("PINNED", "status.pin.revision", ShortId::ofHash)),
            wide("PRIORITY", "fleet.priority"),
            wide("POLICY", "fleet.rollout.configPolicy"),
            tableOnly(Column.of("GIT", "status.revisionStatus.text"))),
    BLUEPRINTS(
            Operation.LIST_BLUEPRINTS,
            "name",
            column("NAME", "name"),
            column("BUILDS ON", "parent").titled("EXTENDS"),
            column("FLEETS", "usedBy"),
            column("FILE", "source.path"),
            wide("BELOW IT", "extendedBy").titled("EXTENDED BY"),
            wide("FRAGMENTS", "fragments"),
            wide("DESCRIPTION", "description")),
    ROLLOUTS(
            Operation.LIST_ROLLOUTS,
            "id",
            column("ID", "id").shownAs("ID", ShortId::of),
            column("FLEET", "fleetName"),
            column("KIND", "kind").shownAs(new Column("KIND", RolloutDescription::kind)),
            column("STATUS", "status").shownAs("STATUS", Terms::rollout),
            column("DONE", "counts.succeeded"),
            column("FAILED", "counts.failed"),
            column("AGENTS", "counts.total"),
            column("WAITING", "waiting.code").shownAs("WAITING", Terms::words),
            tableOnly(Column.of("AGE", "createdAt", Durations::since)),
            tableOnly(
                    new Column(
                            "COMMIT",
                            rollout -> Ellipsis.inMiddle(RolloutDescription.commit(rollout), 60))),
            wide("TO", "toRef").shownAs("TO", ShortId::ofHash),
            wide("BY", "createdBy"),
            wide("CREATED", "createdAt"),
            tableOnly(Column.of("REGRESSION", "regression", text -> Ellipsis.inMiddle(text, 80))),
            csvOnly("HOST PACKAGE", "hostPackage")),
    COMMITS(
            Operation.LIST_COMMITS,
            "sha",
            column("COMMIT", "sha").shownAs("COMMIT", ShortId::ofHash),
            column("RESULT", "result").shownAs(new Column("STATUS", CommitDescription::status)),
            tableOnly(Column.of("AGE", "syncedAt", Durations::since)),
            column("AUTHOR", "author"),
            column("WARNINGS", "warnings"),
            column("SUBJECT", "subject"),
            wide("FLEETS", "fleets"),
            csvOnly("SYNCED", "syncedAt"),
            tableOnly(Column.of("BLOCKED BY", "blockedBy.text"))),
    RELEASES(
            Operation.LIST_RELEASES,
            "version",
            column("VERSION", "version"),
            column("PUBLISHED", "publishedAt"),
            column("BREAKING", "breakingCount"),
            column("DEPRECATED", "deprecationCount"),
            column("PLATFORMS", "completePlatforms"),
            wide("ACKNOWLEDGED", "acknowledgedAt"),
            wide("PROBLEM", "changelogProblem")),
    CHANNELS(
            Operation.LIST_NOTIFICATION_CHANNELS,
            "name",
            column("NAME", "name"),
            column("TYPE", "type"),
            column("TARGET", "target"),
            column("LAST", "lastEvent").titled("LAST EVENT"),
            column("AT", "lastAt"),
            column("PROBLEM", "problem")),
    HOST_SECRETS(
            Operation.LIST_HOST_SECRETS,
            "name",
            column("NAME", "name"),
            column("FLEET", "fleet"),
            column("STATUS", "status").shownAs("STATUS", Terms::words),
            column("CURRENT", "current"),
            column("HOSTS", "hosts"),
            tableOnly(Column.of("AGE", "changedAt", Durations::since)),
            column("PROBLEM", "problem"),
            wide("REFERENCED BY", "referencing"),
            wide("CHANGED", "changedAt"),
            wide("REFERENCE", "reference")),
    HOST_CREDENTIALS(
            Operation.LIST_HOST_CREDENTIALS,
            "id",
            column("ID", "id"),
            column("HOST", "hostname"),
            column("STATUS", "status"),
            column("AGENT", "agentId").shownAs("AGENT", ShortId::of),
            column("TOKEN", "tokenName"),
            column("FLEET LIMIT", "fleet"),
            column("LAST SEEN", "lastSeenAt"),
            wide("ISSUED", "issuedAt"),
            wide("REVOKED", "revokedAt")),
    API_TOKENS(
            Operation.LIST_API_TOKENS,
            "name",
            column("NAME", "name"),
            column("BEGINS", "displayPrefix").titled("PREFIX"),
            column("ROLE", "role"),
            column("FLEETS", "fleets.changes"),
            column("ENDS", "expiresAt").titled("EXPIRES"),
            column("LAST USED", "lastUsedAt"),
            column("REVOKED", "revokedAt"),
            wide("BY", "createdBy"),
            wide("ID", "id")),
    ENROLLMENT_TOKENS(
            Operation.LIST_ENROLLMENT_TOKENS,
            "name",
            column("NAME", "name"),
            column("BEGINS", "displayPrefix").titled("PREFIX"),
            column("ENDS", "expiresAt").titled("EXPIRES"),
            column("LAST USED", "lastUsedAt"),
            column("REVOKED", "revokedAt"),
            wide("BY", "createdBy"),
            column("ID", "id"),
            wide("AGENTS", "agents"),
            wide("HOST CREDENTIALS", "hostCredentials"),
            column("FLEET", "fleet"),
            wide("SUCCESSOR", "successor"),
            tableOnly(new Column("NOTES", Terms::tokenNotesOf)));

    static final String HELP =
            "agents, hosts, fleets, blueprints, rollouts, commits, releases, channels, host-secrets, host-credentials, api-tokens or enrollment-tokens; also in the singular.";

    private final Operation operation;
    private final String namePath;
    private final List<Field> fields;

    /** A column as tables and as CSV have it. */
    private record Field(Optional<Column> table, boolean isWide, Optional<Column> csv) {
        Field shownAs(Column column) {
            return new Field(Optional.of(column), isWide, csv);
        }

        Field shownAs(String title, UnaryOperator<String> format) {
            return shownAs(new Column(title, csv.orElseThrow().cell().andThen(format)));
        }

        Field titled(String title) {
            return shownAs(title, text -> text);
        }
    }

    ResourceTable(Operation operation, String namePath, Field... fields) {
        this.operation = operation;
        this.namePath = namePath;
        this.fields = List.of(fields);
    }

    private static Field column(String title, String path) {
        Optional<Column> column = Optional.of(Column.of(title, path));
        return new Field(column, false, column);
    }

    private static Field wide(String title, String path) {
        return wide(Column.of(title, path));
    }

    private static Field wide(Column column) {
        return new Field(Optional.of(column), true, Optional.of(column));
    }

    private static Field hostPackage(String name) {
        Column versions = HostColumns.versions(name);
        return new Field(
                Optional.of(versions),
                false,
                Optional.of(HostColumns.field(versions.title(), name, "installed")));
    }

    private static Field tableOnly(Column column) {
        return new Field(Optional.of(column), false, Optional.empty());
    }

    private static Field csvOnly(String title, String path) {
        return new Field(Optional.empty(), false, Optional.of(Column.of(title, path)));
    }

    /** Not {@code agents.healthy}, which includes agents that are dropping data. */
    private static String healthyAgents(Value fleet) {
        List<Value> states = ResponseFields.list(fleet, "status.agents.healthStates");
        if (states.isEmpty()) {
            // An empty fleet, or a server of an earlier release.
            return ResponseFields.text(fleet, "status.agents.healthy");
        }
        return states.stream()
                .filter(state -> ResponseFields.text(state, "value").equals("healthy"))
                .map(state -> ResponseFields.text(state, "count"))
                .findFirst()
                .orElse("0");
    }

    /** By its plural or singular, case-insensitive. */
    static ResourceTable of(String text) {
        return Arrays.stream(values())
                .filter(each ->
                        each.text().equalsIgnoreCase(text)
                                || each.singular().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() ->
                        CommandException.trouble(
                                "there is no kind \"%s\"; choose from %s"
                                        .formatted(
                                                text,
                                                Arrays.stream(values())
                                                        .map(ResourceTable::text)
                                                        .collect(Collectors.joining(", ")))));
    }

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String singular() {
        return text().substring(0, text().length() - 1);
    }

    Operation operation() {
        return operation;
    }

    /** What {@code -o name} prints. */
    String nameOf(Value item) {
        return OutputText.plain(ResponseFields.text(item, namePath));
    }

    List<Column> columns(boolean isWide) {
        return fields.stream()
                .filter(each -> isWide || !each.isWide())
                .flatMap(each -> each.table().stream())
                .toList();
    }

    String table(List<Value> items, boolean isWide) {
        return TextTable.of(columns(isWide), items);
    }

    String csv(List<Value> items) {
        return CsvTable.of(fields.stream().flatMap(each -> each.csv().stream()).toList(), items);
    }

    /** The cells of an item's row that change only when the item does. */
    List<String> stableCells(Value item, boolean isWide) {
        return columns(isWide).stream()
                .filter(column -> !column.title().equals("AGE"))
                .map(column -> column.cell().apply(item))
                .toList();
    }
}
