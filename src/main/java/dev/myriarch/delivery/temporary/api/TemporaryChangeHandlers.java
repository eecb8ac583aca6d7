package dev.myriarch.delivery.temporary.api;

import dev.myriarch.delivery.temporary.Probe;
import dev.myriarch.delivery.temporary.SampledRecord;
import dev.myriarch.delivery.temporary.TemporaryChange;
import dev.myriarch.delivery.temporary.TemporaryChangePlanner.Plan;
import dev.myriarch.delivery.temporary.TemporaryChangePlanner.Request;
import dev.myriarch.delivery.temporary.TemporaryChanges;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.api.VisibleAgents;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.gen.SampledRecordDto;
import dev.myriarch.platform.gen.SampledRecordListDto;
import dev.myriarch.platform.gen.TemporaryChangeDto;
import dev.myriarch.platform.gen.TemporaryChangeObstacleDto;
import dev.myriarch.platform.gen.TemporaryChangePlanDto;
import dev.myriarch.platform.gen.TemporaryChangeRequestDto;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operations of taps and debug logs. Thread-safe. */
public record TemporaryChangeHandlers(
        TemporaryChanges changes, VisibleAgents agents, TapSummaries summaries) {
    private static final Duration MIN_DURATION = Duration.ofSeconds(10);
    private static final int PAGE_RECORDS = 500;
    private static final int PAGE_BYTES = 1 << 20;

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.PLAN_TEMPORARY_CHANGE, this::plan,
                Operation.START_TEMPORARY_CHANGE, this::start,
                Operation.GET_TEMPORARY_CHANGE, this::get,
                Operation.END_TEMPORARY_CHANGE, this::end,
                Operation.LIST_TEMPORARY_CHANGE_RECORDS, this::records,
                Operation.GET_TAP_SUMMARY, this::summary);
    }

    private ApiResponse plan(ApiRequest request) throws IOException {
        Agent agent = agents.changeable(request);
        Request wanted = read(request);
        Plan plan = changes.plan(agent, request.required(Principal.class), wanted);
        return ApiResponse.json(
                TemporaryChangePlanDto.withAllowed(plan.obstacle().isEmpty())
                        .obstacle(
                                plan.obstacle()
                                        .map(each ->
                                                new TemporaryChangeObstacleDto(
                                                        each.code(),
                                                        each.reason(),
                                                        each.isForceable())))
                        .warnings(plan.warnings())
                        .duration(GoDuration.format(wanted.duration()))
                        .maxRecords(plan.terms().maxRecords())
                        .maxBytes(TemporaryChange.MAX_BYTES)
                        .oneIn(plan.terms().oneIn())
                        .toValue());
    }

    private ApiResponse start(ApiRequest request) throws IOException {
        TemporaryChange change =
                changes.start(
                        agents.changeable(request),
                        request.required(Principal.class),
                        read(request));
        return ApiResponse.json(201, body(change).toValue());
    }

    private ApiResponse get(ApiRequest request) {
        return ApiResponse.json(body(find(request, agents.agent(request))).toValue());
    }

    private ApiResponse end(ApiRequest request) {
        Agent agent = agents.changeable(request);
        boolean force =
                request.required(Query.class).text("force").filter("true"::equals).isPresent();
        TemporaryChange ended =
                changes.end(find(request, agent), agent, request.required(Principal.class), force);
        return ApiResponse.json(body(ended).toValue());
    }

    /** The change is read first: if it has finished, no record can follow this page unnoticed. */
    private ApiResponse records(ApiRequest request) {
        Agent agent = agents.changeable(request);
        TemporaryChange change = find(request, agent);
        changes.requireReader(change, agent, request.required(Principal.class));
        int after = request.required(Query.class).integer("after");
        List<SampledRecord.Numbered> page =
                changes.store().records(change.id(), after, PAGE_RECORDS, PAGE_BYTES);
        boolean more =
                !page.isEmpty()
                        && !changes.store()
                                .records(change.id(), page.getLast().sequence(), 1, 1)
                                .isEmpty();
        return ApiResponse.json(
                new SampledRecordListDto(
                                body(change),
                                page.stream().map(TemporaryChangeHandlers::body).toList(),
                                more)
                        .toValue());
    }

    private ApiResponse summary(ApiRequest request) {
        Agent agent = agents.changeable(request);
        TemporaryChange change = find(request, agent);
        changes.requireReader(change, agent, request.required(Principal.class));
        if (!(change.terms().probe() instanceof Probe.Tap tap)) {
            throw invalid("only a tap has a summary");
        }
        OtlpSignal signal = OtlpSignal.ofPipeline(tap.pipeline()).orElseThrow();
        return ApiResponse.json(summaries.of(change.id(), signal).toValue());
    }

    private TemporaryChange find(ApiRequest request, Agent agent) {
        return AgentId.parse(request.path("change"))
                .flatMap(id -> changes.store().find(id.uuid()))
                .filter(change -> change.agent().equals(agent.id()))
                .orElseThrow(() ->
                        new MyriarchException(
                                ErrorCode.NOT_FOUND, "the agent has no such temporary change"));
    }

    private static Request read(ApiRequest request) throws IOException {
        TemporaryChangeRequestDto body = TemporaryChangeRequestDto.read(request.json());
        Probe probe = probe(body);
        Optional<Duration> duration =
                body.duration().isEmpty()
                        ? Optional.of(probe.defaultDuration())
                        : GoDuration.parse(body.duration().get()).map(GoDuration::toDuration);
        return new Request(
                probe,
                duration.filter(each ->
                                each.compareTo(MIN_DURATION) >= 0
                                        && each.compareTo(probe.maxDuration()) <= 0)
                        .orElseThrow(() ->
                                invalid(
                                        "duration must be between %s and %s"
                                                .formatted(
                                                        GoDuration.format(MIN_DURATION),
                                                        GoDuration.format(probe.maxDuration())))),
                body.maxRecords().map(Number::intValue).orElse(probe.defaultRecords()),
                body.oneIn().map(Number::intValue),
                body.force().orElse(false),
                body.reason().orElse("").strip());
    }

    private static Probe probe(TemporaryChangeRequestDto body) {
        if (body.kind().equals("tap")) {
            return new Probe.Tap(
                    body.pipeline()
                            .orElseThrow(() -> invalid("a tap needs pipeline, such as logs/app")),
                    body.position().filter("before"::equals).isPresent());
        }
        if (body.pipeline().isPresent()
                || body.position().isPresent()
                || body.oneIn().isPresent()) {
            throw invalid("pipeline, position and oneIn are for the kind tap only");
        }
        return new Probe.DebugLog();
    }

    private static MyriarchException invalid(String message) {
        return new MyriarchException(ErrorCode.BAD_REQUEST, message);
    }

    private static TemporaryChangeDto body(TemporaryChange change) {
        TemporaryChange.Terms terms = change.terms();
        Optional<Probe.Tap> tap =
                terms.probe() instanceof Probe.Tap found ? Optional.of(found) : Optional.empty();
        Optional<TemporaryChange.Finish> finish = change.progress().finish();
        return TemporaryChangeDto.withId(change.id())
                .agentId(change.agent().uuid())
                .kind(terms.probe().kind())
                .pipeline(tap.map(Probe.Tap::pipeline))
                .signal(tap.map(Probe.Tap::signal))
                .position(tap.map(Probe.Tap::position))
                .state(change.progress().state().text())
                .outcome(finish.map(each -> each.outcome().text()))
                .message(finish.map(TemporaryChange.Finish::message).orElse(""))
                .requestedBy(change.requester().name())
                .createdAt(terms.createdAt())
                .endsAt(terms.endsAt())
                .oneIn(terms.oneIn())
                .records(change.progress().records())
                .bytes(change.progress().bytes())
                .maxRecords(terms.maxRecords())
                .maxBytes(TemporaryChange.MAX_BYTES)
                .onHost(change.host().isPresent())
                .removalWaitsFor(
                        Optional.of(change.host().waitsFor()).filter(text -> !text.isEmpty()))
                .missingRecords(tap.map(_ -> change.progress().count().missing()))
                .missingCount(tap.map(_ -> change.progress().count().state().text()));
    }

    static SampledRecordDto body(SampledRecord.Numbered numbered) {
        SampledRecord record = numbered.record();
        return SampledRecordDto.withSequence(numbered.sequence())
                .bytes(record.bytes())
                .items(record.items())
                .resource(object(record.resource()))
                .scope(object(record.scope()))
                .record(object(record.record()));
    }

    private static Value.Mapping object(Value value) {
        return new Value.Mapping(value.entriesOrEmpty());
    }
}
