package dev.myriarch.updater;

import dev.myriarch.updater.settings.ProgramRules;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Tells the installer whose updaters this build accepts without a key: a repository's, or none. */
@Command(name = "default-signer", hidden = true)
final class DefaultSignerCommand implements Runnable {
    @Spec private @Nullable CommandSpec spec;

    @Override
    public void run() {
        Objects.requireNonNull(spec)
                .commandLine()
                .getOut()
                .println(ProgramRules.ownRepository().orElse("none"));
    }
}
