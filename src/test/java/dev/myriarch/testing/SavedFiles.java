package dev.myriarch.testing;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A text as different editors and shells save it. */
public final class SavedFiles {
    private SavedFiles() {}

    /** Every combination of encoding, line end and trailing blank lines, by its description. */
    public static Map<String, byte[]> all(String text) {
        Map<String, byte[]> forms = new LinkedHashMap<>();
        for (String lineEnd : new String[] {"\n", "\r\n"}) {
            for (int blank : new int[] {0, 3}) {
                String saved = (text + "\n".repeat(blank)).replace("\n", lineEnd);
                String how =
                        ", %s, %d blank lines"
                                .formatted(lineEnd.length() == 1 ? "LF" : "CRLF", blank);
                forms.put("UTF-8" + how, saved.getBytes(UTF_8));
                forms.put("UTF-8 with BOM" + how, ("\uFEFF" + saved).getBytes(UTF_8));
                forms.put("UTF-16LE with BOM" + how, ("\uFEFF" + saved).getBytes(UTF_16LE));
                forms.put("UTF-16BE with BOM" + how, ("\uFEFF" + saved).getBytes(UTF_16BE));
            }
        }
        return forms;
    }

    /** Encodings without a byte order mark, by name. The text needs a letter such as ö. */
    public static Map<String, byte[]> refused(String text) {
        Map<String, byte[]> forms = new LinkedHashMap<>();
        for (String name : List.of("windows-1252", "UTF-16LE", "UTF-16BE")) {
            forms.put(name, text.getBytes(Charset.forName(name)));
        }
        return forms;
    }
}
