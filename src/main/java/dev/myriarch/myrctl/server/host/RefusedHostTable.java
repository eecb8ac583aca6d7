package dev.myriarch.myrctl.server.host;

import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.view.Column;
import dev.myriarch.myrctl.view.TextTable;
import dev.myriarch.platform.gen.view.RefusedHostListView;
import dev.myriarch.platform.gen.view.RefusedHostView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads and prints the list of refused hosts. */
final class RefusedHostTable {
    private static final int PAGE = 500;
    private static final int MAX_PAGES = 200;

    private RefusedHostTable() {}

    /** All pages. An entry that moves to another page meanwhile is listed at most once. */
    static List<RefusedHostView> read(RestClient server) {
        Map<String, RefusedHostView> all = new LinkedHashMap<>();
        for (int page = 0; page < MAX_PAGES; page++) {
            List<RestClient.Parameter> query =
                    List.of(
                            new RestClient.Parameter("limit", Integer.toString(PAGE)),
                            new RestClient.Parameter("offset", Integer.toString(page * PAGE)));
            List<RefusedHostView> items =
                    server.get(RefusedHostListView.LIST_REFUSED_HOSTS, Map.of(), query).items();
            items.forEach(item -> all.put(item.id(), item));
            if (items.size() < PAGE) {
                break;
            }
        }
        return List.copyOf(all.values());
    }

    static String text(List<RefusedHostView> hosts) {
        return hosts.isEmpty()
                ? "no credential was refused in the last hour\n"
                : TextTable.of(
                        List.of(
                                Column.of("ID", row -> row.id()),
                                Column.of("HOST", row -> row.hostName()),
                                Column.of("FLEET", row -> row.fleet()),
                                Column.of("ADDRESS", row -> row.address()),
                                Column.of("CAUSE", row -> row.cause()),
                                Column.of("ADMISSION", row -> row.admission()),
                                Column.of("DETAIL", row -> row.detail())),
                        hosts);
    }
}
