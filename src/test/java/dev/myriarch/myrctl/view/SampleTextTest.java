package dev.myriarch.myrctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.platform.gen.view.SampledRecordView;
import org.junit.jupiter.api.Test;

class SampleTextTest {
    @Test
    void showsTheSeverityOnce() {
        assertThat(line("DEBUG cart 1")).endsWith("B  DEBUG cart 1");
        assertThat(line("DEBUGGER attached")).endsWith("B  DEBUG  DEBUGGER attached");
    }

    private static String line(String body) {
        String item =
                """
                {"bytes": 20, "resource": {}, "scope": {},
                 "record": {"severityText": "DEBUG", "body": {"stringValue": "%s"}}}
                """
                        .formatted(body);
        return SampleText.record(OtlpSignal.LOGS, new SampledRecordView(Json.read(item)));
    }
}
