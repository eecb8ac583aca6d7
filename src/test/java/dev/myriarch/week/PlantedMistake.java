package dev.myriarch.week;

import java.util.List;

/**
 * For each invariant, a mistake that it must find. The steps pass with a correct server; the {@link
 * Tampering} makes it look faulty.
 */
enum PlantedMistake {
    ALWAYS_UP_TO_DATE(
            1,
            "agent is up to date",
            "push pay.batch=v1",
            inResponses("\"upToDate\":false", "\"upToDate\":true")),
    IGNORES_AFTER(
            2, "fault reaches production", "push pay.batch=v1-drops", inFiles(" +after: .*", "")),
    RENDERS_WITHOUT_AN_EARLIER_CHANGE(
            3,
            "completed change is lost",
            "push pay-production.queue=v1; wait 2; push pay-production.retry=v2",
            inFiles("(?s)queue\\.v1(?=.*retry\\.v2)", "queue.v0")),
    LISTS_NO_FLEETS(
            4,
            "git revert changes an unlisted fleet",
            "push all.batch=v1-rejected; wait 1",
            inResponses("\"fleets\":\\[[^]]*]", "\"fleets\":[]")),
    GIVES_NO_NEXT_STEP(
            5, "no reason", "push pay.batch=v1", inResponses("\"next\":", "\"omitted\":")),
    PROMOTES_MORE_THAN_THE_HOTFIX(
            6,
            "another revision",
            "push pay.batch=v1; push pay-production.queue=v2; promote-commit v2 pay-production",
            inCommands("commit promote \\S+ --fleet", "fleet promote")),
    HIDES_LOST_COMMITS(
            6,
            "plan hides a commit",
            "push pay-production.queue=v1; wait 2; undo v1",
            inResponses("\"loses\":", "\"omitted\":")),
    UNDOES_NOTHING(
            6,
            "no pin",
            "push pay-production.queue=v1; wait 2; undo v1",
            inCommands("commit undo", "commit undo --dry-run")),
    ADVISES_TO_UNPIN(
            7,
            "undone value returns",
            "push pay-production.queue=v1-garbles; wait 2; undo v1-garbles; wait 2; next pay-production",
            inResponses(
                    "\"command\":\"git revert [^\"]+",
                    "\"command\":\"myrctl fleet unpin pay-production --reason REASON")),
    ANSWERS_WITH_THE_REVERT_OF_A_REVERT(
            7,
            "undone value returns",
            "push pay-production.queue=v1-garbles; wait 2; push pay-production.retry=v2; wait 2; push pay.batch=v3; git-revert v1-garbles",
            inResponses("myrctl commit promote (\\w+)[^\"]*", "git revert $1")),
    SKIPS_THE_SOAK(8, "no soak", "push pay.batch=v1", inFiles(" +after: .*", "")),
    TAKES_A_MEMORY_QUEUE_FOR_STORED(
            8,
            "backlog is lost",
            "start all.memoryQueue=on; outage pay; wait 1; push pay.filter=v1",
            withStoredQueue()),
    IGNORES_THE_BACKLOG_AFTER_AN_UNDO(
            8,
            "backlog is lost",
            "start all.memoryQueue=on; push pay-staging.queue=v1; wait 4; undo v1; git-revert v1; wait 4; outage pay; wait 1; push pay.filter=v2",
            withStoredQueue()),
    IGNORES_DECLARATIONS(
            9,
            "operator needed",
            "start init web.redact=v1; push web.redact=; wait 3",
            inFiles("effect: removed", "effect: new")),
    TAKES_AN_UNRELATED_COMMIT_FOR_AN_EDIT(
            10,
            "held change arrives",
            "start init; push pay-production.queue=v1; pause pay-production; push pay-production.retry=v2; wait 3",
            inFiles("(?s)queue\\.v1(?=.*retry\\.v2)", "queue.v1.edited")),
    FORGETS_AN_ABORT(
            10,
            "held change arrives",
            "start init; push pay-production.queue=v1; abort pay-production; push pay-production.retry=v2; wait 3",
            inFiles("(?s)queue\\.v1(?=.*retry\\.v2)", "queue.v1.edited")),
    IGNORES_AN_EXTENDED_FREEZE(
            11,
            "change in a freeze",
            "freeze pay-production 1; push pay-production.queue=v1; freeze pay-production 3; wait 5",
            inFiles("T08:03", "T08:01")),
    IGNORES_A_SHORTENED_FREEZE(
            11,
            "wait without a freeze",
            "freeze pay-production 3; push pay-production.queue=v1; freeze pay-production 0; wait 1",
            inFiles("T08:00", "T08:03")),
    OVERLOOKS_A_WAITING_MASK(
            12,
            "source runs ahead of its mask",
            "push-undeclared pay.source=v1-cards; wait 2; push pay.mask=v-cards; until pay-production.source=v1-cards",
            inFiles(
                    "(?s)receivers: \\{file_log/app: \\{include: \\[(.*?)]}}(.*)receivers: \\[otlp, file_log/app]",
                    "extensions: {file_storage: {directory: $1}}$2")),
    OVERLOOKS_A_NARROWED_MASK(
            12,
            "mask is lost",
            "start pay.mask=v-emails-cards; push-undeclared pay.mask=v-emails",
            withDeclaredLossIn("find: \\[emails]")),
    OVERLOOKS_A_REMOVED_MASK_AFTER_A_RESUME(
            12,
            "mask is lost",
            "start init; push pay-staging.queue=v1; pause pay-staging; resume pay-staging; push pay.mask=v-emails; wait 4; push-undeclared pay.mask= pay.batch=v2",
            withDeclaredLossIn("batch\\.v2")),
    HIDES_A_LOST_MASK(
            12,
            "plan hides a lost mask",
            "push pay.mask=v-cards; wait 4; revert pay-staging",
            inResponses("\"lostMasks\":", "\"omitted\":")),
    FORGETS_A_ROLLBACK(
            10,
            "held change arrives",
            "push pay-production.queue=v1-garbles; rollback pay-production; wait 2; push pay-production.retry=v2",
            inFiles("(?s)queue\\.v1-garbles(?=.*retry\\.v2)", "queue.v1-garbles.edited")),
    SPREADS_AN_UNPROVEN_EXPORTER(
            13,
            "unproven exporter spreads",
            "start init all.storedQueue=on; log-outages; outage; wait 2; push web.retry=v1; wait 6",
            withRetryInAProcessor()),
    SPREADS_AN_UNPROVEN_EXPORTER_AFTER_A_ROLLBACK(
            13,
            "unproven exporter spreads",
            "start init all.storedQueue=on; log-outages; push web.retry=v2; rollback web-staging; wait 1; outage; wait 2; push web.retry=v1; wait 6",
            withRetryInAProcessor());

    final int invariant;
    final String rule;
    final List<String> steps;
    final Tampering tampering;

    PlantedMistake(int invariant, String check, String steps, Tampering tampering) {
        this.invariant = invariant;
        this.rule = Violation.rule(invariant, check);
        this.steps = List.of(steps.split("; ", -1));
        this.tampering = tampering;
    }

    private static Tampering withRetryInAProcessor() {
        return inFiles(
                "(?s)retry: '(retry\\.v1)'(.*key: team, action: upsert, value: )\\w+", "$2$1");
    }

    /** The server gets a consent that nobody gave, with the file that matches. */
    private static Tampering withDeclaredLossIn(String regex) {
        return inFiles(
                "(?s).*" + regex + ".*",
                """
                $0---
                apiVersion: myriarch.dev/v1alpha1
                kind: Change
                metadata: {name: planted}
                spec: {fleets: [pay-staging], expect: [{processor: transform/mask, effect: leavesPath}]}
                """);
    }

    private static Tampering withStoredQueue() {
        return inFiles(
                "(?s)1000}(.*)service: \\{",
                "1000, storage: file_storage}$1extensions: {file_storage: {directory: /state}}\n    service: {extensions: [file_storage], ");
    }

    private static Tampering inFiles(String regex, String replacement) {
        return new Tampering() {
            @Override
            public String file(String content) {
                return content.replaceAll(regex, replacement);
            }
        };
    }

    private static Tampering inResponses(String regex, String replacement) {
        return new Tampering() {
            @Override
            public String response(String json) {
                return json.replaceAll(regex, replacement);
            }
        };
    }

    private static Tampering inCommands(String regex, String replacement) {
        return new Tampering() {
            @Override
            public List<String> command(List<String> arguments) {
                return List.of(
                        String.join(" ", arguments).replaceAll(regex, replacement).split(" ", -1));
            }
        };
    }
}
