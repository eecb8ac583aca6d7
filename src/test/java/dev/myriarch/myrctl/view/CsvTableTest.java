package dev.myriarch.myrctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class CsvTableTest {
    @Test
    void noCellIsAFormulaWhereCommasOrSemicolonsSeparate() {
        List<Column<String>> columns = List.of(new Column<>("NAME", name -> name));

        assertThat(CsvTable.of(columns, List.of("=1", "＝1", "x;=1", "a, \"b\"", "a\nb")))
                .isEqualTo("NAME\r\n'=1\r\n'＝1\r\n\"x;'=1\"\r\n\"a, \"\"b\"\"\"\r\na?b\r\n");
    }
}
