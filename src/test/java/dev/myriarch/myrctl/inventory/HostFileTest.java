package dev.myriarch.myrctl.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.CanonicalYaml;
import dev.myriarch.testing.SavedFiles;
import dev.myriarch.testing.Seeds;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** However a host list is saved, the imported inventory gives each host the same labels. */
final class HostFileTest {
    private static final List<String> COLUMNS = List.of("site", "tier", "owner");
    private static final List<String> VALUES =
            List.of(
                    "edge",
                    "Köln Süd",
                    "0042",
                    "no",
                    "1,5",
                    "a;b",
                    "say \"hi\"",
                    "St. John's",
                    "#1",
                    "C:\\temp\\new",
                    "k=v",
                    "a: b",
                    "{x}",
                    "null",
                    "server",
                    "1e3");

    private static Map<String, Map<String, String>> labels(String file, byte[] content) {
        HostFile list = HostFile.read(file, content, Optional.empty(), Optional.empty());
        String written =
                InventoryFiles.write(
                                "i", "host.name", list, new HostFields(list, List.of(), List.of()))
                        .getOrDefault("i", "");
        TestRepository repository = TestRepository.empty().file("i.yaml", written);
        assertThat(repository.issues()).as(written).isEmpty();
        Map<String, Map<String, String>> labels = new TreeMap<>();
        repository
                .snapshot()
                .inventories()
                .getFirst()
                .entries()
                .forEach(entry ->
                        labels.put(
                                entry.selector().matchAttributes().getOrDefault("host.name", ""),
                                entry.labels()));
        return labels;
    }

    private static Map<String, Map<String, String>> labels(String file, String text) {
        return labels(file, text.getBytes(StandardCharsets.UTF_8));
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Test
    void reencodingChangesNoResult() {
        Random random = Seeds.random();
        for (int round = 0; round < 150; round++) {
            Map<String, Map<String, String>> hosts = new TreeMap<>();
            for (int host = 1 + random.nextInt(5); host > 0; host--) {
                Map<String, String> values = new TreeMap<>();
                COLUMNS.stream()
                        .filter(_ -> random.nextInt(4) > 0)
                        .forEach(column -> values.put(column, pick(random, VALUES)));
                hosts.put(
                        pick(random, List.of("web-%d", "WIN-%d", "db%d.example.com", "10.0.0.%d"))
                                .formatted(host),
                        values);
            }
            for (Map.Entry<String, String> form :
                    List.of(
                            Map.entry("a.csv", csv(random, hosts)),
                            Map.entry("a.ini", ini(random, hosts)),
                            Map.entry("a.yml", yaml(random, hosts)))) {
                List<byte[]> saved = new ArrayList<>(SavedFiles.all(form.getValue()).values());
                saved.add(
                        Normalizer.normalize(form.getValue(), Normalizer.Form.NFD)
                                .getBytes(StandardCharsets.UTF_8));
                saved.add(
                        form.getValue()
                                .stripTrailing()
                                .replace('\n', '\r')
                                .getBytes(StandardCharsets.UTF_8));
                String file = random.nextBoolean() ? form.getKey() : "hosts";
                assertThat(labels(file, pick(random, saved)))
                        .as("%s:\n%s", file, form.getValue())
                        .isEqualTo(hosts);
            }
        }
    }

    @Test
    void encodingWithoutAByteOrderMarkIsRefused() {
        SavedFiles.refused("host,site\nweb-1,Köln\n")
                .forEach((form, content) ->
                        assertThatThrownBy(() -> labels("a.csv", content), form)
                                .isInstanceOf(HostFileException.class)
                                .hasMessageContaining("save the file as UTF-8"));
    }

    private static String csv(Random random, Map<String, Map<String, String>> hosts) {
        String delimiter = pick(random, List.of(",", ";", "\t"));
        List<String> columns = new ArrayList<>(COLUMNS);
        String hostColumn = pick(random, List.of("host.name", "Hostname", "Computer Name"));
        columns.add(random.nextInt(4), hostColumn);
        List<String> rows = new ArrayList<>();
        hosts.forEach((host, values) ->
                rows.add(
                        row(
                                random,
                                delimiter,
                                columns.stream()
                                        .map(column ->
                                                column.equals(hostColumn)
                                                        ? host
                                                        : values.getOrDefault(column, "")))));
        rows.addAll(List.of("", delimiter.repeat(3)).subList(0, random.nextInt(3)));
        Collections.shuffle(rows, random);
        rows.addFirst(
                row(
                        random,
                        delimiter,
                        columns.stream()
                                .map(column ->
                                        random.nextBoolean()
                                                ? column
                                                : column.toUpperCase(Locale.ROOT))));
        rows.addFirst(
                pick(
                        random,
                        List.of(
                                "",
                                "Hosts",
                                "sep=" + delimiter,
                                "Servers, all sites; March" + delimiter.repeat(3) + "\n")));
        return String.join("\n", rows) + "\n";
    }

    private static String row(Random random, String delimiter, Stream<String> cells) {
        return cells.map(cell ->
                        cell.contains(delimiter) || cell.contains("\"") || random.nextBoolean()
                                ? '"' + cell.replace("\"", "\"\"") + '"'
                                : cell)
                .map(cell ->
                        pick(random, List.of("", " "))
                                + cell
                                + pick(random, List.of("", " ", "\u00a0")))
                .collect(Collectors.joining(delimiter, "", pick(random, List.of("", delimiter))));
    }

    private static String ini(Random random, Map<String, Map<String, String>> hosts) {
        StringBuilder text =
                new StringBuilder(
                        pick(
                                random,
                                List.of(
                                        "",
                                        "# Hosts\n",
                                        "; Hosts\n[all]\n",
                                        "[ungrouped]  # all\n\n")));
        hosts.forEach((host, values) -> {
            text.append(pick(random, List.of("", "  ")))
                    .append(host)
                    .append(pick(random, List.of("", ":2222")));
            values.forEach((key, value) ->
                    text.append(pick(random, List.of(" ", "\t", "   ")))
                            .append(key)
                            .append('=')
                            .append(Json.write(Value.of(value))));
            text.append(pick(random, List.of("\n", " # it's old\n", " ansible_password=x\n\n")));
        });
        return text.toString();
    }

    private static String yaml(Random random, Map<String, Map<String, String>> hosts) {
        Map<String, Value> entries = new LinkedHashMap<>();
        hosts.forEach((host, values) -> entries.put(host, Value.ofTexts(values)));
        Value inventory =
                new Value.Mapping(
                        Map.of(
                                "all",
                                new Value.Mapping(Map.of("hosts", new Value.Mapping(entries)))));
        return pick(random, List.of("", "---\n", "# Hosts\n"))
                + (random.nextBoolean()
                        ? Json.write(inventory) + "\n"
                        : new String(CanonicalYaml.write(inventory), StandardCharsets.UTF_8));
    }

    @Test
    void resolvesGroupsWithAnsiblesPrecedenceInBothFormats() {
        Map<String, Map<String, String>> expected =
                Map.of(
                        "web08",
                                Map.of(
                                        "group.web",
                                        "true",
                                        "group.zone",
                                        "true",
                                        "tier",
                                        "child",
                                        "site",
                                        "eu west"),
                        "web10",
                                Map.of(
                                        "group.web",
                                        "true",
                                        "group.zone",
                                        "true",
                                        "tier",
                                        "own",
                                        "site",
                                        "eu west"),
                        "db-a", Map.of("group.a", "true", "group.b", "true", "tier", "priority"),
                        "alone", Map.of("tier", "all"));
        assertThat(
                        labels(
                                "hosts",
                                """
                                alone
                                [web]
                                web[08:10:2]
                                web10 tier=own
                                [web:vars]
                                tier = child
                                [zone:children]
                                web
                                [zone:vars]
                                tier=parent
                                site="eu west"  # comment
                                [a]
                                db-[a:a]
                                [b]
                                db-a
                                [a:vars]
                                ansible_group_priority=5
                                tier=priority
                                [b:vars]
                                tier=later
                                [all:vars]
                                tier=all
                                """))
                .isEqualTo(expected);
        assertThat(
                        labels(
                                "hosts",
                                """
                                all:
                                  hosts:
                                    alone:
                                  vars:
                                    tier: all
                                    api_token: abc
                                    url: "{{ base }}/x"
                                    ntp: [a, b]
                                    motd: !vault |
                                      $ANSIBLE_VAULT;1.1;AES256
                                      3161
                                  children:
                                    zone:
                                      vars: {tier: parent, site: eu west}
                                      children:
                                        web:
                                          vars: {tier: child}
                                          hosts:
                                            web[08:10:2]:
                                            web10: {tier: own}
                                a: {hosts: {db-a: }, vars: {tier: priority, ansible_group_priority: 5}}
                                b: {hosts: [db-a], vars: {tier: later}}
                                """))
                .isEqualTo(expected);
    }

    @Test
    void notesACommentThatAnsibleReadsAsPartOfAValue() {
        byte[] content =
                "a\n[all:vars]\nrack=1 # new\nsite=x # old\n".getBytes(StandardCharsets.UTF_8);
        assertThat(HostFile.read("a.ini", content, Optional.empty(), Optional.empty()).notes())
                .singleElement()
                .asString()
                .contains("1 line, first line 4");
    }

    @Test
    void keepsLineBreaksInCellsAndSkipsTotals() {
        assertThat(
                        labels(
                                "a.csv",
                                ",Host,Site ID\n0,a,\"x\r\ny\"\n,Host,Site ID\n1,b,=\"007\"\nTotal,2,\n"))
                .isEqualTo(Map.of("a", Map.of("site_id", "x\ny"), "b", Map.of("site_id", "007")));
    }

    @Test
    void namesTheLineAndTheCauseOfWhatIsAmbiguous() {
        rejects("a.csv", "host,site\na,1\na,2\n", 3, "also in line 2");
        rejects("a.csv", "host,site\na,1,5\n", 2, "the row has 3 cells");
        rejects("a.csv", "host,site\na,\"x\nb,y\n", 2, "quote is not closed");
        rejects("a.csv", "host,site\na,\"x\nb,\"y\"\n", 2, "quote is not closed");
        rejects("a.csv", "host,site,tier\n,x,y\n", 2, "no host name");
        rejects("a.csv", "host,site,Site\na,x,y\n", 1, "occurs twice");
        rejects("a.csv", "a,x\nb,y\n", 0, "--host-column");
        rejects("a.xlsx", "PK\3\4", 0, "CSV UTF-8");
        rejects("a.ini", "[a:children]\nb\n[b:children]\na\n[a]\nx\n", -1, "its own child");
        rejects("a.ini", "web[9:1]\n", 1, "range");
        rejects("a.ini", "web[1:999999999]\n", 1, "more than 200000 hosts");
        rejects("a.ini", "web site=two words\n", 1, "key=value");
        rejects("a.yml", "plugin: aws_ec2\n", 1, "dynamic inventory");
        rejects("a.yml", "web:\n  web1:\n", 2, "belong under hosts");
    }

    /** A line of -1 stands for any. */
    private static void rejects(String file, String text, int line, String message) {
        assertThatThrownBy(() -> labels(file, text))
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        HostFileException.class, error -> assertThat(line).isIn(-1, error.line()));
    }
}
