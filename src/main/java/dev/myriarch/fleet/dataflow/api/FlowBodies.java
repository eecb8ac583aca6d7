package dev.myriarch.fleet.dataflow.api;

import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.ByteFigures;
import dev.myriarch.fleet.dataflow.ByteKey;
import dev.myriarch.fleet.dataflow.ByteTotals;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.CurrentFlow;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.ErrorCause;
import dev.myriarch.fleet.dataflow.FleetFlow;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.fleet.dataflow.Queued;
import dev.myriarch.fleet.dataflow.VolumeRanking;
import dev.myriarch.lib.base.output.ByteRates;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.gen.AgentFlowDto;
import dev.myriarch.platform.gen.AgentLogEntryDto;
import dev.myriarch.platform.gen.DestinationOutageDto;
import dev.myriarch.platform.gen.FlowAgentDto;
import dev.myriarch.platform.gen.FlowBytesDto;
import dev.myriarch.platform.gen.FlowComponentDto;
import dev.myriarch.platform.gen.FlowComponentSignalDto;
import dev.myriarch.platform.gen.FlowDroppingDto;
import dev.myriarch.platform.gen.FlowErrorDto;
import dev.myriarch.platform.gen.FlowFleetDto;
import dev.myriarch.platform.gen.FlowOverviewDto;
import dev.myriarch.platform.gen.FlowPointDto;
import dev.myriarch.platform.gen.FlowSignalTotalsDto;
import dev.myriarch.platform.gen.FlowTotalsDto;
import dev.myriarch.platform.gen.VolumeListDto;
import dev.myriarch.platform.gen.VolumeRankingDto;
import dev.myriarch.platform.gen.VolumeRowDto;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The response bodies for data flow. */
public final class FlowBodies {
    /** Rates are stored as floats, whose further digits mean nothing. */
    private static final MathContext PRECISION = new MathContext(6);

    private FlowBodies() {}

    static FlowTotalsDto totals(FlowFigures figures) {
        FlowFigures kinds = figures.byKind();
        List<FlowSignalTotalsDto> signals =
                kinds.components().keySet().stream()
                        .map(ComponentSignal::signal)
                        .distinct()
                        .sorted()
                        .map(signal -> {
                            ComponentFigures in =
                                    kinds.of(
                                            new ComponentSignal(
                                                    new ComponentRef(
                                                            FlowComponentKind.RECEIVER, ""),
                                                    signal));
                            ComponentFigures out =
                                    kinds.of(
                                            new ComponentSignal(
                                                    new ComponentRef(
                                                            FlowComponentKind.EXPORTER, ""),
                                                    signal));
                            return new FlowSignalTotalsDto(
                                    signal.text(),
                                    round(in.accepted()),
                                    round(in.lost()),
                                    round(out.sent()),
                                    round(out.lost()));
                        })
                        .toList();
        ComponentFigures all =
                kinds.components().values().stream()
                        .reduce(ComponentFigures.ZERO, ComponentFigures::plus);
        return FlowTotalsDto.withSignals(signals)
                .queueSize(round(all.queueSize()))
                .queueCapacity(round(all.queueCapacity()))
                .memoryBytes(Math.round(figures.memoryBytes()))
                .cpuCores(round(figures.cpu()))
                .receivedBytes(bytes(figures, ByteKey.RECEIVED))
                .sentBytes(bytes(figures, ByteKey.SENT));
    }

    /** Empty where no agent measures them. A mean over time has fractions of agents. */
    private static Optional<FlowBytesDto> bytes(FlowFigures figures, ByteKey key) {
        return Optional.of(figures.bytesOf(key))
                .filter(ByteFigures::isMeasured)
                .map(each ->
                        new FlowBytesDto(
                                round(each.bytes()),
                                (int) Math.max(1, Math.round(each.agents())),
                                (int) Math.round(each.unmeasured())));
    }

    /** Every component that has figures or an error. */
    public static List<FlowComponentDto> components(
            FlowFigures figures, Map<ComponentRef, ComponentError> errors) {
        Map<ComponentRef, List<FlowComponentSignalDto>> signals = new TreeMap<>();
        errors.keySet().forEach(component -> signals.put(component, new ArrayList<>()));
        figures.bytes().keySet().stream()
                .map(ByteKey::component)
                .filter(component -> !component.id().isEmpty())
                .forEach(component -> signals.put(component, new ArrayList<>()));
        figures.ofRealComponents()
                .forEach((key, each) ->
                        signals.computeIfAbsent(key.component(), _ -> new ArrayList<>())
                                .add(
                                        FlowComponentSignalDto.withSignal(key.signal().text())
                                                .accepted(round(each.accepted()))
                                                .refused(round(each.refused()))
                                                .sent(round(each.sent()))
                                                .failed(round(each.failed()))
                                                .queueSize(round(each.queueSize()))
                                                .queueCapacity(round(each.queueCapacity()))
                                                .bytes(bytes(figures, ByteKey.of(key)))
                                                .silentLoss(flag(each.hasSilentLoss()))));
        return signals.entrySet().stream()
                .map(entry ->
                        new FlowComponentDto(
                                entry.getKey().kind().text(),
                                entry.getKey().id(),
                                entry.getValue(),
                                Optional.ofNullable(errors.get(entry.getKey()))
                                        .map(error ->
                                                new FlowErrorDto(
                                                        error.at(),
                                                        error.agent().uuid(),
                                                        error.message(),
                                                        ErrorCause.of(error.message()))),
                                bytes(figures, ByteKey.of(entry.getKey()))))
                .toList();
    }

    static AgentFlowDto agent(AgentFlow flow, Instant now) {
        List<FlowSample> samples = flow.samples();
        Optional<FlowSample> latest = samples.reversed().stream().findFirst();
        FlowFigures current = ByteTotals.of(FlowHistory.current(samples));
        return AgentFlowDto.withReporting(
                        FlowHistory.expiry(samples).filter(now::isBefore).isPresent())
                .reportedAt(latest.map(FlowSample::to))
                .processStartedAt(latest.map(FlowSample::processStart))
                .totals(totals(current))
                .components(components(current, flow.errors()))
                .dropping(
                        flow.dropping().map(each -> dropping(each, Queued.of(each, samples), now)))
                .history(
                        samples.stream()
                                .map(sample ->
                                        new FlowPointDto(
                                                sample.to(),
                                                totals(ByteTotals.of(sample.figures()))))
                                .toList())
                .contents(ContentBodies.ofAgent(samples, now));
    }

    static FlowAgentDto topAgent(CurrentFlow agent, Instant now) {
        return new FlowAgentDto(
                agent.agent().uuid(),
                agent.hostName(),
                totals(ByteTotals.of(agent.figures())),
                agent.dropping().map(each -> dropping(each, agent.queued(), now)));
    }

    static FlowOverviewDto overview(
            List<FleetFlow> fleets,
            Optional<List<FlowAgentDto>> agents,
            List<DestinationOutageDto> outages) {
        return FlowOverviewDto.withAgentsReporting(
                        fleets.stream().mapToInt(FleetFlow::agentsReporting).sum())
                .agentsDropping(fleets.stream().mapToInt(FleetFlow::agentsDropping).sum())
                .totals(
                        totals(
                                FlowFigures.sum(
                                        fleets.stream()
                                                .map(fleet -> fleet.figures().byKind())
                                                .toList())))
                .fleets(
                        fleets.stream()
                                .map(fleet ->
                                        new FlowFleetDto(
                                                fleet.fleet(),
                                                fleet.agentsReporting(),
                                                fleet.agentsDropping(),
                                                totals(fleet.figures()),
                                                Optional.of(fleet.agentsQueued())))
                                .toList())
                .agents(agents)
                .agentsQueued(Optional.of(fleets.stream().mapToInt(FleetFlow::agentsQueued).sum()))
                .outages(Optional.of(outages));
    }

    static DestinationOutageDto outage(Outage outage, Instant now) {
        return DestinationOutageDto.withDestination(outage.destination())
                .since(outage.since())
                .fleets(outage.fleets())
                .agents(outage.agents())
                .agentsQueued(outage.queued())
                .fullAt(outage.fullAt())
                .cause(outage.cause())
                .message(outage.describe(now));
    }

    static VolumeRankingDto ranking(VolumeRanking ranking) {
        return new VolumeRankingDto(
                row(ranking.total()),
                list(ranking, VolumeRanking.Subject.FLEETS),
                list(ranking, VolumeRanking.Subject.DESTINATIONS),
                list(ranking, VolumeRanking.Subject.SOURCES),
                list(ranking, VolumeRanking.Subject.HOSTS));
    }

    private static VolumeListDto list(VolumeRanking ranking, VolumeRanking.Subject subject) {
        return new VolumeListDto(
                ranking.count(subject),
                ranking.top(subject).stream().map(FlowBodies::row).toList());
    }

    private static VolumeRowDto row(VolumeRanking.Row row) {
        ByteFigures current = row.current();
        return VolumeRowDto.withName(row.name())
                .fleet(row.fleet())
                .agentId(row.agent().map(AgentId::uuid))
                .currentBytesPerDay(
                        Optional.of(perDay(current.bytes())).filter(_ -> current.isMeasured()))
                .meanBytesPerDay(row.trend().mean().map(FlowBodies::perDay))
                .previousBytesPerDay(row.trend().previous().map(FlowBodies::perDay))
                .agents((int) current.agents())
                .unmeasuredAgents((int) current.unmeasured());
    }

    private static double perDay(double perSecond) {
        return round(perSecond * ByteRates.SECONDS_PER_DAY);
    }

    static AgentLogEntryDto log(CollectorLogEntry entry) {
        return AgentLogEntryDto.withTime(entry.lastAt())
                .firstTime(entry.firstAt())
                .count(entry.count())
                .severity(entry.isError() ? "error" : "warning")
                .componentKind(entry.component().map(component -> component.kind().text()))
                .componentId(entry.component().map(ComponentRef::id))
                .message(entry.message());
    }

    private static FlowDroppingDto dropping(
            Dropping dropping, Optional<Queued> queued, Instant now) {
        ComponentRef component = dropping.source().component();
        return FlowDroppingDto.withSince(dropping.since())
                .componentKind(component.kind().text())
                .componentId(component.id())
                .signal(dropping.source().signal().text())
                .reason(dropping.reason().text())
                .message(
                        dropping.describe()
                                + queued.map(each -> "; " + each.describe(now)).orElse(""))
                .queued(flag(queued.isPresent()))
                .fullAt(queued.flatMap(Queued::fullAt))
                .silentLoss(flag(dropping.isSilent()));
    }

    private static Optional<Boolean> flag(boolean isSet) {
        return isSet ? Optional.of(true) : Optional.empty();
    }

    static double round(double number) {
        return number == 0 ? 0 : BigDecimal.valueOf(number).round(PRECISION).doubleValue();
    }
}
