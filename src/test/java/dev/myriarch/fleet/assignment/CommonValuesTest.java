package dev.myriarch.fleet.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.assignment.SettingDifferences.Difference;
import dev.myriarch.lib.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommonValuesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"a": 1}   | {"a": 2}      | {"a": 2, "b": 1} | true
                    {"a": 1}   | {"a": 2}      | {"a": 1}         | false
                    {"a": 1}   | {"a": 2}      | {}               | false
                    {}         | {"a": 2}      | {"a": 2}         | true
                    {}         | {"a": 2}      | {"a": 3}         | false
                    {"a": 1}   | {}            | {"b": 1}         | true
                    {"a": 1}   | {}            | {"a": 3}         | false
                    {"a": [1]} | {"a": [1, 2]} | {"a": [1, 2]}    | true
                    {"a": [1]} | {"a": [1, 2]} | {"a": [1, 3]}    | false
                    """)
    void aValueIsCommonOnlyIfTheUnchangedHostHasIt(
            String before, String after, String unchanged, boolean isCommon) {
        Set<Difference> differences = new HashSet<>();
        SettingDifferences.compare("", Json.read(before), Json.read(after), differences);
        Set<Long> paths =
                differences.stream().map(each -> each.hashed().path()).collect(Collectors.toSet());
        CommonValues common = new CommonValues();
        common.add(Json.read(before), Json.read(after), differences);

        assertThat(common.lacking(paths, List.of(Json.read(after), Json.read(unchanged))::iterator))
                .isEqualTo(isCommon ? Set.of() : paths);
    }
}
