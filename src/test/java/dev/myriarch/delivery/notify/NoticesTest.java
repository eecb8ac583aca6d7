package dev.myriarch.delivery.notify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.sync.GitopsStatus;
import dev.myriarch.platform.domain.IssueCode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NoticesTest {
    @Test
    void aRevisionThatWaitsForConfirmationOrApprovalIsNotCalledRejected() {
        assertThat(title(IssueCode.CONFIRMATION_NEEDED))
                .isEqualTo("Revision abc needs confirmation");
        assertThat(title(IssueCode.MOVE_APPROVAL_NEEDED)).isEqualTo("Revision abc needs approval");
        assertThat(title(IssueCode.FLEET_AMBIGUOUS)).isEqualTo("Revision abc was rejected");
    }

    @Test
    void aRejectionNamesTheInvalidFile() {
        assertThat(notice(IssueCode.FLEET_AMBIGUOUS).toString())
                .contains("It has 1 error: pay/fleet.yaml is invalid");
    }

    private static String title(IssueCode code) {
        return notice(code).title();
    }

    private static Notification notice(IssueCode code) {
        GitopsStatus status =
                new GitopsStatus(
                        "error",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(new Commit("abc", "", "", "", Instant.EPOCH)),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(Issue.error(code, "pay/fleet.yaml", "why")),
                        "");
        return Notices.syncFailed(status, List.of(), Instant.EPOCH);
    }
}
