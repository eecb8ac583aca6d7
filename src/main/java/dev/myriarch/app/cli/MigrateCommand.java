package dev.myriarch.app.cli;

import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.app.server.ProductionServer;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.Migrations;
import dev.myriarch.lib.db.SchemaDecision;
import dev.myriarch.lib.db.SchemaException;
import dev.myriarch.lib.db.SchemaState;
import java.io.PrintWriter;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Migrates the database schema without starting the server. */
@Command(
        name = "migrate",
        description = "Migrates the database schema to this version of myriarchd.",
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:done; with --check: nothing is pending and this myriarchd can run",
            "1:settings, connection or migration error",
            "3:--check found pending migrations",
            "4:the schema is incompatible with this myriarchd"
        })
public final class MigrateCommand implements Callable<Integer> {
    private static final int PENDING = 3;
    private static final int INCOMPATIBLE = 4;

    @Mixin private SettingsDatabase database = new SettingsDatabase();

    @Option(names = "--check", description = "Shows what would be done, without changing anything.")
    private boolean check;

    @Option(
            names = "--dry-run",
            description = "Like --check, but doesn't fail on pending migrations.")
    private boolean dryRun;

    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        DatabaseUrl url = database.url();
        Migrations migrations = new Migrations(url, InstantSource.system());
        try {
            ProductionServer.requireSessions(url);
            return check || dryRun ? check(migrations) : migrate(migrations);
        } catch (SchemaException e) {
            if (e.isIncompatible()) {
                err().println("myriarchd: " + e.getMessage());
                return INCOMPATIBLE;
            }
            throw failed(e);
        } catch (DatabaseException e) {
            throw failed(e);
        }
    }

    private static StartupException failed(RuntimeException e) {
        return new StartupException(TextLogFormatter.oneLine(String.valueOf(e.getMessage())), e);
    }

    private int migrate(Migrations migrations) {
        int before = migrations.state().version();
        SchemaState after = migrations.prepare(true);
        out().println("schema version before: " + before);
        out().println("schema version after: " + after.version());
        out().println("compatibility level: " + compatibility(after));
        return 0;
    }

    private int check(Migrations migrations) {
        SchemaState state = migrations.state();
        return switch (SchemaDecision.decide(state, migrations.level(), true)) {
            case SchemaDecision.Start _ -> report(state, migrations, "current", 0);
            case SchemaDecision.StartOnNewer _ -> report(state, migrations, "newer", 0);
            case SchemaDecision.Migrate _ ->
                    report(state, migrations, "pending", check ? PENDING : 0);
            case SchemaDecision.RefuseIncompatible(String message) -> {
                int code = report(state, migrations, "incompatible", INCOMPATIBLE);
                err().println("myriarchd: " + message);
                yield code;
            }
            case SchemaDecision.RefuseOlder(String message) -> throw new StartupException(message);
            case SchemaDecision.RefuseDamaged(String message) ->
                    throw new StartupException(message);
        };
    }

    private int report(SchemaState state, Migrations migrations, String status, int code) {
        out().println("schema version: " + state.version());
        out().println("compatibility level: " + compatibility(state));
        out().println("schema level of this myriarchd: " + migrations.level());
        out().println("status: " + status);
        return code;
    }

    private static String compatibility(SchemaState state) {
        return state.compatibilityLevel().isPresent()
                ? Integer.toString(state.compatibilityLevel().getAsInt())
                : "none";
    }

    private PrintWriter out() {
        return Objects.requireNonNull(spec).commandLine().getOut();
    }

    private PrintWriter err() {
        return Objects.requireNonNull(spec).commandLine().getErr();
    }
}
