package dev.myriarch.delivery.history;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.fleet.agent.ConfigFailure;
import dev.myriarch.lib.base.Ellipsis;
import java.util.List;
import java.util.Optional;

/**
 * What went wrong, and on which hosts. Pure.
 *
 * @param error in the words of the collector or the check; may be empty
 * @param hosts the names of some of the {@code hostCount} hosts
 */
public record HostFault(String error, List<String> hosts, int hostCount, Evidence evidence) {
    public static final HostFault NONE = new HostFault("", List.of(), 0, Evidence.NONE);

    private static final int MAX_ERROR = 500;

    /** Unchanged hosts work if they lose or queue less than this share of what changed ones do. */
    private static final double MAX_CONTROL_SHARE = 0.1;

    public HostFault {
        error = Ellipsis.inMiddle(Expectations.withoutDeclaration(error), MAX_ERROR);
        hosts = hosts.stream().limit(HistoryReason.MAX_ITEMS).toList();
    }

    /** What tells a fault of the change from one of a destination or a host. */
    public enum Evidence {
        NONE(""),
        UNCHANGED_HOSTS_DELIVER("only hosts with the change fail"),
        RESTORED_HOSTS_DELIVER("the failed hosts deliver again with their previous configuration"),
        RESTORED_HOST_FAILS("a host has also failed with its previous configuration"),
        OUTAGE_ENDED(
                "the hosts also failed with their previous configuration, and now deliver again"),
        OTHER_HOSTS_APPLIED("other hosts of the fleet have applied their configuration"),
        ONLY_IN_CONFIGURATION("found in the new configuration; this rollout has changed no host");

        private final String text;

        Evidence(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    public boolean isValidationTimeout() {
        return ConfigFailure.isValidationTimeout(error);
    }

    /** From the rollout alone; {@link HostFaults} adds what its targets show. */
    static HostFault of(Rollout rollout) {
        List<CheckFinding> open = openFindings(rollout);
        if (open.isEmpty()) {
            return new HostFault(OperatorPause.shownReason(rollout), List.of(), 0, Evidence.NONE);
        }
        CheckFinding worst = open.getFirst();
        if (worst.subject().code() == FindingCode.PIPELINE_CHANGED
                && rollout.counts().of(TargetStatus.PENDING) == rollout.counts().total()) {
            return new HostFault(worst.text(), List.of(), 0, Evidence.ONLY_IN_CONFIGURATION);
        }
        List<CheckFinding> exports = open.stream().filter(CheckFinding::isRetryableExport).toList();
        return new HostFault(
                worst.text(),
                worst.extent().hosts(),
                worst.extent().agents(),
                !exports.isEmpty() && exports.stream().allMatch(HostFault::sparesUnchangedHosts)
                        ? Evidence.UNCHANGED_HOSTS_DELIVER
                        : Evidence.NONE);
    }

    /** The worst first. */
    static List<CheckFinding> openFindings(Rollout rollout) {
        return DataFlowNotes.findings(rollout).stream()
                .filter(CheckFinding::isOpen)
                .sorted(CheckFinding.ORDER)
                .toList();
    }

    /** Compares the latest point at which the fault showed and unchanged hosts reported. */
    private static boolean sparesUnchangedHosts(CheckFinding finding) {
        Optional<Measurement.Point> latest =
                finding.measurement().stream()
                        .flatMap(each -> each.series().reversed().stream())
                        .filter(each -> each.at().isAfter(finding.extent().since()))
                        .filter(each -> each.changed() > 0 && each.control().isPresent())
                        .findFirst();
        return latest.filter(
                        each -> each.control().orElseThrow() < each.changed() * MAX_CONTROL_SHARE)
                .isPresent();
    }
}
