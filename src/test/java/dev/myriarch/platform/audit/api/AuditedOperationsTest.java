package dev.myriarch.platform.audit.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.platform.gen.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AuditedOperationsTest {
    /** Who adds an operation says here what the audit log calls it, or why it needs no entry. */
    @Test
    void everyOperationThatIsNotOnlyReadHasItsAction() {
        List<Operation> listed = new ArrayList<>(AuditedOperations.CHANGES.keySet());
        listed.addAll(AuditedOperations.OTHERS);

        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(
                        Arrays.stream(Operation.values())
                                .filter(operation -> !operation.method().equals("GET"))
                                .toList());
    }
}
