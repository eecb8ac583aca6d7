package dev.myriarch.myrctl.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.remote.Access;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is said to an assistant, whatever it sends; no server answers here. */
class McpSessionTest {
    private static final String PING = "{\"jsonrpc\":\"2.0\",\"id\":\"last\",\"method\":\"ping\"}";

    private static List<Value> answers(byte[] input) throws IOException {
        StringWriter out = new StringWriter();
        Access nobody =
                new Access(
                        URI.create("http://127.0.0.1:1"), new Secret("myra_no"), Optional.empty());
        try (RestClient server = new RestClient(nobody, Optional.empty())) {
            new McpSession(new Toolbox(server, false), "1.0")
                    .run(new ByteArrayInputStream(input), new PrintWriter(out));
        }
        return out.toString().lines().map(Json::read).toList();
    }

    /** The answer to one line; the conversation goes on after it. */
    private static Value answer(byte[] line) throws IOException {
        byte[] next = ("\n" + PING).getBytes(StandardCharsets.UTF_8);
        byte[] input = new byte[line.length + next.length];
        System.arraycopy(line, 0, input, 0, line.length);
        System.arraycopy(next, 0, input, line.length, next.length);
        List<Value> answers = answers(input);
        assertThat(answers).hasSize(2);
        assertThat(ResponseFields.text(answers.getLast(), "id")).isEqualTo("last");
        return answers.getFirst();
    }

    private static Value answer(String line) throws IOException {
        return answer(line.getBytes(StandardCharsets.UTF_8));
    }

    private static Value call(String tool, String arguments) throws IOException {
        return answer(
                """
                {"jsonrpc":"2.0","id":1,"method":"tools/call",\
                "params":{"name":"%s","arguments":%s}}\
                """
                        .formatted(tool, arguments));
    }

    @ParameterizedTest
    @CsvSource({
        "2024-11-05, 2024-11-05",
        "2025-03-26, 2025-03-26",
        "2025-06-18, 2025-06-18",
        "2025-11-25, 2025-11-25",
        "1999-01-01, 2025-11-25"
    })
    void theHandshakeAgreesOnAVersion(String asked, String agreed) throws IOException {
        Value answer =
                answer(
                        """
                        {"jsonrpc":"2.0","id":0,"method":"initialize","params":{\
                        "protocolVersion":"%s","capabilities":{},"clientInfo":{"name":"a"}}}\
                        """
                                .formatted(asked));

        assertThat(ResponseFields.text(answer, "result.protocolVersion")).isEqualTo(agreed);
        assertThat(ResponseFields.text(answer, "result.serverInfo.name")).isEqualTo("myriarch");
        assertThat(ResponseFields.text(answer, "id")).isEqualTo("0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    {                                                       | -32700 | ends too early
                    {"id":1,"id":2,"method":"ping"}                         | -32700 | occurs twice
                    GET / HTTP/1.1                                          | -32700 | line 1
                    []                                                      | -32600 | one JSON object
                    [{"jsonrpc":"2.0","id":1,"method":"ping"}]              | -32600 | one JSON object
                    {}                                                      | -32600 | method
                    {"id":1,"method":7}                                     | -32600 | method
                    {"id":{},"method":"ping"}                               | -32600 | id must be
                    {"id":1.5,"method":"ping"}                              | -32600 | id must be
                    {"id":1,"method":"resources/list"}                      | -32601 | only tools
                    {"id":1,"method":"initialize"}                          | -32602 | protocolVersion
                    {"id":1,"method":"tools/call"}                          | -32602 | name
                    {"id":1,"method":"tools/call","params":[]}              | -32602 | params
                    {"id":1,"method":"tools/call","params":{"name":"sh"}}   | -32602 | no such tool
                    {"id":1,"method":"tools/call","params":{"name":"approve_rollout"}} | -32602 | no such tool
                    {"id":1,"method":"tools/call","params":{"name":"pause_rollout"}}   | -32602 | --allow-actions
                    {"id":1,"method":"ping","params":{"_meta":{"io.modelcontextprotocol/protocolVersion":"9"}}} | -32022 | unsupported protocol version
                    """)
    void whatIsWrongIsAnsweredAndTheConversationGoesOn(String line, int code, String why)
            throws IOException {
        Value answer = answer(line);

        assertThat(ResponseFields.number(answer, "error.code")).isEqualTo(code);
        assertThat(ResponseFields.text(answer, "error.message")).contains(why);
    }

    @Test
    void bytesThatAreNoTextAndLinesWithoutEndAreRefused() throws IOException {
        assertThat(ResponseFields.text(answer(new byte[] {'"', (byte) 0xE9, '"'}), "error.message"))
                .contains("not UTF-8");
        assertThat(ResponseFields.text(answer(new byte[8 << 20]), "error.message"))
                .contains("larger than 1048576 bytes");
        assertThat(ResponseFields.number(answer("[".repeat(100_000)), "error.code"))
                .isEqualTo(-32700);
    }

    /** Kept are the bytes that tell that it is too long, and no more. */
    @Test
    void ofALongLineOnlyTheBeginningIsKept() throws IOException {
        Lines lines =
                new Lines(
                        new ByteArrayInputStream("123456789\nab".getBytes(StandardCharsets.UTF_8)),
                        3);

        assertThat(lines.next().orElseThrow()).hasSize(4);
        assertThat(lines.next().orElseThrow()).asString().isEqualTo("ab");
        assertThat(lines.next()).isEmpty();
    }

    @Test
    void whatIsOnlyToldHasNoAnswer() throws IOException {
        String told =
                """
                {"jsonrpc":"2.0","method":"notifications/initialized"}
                {"jsonrpc":"2.0","method":"notifications/cancelled","params":{"requestId":1}}
                {"jsonrpc":"2.0","id":1,"result":{}}
                {"jsonrpc":"2.0","id":null,"error":{"code":1,"message":""}}
                """;

        assertThat(answers(told.getBytes(StandardCharsets.UTF_8))).isEmpty();
    }

    /** An assistant reads the answer and tries again, so it says what to do. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    why        | {"id":"web-1"}                  | must be an id from a list
                    why        | {"id":"../../system/info"}      | must be an id from a list
                    why        | {}                              | id is required: Id of the agent
                    agents     | {"hostname":"web-1"}            | known are q, state, fleet
                    agents     | {"limit":1000}                  | limit must be between 1 and 50
                    agents     | {"state":"bad"}                 | must be one of config_failed
                    agents     | {"q":["a"]}                     | q must be a string, not a list
                    agents     | {}                              | nothing is listening there
                    """)
    void aWrongCallSaysHowItIsRight(String tool, String arguments, String hint) throws IOException {
        Value answer = call(tool, arguments);

        assertThat(ResponseFields.text(answer, "result.isError")).isEqualTo("true");
        assertThat(ResponseFields.text(answer, "result.content")).contains(hint);
    }
}
