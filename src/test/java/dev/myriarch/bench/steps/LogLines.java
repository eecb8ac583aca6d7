package dev.myriarch.bench.steps;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Random;

/** Invented lines of JSON, the same in each run. */
final class LogLines {
    /** Precedes the number of a line. */
    static final String ID = "req-";

    /** Each planted value but the IPv4 address, which every line has, is in one of so many. */
    static final int PERIOD = 50;

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    enum Planted {
        SECRET("hunter2"),
        EMAIL("@example.com"),
        CARD("4111111111111111"),
        IPV4("198.51.100."),
        IPV6("2001:db8::"),
        HOLDER("Lovelace"),
        ORDER("ORD-");

        final String text;

        Planted(String text) {
            this.text = text;
        }
    }

    private LogLines() {}

    static void write(Path file, int lines) throws IOException {
        Random random = new Random(1);
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (int number = 0; number < lines; number++) {
                out.write(line(number, random));
            }
        }
    }

    /** None of them has one of the rare values. */
    static boolean isHealthCheck(int number) {
        return number % 5 == 4;
    }

    private static String line(int number, Random random) {
        return """
        {"time":"%s","level":"%s","service":"checkout","logger":"shop.web.RequestLog",%s,\
        "request_id":"%s%08d","trace_id":"%016x%016x","http":{"method":"GET","path":"%s",\
        "status":200,"duration_ms":%d},"user":{"id":%d,"plan":"standard"},"client_ip":"%s%d",\
        "user_agent":"Mozilla/5.0 (X11; Linux x86_64) Firefox/128.0"}
        """
                .formatted(
                        START.plusMillis(7L * number),
                        random.nextInt(20) == 0 ? "error" : "info",
                        message(number),
                        ID,
                        number,
                        random.nextLong(),
                        random.nextLong(),
                        isHealthCheck(number)
                                ? "/health"
                                : "/api/orders/" + random.nextInt(100_000),
                        random.nextInt(900),
                        random.nextInt(50_000),
                        Planted.IPV4.text,
                        random.nextInt(256));
    }

    private static String message(int number) {
        String secret = Planted.SECRET.text + "x" + number;
        return switch (number % PERIOD) {
            case 0 ->
                    switch (number / PERIOD % 3) {
                        case 0 -> "\"msg\":\"login failed\",\"password\":\"%s\"".formatted(secret);
                        case 1 -> "\"msg\":\"retry with token=%s\"".formatted(secret);
                        default -> "\"msg\":\"refused Bearer %s\"".formatted(secret);
                    };
            case 5 -> "\"msg\":\"mail to ada%s\"".formatted(Planted.EMAIL.text);
            case 10 -> "\"msg\":\"paid with %s\"".formatted(Planted.CARD.text);
            case 15 -> "\"msg\":\"forwarded for %s17\"".formatted(Planted.IPV6.text);
            case 20 ->
                    "\"msg\":\"paid\",\"card\":{\"holder\":\"%s\"}".formatted(Planted.HOLDER.text);
            case 25 -> "\"msg\":\"shipped %s%d\"".formatted(Planted.ORDER.text, number);
            default -> "\"msg\":\"request completed without delay\"";
        };
    }
}
