package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists what a server has. */
@Command(
        name = "get",
        description = {
            "Lists a server's agents, fleets, blueprints, rollouts, releases, channels or tokens.",
            "Output formats (-o): table, wide, json, csv or name.",
            "Exit codes: 0 listed, 2 usage or other error, 3 timed out, 4 not signed in or"
                    + " not permitted, 5 no answer."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class GetCommand implements Callable<Integer> {
    private static final int LARGEST_PAGE = 500;
    private static final List<String> FORMS = List.of("table", "wide", "json", "csv", "name");

    private final CliContext cli;

    @Parameters(
            index = "0",
            paramLabel = "LIST",
            description =
                    "agents, fleets, blueprints, rollouts, releases, channels, api-tokens or"
                            + " enrollment-tokens.")
    private String list = "";

    @Option(
            names = {"-f", "--filter"},
            paramLabel = "NAME=VALUE",
            description =
                    "An API filter such as status=offline, as seen in web UI URLs; repeatable.")
    private @Nullable List<String> filters;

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
    }

    @Override
    public Integer call() {
        String form = outputFormat.choice(FORMS);
        ResourceTable resourceTable = ResourceTable.of(list);
        if (limit < 1) {
            throw CommandException.trouble("--limit must be at least 1");
        }
        try (RestClient server = options.connect(cli)) {
            if (watch) {
                return watch(server, resourceTable, form);
            }
            Found found = find(server, resourceTable);
            cli.out().print(print(form, resourceTable, found));
            if (found.total() > found.items().size()) {
                cli.err()
                        .println(
                                "%d of %d; --all shows the rest"
                                        .formatted(found.items().size(), found.total()));
            }
            return 0;
        }
    }

    /** Ends with the time, or with the program. */
    private int watch(RestClient server, ResourceTable resourceTable, String form) {
        Map<String, List<String>> known = new HashMap<>();
        return new RolloutWatch(RolloutCommand.duration(timeout))
                .until(
                        "stopped watching after " + timeout,
                        () -> {
                            List<Value> items = find(server, resourceTable).items();
                            List<String> lines = lines(form, resourceTable, items);
                            int titles = lines.size() - items.size();
                            if (known.isEmpty() && !items.isEmpty() && titles > 0) {
                                cli.out().println(lines.getFirst());
                            }
                            for (int index = 0; index < items.size(); index++) {
                                Value item = items.get(index);
                                List<String> said =
                                        form.equals("name")
                                                ? List.of()
                                                : resourceTable.cells(item, !form.equals("table"));
                                if (!said.equals(known.put(resourceTable.nameOf(item), said))) {
                                    cli.out().println(lines.get(index + titles));
                                }
                            }
                            cli.out().flush();
                            return Optional.empty();
                        });
    }

    /** One for each item, behind the titles where the form has them. */
    private static List<String> lines(String form, ResourceTable resourceTable, List<Value> items) {
        return form.equals("json")
                ? items.stream().map(OutputText::json).toList()
                : print(form, resourceTable, new Found(items, items.size())).lines().toList();
    }

    private Found find(RestClient server, ResourceTable resourceTable) {
        return resourceTable.isPaged()
                ? pages(server, resourceTable)
                : whole(server, resourceTable);
    }

    private record Found(List<Value> items, long total) {}

    private Found whole(RestClient server, ResourceTable resourceTable) {
        Value answer = server.get(resourceTable.operation(), Map.of(), parameters());
        List<Value> items = ResponseFields.list(answer, "items");
        return new Found(
                all ? items : items.subList(0, Math.min(limit, items.size())), items.size());
    }

    private Found pages(RestClient server, ResourceTable resourceTable) {
        List<Value> items = new ArrayList<>();
        int most = all ? Integer.MAX_VALUE : limit;
        boolean grows =
                resourceTable.operation().query().stream()
                        .anyMatch(each -> each.name().equals("after"));
        while (true) {
            int size = Math.min(LARGEST_PAGE, most - items.size());
            List<Parameter> query = new ArrayList<>(parameters());
            query.add(new Parameter("limit", String.valueOf(size)));
            // What begins meanwhile would otherwise push rollouts onto the next page.
            query.add(
                    grows && !items.isEmpty()
                            ? new Parameter("after", ResponseFields.text(items.getLast(), "id"))
                            : new Parameter("offset", String.valueOf(items.size())));
            Value page = server.get(resourceTable.operation(), Map.of(), query);
            List<Value> found = ResponseFields.list(page, "items");
            items.addAll(found);
            long total = ResponseFields.number(page, "total");
            if (found.isEmpty() || items.size() >= Math.min(most, total)) {
                return new Found(items, total);
            }
        }
    }

    private List<Parameter> parameters() {
        List<Parameter> parameters = new ArrayList<>();
        for (String filter : filters == null ? List.<String>of() : filters) {
            int equals = filter.indexOf('=');
            if (equals < 1) {
                throw CommandException.trouble(
                        "a filter must be NAME=VALUE, not \"%s\"".formatted(filter));
            }
            parameters.add(
                    new Parameter(filter.substring(0, equals), filter.substring(equals + 1)));
        }
        return parameters;
    }

    private static String print(String form, ResourceTable resourceTable, Found found) {
        return switch (form) {
            case "json" -> {
                Map<String, Value> fields = new LinkedHashMap<>();
                fields.put("total", Value.of(found.total()));
                fields.put("items", new Value.Sequence(found.items()));
                yield OutputText.json(new Value.Mapping(fields)) + "\n";
            }
            case "csv" -> resourceTable.csv(found.items());
            case "name" -> {
                StringBuilder names = new StringBuilder();
                found.items()
                        .forEach(each -> names.append(resourceTable.nameOf(each)).append('\n'));
                yield names.toString();
            }
            default -> resourceTable.table(found.items(), form.equals("wide"));
        };
    }
}
