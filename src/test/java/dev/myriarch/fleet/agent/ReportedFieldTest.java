package dev.myriarch.fleet.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReportedFieldTest {
    private static final ReportedField<String> NAME = text("name");
    private static final ReportedField<String> PLACE = text("place");

    /** One that is missing there would be written and never read. */
    @Test
    void allFieldsAreInTheList() throws IllegalAccessException {
        List<Object> constants = new ArrayList<>();
        for (Field constant : ReportedField.class.getFields()) {
            if (constant.getType() == ReportedField.class) {
                constants.add(constant.get(null));
            }
        }
        assertThat(constants).isNotEmpty().isEqualTo(ReportedField.ALL);
    }

    @Test
    void onlyFieldsWithAnotherValueAreChanged() {
        ReportedFields stored = ReportedFields.NONE.with(NAME, "a").with(PLACE, "b");
        assertThat(stored.changedFrom(stored).isEmpty()).isTrue();
        ReportedFields reported = ReportedFields.NONE.with(NAME, "a").with(PLACE, "c");
        assertThat(reported.changedFrom(stored).values()).isEqualTo(Map.of(PLACE, "c"));
        assertThat(reported.changedFrom(ReportedFields.NONE)).isEqualTo(reported);
    }

    @Test
    void whatIsNotReportedStaysAsItIs() {
        ReportedFields stored = ReportedFields.NONE.with(NAME, "a").with(PLACE, "b");
        ReportedFields now = stored.with(ReportedFields.NONE.with(NAME, "c"));
        assertThat(now.get(NAME)).contains("c");
        assertThat(now.get(PLACE)).contains("b");
    }

    private static ReportedField<String> text(String column) {
        return new ReportedField<>(
                String.class,
                true,
                List.of(new ReportedField.Column.Text<>(column, Optional::of)),
                columns -> columns.text(column));
    }
}
