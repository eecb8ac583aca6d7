package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.platform.gen.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The resources that {@code myrctl get} lists, each with its API operation and table columns. */
enum ResourceTable {
    AGENTS(
            Operation.LIST_AGENTS,
            "id",
            column("HOST", "hostname"),
            column("FLEET", "fleetName"),
            column("VERSION", "version"),
            column("STATUS", "status"),
            column("HEALTH", "health"),
            column("CONFIG", "configSync"),
            wide("KIND", "kind"),
            wide("OS", "osType"),
            wide("ID", "id"),
            wide("CAUSE", "cause")),
    FLEETS(
            Operation.LIST_FLEETS,
            "fleet.name",
            column("NAME", "fleet.name"),
            column("AGENTS", "status.agents.total"),
            column("ONLINE", "status.agents.online"),
            column("IN SYNC", "status.agents.inSync"),
            column("FAILED", "status.agents.failed"),
            column("VERSION", "status.versionTarget.version"),
            column("BLUEPRINT", "fleet.blueprint"),
            wide("PRIORITY", "fleet.priority"),
            wide("POLICY", "fleet.rollout.configPolicy")),
    BLUEPRINTS(
            Operation.LIST_BLUEPRINTS,
            "name",
            column("NAME", "name"),
            column("BUILDS ON", "parent"),
            column("FLEETS", "usedBy"),
            column("FILE", "source.path"),
            wide("BELOW IT", "extendedBy"),
            wide("FRAGMENTS", "fragments"),
            wide("DESCRIPTION", "description")),
    ROLLOUTS(
            Operation.LIST_ROLLOUTS,
            "id",
            column("ID", "id"),
            column("FLEET", "fleetName"),
            column("KIND", "kind"),
            column("STATUS", "status"),
            column("DONE", "counts.succeeded"),
            column("FAILED", "counts.failed"),
            column("AGENTS", "counts.total"),
            column("WAITING", "waiting.code"),
            wide("TO", "toRef"),
            wide("BY", "createdBy"),
            wide("CREATED", "createdAt")),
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
            column("LAST", "lastEvent"),
            column("AT", "lastAt"),
            column("PROBLEM", "problem")),
    API_TOKENS(
            Operation.LIST_API_TOKENS,
            "name",
            column("NAME", "name"),
            column("BEGINS", "displayPrefix"),
            column("ROLE", "role"),
            column("FLEETS", "fleets.changes"),
            column("ENDS", "expiresAt"),
            column("LAST USED", "lastUsedAt"),
            column("REVOKED", "revokedAt"),
            wide("BY", "createdBy"),
            wide("ID", "id")),
    ENROLLMENT_TOKENS(
            Operation.LIST_ENROLLMENT_TOKENS,
            "name",
            column("NAME", "name"),
            column("BEGINS", "displayPrefix"),
            column("ENDS", "expiresAt"),
            column("LAST USED", "lastUsedAt"),
            column("REVOKED", "revokedAt"),
            wide("BY", "createdBy"),
            wide("ID", "id"));

    /** What the server gives whole. */
    private static final Set<ResourceTable> WHOLE =
            Set.of(FLEETS, BLUEPRINTS, CHANNELS, API_TOKENS, ENROLLMENT_TOKENS);

    private final Operation operation;
    private final String name;
    private final List<Column> columns;

    private record Column(String title, String path, boolean isWide) {}

    ResourceTable(Operation operation, String name, Column... columns) {
        this.operation = operation;
        this.name = name;
        this.columns = List.of(columns);
    }

    private static Column column(String title, String path) {
        return new Column(title, path, false);
    }

    private static Column wide(String title, String path) {
        return new Column(title, path, true);
    }

    static ResourceTable of(String text) {
        return Arrays.stream(values())
                .filter(each -> each.text().equals(text))
                .findFirst()
                .orElseThrow(() ->
                        CommandException.trouble(
                                "there is no list \"%s\"; choose from %s"
                                        .formatted(
                                                text,
                                                Arrays.stream(values())
                                                        .map(ResourceTable::text)
                                                        .collect(Collectors.joining(", ")))));
    }

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Operation operation() {
        return operation;
    }

    /** Whether the server gives the list in pages. */
    boolean isPaged() {
        return !WHOLE.contains(this);
    }

    String nameOf(Value item) {
        return OutputText.plain(ResponseFields.text(item, name));
    }

    String table(List<Value> items, boolean isWide) {
        List<List<String>> rows = rows(items, isWide);
        List<Integer> widths = new ArrayList<>();
        for (int column = 0; column < rows.getFirst().size(); column++) {
            int index = column;
            widths.add(rows.stream().mapToInt(row -> row.get(index).length()).max().orElse(0));
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < row.size(); column++) {
                line.append(row.get(column))
                        .repeat(' ', widths.get(column) - row.get(column).length() + 2);
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }

    /** As RFC 4180 has it, with all columns. */
    String csv(List<Value> items) {
        return rows(items, true).stream()
                .map(row ->
                        row.stream().map(ResourceTable::quoted).collect(Collectors.joining(",")))
                .collect(Collectors.joining("\r\n", "", "\r\n"));
    }

    /** A spreadsheet would take what begins with these for a formula. */
    private static String quoted(String cell) {
        String text = cell.matches("[=+@\t-].*") ? "'" + cell : cell;
        return text.matches(".*[\",].*") ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }

    private List<List<String>> rows(List<Value> items, boolean isWide) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(shown(isWide).map(Column::title).toList());
        items.forEach(item -> rows.add(cells(item, isWide)));
        return rows;
    }

    /** What a table says of one item. */
    List<String> cells(Value item, boolean isWide) {
        return shown(isWide)
                .map(each -> OutputText.plain(ResponseFields.text(item, each.path())))
                .toList();
    }

    private Stream<Column> shown(boolean isWide) {
        return columns.stream().filter(each -> isWide || !each.isWide());
    }
}
