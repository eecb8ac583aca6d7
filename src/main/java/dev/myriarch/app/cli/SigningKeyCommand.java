package dev.myriarch.app.cli;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.evidence.EvidenceException;
import dev.myriarch.platform.evidence.SigningKeys;
import dev.myriarch.platform.evidence.VerificationKey;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Commands for the key that signs evidence. They work in the database and need no server. */
@Command(
        name = "signing-key",
        description = "Manages the key that signs rollout evidence.",
        mixinStandardHelpOptions = true,
        subcommands = SigningKeyCommand.Rotate.class)
public final class SigningKeyCommand {
    @Command(
            name = "rotate",
            description = {
                "Switches to a new signing key. Prints the public keys, the new one first.",
                "The old private key is deleted; its public key still verifies what it signed."
            },
            mixinStandardHelpOptions = true)
    static final class Rotate implements Callable<Integer> {
        @Mixin private SettingsDatabase database = new SettingsDatabase();
        @Spec private @Nullable CommandSpec spec;

        @Override
        public Integer call() {
            InstantSource clock = InstantSource.system();
            String pem =
                    database.use(open ->
                            open.inTransaction(transaction -> {
                                SigningKeys keys =
                                        new SigningKeys(
                                                new KeyValueStorePg(transaction, clock),
                                                clock,
                                                Optional.empty());
                                String id = rotate(keys).id();
                                new AuditLogPg(transaction)
                                        .record(
                                                AuditAction.ROTATE_SIGNING_KEY.event(
                                                        clock.instant(),
                                                        "system",
                                                        id,
                                                        true,
                                                        Value.emptyMapping()));
                                return keys.pem();
                            }));
            pem.lines().forEach(Objects.requireNonNull(spec).commandLine().getOut()::println);
            return 0;
        }

        private static VerificationKey rotate(SigningKeys keys) {
            try {
                return keys.rotate();
            } catch (EvidenceException e) {
                throw new StartupException(String.valueOf(e.getMessage()), e);
            }
        }
    }
}
