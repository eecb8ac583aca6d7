package dev.myriarch.delivery.edit.draft;

import static dev.myriarch.delivery.edit.draft.DraftFixture.BLUEPRINT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.fleet.blueprint.entry.MaskPatterns;
import dev.myriarch.lib.base.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MaskExtensionTest {
    @TempDir private Path folder;
    private DraftFixture edit;

    @BeforeEach
    void addMask() {
        edit = DraftFixture.starter(folder);
        edit.add("mask", "find: secrets");
    }

    private List<String> masks() {
        return edit.processors().stream().filter(id -> id.contains("mask")).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSecondMaskExtendsTheFirst(boolean isSaved) throws IOException {
        edit.add("drop-logs-by-field", "field: path, value: a");
        if (isSaved) {
            edit.flush();
        }

        edit.add("mask", "find: emails");
        edit.add("mask", "find: '', fields: pin, patterns: 'a{2,}'");
        edit.add("mask", "find: '', fields: 'pin,seal', patterns: b+");

        assertThat(masks()).hasSize(1);
        assertThat(edit.text(BLUEPRINT))
                .contains("find: [secrets, emails]", "fields: [pin, seal]", "a{2,}", "b+");
        edit.draft = edit.draft.undo();
        assertThat(edit.text(BLUEPRINT)).contains("fields: [pin]").doesNotContain("b+");
    }

    @Test
    void aRepeatedMaskIsRejected() {
        assertThatThrownBy(() -> edit.add("mask", "find: secrets"))
                .hasMessageContaining("already has these settings");
    }

    @Test
    void aMaskBeforeAParserIsNotExtended() {
        edit.add("parse-json", "");
        edit.move("transform/mask", edit.processors().indexOf("transform/parse-json"));

        edit.add("mask", "find: emails");

        assertThat(masks()).hasSize(2);
    }

    @Test
    void aMaskThatOnlySomeAgentsRunIsNotExtended() throws IOException {
        edit.flush();
        edit.editOnDisk(BLUEPRINT, "- use: mask@", "- when: '[[ true ]]'\n        use: mask@");

        edit.add("mask", "find: emails");

        assertThat(masks()).hasSize(2);
    }

    @Test
    void findAndSourceHaveChoices() {
        Value logs = named(edit.draft.toValue().at("pipelines"), "id", "logs");
        Value mask = named(logs.at("processors"), "id", "transform/mask");

        assertThat(named(mask.at("fields"), "name", "find").at("choices").textsOrEmpty())
                .isEqualTo(MaskPatterns.KINDS);
        assertThat(logs.at("sources").textsOrEmpty()).containsExactly("otlp");
    }

    private static Value named(Value list, String key, String name) {
        return list.elementsOrEmpty().stream()
                .filter(each -> each.at(key).equals(Value.of(name)))
                .findFirst()
                .orElseThrow();
    }
}
