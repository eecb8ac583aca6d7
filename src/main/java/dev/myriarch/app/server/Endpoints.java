package dev.myriarch.app.server;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.myriarch.app.hold.HoldApiFilter;
import dev.myriarch.app.module.Capability;
import dev.myriarch.app.module.Core;
import dev.myriarch.app.module.EvidenceCapability;
import dev.myriarch.app.observe.PeerMemoryMetrics;
import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.app.settings.Version;
import dev.myriarch.delivery.temporary.otlp.RecordsEndpoint;
import dev.myriarch.fleet.dataflow.otlp.SelfTelemetryEndpoint;
import dev.myriarch.lib.base.Coalesced;
import dev.myriarch.lib.http.assets.StaticFiles;
import dev.myriarch.lib.http.filter.AccessLog;
import dev.myriarch.lib.http.filter.AllowedHosts;
import dev.myriarch.lib.http.filter.ClientAddress;
import dev.myriarch.lib.http.filter.CrossOriginGuard;
import dev.myriarch.lib.http.filter.LogContextFilter;
import dev.myriarch.lib.http.filter.SecurityHeadersFilter;
import dev.myriarch.lib.http.filter.TraceFilter;
import dev.myriarch.lib.http.net.PeerMemory;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.Router;
import dev.myriarch.lib.http.rest.RouterOptions;
import dev.myriarch.lib.http.server.ThreadHttpServer;
import dev.myriarch.platform.audit.api.AuditFilter;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.api.AuthFilter;
import dev.myriarch.platform.auth.api.HostRoutes;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.auth.token.HostRoute;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.hold.pg.RestoreMonitor;
import dev.myriarch.platform.system.api.ApiRoutes;
import dev.myriarch.platform.system.api.IdempotencyFilter;
import dev.myriarch.platform.system.api.QueryCheck;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts each handler on the listeners that serve its {@link Audience}. */
final class Endpoints {
    private static final String API = "/api/v1";

    private final ServerSettings settings;
    private final Core core;
    private final PlatformThreadFilter pages = new PlatformThreadFilter();
    private final ClientAddress clients;
    private final RestoreMonitor restore;

    /** Paths that are asked for so often that their log is at level debug. */
    private final Set<String> quiet;

    record ForAgents(
            HttpHandler opamp,
            HttpHandler selfTelemetry,
            HttpHandler temporaryRecords,
            Function<HttpExchange, AgentAuthentication> authenticator,
            BooleanSupplier isDraining) {}

    /**
     * @param name its label in the metrics
     */
    private record Listener(String name, ThreadHttpServer server, Set<Audience> audiences) {}

    Endpoints(ServerSettings settings, Core core, ClientAddress clients, RestoreMonitor restore) {
        this.settings = settings;
        this.core = core;
        this.clients = clients;
        this.restore = restore;
        quiet =
                Stream.concat(
                                Stream.of(
                                        "/healthz",
                                        "/readyz",
                                        "/metrics",
                                        settings.web().opampPath()),
                                Stream.concat(
                                        SelfTelemetryEndpoint.PATHS.stream(),
                                        RecordsEndpoint.PATHS.stream()))
                        .collect(Collectors.toUnmodifiableSet());
    }

    void mount(
            Listeners listeners, AuthFilter auth, List<Capability> capabilities, ForAgents agents) {
        PeerMemoryMetrics.register(core.metrics(), listeners.main().memory());
        Readiness readiness =
                new Readiness(core.database(), core.cluster().connected(), System::nanoTime)
                        .askedAhead();
        // The drain comes first, so a load balancer learns of the stop while requests still work.
        HttpHandler ready =
                PlainHandlers.readiness(
                        () -> !agents.isDraining().getAsBoolean() && readiness.getAsBoolean());
        // Made once, so that two listeners share their rate limits and quotas.
        Map<String, HttpHandler> forHosts = hostPaths(capabilities, agents);
        List<ApiFilter> apiFilters = apiFilters(auth);
        for (Listener listener : withAudiences(listeners)) {
            core.requests().watch(listener.name(), listener.server());
            HttpHandler other =
                    listener.audiences().contains(Audience.USERS)
                            ? mountForUsers(listener)
                            : mountNotFound(listener);
            mountForHosts(listener, forHosts);
            List<Filter> api = mount(listener, "/api", router(listener, apiFilters, capabilities));
            api.addAll(allowedHosts());
            api.add(CrossOriginGuard.forBrowserEndpoints());
            mountExactly(listener, "/healthz", PlainHandlers.health(), other);
            mountExactly(listener, "/readyz", ready, other);
        }
        listeners.metrics().ifPresent(listener -> mountMetrics(listener, ready));
    }

    private List<Listener> withAudiences(Listeners listeners) {
        Set<Audience> onMain =
                settings.web().hosts().onMainListener()
                        ? Set.of(Audience.USERS, Audience.HOSTS)
                        : Set.of(Audience.USERS);
        return Stream.concat(
                        Stream.of(new Listener("main", listeners.main(), onMain)),
                        listeners.agents().stream()
                                .map(own -> new Listener("agents", own, Set.of(Audience.HOSTS))))
                .toList();
    }

    /** What hosts call outside the REST API, by path. */
    private Map<String, HttpHandler> hostPaths(List<Capability> capabilities, ForAgents agents) {
        Map<String, HttpHandler> paths = new HashMap<>();
        SelfTelemetryEndpoint.PATHS.forEach(path -> paths.put(path, agents.selfTelemetry()));
        RecordsEndpoint.PATHS.forEach(path -> paths.put(path, agents.temporaryRecords()));
        // Last: agents must stay connected, so an opamp.path that is the same wins.
        paths.put(
                settings.web().opampPath(),
                new HostRoutes(
                        settings.web().opampPath(),
                        capabilities.stream()
                                .flatMap(each -> each.hostRoutes().stream())
                                .map(this::checkingForRestore)
                                .toList(),
                        agents.authenticator(),
                        agents.opamp(),
                        clients,
                        core.clock()));
        paths.replaceAll((_, handler) -> unlessHeld(handler));
        return paths;
    }

    private HttpHandler unlessHeld(HttpHandler handler) {
        HttpHandler refusal = PlainHandlers.unavailable(HoldApiFilter.UNAVAILABLE);
        return exchange -> (restore.current().isPresent() ? refusal : handler).handle(exchange);
    }

    /**
     * Checks for a restore on every request instead of relying on the last poll, because host
     * routes return secrets and credentials.
     */
    private HostRoute checkingForRestore(HostRoute route) {
        return new HostRoute(
                route.method(),
                route.path(),
                request ->
                        restore.check().isPresent()
                                ? HostRoute.Response.text(503, HoldApiFilter.UNAVAILABLE + "\n")
                                : route.handler().apply(request));
    }

    /** A host at the wrong listener gets an error, where the UI would respond with 200. */
    private void mountForHosts(Listener listener, Map<String, HttpHandler> paths) {
        boolean serves = listener.audiences().contains(Audience.HOSTS);
        HttpHandler misdirected = PlainHandlers.misdirected();
        paths.forEach((path, handler) ->
                mount(listener, path, serves ? handler : misdirected)
                        .add(CrossOriginGuard.forAgentEndpoints()));
    }

    /** Mounts what users call outside the REST API, and returns the handler of all other paths. */
    private HttpHandler mountForUsers(Listener listener) {
        HttpHandler ui = StaticFiles.ofClassPath("META-INF/ui", clients);
        mount(listener, "/", ui).addAll(allowedHosts());
        if (settings.web().metrics()) {
            mountExactly(listener, "/metrics", PlainHandlers.metrics(core.metrics()), ui);
        }
        mountExactly(listener, "/licenses", PlainHandlers.licences(), ui);
        mountExactly(
                listener,
                "/.well-known/security.txt",
                PlainHandlers.securityContact(Version.repository(), core.clock()),
                ui);
        mountExactly(listener, "/openapi.yaml", PlainHandlers.contract(), ui);
        mountExactly(
                listener,
                "/.well-known/myriarch-signing-key.pem",
                unlessHeld(
                        PlainHandlers.signingKeys(
                                new Coalesced<>(
                                        EvidenceCapability.keys(core, settings.signingKey())
                                                ::pem))),
                ui);
        return ui;
    }

    private HttpHandler mountNotFound(Listener listener) {
        HttpHandler notFound = PlainHandlers.notFound();
        mount(listener, "/", notFound);
        return notFound;
    }

    private List<Filter> allowedHosts() {
        return settings.web()
                .allowedHosts()
                .<List<Filter>>map(names -> List.of(new AllowedHosts(names)))
                .orElse(List.of());
    }

    /** Metrics and probes only. Here a probe does not queue behind the TLS handshakes of agents. */
    private void mountMetrics(ThreadHttpServer listener, HttpHandler ready) {
        core.requests().watch("metrics", listener);
        Filter headers = new SecurityHeadersFilter(new ClientAddress(List.of()));
        HttpHandler other = PlainHandlers.notFound();
        Map.of(
                        "/",
                        other,
                        "/metrics",
                        PlainHandlers.exactly(
                                "/metrics", PlainHandlers.metrics(core.metrics()), other),
                        "/readyz",
                        PlainHandlers.exactly("/readyz", ready, other),
                        "/healthz",
                        PlainHandlers.exactly("/healthz", PlainHandlers.health(), other))
                .forEach((path, handler) ->
                        listener.createContext(path, handler).getFilters().add(headers));
    }

    private void mountExactly(
            Listener listener, String path, HttpHandler handler, HttpHandler otherwise) {
        mount(listener, path, PlainHandlers.exactly(path, handler, otherwise));
    }

    /** The filters, to which more may be added behind the first ones. */
    private List<Filter> mount(Listener listener, String path, HttpHandler handler) {
        List<Filter> filters = listener.server().createContext(path, handler).getFilters();
        if (listener.audiences().contains(Audience.USERS)) {
            filters.add(pages);
        }
        filters.add(new TraceFilter(core.tracer(), quiet::contains));
        filters.add(new LogContextFilter(clients, core.clock()));
        filters.add(
                new AccessLog(
                        clients,
                        core.clock(),
                        request -> !settings.web().accessLog() || quiet.contains(request)));
        filters.add(core.requests().requests(listener.name()));
        filters.add(new SecurityHeadersFilter(clients));
        return filters;
    }

    private Router router(
            Listener listener, List<ApiFilter> filters, List<Capability> capabilities) {
        int usual = settings.web().maxBodyBytes();
        int room = listener.server().memory().largestBody(PeerMemory.Kind.PEOPLE);
        Set<String> served =
                Arrays.stream(Operation.values())
                        .filter(operation -> listener.audiences().contains(Audience.of(operation)))
                        .map(Operation::operationId)
                        .collect(Collectors.toSet());
        Map<String, ApiHandler> handlers =
                new HashMap<>(
                        ApiRoutes.handlers(
                                capabilities.stream().map(Capability::handlers).toList()));
        handlers.keySet().retainAll(served);
        return new Router(
                RouterOptions.of(API, usual, clients, core.clock())
                        .withBodyLimits(ApiRoutes.bodyLimits(usual, room)),
                ApiRoutes.all().stream()
                        .filter(route -> served.contains(route.operationId()))
                        .toList(),
                handlers,
                filters);
    }

    private List<ApiFilter> apiFilters(AuthFilter auth) {
        return List.of(
                new DatabaseOutageFilter(settings.web().publicUrl().getPath().replaceAll("/$", "")),
                new ApiPoolQuotaFilter(core.database()),
                new AuditFilter(
                        new AuditLogPg(core.database()), core.clock(), IdempotencyFilter.REPLAYED),
                new HoldApiFilter(auth, restore),
                new KnownSecretsFilter(core::knownSecrets),
                new QueryCheck(),
                new IdempotencyFilter(
                        new KeyValueStorePg(core.database(), core.clock()), core.clock()));
    }
}
