package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Keeps methods out of the programs that only tests call, or nothing at all. */
class UncalledMethodsTest {
    private static final Set<String> KEPT =
            Set.of(
                    // Called by the JVM, a library or Windows.
                    "app.StandingLogManager.<init>",
                    "gitops.git.NoLogs.<init>",
                    "updater.WindowsService.control",
                    "updater.WindowsService.serviceMain",
                    // Tests write the reference pages from these, or compare the pages with them.
                    "agent.AgentEventType.meaning",
                    "agent.AgentEventType.severities",
                    "app.ProductionServer.metrics",
                    "audit.AuditAction.meaning",
                    "audit.AuditAction.targetType",
                    "config.ConfigLoader.defaultFile",
                    "config.ConfigLoader.settings",
                    "config.ProgramSettings.settings",
                    "config.UnusedSettings.names",
                    "metrics.MetricRegistry.definitions",
                    "template.Functions.names",
                    "updater.settings.UpdaterSettings.defaultFile",
                    // Show private state, so that a test can wait for it or find a leak.
                    "agent.pg.UpdaterLinkStorePg.waiting",
                    "http.EventLoops.watched",
                    "live.Coalescer.size",
                    "live.LiveHub.clients",
                    "template.TemplateException.offset",
                    "updater.relay.Relay.port",
                    "websocket.WebSocketClient.openConnections",
                    // The way back, which proves the way there and shares its private rules.
                    "db.Migrations.revertTo",
                    "install.PlanText.parse",
                    // Set-up that several tests share.
                    "db.EmbeddedPostgres.database",
                    "http.HttpLimits.withBody");

    @Test
    void everyMethodHasACallerOutsideTheTests() throws IOException {
        assertThat(UncalledMethods.in(Path.of("target/classes/dev/myriarch")))
                .filteredOn(
                        method -> !method.startsWith("gen.") && !method.startsWith("opamp.proto."))
                .as(
                        "methods without a caller in src/main: delete them, move them to the tests, or give the reason in KEPT")
                .containsExactlyInAnyOrderElementsOf(KEPT);
    }
}
