package dev.myriarch.app.serverconfig;

import dev.myriarch.lib.settings.Environment;
import java.util.List;
import java.util.Map;

/** The environment variables of myriarchd. */
final class ServerEnvironment {
    static final String PREFIX = "MYRIARCH_";

    /** Variables that are no settings of the server. Any other unknown one stops it, as a typo. */
    private static final List<String> OTHER_PREFIXES =
            List.of(
                    // Read by the simulator, the updater and a host's collector.
                    "MYRIARCH_API_TOKEN",
                    "MYRIARCH_CA_FILE",
                    "MYRIARCH_ENROLLMENT_TOKEN",
                    "MYRIARCH_FEATURE_GATES",
                    "MYRIARCH_GATEWAY_HOST",
                    "MYRIARCH_HOST_",
                    "MYRIARCH_OMIT_SCOPE_INFO",
                    "MYRIARCH_OPAMP_ENDPOINT",
                    "MYRIARCH_OWN_LOGS",
                    "MYRIARCH_PREFLIGHT_SETTINGS",
                    "MYRIARCH_SOURCE_BYTES",
                    "MYRIARCH_STATE_DIRECTORY",
                    "MYRIARCH_UPDATER_",
                    // Read by the Compose file and the scripts.
                    "MYRIARCH_AGENTS",
                    "MYRIARCH_BENCH_",
                    "MYRIARCH_CHECKOUT",
                    "MYRIARCH_IMAGE",
                    "MYRIARCH_POSTGRES_IMAGE",
                    "MYRIARCH_REPOSITORY",
                    "MYRIARCH_TEST_",
                    "MYRIARCH_VERSION",
                    // Read by the server itself.
                    "MYRIARCH_DEV_CACHE",
                    "MYRIARCH_DEV_POSTGRES_ARCHIVE",
                    "MYRIARCH_DEV_POSTGRES_BIN",
                    "MYRIARCH_EXEC_",
                    // A documented choice for executors.secretEnvPrefix.
                    "MYRIARCH_SECRET_");

    private ServerEnvironment() {}

    static Environment of(Map<String, String> variables) {
        return new Environment(PREFIX, OTHER_PREFIXES, variables);
    }
}
