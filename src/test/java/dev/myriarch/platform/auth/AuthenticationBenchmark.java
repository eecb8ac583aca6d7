package dev.myriarch.platform.auth;

import dev.myriarch.platform.auth.token.ApiToken;
import dev.myriarch.platform.auth.token.EnrollmentAuthenticator;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.Scopes;
import dev.myriarch.testing.TestDatabase;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** Measures who asks, where that is known already; {@code scripts/bench/auth} runs it. */
final class AuthenticationBenchmark {
    private static final int ROUNDS = 41;
    private static final int CALLS = 50_000;

    private AuthenticationBenchmark() {}

    public static void main(String[] arguments) {
        try (TestDatabase database = TestDatabase.create()) {
            InstantSource clock = InstantSource.system();
            StoredCredentials stores = new StoredCredentials(database);
            ApiToken token = Samples.apiToken(Role.OPERATOR);
            Rights limited = new Rights(Role.OPERATOR, Scopes.only(Set.of("edge", "shops")));
            stores.put(
                    Samples.API_TOKEN,
                    new ApiToken(
                            token.id(),
                            token.prefix(),
                            token.name(),
                            limited,
                            token.createdBy(),
                            Instant.EPOCH,
                            Optional.empty(),
                            Optional.empty()));
            try (AuthServices auth =
                    new AuthServices(
                            Samples.settings(),
                            stores.all(),
                            new EnrollmentAuthenticator(
                                    true, stores.enrollmentTokens(), clock, _ -> {}),
                            new DirectBus(),
                            clock,
                            new Random(1))) {
                measure(auth.requests(), Optional.of("Bearer " + Samples.API_TOKEN));
            }
        }
    }

    private static void measure(RequestAuthenticator requests, Optional<String> bearer) {
        // What others do on the machine is not in the time of the processor.
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        List<Double> micros = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            long start = threads.getCurrentThreadCpuTime();
            for (int call = 0; call < CALLS; call++) {
                if (!(requests.authenticate(bearer, Optional.empty(), "client")
                                instanceof Authentication.Known(Caller caller)
                        && caller.principal().fleets().changes("edge"))) {
                    throw new IllegalStateException("the token is not taken");
                }
            }
            micros.add((threads.getCurrentThreadCpuTime() - start) / 1e3 / CALLS);
        }
        // The first rounds are slow: the code is not compiled yet.
        List<Double> warm = new ArrayList<>(micros.subList(ROUNDS / 2, ROUNDS));
        Collections.sort(warm);
        System.out.printf(
                Locale.ROOT,
                "µs of a processor for a request with a cached token, of %d rounds with %,d each: fastest %.2f,"
                        + " median %.2f, slowest %.2f%n",
                warm.size(),
                CALLS,
                warm.getFirst(),
                warm.get(warm.size() / 2),
                warm.getLast());
    }
}
