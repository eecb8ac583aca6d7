package dev.myriarch.myrctl.view;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.gen.view.AcceptedFailuresView;
import dev.myriarch.platform.gen.view.FleetFailureView;
import dev.myriarch.platform.gen.view.FleetFailuresView;
import java.util.List;
import java.util.stream.Collectors;

/** The failures of a fleet as text. */
public final class FailureFormatter {
    private FailureFormatter() {}

    public static String open(FleetFailuresView response) {
        return response.items().isEmpty() ? "no open failure\n" : list(response.items());
    }

    /** The result, and the failures that stay open. */
    public static String accepted(AcceptedFailuresView response) {
        return plain(response.message()) + "\n" + list(response.open());
    }

    private static String list(List<FleetFailureView> failures) {
        return failures.stream()
                .map(each ->
                        plain(each.id())
                                + "  "
                                + plain(each.text())
                                + "\n"
                                + change(each)
                                + line("Hosts:     ", plain(String.join(", ", each.hosts())))
                                + line("Waits for: ", plain(each.waitsFor())))
                .collect(Collectors.joining());
    }

    /** The revision itself can be a commit of another team. */
    private static String change(FleetFailureView failure) {
        List<String> commits = CommitLines.of(failure.commits());
        return commits.isEmpty()
                ? line("Revision:  ", ShortRevision.of(plain(failure.revision())))
                : commits.stream()
                        .map(each -> line("Commit:    ", plain(each)))
                        .collect(Collectors.joining());
    }

    private static String line(String label, String text) {
        return text.isEmpty() ? "" : "  " + label + text + "\n";
    }
}
