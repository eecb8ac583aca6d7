package dev.myriarch.myrctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.view.FleetHistoryOverviewView;
import dev.myriarch.platform.gen.view.FleetHistoryView;
import org.junit.jupiter.api.Test;

final class HistoryDescriptionTest {
    private static final String REASON =
            """
            {"text": "it failed in staging", "details": ["logs were dropped"], "hosts": ["web-1"],
             "next": {"kind": "command", "text": "undo it in web", "answers": [{"command": "git revert --no-edit c3"}]}}
            """;

    private static final String WEB =
            """
            {"fleet": "web", "revisionStatus": {"text": "runs c2; 1 commit behind", "reason": %1$s}, "items": [
              {"title": {"revision": "r3", "label": "c3"}, "state": "waiting", "reason": %1$s, "commitCount": 1,
               "commits": [{"sha": "c3", "subject": "Filter\\u001b[2J", "author": "Web"}]},
              {"title": {"revision": "r2", "label": "c2"}, "state": "running", "well": false, "commitState": "in_effect",
               "reason": {"code": "regression", "actions": [{"text": "undo it", "command": "myrctl fleet revert web"}]}},
              {"title": {"revision": "r1", "label": "c1"}, "state": "replaced"}]}
            """
                    .formatted(REASON);

    @Test
    void overviewHasEachFleetsStateAndAllCommitsOfARevision() {
        String overview =
                """
                {"revisions": [{"revision": "r3", "label": "r3"}, {"revision": "r2", "label": "c2"}], "fleets": [%s,
                  {"fleet": "db", "revisionStatus": {"text": "runs d3"}, "items": [{"title": {"revision": "r3"},
                    "state": "running", "well": true, "commits": [{"sha": "d3", "subject": "Queue", "author": "Db"}]}]}]}
                """
                        .formatted(WEB);

        assertThat(HistoryDescription.ofAll(new FleetHistoryOverviewView(Json.read(overview))))
                .startsWith(
                        """
                        FLEET  r3          c2                    STATUS
                        web    waiting c3  running (regression)  runs c2; 1 commit behind
                        db     running     -                     runs d3
                        """)
                .contains("\"Filter?[2J\" (c3) by Web", "\"Queue\" (d3) by Db")
                .doesNotContain("\033");
    }

    @Test
    void fleetHasEachCommandOnceAndTheLimitHidesOnlyReplacedRevisions() {
        assertThat(HistoryDescription.ofFleet(new FleetHistoryView(Json.read(WEB)), 1))
                .contains(
                        "logs were dropped", "hosts: web-1", "c2, in effect", "1 earlier revision")
                .containsOnlyOnce("Next: undo it in web\n  git revert --no-edit c3\n")
                .doesNotContain("c1", "fleet revert", "\033");
    }
}
