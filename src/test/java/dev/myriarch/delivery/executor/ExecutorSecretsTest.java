package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.fleet.gitops.model.Executor.SecretReference;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExecutorSecretsTest {
    private static final URI HOOKS = URI.create("https://hooks.example.com/x");
    private static final URI OTHER = URI.create("https://other.example.com/x");

    @TempDir private Path folder;

    @Test
    void onlyVariablesWithThePrefixCanBeNamed() {
        ExecutorSecrets secrets = secrets(false);
        assertThat(secrets.find(variable("MYRIARCH_EXEC_HOOK"), HOOKS).reveal())
                .isEqualTo("value of MYRIARCH_EXEC_HOOK");
        assertThatThrownBy(() -> secrets.find(variable("PATH"), HOOKS))
                .isInstanceOf(LaunchException.class)
                .hasMessageContaining("must start with MYRIARCH_EXEC_");
    }

    @Test
    void aSecretGoesOnlyToItsHosts() {
        ExecutorSecrets secrets = secrets(true);
        assertThat(secrets.find(variable("MYRIARCH_EXEC_HOOK"), HOOKS)).isNotNull();
        assertThatThrownBy(() -> secrets.find(variable("MYRIARCH_EXEC_HOOK"), OTHER))
                .hasMessageContaining("executors.secretEnvHosts")
                .hasMessageNotContaining("value of");
        assertThatThrownBy(() -> secrets.find(variable("MYRIARCH_EXEC_FREE"), HOOKS))
                .as("in production a secret without hosts is for nobody")
                .isInstanceOf(LaunchException.class);
        assertThat(secrets(false).find(variable("MYRIARCH_EXEC_FREE"), OTHER)).isNotNull();
    }

    @Test
    void filesOutsideOfTheFolderAreNotRead() throws IOException {
        Path inside = Files.createDirectory(folder.resolve("secrets"));
        Files.writeString(inside.resolve("token"), "file text\n");
        Files.writeString(folder.resolve("shadow"), "not for you");
        Files.createSymbolicLink(inside.resolve("link"), folder.resolve("shadow"));
        ExecutorSecrets secrets = secrets(false);
        assertThat(secrets.find(new SecretReference.File("token"), HOOKS).reveal())
                .isEqualTo("file text");
        for (String path :
                List.of("../shadow", "link", folder.resolve("shadow").toString(), "none", ".")) {
            assertThatThrownBy(() -> secrets.find(new SecretReference.File(path), HOOKS))
                    .as(path)
                    .isInstanceOf(LaunchException.class)
                    .hasMessageNotContaining("not for you");
        }
    }

    @Test
    void aFileGoesOnlyToItsHostsHoweverItIsSpelled() throws IOException {
        Path inside = Files.createDirectory(folder.resolve("secrets"));
        Files.writeString(inside.resolve("bound"), "file text");
        Files.createSymbolicLink(inside.resolve("link"), inside.resolve("bound"));
        for (String path :
                List.of("bound", "./bound", "link", inside.resolve("bound").toString())) {
            SecretReference file = new SecretReference.File(path);
            assertThat(secrets(false).find(file, HOOKS).reveal()).as(path).isEqualTo("file text");
            assertThatThrownBy(() -> secrets(false).find(file, OTHER))
                    .as(path)
                    .hasMessageContaining("executors.secretFileHosts");
        }
    }

    private ExecutorSecrets secrets(boolean isBound) {
        return new ExecutorSecrets(
                new ExecutorSecrets.Rules(
                        "MYRIARCH_EXEC_",
                        Optional.of(folder.resolve("secrets")),
                        Map.of("MYRIARCH_EXEC_HOOK", List.of("hooks.example.com")),
                        Map.of("bound", List.of("hooks.example.com"), "gone", List.of()),
                        isBound),
                name -> Optional.of("value of " + name));
    }

    private static SecretReference variable(String name) {
        return new SecretReference.Environment(name);
    }
}
