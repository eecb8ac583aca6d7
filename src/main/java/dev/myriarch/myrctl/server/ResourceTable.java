package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.OutputText;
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
import dev.myriarch.platform.gen.view.AgentSummaryView;
import dev.myriarch.platform.gen.view.ApiTokenView;
import dev.myriarch.platform.gen.view.BlueprintView;
import dev.myriarch.platform.gen.view.ChannelInfoView;
import dev.myriarch.platform.gen.view.CommitSummaryView;
import dev.myriarch.platform.gen.view.EnrollmentTokenView;
import dev.myriarch.platform.gen.view.FleetSummaryView;
import dev.myriarch.platform.gen.view.HostCredentialView;
import dev.myriarch.platform.gen.view.HostSecretView;
import dev.myriarch.platform.gen.view.HostView;
import dev.myriarch.platform.gen.view.ReleaseSummaryView;
import dev.myriarch.platform.gen.view.RolloutSummaryView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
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
            AgentSummaryView::new,
            AgentSummaryView::id,
            column("HOST", AgentSummaryView::hostname),
            column("FLEET", AgentSummaryView::fleetName),
            column("VERSION", AgentSummaryView::version),
            column("STATUS", AgentSummaryView::status)
                    .shownAs(Column.of("STATUS", Terms::statusOf)),
            column("HEALTH", AgentSummaryView::health)
                    .shownAs(Column.of("HEALTH", Terms::healthOf)),
            column("CONFIG", AgentSummaryView::configSync)
                    .shownAs(Column.of("SYNC", Terms::syncOf)),
            tableOnly(Column.of("ID", AgentSummaryView::id, ShortId::of)),
            column("KIND", AgentSummaryView::kind),
            wide("OS", AgentSummaryView::osType),
            csvOnly("ID", AgentSummaryView::id),
            wide("CAUSE", AgentSummaryView::cause),
            tableOnly(Column.of("GIT", row -> row.revisionStatus().text()))),
    HOSTS(
            Operation.LIST_HOSTS,
            HostView::new,
            HostView::hostname,
            column("HOST", HostView::hostname),
            column("FLEET", HostView::fleetName),
            column("COLLECTOR", HostView::collectorVersion),
            hostPackage("supervisor"),
            hostPackage("updater"),
            hostPackage("connection"),
            hostPackage("secrets"),
            column("ALLOWS", (HostView row) -> String.join(", ", row.allows()))
                    .shownAs(Column.of("ALLOWS", HostColumns::allows)),
            wide("ID", HostView::id).shownAs("ID", ShortId::of),
            wide("NOTES", HostColumns::notes)),
    FLEETS(
            Operation.LIST_FLEETS,
            FleetSummaryView::new,
            row -> row.fleet().name(),
            column("NAME", row -> row.fleet().name()),
            column("AGENTS", row -> row.status().agents().totalText()),
            column("ONLINE", row -> row.status().agents().onlineText()),
            tableOnly(Column.of("HEALTHY", ResourceTable::healthyAgents)),
            column("IN SYNC", row -> row.status().agents().inSyncText()),
            column("FAILED", row -> row.status().agents().failedText()),
            column("VERSION", row -> row.status().versionTarget().version()),
            column("BLUEPRINT", row -> row.fleet().blueprint()),
            tableOnly(Column.of("PINNED", row -> row.status().pin().revision(), ShortId::ofHash)),
            wide("PRIORITY", row -> row.fleet().priorityText()),
            wide("POLICY", row -> row.fleet().rollout().configPolicy()),
            tableOnly(Column.of("GIT", row -> row.status().revisionStatus().text()))),
    BLUEPRINTS(
            Operation.LIST_BLUEPRINTS,
            BlueprintView::new,
            BlueprintView::name,
            column("NAME", BlueprintView::name),
            column("BUILDS ON", BlueprintView::parent).titled("EXTENDS"),
            column("FLEETS", row -> String.join(", ", row.usedBy())),
            column("FILE", row -> row.source().path()),
            wide("BELOW IT", (BlueprintView row) -> String.join(", ", row.extendedBy()))
                    .titled("EXTENDED BY"),
            wide("FRAGMENTS", BlueprintView::fragmentsText),
            wide("DESCRIPTION", BlueprintView::description)),
    ROLLOUTS(
            Operation.LIST_ROLLOUTS,
            RolloutSummaryView::new,
            RolloutSummaryView::id,
            column("ID", RolloutSummaryView::id).shownAs("ID", ShortId::of),
            column("FLEET", RolloutSummaryView::fleetName),
            column("KIND", RolloutSummaryView::kind)
                    .shownAs(Column.of("KIND", RolloutDescription::kind)),
            column("STATUS", RolloutSummaryView::status).shownAs("STATUS", Terms::rollout),
            column("DONE", row -> row.counts().succeededText()),
            column("FAILED", row -> row.counts().failedText()),
            column("AGENTS", row -> row.counts().totalText()),
            column("WAITING", (RolloutSummaryView row) -> row.waiting().code())
                    .shownAs("WAITING", Terms::words),
            tableOnly(Column.of("AGE", RolloutSummaryView::createdAt, Durations::since)),
            tableOnly(Column.of("COMMIT", ResourceTable::commit)),
            wide("TO", RolloutSummaryView::toRef).shownAs("TO", ShortId::ofHash),
            wide("BY", RolloutSummaryView::createdBy),
            wide("CREATED", RolloutSummaryView::createdAt),
            tableOnly(
                    Column.of(
                            "REGRESSION",
                            RolloutSummaryView::regression,
                            text -> Ellipsis.inMiddle(text, 80))),
            csvOnly("HOST PACKAGE", RolloutSummaryView::hostPackage)),
    COMMITS(
            Operation.LIST_COMMITS,
            CommitSummaryView::new,
            CommitSummaryView::sha,
            column("COMMIT", CommitSummaryView::sha).shownAs("COMMIT", ShortId::ofHash),
            column("RESULT", CommitSummaryView::result)
                    .shownAs(Column.of("STATUS", CommitDescription::status)),
            tableOnly(Column.of("AGE", CommitSummaryView::syncedAt, Durations::since)),
            column("AUTHOR", CommitSummaryView::author),
            column("WARNINGS", CommitSummaryView::warningsText),
            column("SUBJECT", CommitSummaryView::subject),
            wide("FLEETS", row -> String.join(", ", row.fleets())),
            csvOnly("SYNCED", CommitSummaryView::syncedAt),
            tableOnly(Column.of("BLOCKED BY", row -> row.blockedBy().text()))),
    RELEASES(
            Operation.LIST_RELEASES,
            ReleaseSummaryView::new,
            ReleaseSummaryView::version,
            column("VERSION", ReleaseSummaryView::version),
            column("PUBLISHED", ReleaseSummaryView::publishedAt),
            column("BREAKING", ReleaseSummaryView::breakingCountText),
            column("DEPRECATED", ReleaseSummaryView::deprecationCountText),
            column("PLATFORMS", ReleaseSummaryView::completePlatformsText),
            wide("ACKNOWLEDGED", ReleaseSummaryView::acknowledgedAt),
            wide("PROBLEM", ReleaseSummaryView::changelogProblem)),
    CHANNELS(
            Operation.LIST_NOTIFICATION_CHANNELS,
            ChannelInfoView::new,
            ChannelInfoView::name,
            column("NAME", ChannelInfoView::name),
            column("TYPE", ChannelInfoView::type),
            column("TARGET", ChannelInfoView::target),
            column("LAST", ChannelInfoView::lastEvent).titled("LAST EVENT"),
            column("AT", ChannelInfoView::lastAt),
            column("PROBLEM", ChannelInfoView::problem)),
    HOST_SECRETS(
            Operation.LIST_HOST_SECRETS,
            HostSecretView::new,
            HostSecretView::name,
            column("NAME", HostSecretView::name),
            column("FLEET", HostSecretView::fleet),
            column("STATUS", HostSecretView::status).shownAs("STATUS", Terms::words),
            column("CURRENT", HostSecretView::currentText),
            column("HOSTS", HostSecretView::hostsText),
            tableOnly(Column.of("AGE", HostSecretView::changedAt, Durations::since)),
            column("PROBLEM", HostSecretView::problem),
            wide("REFERENCED BY", HostSecretView::referencingText),
            wide("CHANGED", HostSecretView::changedAt),
            wide("REFERENCE", HostSecretView::reference)),
    HOST_CREDENTIALS(
            Operation.LIST_HOST_CREDENTIALS,
            HostCredentialView::new,
            HostCredentialView::id,
            column("ID", HostCredentialView::id),
            column("HOST", HostCredentialView::hostname),
            column("STATUS", HostCredentialView::status),
            column("AGENT", HostCredentialView::agentId).shownAs("AGENT", ShortId::of),
            column("TOKEN", HostCredentialView::tokenName),
            column("FLEET LIMIT", HostCredentialView::fleet),
            column("LAST SEEN", HostCredentialView::lastSeenAt),
            wide("ISSUED", HostCredentialView::issuedAt),
            wide("REVOKED", HostCredentialView::revokedAt)),
    API_TOKENS(
            Operation.LIST_API_TOKENS,
            ApiTokenView::new,
            ApiTokenView::name,
            column("NAME", ApiTokenView::name),
            column("BEGINS", ApiTokenView::displayPrefix).titled("PREFIX"),
            column("ROLE", ApiTokenView::role),
            column("FLEETS", row -> String.join(", ", row.fleets().changes())),
            column("ENDS", ApiTokenView::expiresAt).titled("EXPIRES"),
            column("LAST USED", ApiTokenView::lastUsedAt),
            column("REVOKED", ApiTokenView::revokedAt),
            wide("BY", ApiTokenView::createdBy),
            wide("ID", ApiTokenView::id)),
    ENROLLMENT_TOKENS(
            Operation.LIST_ENROLLMENT_TOKENS,
            EnrollmentTokenView::new,
            EnrollmentTokenView::name,
            column("NAME", EnrollmentTokenView::name),
            column("BEGINS", EnrollmentTokenView::displayPrefix).titled("PREFIX"),
            column("ENDS", EnrollmentTokenView::expiresAt).titled("EXPIRES"),
            column("LAST USED", EnrollmentTokenView::lastUsedAt),
            column("REVOKED", EnrollmentTokenView::revokedAt),
            wide("BY", EnrollmentTokenView::createdBy),
            column("ID", EnrollmentTokenView::id),
            wide("AGENTS", EnrollmentTokenView::agentsText),
            wide("HOST CREDENTIALS", EnrollmentTokenView::hostCredentialsText),
            column("FLEET", EnrollmentTokenView::fleet),
            wide("SUCCESSOR", EnrollmentTokenView::successor),
            tableOnly(Column.of("NOTES", Terms::tokenNotesOf)));

    static final String HELP =
            "agents, hosts, fleets, blueprints, rollouts, commits, releases, channels, host-secrets, host-credentials, api-tokens or enrollment-tokens; also in the singular.";

    private final Operation operation;
    private final Function<Value, String> itemName;
    private final List<Field<Value>> fields = new ArrayList<>();

    /** A column as tables and as CSV have it. */
    private record Field<T>(Optional<Column<T>> table, boolean isWide, Optional<Column<T>> csv) {
        Field<T> shownAs(Column<T> column) {
            return new Field<>(Optional.of(column), isWide, csv);
        }

        Field<T> shownAs(String title, UnaryOperator<String> format) {
            return shownAs(Column.of(title, csv.orElseThrow().cell(), format));
        }

        Field<T> titled(String title) {
            return shownAs(title, text -> text);
        }

        Field<Value> on(Function<Value, T> view) {
            return new Field<>(
                    table.map(each -> each.on(view)), isWide, csv.map(each -> each.on(view)));
        }
    }

    @SafeVarargs
    <T> ResourceTable(
            Operation operation,
            Function<Value, T> view,
            Function<T, String> itemName,
            Field<T>... fields) {
        this.operation = operation;
        this.itemName = view.andThen(itemName);
        for (Field<T> field : fields) {
            this.fields.add(field.on(view));
        }
    }

    private static <T> Field<T> column(String title, Function<T, String> cell) {
        Optional<Column<T>> column = Optional.of(Column.of(title, cell));
        return new Field<>(column, false, column);
    }

    private static <T> Field<T> wide(String title, Function<T, String> cell) {
        Optional<Column<T>> column = Optional.of(Column.of(title, cell));
        return new Field<>(column, true, column);
    }

    private static Field<HostView> hostPackage(String name) {
        Column<HostView> versions = HostColumns.versions(name);
        return column(
                        versions.title(),
                        (HostView host) -> HostColumns.hostPackage(host, name).installed())
                .shownAs(versions);
    }

    private static <T> Field<T> tableOnly(Column<T> column) {
        return new Field<>(Optional.of(column), false, Optional.empty());
    }

    private static <T> Field<T> csvOnly(String title, Function<T, String> cell) {
        return new Field<>(Optional.empty(), false, Optional.of(Column.of(title, cell)));
    }

    /** The hash comes first, so that the column is aligned. */
    private static String commit(RolloutSummaryView rollout) {
        String hash = ShortId.ofHash(rollout.causedBy().sha());
        return Ellipsis.inMiddle((hash + " " + rollout.causedBy().subject()).strip(), 60);
    }

    /** Not {@code agents.healthy}, which includes agents that are dropping data. */
    private static String healthyAgents(FleetSummaryView fleet) {
        return fleet.status().agents().healthStates().stream()
                .filter(state -> state.value().equals("healthy"))
                .map(state -> state.countText())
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
        return OutputText.plain(itemName.apply(item));
    }

    List<Column<Value>> columns(boolean isWide) {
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
