package dev.myriarch.myrctl.fix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch.Content;
import dev.myriarch.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CopyConversionTest {
    /**
     * As if the catalogue had been repaired since: both the copies and their release differ from
     * it.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    include_file_path: true | include_file_path: false | log-files
                    flush_timeout: 1s       | flush_timeout: 2s        | otlp-http
                    recreate: true          | recreate: false          | log-files otlp-http
                    scraped_port            | found_port               | redis
                    """)
    void recognizesCopiesByTheReleasedTextsAndNotByTheCatalogue(
            String current, String old, String repaired) {
        PastedRepository repository = PastedRepository.of("plain").replace(current, old);

        CopyConversion.Result result =
                convert(
                        repository,
                        new ReleasedCatalogue(
                                ReleasedCatalogue.bundledText().replace(current, old)));

        assertThat(result.kept()).extracting(CopyConversion.Kept::reason).isEmpty();
        assertThat(result.converted())
                .filteredOn(CopyConversion.Converted::isRepaired)
                .extracting(each -> each.copy().name())
                .contains(repaired.split(" "));
        assertThat(convert(repository, ReleasedCatalogue.bundled()).kept())
                .extracting(each -> each.copy().name())
                .contains(repaired.split(" "));
    }

    /** Each edit changes one value of the fragments, which no reference may drop. */
    @Test
    void neverConvertsACopyWithAnEditedValue() {
        Random random = Seeds.random();
        PastedRepository pasted = PastedRepository.of("plain");
        String text = new String(pasted.files().getFirst().content(), StandardCharsets.UTF_8);
        List<MatchResult> values =
                Pattern.compile("(?m)^ {10,}\\w+: (true|\\d+s?)$")
                        .matcher(text)
                        .region(text.indexOf("  fragments:"), text.length())
                        .results()
                        .toList();
        for (int round = 0; round < 8; round++) {
            MatchResult value = values.get(random.nextInt(values.size()));
            String edited = value.group(1).equals("true") ? "false" : "1" + value.group(1);
            String fragment =
                    text.substring(text.lastIndexOf("\n    - name: ", value.start()) + 13)
                            .split("[.\n]", 2)[0];

            CopyConversion.Result result =
                    convert(
                            pasted.map(_ ->
                                    text.substring(0, value.start(1))
                                            + edited
                                            + text.substring(value.end(1))),
                            ReleasedCatalogue.bundled());

            assertThat(result.kept())
                    .as(value.group())
                    .extracting(each -> each.copy().name())
                    .contains(fragment);
        }
    }

    private static CopyConversion.Result convert(
            PastedRepository repository, ReleasedCatalogue released) {
        return CopyConversion.plan(
                repository.snapshot(),
                new Content(Commit.ofFolder("r1", Instant.EPOCH), repository.files(), List.of()),
                new CopyConversion.Options(Optional.empty(), false),
                released);
    }
}
