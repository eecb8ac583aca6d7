package dev.myriarch.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.ApiClient;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** What the API of a release returned just before the dump, and a later build has to return. */
record RecordedResponses(PollingHosts hosts, ServerRecording recording) {
    /** The requests for the history and the open failures of every fleet. */
    static List<String> historyRequests(ServerProcess server) {
        List<String> requests = new ArrayList<>(List.of("GET /fleet-history"));
        server.items("/fleets").stream()
                .map(fleet -> "GET /fleets/" + ApiClient.text(fleet, "name"))
                .forEach(
                        fleet -> requests.addAll(List.of(fleet + "/history", fleet + "/failures")));
        return requests;
    }

    void record(List<String> requests) throws IOException {
        ServerRecording.write(
                recording.responses(),
                ReplayResult.text(requests.stream().map(this::response).toList()));
    }

    /** Waits, because some fields depend on agents that are reconnecting. */
    void awaitSame() throws IOException {
        List<ReplayResult> recorded = ReplayResult.parse(Files.readString(recording.responses()));
        assertThat(recorded).extracting(ReplayResult::status).containsOnly(200);
        ResultComparison comparison =
                new ResultComparison(
                        new VaryingValues(
                                Files.readString(recording.dump()), recording.dumpedAt()));
        Supplier<List<String>> problems =
                () ->
                        AcceptedBreaks.ofResponses(recording)
                                .problems(
                                        recorded.stream()
                                                .flatMap(was ->
                                                        comparison
                                                                .differences(
                                                                        was, response(was.input()))
                                                                .stream())
                                                .toList());
        hosts.await(
                () -> "the recorded responses: " + problems.get(), () -> problems.get().isEmpty());
    }

    private ReplayResult response(String request) {
        HttpResponse<byte[]> response = hosts.server().get(request.replace("GET ", "/api/v1"));
        return new ReplayResult(request, response.statusCode(), new String(response.body(), UTF_8));
    }
}
