package dev.myriarch.app.observe;

import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.server.ThreadHttpServer;
import dev.myriarch.platform.cluster.AlwaysLeader;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.cluster.ThreadJobRunner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A process with a listener and a job, in which a request breaks what it cannot do without. */
final class FatalErrorServer {
    private static final int PIECE = 1 << 20;

    private static volatile boolean broken;

    private FatalErrorServer() {}

    public static void main(String[] args) throws IOException {
        FatalErrorHandler.install();
        ThreadHttpServer server =
                ThreadHttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        HttpLimits.defaults());
        JobRunner jobs =
                new ThreadJobRunner(
                        new AlwaysLeader(),
                        (_, _, _) -> {
                            if (broken) {
                                throw new IllegalStateException("the loop of the job is broken");
                            }
                        });
        JobRunner.Started job = jobs.start(Job.everywhere("sweep", Duration.ofHours(1), () -> {}));
        server.createContext("/memory", FatalErrorServer::exhaust);
        server.createContext(
                "/job",
                _ -> {
                    broken = true;
                    job.runNow();
                });
        server.start();
        System.out.println("port: " + server.getAddress().getPort());
    }

    private static void exhaust(HttpExchange exchange) throws IOException {
        List<byte[]> kept = new ArrayList<>();
        while (kept.size() < Integer.MAX_VALUE) {
            kept.add(new byte[PIECE]);
        }
        exchange.sendResponseHeaders(200, kept.size());
    }
}
