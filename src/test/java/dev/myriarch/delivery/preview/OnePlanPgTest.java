package dev.myriarch.delivery.preview;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.preview.api.PlanBodies;
import dev.myriarch.delivery.preview.api.PlanHandlers;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.Route;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.testing.FakeRequest;
import dev.myriarch.testing.TestRedactor;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Plans read every agent, so a replica makes one at a time. */
class OnePlanPgTest {
    private Optional<ApiHandler> plan = Optional.empty();

    /** While it is asked for the branch, a plan is running: then somebody else wants one, too. */
    private final class Asking implements RepositorySource {
        @Override
        public String description() {
            return "asking";
        }

        @Override
        public Fetch fetch(Optional<String> known, Optional<String> since) {
            throw new AssertionError("only the branch is asked for");
        }

        @Override
        public Fetch fetchBranch(String branch) {
            assertThatThrownBy(OnePlanPgTest.this::plan)
                    .isInstanceOf(MyriarchException.class)
                    .hasMessageContaining("another plan is running");
            return new Fetch.Failed("there is no branch " + branch);
        }
    }

    private void plan() throws Exception {
        Operation operation = Operation.PLAN_GIT_OPS_REVISION;
        FakeRequest request =
                new FakeRequest(
                                new Route(
                                        operation.method(),
                                        operation.pattern(),
                                        operation.operationId(),
                                        operation.permission()))
                        .withJson("{\"branch\":\"next\"}");
        Rights rights = Rights.everywhere(Role.OPERATOR);
        request.attribute(Principal.class, new Principal("user:1", "Alice", rights));
        plan.orElseThrow().handle(request);
    }

    @Test
    void aSecondPlanIsRefusedUntilTheFirstIsDone() {
        try (FleetInDatabase fleet = new FleetInDatabase("waves: [{name: all, percent: 100}]")) {
            Map<Operation, ApiHandler> handlers =
                    new PlanHandlers(
                                    Optional::empty,
                                    new Asking(),
                                    candidate ->
                                            fleet.previewer().of(candidate, _ -> Optional.empty()),
                                    FleetInDatabase.declarationSources(
                                            fleet.database(), fleet.clock()),
                                    new PlanBodies(
                                            _ -> Optional.empty(),
                                            TestRedactor.create(),
                                            (_, _) -> false,
                                            (_, revision) -> revision),
                                    fleet.clock())
                            .handlers();
            plan =
                    Optional.of(
                            Objects.requireNonNull(handlers.get(Operation.PLAN_GIT_OPS_REVISION)));

            for (int time = 0; time < 2; time++) {
                assertThatThrownBy(this::plan).hasMessage("there is no branch next");
            }
        }
    }
}
