package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.myrctl.view.CommitLines;
import dev.myriarch.myrctl.view.WarningText;
import dev.myriarch.platform.gen.view.AgentSummaryView;
import dev.myriarch.platform.gen.view.FleetSummaryView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists the items of a kind, or prints one. */
@Command(
        name = "get",
        description = {
            "Lists a server's agents, fleets, rollouts and more, or prints one of them.",
            "Output formats (-o): table, wide, json, yaml, csv or name."
        },
        footer = {
            "",
            "Examples:",
            "  myrctl get agents -q 'fleet=edge health=unhealthy' -o wide",
            "  myrctl get agent web-1 -o yaml",
            "",
            "Exit codes: 0 printed, 1 not found, 2 usage or other error, 3 timed out, 4 not signed in or not permitted, 5 no response."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class GetCommand implements Callable<Integer> {
    private static final List<String> FORMATS =
            List.of("table", "wide", "json", "yaml", "csv", "name");

    private static final Pattern COMPONENT_TERM =
            Pattern.compile("(?i)\\b(component|receiver|processor|exporter|connector|extension)=");

    private final CliContext cli;
    private final WarningPrinter statusWarnings;
    private final Set<String> printedWarnings = new HashSet<>();

    @Mixin private final ResourceArguments resource = new ResourceArguments();

    @Option(
            names = {"-q", "--query"},
            paramLabel = "SEARCH",
            description = "Searches agents or commits as the web UI does.")
    private @Nullable String search;

    @Option(
            names = {"-f", "--filter"},
            paramLabel = "NAME=VALUE",
            description = "A filter such as status=offline; repeatable.")
    private List<String> filters = List.of();

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Maximum number of items (default: 50).")
    private int limit = 50;

    @Option(names = "--all", description = "Lists all items.")
    private boolean all;

    @Option(
            names = {"-w", "--watch"},
            description = "Keeps running and prints new and changed items.")
    private boolean watch;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to watch, such as 30m (default: 24h).")
    private String timeout = "24h";

    @Mixin private final ServerOptions options = new ServerOptions();
    @Mixin private final FormatOption outputFormat = new FormatOption();

    public GetCommand(CliContext cli) {
        this.cli = cli;
        this.statusWarnings = new WarningPrinter(cli);
    }

    @Override
    public Integer call() {
        String format = outputFormat.choice(FORMATS);
        ResourceTable kind = resource.kind();
        Optional<String> name = resource.name();
        if (limit < 1) {
            throw CommandException.trouble("--limit must be at least 1");
        }
        List<Parameter> query = ListFilters.parameters(kind, filters, Optional.ofNullable(search));
        if (name.isPresent() && !query.isEmpty()) {
            throw CommandException.trouble("give either a name or filters, not both");
        }
        try (RestClient server = options.connect(cli)) {
            ResourceClient client = new ResourceClient(server, kind);
            if (kind == ResourceTable.COMMITS) {
                statusWarnings.query(server, "");
            }
            int most = all ? Integer.MAX_VALUE : limit;
            if (watch) {
                return watch(
                        kind,
                        format,
                        () ->
                                name.map(one -> List.of(get(client, one).summary()))
                                        .orElseGet(() -> list(client, query, most).items()));
            }
            if (name.isPresent()) {
                ResourceClient.Item item = get(client, name.get());
                print(
                        format,
                        item.detail(),
                        () -> rows(format, kind, shown(format, kind, List.of(item.summary()))));
            } else {
                printList(format, kind, list(client, query, most));
            }
            return 0;
        }
    }

    /** Prints each warning once, also while watching. */
    private ResourceClient.Found list(ResourceClient client, List<Parameter> query, int most) {
        ResourceClient.Found found = client.list(query, most);
        for (String warning : found.warnings()) {
            if (printedWarnings.add(warning)) {
                cli.err().println("warning: " + OutputText.plain(warning));
                cli.err().flush();
            }
        }
        found.items().forEach(this::warnOfStatus);
        return found;
    }

    private ResourceClient.Item get(ResourceClient client, String name) {
        ResourceClient.Item item = client.get(name);
        warnOfStatus(item.summary());
        return item;
    }

    /** Only agents and fleets have a status. */
    private void warnOfStatus(Value summary) {
        var fleet = new FleetSummaryView(summary);
        statusWarnings.print(
                WarningText.of(new AgentSummaryView(summary).revisionStatus().warnings(), ""));
        statusWarnings.print(
                WarningText.of(fleet.status().revisionStatus().warnings(), fleet.fleet().name()));
    }

    private void printList(String format, ResourceTable kind, ResourceClient.Found found) {
        Map<String, Value> page = new LinkedHashMap<>();
        page.put("total", Value.of(found.total()));
        page.put("items", new Value.Sequence(found.items()));
        print(
                format,
                new Value.Mapping(page),
                () -> rows(format, kind, shown(format, kind, found.items())));
        if (found.total() > found.items().size()) {
            cli.err()
                    .println(
                            "%d of %d; --all shows the rest"
                                    .formatted(found.items().size(), found.total()));
        }
        if (found.total() == 0 && search != null && List.of("table", "wide").contains(format)) {
            cli.err().println("no " + kind.text() + " match the search");
            if (kind == ResourceTable.AGENTS && COMPONENT_TERM.matcher(search).find()) {
                cli.err()
                        .println(
                                "components are matched by their exact type, and only in configurations from Git");
            }
        }
    }

    private void print(String format, Value value, Supplier<String> rows) {
        cli.out()
                .print(
                        OutputText.structured(format, value)
                                .map(text -> text + "\n")
                                .orElseGet(rows));
    }

    /** Tables have a row for each commit; the formats for scripts have one for each sync. */
    private static List<Value> shown(String format, ResourceTable kind, List<Value> items) {
        boolean hasCommitRows =
                kind == ResourceTable.COMMITS && List.of("table", "wide").contains(format);
        return hasCommitRows ? CommitLines.rows(items) : items;
    }

    private static String rows(String format, ResourceTable kind, List<Value> items) {
        return switch (format) {
            case "csv" -> kind.csv(items);
            case "name" ->
                    items.stream()
                            .map(item -> kind.nameOf(item) + "\n")
                            .collect(Collectors.joining());
            default -> kind.table(items, format.equals("wide"));
        };
    }

    /** Prints new and changed items until the timeout. */
    private int watch(ResourceTable kind, String format, Supplier<List<Value>> poll) {
        Map<String, List<String>> known = new HashMap<>();
        return new RolloutWatch(RolloutCommand.duration(timeout))
                .until(
                        "stopped watching after " + timeout,
                        () -> {
                            List<Value> items = shown(format, kind, poll.get());
                            List<String> entries = entries(format, kind, items);
                            int titles = entries.size() - items.size();
                            if (known.isEmpty() && !items.isEmpty() && titles > 0) {
                                cli.out().println(entries.getFirst());
                            }
                            for (int index = 0; index < items.size(); index++) {
                                Value item = items.get(index);
                                List<String> values =
                                        format.equals("name")
                                                ? List.of()
                                                : kind.stableCells(item, !format.equals("table"));
                                if (!values.equals(known.put(kind.nameOf(item), values))) {
                                    cli.out().println(entries.get(index + titles));
                                }
                            }
                            cli.out().flush();
                            return Optional.empty();
                        });
    }

    /** One text for each item, after the titles if the format has them. */
    private static List<String> entries(String format, ResourceTable kind, List<Value> items) {
        return switch (format) {
            case "json" -> items.stream().map(OutputText::json).toList();
            case "yaml" ->
                    items.stream()
                            .map(item ->
                                    "---\n" + OutputText.structured(format, item).orElseThrow())
                            .toList();
            default -> rows(format, kind, items).lines().toList();
        };
    }
}
