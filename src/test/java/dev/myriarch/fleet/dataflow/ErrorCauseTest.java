package dev.myriarch.fleet.dataflow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ErrorCauseTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Exporting failed. Dropping data. not retryable error: Permanent error: rpc error: code = Unauthenticated desc = error exporting items, request to http://b/v1/logs responded with HTTP Status Code 401, Message=, Details=[] | 401 Unauthorized
                    responded with HTTP Status Code 418, Message=no such tenant, Details=[] | HTTP 418 (no such tenant)
                    Exporting failed. Will retry the request after interval. failed to make an HTTP request: Post "http://b": connection refused | Post "http://b": connection refused
                    Exporting failed. Rejecting data.: sending queue is full | sending queue is full
                    rpc error: code = Unavailable desc = connection error | Unavailable: connection error
                    rpc error: code = Unavailable desc = connection error: desc = "refused" | Unavailable: connection error: "refused"
                    Exporting failed. Dropping data. | Exporting failed. Dropping data
                    """)
    void shortensTheCollectorsErrorToItsCause(String message, String cause) {
        assertThat(ErrorCause.of(message)).isEqualTo(cause);
    }
}
