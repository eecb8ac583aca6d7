package dev.myriarch.delivery.version.api;

import dev.myriarch.fleet.gitops.model.Executor;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.ExecutorSummaryDto;
import dev.myriarch.platform.gen.ExecutorSummaryListDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.SourceRefDto;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The executors of the active revision. Thread-safe. */
public final class ExecutorHandlers {
    private final Supplier<Optional<Snapshot>> active;

    public ExecutorHandlers(Supplier<Optional<Snapshot>> active) {
        this.active = active;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_EXECUTORS,
                request ->
                        ApiResponse.json(
                                new ExecutorSummaryListDto(
                                                active.get()
                                                        .map(snapshot ->
                                                                executors(
                                                                        snapshot,
                                                                        request.required(
                                                                                        Principal
                                                                                                .class)
                                                                                .fleets()))
                                                        .orElse(List.of()))
                                        .toValue()));
    }

    private static List<ExecutorSummaryDto> executors(Snapshot snapshot, FleetScope scope) {
        return snapshot.objects().stream()
                .filter(Executor.class::isInstance)
                .map(Executor.class::cast)
                .sorted(Comparator.comparing(Executor::name))
                .map(executor -> executor(snapshot, executor, scope))
                .filter(executor -> scope.seesAll() || !executor.usedBy().isEmpty())
                .toList();
    }

    private static ExecutorSummaryDto executor(
            Snapshot snapshot, Executor executor, FleetScope scope) {
        String url =
                switch (executor.target()) {
                    case Executor.Webhook webhook -> webhook.url();
                    case Executor.Awx awx -> awx.url();
                    case Executor.GitopsPr request -> request.forge().apiUrl();
                };
        return ExecutorSummaryDto.withName(executor.name())
                .type(executor.target().type())
                .description(
                        Optional.of(executor.meta().description()).filter(text -> !text.isEmpty()))
                .target(host(URI.create(url)))
                .source(
                        new SourceRefDto(
                                executor.meta().origin().file(),
                                Optional.of(executor.meta().origin().line()),
                                snapshot.revision()))
                .usedBy(
                        snapshot.fleets().stream()
                                .filter(fleet ->
                                        fleet.updates()
                                                .executorReference()
                                                .equals(Optional.of(executor.name())))
                                .map(Fleet::name)
                                .filter(scope::sees)
                                .toList());
    }

    /** Paths of webhooks are often secrets. */
    private static String host(URI url) {
        return "%s://%s".formatted(url.getScheme(), url.getAuthority());
    }
}
