package dev.myriarch.myrctl.server;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.myrctl.view.Column;
import dev.myriarch.myrctl.view.TextTable;
import dev.myriarch.platform.gen.view.CaCertificateInfoView;
import dev.myriarch.platform.gen.view.ConnectionOverviewView;
import dev.myriarch.platform.gen.view.ConnectionPlanView;
import dev.myriarch.platform.gen.view.DependencyCountsView;
import dev.myriarch.platform.gen.view.FleetConnectionPlanView;
import dev.myriarch.platform.gen.view.FleetConnectionView;
import dev.myriarch.platform.gen.view.HostDependenciesView;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text output of {@code myrctl connection}. */
final class ConnectionFormatter {
    private ConnectionFormatter() {}

    static String plan(ConnectionPlanView plan) {
        List<Column<FleetConnectionPlanView>> columns =
                List.of(
                        Column.of("FLEET", row -> row.fleet()),
                        Column.of("HOSTS", row -> row.hostsText()),
                        Column.of("BY HAND", row -> row.skippedText()),
                        Column.of("HOSTS GET", row -> row.description()));
        StringBuilder text = new StringBuilder(TextTable.of(columns, plan.fleets()));
        for (CaCertificateInfoView certificate : plan.bundle().certificates()) {
            text.append(
                    "CA: %s, expires %s\n"
                            .formatted(
                                    plain(certificate.subject()), plain(certificate.expiresAt())));
        }
        for (String warning : plan.warnings()) {
            text.append("warning: ").append(plain(warning)).append('\n');
        }
        return text.toString();
    }

    static String overview(ConnectionOverviewView overview) {
        String bundle = plain(overview.bundle().fingerprint()) + plain(overview.bundleProblem());
        StringBuilder text =
                new StringBuilder(
                        TextTable.of(
                                List.of(
                                        List.of("", "CURRENT", "OLD", "UNKNOWN", "WANTED"),
                                        counts("URL", overview.url(), plain(overview.endpoint())),
                                        bundle.isEmpty()
                                                ? List.of(
                                                        "CA bundle",
                                                        "-",
                                                        "-",
                                                        "-",
                                                        "hosts.connection.caFile is not set")
                                                : counts("CA bundle", overview.caBundle(), bundle),
                                        counts("Token", overview.token(), ""))));
        if (!overview.requests().isEmpty()) {
            List<Column<FleetConnectionView>> columns =
                    List.of(
                            Column.of("FLEET", row -> row.fleet()),
                            Column.of("VERSION", row -> row.version()),
                            Column.of("REQUESTED", row -> row.description()));
            text.append('\n').append(TextTable.of(columns, overview.requests()));
        }
        List<HostDependenciesView> hosts = overview.items();
        if (!hosts.isEmpty()) {
            text.append('\n').append(hosts(hosts));
        }
        long omitted = overview.total() - hosts.size();
        if (omitted > 0) {
            text.append("%s not listed; raise --limit\n".formatted(Plural.of(omitted, "host")));
        }
        return text.toString();
    }

    private static List<String> counts(String title, DependencyCountsView counts, String wanted) {
        return List.of(title, counts.currentText(), counts.oldText(), counts.unknownText(), wanted);
    }

    private static String hosts(List<HostDependenciesView> hosts) {
        return TextTable.of(
                List.of(
                        Column.of("HOST", row -> row.hostName()),
                        Column.of("FLEET", row -> row.fleet()),
                        Column.of("STATUS", row -> row.online() ? "online" : "offline"),
                        Column.of("CHANGE", row -> row.canChange() ? "rollout" : "by hand"),
                        Column.of("URL", row -> row.url().state()),
                        Column.of("CA BUNDLE", row -> row.caBundle().state()),
                        Column.of("TOKEN", row -> row.token().state()),
                        Column.of("DETAIL", ConnectionFormatter::details)),
                hosts);
    }

    private static String details(HostDependenciesView host) {
        return Stream.of(host.url(), host.caBundle(), host.token())
                .map(each -> plain(each.detail()))
                .filter(detail -> !detail.isEmpty())
                .distinct()
                .collect(Collectors.joining("; "));
    }
}
