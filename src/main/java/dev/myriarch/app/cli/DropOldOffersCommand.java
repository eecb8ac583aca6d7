package dev.myriarch.app.cli;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.delivery.rollout.pg.OldOffersPg;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.system.pg.ReadOnlyStorePg;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The last step of a restore before changes are allowed again; replicas then reread their agents.
 */
@Command(
        name = "drop-old-offers",
        description = {
            "Keeps a restored backup from taking hosts back to older configurations and versions.",
            "Run it while changes are stopped, once the agents have reconnected."
        },
        mixinStandardHelpOptions = true)
public final class DropOldOffersCommand implements Callable<Integer> {
    @Mixin private SettingsDatabase database = new SettingsDatabase();
    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        String result = database.use(DropOldOffersCommand::drop);
        Objects.requireNonNull(spec).commandLine().getOut().println(result);
        return 0;
    }

    /** Not one transaction, which would lock all agents. After a failure it can be run again. */
    static String drop(Database open) {
        InstantSource clock = InstantSource.system();
        if (!new ReadOnlyStorePg(open, clock).read().enabled()) {
            throw new StartupException(
                    "changes are not stopped; first run: myriarchd stop-changes");
        }
        OldOffersPg offers = new OldOffersPg(open);
        int configs = offers.dropConfigs(clock.instant());
        int packages = offers.dropPackages();
        Value.Mapping details =
                new Value.Mapping(
                        Map.of("configs", Value.of(configs), "packages", Value.of(packages)));
        new AuditLogPg(open)
                .record(
                        AuditAction.DROP_OLD_OFFERS.event(
                                clock.instant(), "system", "", true, details));
        return "dropped offers: %d of configurations, %d of packages".formatted(configs, packages);
    }
}
