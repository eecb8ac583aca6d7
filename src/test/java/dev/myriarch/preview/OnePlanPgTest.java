package dev.myriarch.preview;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.auth.Principal;
import dev.myriarch.auth.Rights;
import dev.myriarch.auth.Role;
import dev.myriarch.base.MyriarchException;
import dev.myriarch.gen.Operation;
import dev.myriarch.gitops.RepositorySource;
import dev.myriarch.http.ApiHandler;
import dev.myriarch.http.Route;
import dev.myriarch.preview.api.PlanBodies;
import dev.myriarch.preview.api.PlanHandlers;
import dev.myriarch.rollout.FleetInDatabase;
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
                                    fleet.previewer(),
                                    new PlanBodies(_ -> Optional.empty(), TestRedactor.create()),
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
