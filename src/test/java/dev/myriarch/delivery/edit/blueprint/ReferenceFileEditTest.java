package dev.myriarch.delivery.edit.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.Reference.Role;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.ParsedRepository;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReferenceFileEditTest {
    private static final String HEAD =
            "apiVersion: myriarch.dev/v1alpha1\nkind: Blueprint\nmetadata: {name: b}\nspec:\n";
    private static final List<String> PIECES =
            List.of(
                    "a",
                    "no",
                    "1",
                    " ",
                    ": ",
                    " #",
                    "'",
                    "\"",
                    "\\",
                    ",",
                    "[",
                    "}",
                    "ö",
                    "[[ 1 ]]",
                    "x".repeat(50));

    @Test
    void changesOnlyTheValuesAndKeepsTheirComments() {
        String text =
                HEAD
                        + """
                            destinations:
                            # Ours.
                            - use: loki
                              pipelines:
                              - logs
                              with:
                                # The old cluster.
                                endpoint: "http://a/otlp" # until May
                                tenant: shop
                        """;
        RepositoryFile file = file(text);
        Reference old = references(file).getFirst();
        Reference next =
                reference(
                        Role.DESTINATION,
                        "loki",
                        List.of("logs"),
                        Map.of(
                                "endpoint",
                                Value.of("http://b/otlp"),
                                "minSeverity",
                                Value.of("ERROR")));

        assertThat(text(ReferenceFileEdit.change(file, old, next)))
                .isEqualTo(
                        text.replace("\"http://a/otlp\"", "'http://b/otlp'")
                                .replace("tenant: shop", "minSeverity: ERROR"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "  extends: base",
                "  # first\n  extends: base # parent\n  steps: # none yet\n    logs: []\n# end\n",
                "    extends: base\n    sources: [] # none\n    destinations:\n",
                "  extends: base\r\n  # about it\r\n  description: x\r\n",
                "  description: |\n    text\n    # no comment\n  extends: base\n---\n# the end\n"
            })
    void randomEditsGiveTheWantedReferencesAndKeepTheRest(String spec) {
        Random random = new Random(Seeds.get() + spec.hashCode());
        boolean isCrlf = spec.contains("\r");
        RepositoryFile file = file((isCrlf ? HEAD.replace("\n", "\r\n") : HEAD) + spec);
        List<String> kept =
                spec.lines().filter(each -> !each.matches(" *(sources|destinations):.*")).toList();
        List<Reference> wanted = new ArrayList<>();
        for (int round = 0; round < 30; round++) {
            int index = random.nextInt(wanted.size() + 1);
            if (index == wanted.size()) {
                Reference added =
                        random(
                                random.nextBoolean() ? Role.SOURCE : Role.DESTINATION,
                                "n" + round,
                                random);
                boolean isFirst = random.nextBoolean();
                file =
                        isFirst
                                ? ReferenceFileEdit.add(file, "b", added, 0)
                                : ReferenceFileEdit.add(file, "b", added);
                wanted.add(isFirst ? 0 : index, added);
                wanted.sort(Comparator.comparing(Reference::role));
            } else if (random.nextInt(3) == 0) {
                file = ReferenceFileEdit.remove(file, references(file).get(index));
                wanted.remove(index);
            } else {
                Reference old = references(file).get(index);
                wanted.set(index, random(old.role(), old.name(), random));
                file = ReferenceFileEdit.change(file, old, wanted.get(index));
            }

            assertThat(references(file).stream().map(Reference::fields))
                    .as(text(file))
                    .containsExactlyElementsOf(wanted.stream().map(Reference::fields).toList());
            assertThat(text(file).lines()).containsSubsequence(kept);
            assertThat(text(file)).doesNotContainPattern(isCrlf ? "[^\r]\n" : "\r");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"  {extends: base}\n", "  sources: [{use: nginx, pipelines: [metrics]}]\n"})
    void namesTheFileOfALayoutThatItCannotExtend(String spec) {
        Reference added = random(Role.SOURCE, "app", Seeds.random());

        assertThatThrownBy(() -> ReferenceFileEdit.add(file(HEAD + spec), "b", added))
                .isInstanceOf(MyriarchException.class)
                .hasMessageContaining("b.yaml: the sources cannot be edited line by line");
    }

    private static Reference random(Role role, String name, Random random) {
        String text =
                random.ints(3, 0, PIECES.size())
                        .mapToObj(PIECES::get)
                        .collect(Collectors.joining("", "t", ""));
        Map<String, Value> arguments = new LinkedHashMap<>();
        if (role == Role.DESTINATION) {
            arguments.put("endpoint", Value.of("http://h%d/otlp".formatted(random.nextInt(2))));
        }
        if (random.nextBoolean()) {
            arguments.put(role == Role.SOURCE ? "stateDirectory" : "tenant", Value.of(text));
        }
        if (role == Role.SOURCE && random.nextBoolean()) {
            arguments.put("units", Value.ofTexts(List.of(text, "b")));
        }
        return reference(
                role,
                name,
                random.nextBoolean() ? List.of("logs") : List.of("logs/a", "logs"),
                arguments);
    }

    private static Reference reference(
            Role role, String name, List<String> pipelines, Map<String, Value> arguments) {
        String entry = role == Role.SOURCE ? "journald" : "loki";
        return new Reference(
                role, entry, name, pipelines, arguments, List.of(), false, Origin.NONE, Map.of());
    }

    private static List<Reference> references(RepositoryFile file) {
        ParsedRepository parsed = RepositoryParser.parse(List.of(file), TimeBudget.UNLIMITED);
        assertThat(parsed.issues()).as(text(file)).noneMatch(each -> each.isError());
        return ((BlueprintObject) parsed.objects().getFirst()).blueprint().references();
    }

    private static RepositoryFile file(String text) {
        return new RepositoryFile("b.yaml", text.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(RepositoryFile file) {
        return new String(file.content(), StandardCharsets.UTF_8);
    }
}
