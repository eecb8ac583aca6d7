package dev.myriarch.app.cli;

import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.system.api.ReadOnlyHandlers;
import dev.myriarch.platform.system.pg.ReadOnlyStorePg;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * For a restored database: a server would act on its outdated contents before anybody could reach
 * the API.
 */
@Command(
        name = "stop-changes",
        description = "Stops every change of agents. Needs no running server.",
        mixinStandardHelpOptions = true)
public final class StopChangesCommand implements Callable<Integer> {
    @Mixin private SettingsDatabase database = new SettingsDatabase();

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            required = true,
            description = "Shown on every page while changes are stopped.")
    private String reason = "";

    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        InstantSource clock = InstantSource.system();
        database.use(open ->
                open.inTransaction(transaction ->
                        new ReadOnlyHandlers.Stores(
                                        new ReadOnlyStorePg(transaction, clock),
                                        new AuditLogPg(transaction))
                                .set(true, clock.instant(), "system", reason.strip())));
        Objects.requireNonNull(spec)
                .commandLine()
                .getOut()
                .println("changes are stopped; to allow them again: myrctl system allow-changes");
        return 0;
    }
}
