package dev.myriarch.delivery.install.api;

import dev.myriarch.delivery.install.HostPlanner;
import dev.myriarch.delivery.install.HostRequest;
import dev.myriarch.delivery.install.InstallPlan;
import dev.myriarch.delivery.install.InstallPlanFormat;
import dev.myriarch.delivery.install.Platform;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.gen.InstallPlanDto;
import dev.myriarch.platform.gen.InstallPlanFileDto;
import dev.myriarch.platform.gen.InstallPlanOpampDto;
import dev.myriarch.platform.gen.InstallPlanRequestDto;
import dev.myriarch.platform.gen.InstallPlanUpdaterDto;
import dev.myriarch.platform.gen.InstallPlanVersionDto;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Tells new hosts what they are to install. Thread-safe. */
public final class PlanHandler {
    private static final Logger LOG = System.getLogger("dev.myriarch.install");

    private final HostAuthenticator hostAuthenticator;
    private final HostPlanner planner;
    private final Set<Platform> platforms;
    private final Consumer<String> results;
    private final InstantSource clock;

    /**
     * @param platforms that hosts may have
     * @param results told what became of each request
     */
    public PlanHandler(
            HostAuthenticator hostAuthenticator,
            HostPlanner planner,
            Set<Platform> platforms,
            Consumer<String> results,
            InstantSource clock) {
        this.hostAuthenticator = hostAuthenticator;
        this.planner = planner;
        this.platforms = Set.copyOf(platforms);
        this.results = results;
        this.clock = clock;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.GET_INSTALL_PLAN, InstallErrorResponses.counted(this::plan, results));
    }

    private ApiResponse plan(ApiRequest request) throws IOException {
        HostPlanner.Enrollment enrollment = hostAuthenticator.require(request);
        InstallPlanRequestDto body = InstallPlanRequestDto.read(request.json());
        HostRequest host =
                HostRequest.check(
                        new HostRequest.Raw(
                                body.os(),
                                body.arch(),
                                body.attributes().orElse(Map.of()),
                                body.fleet(),
                                body.collectorVersion()),
                        platforms);
        InstallPlan plan = planner.plan(host, enrollment, clock.instant());
        String text = InstallPlanFormat.write(plan);
        LOG.log(
                Level.INFO,
                "a host with the enrollment token {0} installs {1} on {2} for the fleet {3}",
                enrollment.id(),
                plan.collector().version(),
                host.platform(),
                plan.fleet());
        ApiResponse answer =
                wantsJson(request)
                        ? ApiResponse.json(body(plan).toValue())
                        : ApiResponse.text("text/plain; charset=utf-8", text);
        return answer.withHeader("Vary", "Accept");
    }

    private static boolean wantsJson(ApiRequest request) {
        return request.header("Accept")
                .filter(types -> types.toLowerCase(Locale.ROOT).contains("application/json"))
                .isPresent();
    }

    private static InstallPlanDto body(InstallPlan plan) {
        return InstallPlanDto.withFormat(1)
                .fleet(plan.fleet())
                .version(new InstallPlanVersionDto(plan.source().text()))
                .opamp(new InstallPlanOpampDto(plan.endpoint()))
                .collector(body(plan.collector()))
                .supervisor(body(plan.supervisor()))
                .updater(new InstallPlanUpdaterDto(plan.installUpdater()));
    }

    private static InstallPlanFileDto body(InstallPlan.File file) {
        return new InstallPlanFileDto(file.version().toString(), file.url(), file.grant());
    }
}
