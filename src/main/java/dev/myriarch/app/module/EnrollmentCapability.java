package dev.myriarch.app.module;

import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.api.EnrollmentTokenHandlers;
import dev.myriarch.platform.auth.pg.EnrollmentTokenStorePg;
import dev.myriarch.platform.auth.token.EnrollmentTokens;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.gen.Operation;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Consumer;

/** People make and revoke the tokens with which agents connect. */
public final class EnrollmentCapability implements Capability {
    private final EnrollmentTokenHandlers handlers;

    public EnrollmentCapability(Core core) {
        handlers =
                new EnrollmentTokenHandlers(
                        tokens(core.database(), core.bus()::publish, core.clock()));
    }

    /** Also for the commands, which have no server. */
    public static EnrollmentTokens tokens(
            Database database, Consumer<BusEvent> events, InstantSource clock) {
        return new EnrollmentTokens(
                database.transactions(transaction ->
                        new EnrollmentTokens.Stores(
                                new EnrollmentTokenStorePg(transaction),
                                new AuditLogPg(transaction))),
                events,
                clock,
                new SecureRandom());
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        return handlers.handlers();
    }
}
