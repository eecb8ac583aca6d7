package dev.myriarch.updater;

import dev.myriarch.updater.install.InstalledState;
import dev.myriarch.updater.install.Installer;
import dev.myriarch.updater.install.OfferedPackage;
import dev.myriarch.updater.install.Progress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Stands for a host on which nothing may be changed; keeps what it is asked for. */
final class RestingInstaller implements Installer {
    final List<OfferedPackage> offers = new CopyOnWriteArrayList<>();

    @Override
    public void recover(Consumer<Progress> heard) {}

    @Override
    public void install(OfferedPackage offer, Consumer<Progress> heard) {
        offers.add(offer);
    }

    @Override
    public void cancel() {}

    @Override
    public InstalledState state() {
        return new InstalledState("v0.149.0", "", Optional.empty());
    }
}
