package dev.myriarch.delivery.edit.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.entry.Catalogue;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ShownFieldsTest {
    private final ShownFields shown =
            new ShownFields(
                    List.of(
                            DraftFixture.yaml(
                                    "{body: {ip: a, resource: {type: b}}, attributes: {http.request: {ip: c}}, resource: {type: d}}")));

    @Test
    void removesThePagesPrefixUnlessARecordHasSuchAKey() {
        assertThat(
                        shown.translate(
                                Catalogue.bundled().entry("mask"),
                                Map.of(
                                        "fields",
                                        "body.ip, attributes.http.request.ip, resource.type, body.absent, ip")))
                .containsEntry("fields", "ip,http.request.ip,resource.type,body.absent,ip");
        assertThat(
                        shown.translate(
                                Catalogue.bundled().entry("mask-field"),
                                Map.of(
                                        "field",
                                        "body.ip",
                                        "where",
                                        "body.ip=body.ip",
                                        "pattern",
                                        "body.ip")))
                .isEqualTo(Map.of("field", "ip", "where", "ip=body.ip", "pattern", "body.ip"));
    }

    @Test
    void warnsOfThePrefixWithoutRecords(@TempDir Path folder) {
        DraftFixture edit = DraftFixture.starter(folder);
        edit.add("mask-field", "field: body.ip");

        assertThat(edit.draft.changes().notes())
                .anyMatch(each -> each.contains("a key named body"));
    }
}
