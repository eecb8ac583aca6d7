package dev.myriarch.platform.gen;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.platform.domain.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

final class OperationTest {
    @Test
    void operationsEqualTheDocument() throws IOException {
        List<String> expected = new ArrayList<>();
        map(document().get("paths"))
                .forEach((pattern, path) ->
                        map(path)
                                .forEach((method, operation) ->
                                        expected.add(
                                                method.toUpperCase(Locale.ROOT)
                                                        + " "
                                                        + pattern
                                                        + " "
                                                        + map(operation).get("operationId")
                                                        + " "
                                                        + map(operation).get("x-permission"))));

        List<String> actual = new ArrayList<>();
        for (Operation operation : Operation.values()) {
            actual.add(
                    operation.method()
                            + " "
                            + operation.pattern()
                            + " "
                            + operation.operationId()
                            + " "
                            + operation.permission());
        }
        assertThat(actual).containsExactlyInAnyOrderElementsOf(expected).hasSizeGreaterThan(15);
    }

    /** Whoever signs in is not known yet, so it gets little room. */
    @Test
    void theContractBoundsRequestBodies() {
        assertThat(Operation.DEV_LOGIN.maxBodyBytes()).isEqualTo(8192);
        assertThat(Operation.LOGOUT.maxBodyBytes()).isEqualTo(1024);
    }

    @Test
    void fewOperationsAreForAdministratorsAlone() {
        Set<String> beyondOperators = new TreeSet<>();
        for (Operation operation : Operation.values()) {
            boolean special =
                    operation.permission().equals("public")
                            || operation.permission().equals("custom");
            if (!special && !Role.OPERATOR.permits(operation.permission())) {
                beyondOperators.add(operation.permission());
            }
        }
        assertThat(beyondOperators)
                .containsExactly(
                        "connections:change",
                        "enrollment:manage",
                        "gitops:confirm",
                        "system:read_only",
                        "tokens:manage",
                        "users:manage");
    }

    @Test
    void onlySignInAndFilesThatHostsVerifyArePublic() {
        List<Operation> open = new ArrayList<>();
        for (Operation operation : Operation.values()) {
            if (operation.permission().equals("public")) {
                open.add(operation);
            }
        }
        assertThat(open)
                .containsExactlyInAnyOrder(
                        Operation.GET_AUTH_CONFIG,
                        Operation.START_OIDC_LOGIN,
                        Operation.OIDC_CALLBACK,
                        Operation.DEV_LOGIN,
                        Operation.BOOTSTRAP_LOGIN,
                        Operation.PROGRAM_LOGIN,
                        Operation.GET_INSTALL_BOOTSTRAP,
                        Operation.GET_TUF_METADATA,
                        Operation.GET_TUF_TARGET);
    }

    private static Map<String, Object> document() throws IOException {
        String yaml = Files.readString(Path.of("api/openapi.yaml"));
        return map(new Load(LoadSettings.builder().build()).loadFromString(yaml));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(@Nullable Object value) {
        return (Map<String, Object>) Objects.requireNonNull(value);
    }
}
