package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.testing.ApiClient.text;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** What the steps of {@link LifecycleTasks} and {@link RestoreTasks} share. */
record LifecycleLab(
        HostLab lab, LabServer server, InstallationGuide guide, KeyCheckingBackend backend) {
    static final String KEYS_PAGE = "docs/operate/rotate-a-key.md";

    private static final Duration ROLLOUT = Duration.ofMinutes(10);

    /** The backend's keys, in the order of their use. */
    static String key(int number) {
        return "Amber-Kettle-4" + number;
    }

    NumberedRecords records(Machine host) {
        return new NumberedRecords(host, backend);
    }

    /** Runs commands of the manual on the server, and prints them with their output. */
    String follow(String commands) {
        String output = server.machine().run(commands);
        System.out.print("$ " + commands + "\n" + output);
        return output;
    }

    /** Gives the second fleet this key, and returns the ID of its rollout. */
    String startRotation(int number) throws IOException {
        String path = "/rollouts?hostPackage=secrets";
        String before = text(lab.api().get(path), "items.0.id");
        backend.accept(key(number - 1), key(number));
        server.machine().write("/root/backend.key", key(number) + "\n");
        follow(
                ManualSection.read(KEYS_PAGE, "Rotate the key")
                        .replacing("gateway-token", "payments-token")
                        .blocks("sh")
                        .getFirst());
        server.awaitReady();
        lab.await(
                "a secrets rollout starts",
                () -> !text(lab.api().get(path), "items.0.id").equals(before));
        return text(lab.api().get(path), "items.0.id");
    }

    /** Waits until the hosts send this key and every rollout has ended, then revokes other keys. */
    void finishRotation(int number, List<Machine> hosts) {
        List<String> names = hosts.stream().map(Machine::name).toList();
        awaitRollouts(
                names + " send key " + number,
                () -> backend.senders(key(number)).containsAll(names));
        backend.accept(key(number));
        hosts.forEach(host -> records(host).requireNoLoss());
    }

    /** Waits until the result holds and no rollout is live. */
    void awaitRollouts(String what, BooleanSupplier result) {
        Await.patiently(
                () -> what + ", and no rollout is live: " + liveRollouts(),
                ROLLOUT,
                () -> {
                    boolean holds = result.getAsBoolean();
                    return liveRollouts().isEmpty() && holds;
                });
    }

    /** Fails at a rollout that needs an operator. */
    private List<Value> liveRollouts() {
        List<Value> live =
                lab.api()
                        .get("/rollouts?includeHostPackages=true&active=true")
                        .at("items")
                        .elementsOrEmpty();
        for (Value rollout : live) {
            if (text(rollout, "status").matches("paused|failed")) {
                throw new AssertionError(server.myrctl("describe rollout " + text(rollout, "id")));
            }
        }
        return live;
    }

    /** Waits for the columns CURRENT and HOSTS of the second fleet's secret. */
    void awaitCount(int current, int hosts) {
        Await.patiently(
                () ->
                        "%d of %d hosts are current: %s"
                                .formatted(current, hosts, server.myrctl("get host-secrets")),
                HostLab.LONG,
                () ->
                        lab.api().get("/host-secrets").at("items").elementsOrEmpty().stream()
                                .filter(secret -> text(secret, "name").equals("payments-token"))
                                .anyMatch(secret ->
                                        secret.at("current").equals(Value.of(current))
                                                && secret.at("hosts").equals(Value.of(hosts))));
    }
}
