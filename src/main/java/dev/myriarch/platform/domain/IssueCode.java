package dev.myriarch.platform.domain;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Every code that an issue of a GitOps repository can have, with what people need to mend it. The
 * reference page and {@code myrctl explain} come from here. Codes are stable: scripts and
 * dashboards match them.
 */
public enum IssueCode implements LowerCaseEnum {
    YAML_SYNTAX(
            Weight.ERROR,
            "The file is not valid YAML, is neither UTF-8 nor marked as UTF-16, has a duplicate key, or is nested too deeply.",
            """
            spec:
            \tconfig: {}        # a tab as indentation
            """,
            "Check the line and column. Indent with spaces, write each key once, save the file as UTF-8,"
                    + " and put text with special characters in quotes."),
    UNKNOWN_FIELD(
            Weight.ERROR,
            "This kind of object has no such field.",
            """
            kind: Fleet
            spec:
              blueprnt: linux-host
            """,
            "Correct the name; the message suggests the closest match. Unknown fields are errors so that"
                    + " typos are not silently ignored."),
    INVALID_NAME(
            Weight.ERROR,
            "A name is not valid.",
            """
            metadata:
              name: Linux_Hosts
            """,
            "Object names have 1 to 63 characters from a-z, 0-9 and -, with no - at either end."
                    + " Parameter names start with a letter and contain letters, digits and _."),
    DUPLICATE_OBJECT(
            Weight.ERROR,
            "Two objects of the same kind have the same name.",
            """
            kind: Fleet
            metadata: {name: linux-hosts}   # also in another file
            """,
            "Rename or delete one of them; the message says where the other one is."),
    INVALID_FIELD(
            Weight.BOTH,
            "A field has the wrong type or an invalid value.",
            """
            kind: Fleet
            spec:
              priority: high       # must be an integer
            """,
            "Change the value as the message describes. Selectors, parameters, policies and executors"
                    + " have their own codes. As a warning: a remove path uses dots instead of ::, or a fleet has an invalid distribution name."),
    MISSING_FIELD(
            Weight.BOTH,
            "A required field or block is missing.",
            """
            kind: Fleet
            spec: {}             # which blueprint?
            """,
            "Add the field named in the message. As a warning: an executor is set without a version to"
                    + " roll out, or a file is empty."),
    AMBIGUOUS_VALUE(
            Weight.WARNING,
            "A value is valid YAML, but probably not what was meant.",
            """
            parameters:
              memoryLimitPercent: 025        # octal, so 21
              logFile: "D:\\temp\\app.log"     # \\t is a tab
            """,
            "Remove a leading zero, or write 0o25 for an octal number. Put Windows paths in single"
                    + " quotes. Retype text that has an invisible character or curly quotes."),
    UNKNOWN_API_VERSION(
            Weight.ERROR,
            "The document uses an unsupported apiVersion.",
            "apiVersion: myriarch.dev/v2",
            "Set apiVersion: myriarch.dev/v1alpha1, or use a release that supports the version."),
    UNKNOWN_KIND(
            Weight.ERROR,
            "The object kind is unknown.",
            "kind: Flet",
            "Correct the name; the message lists the valid kinds."),
    SELECTOR_INVALID(
            Weight.ERROR,
            "A selector has an invalid operator, key, value or pattern.",
            """
            selector:
              matchExpressions:
                - {key: os.type, operator: Between, values: [a]}
            """,
            "Operators are In, NotIn, Exists, DoesNotExist and Glob. Exists and DoesNotExist take no"
                    + " values, the others at least one. An inventory's match needs at least one attribute and"
                    + " cannot use labels."),
    NOT_REGULAR_FILE(
            Weight.ERROR,
            "The repository contains a symbolic link, a submodule, a file in Git LFS or a special file.",
            "fleets/linux.yaml -> /etc/fleets/linux.yaml",
            "Put the file itself into the repository. Links are not followed, so that a repository"
                    + " cannot expose files on the server."),
    FILE_IGNORED(
            Weight.WARNING,
            "A file is not read, although its name suggests an object or an inventory.",
            "inventory/hosts.csv, or fleets/edge.yaml.txt",
            "Convert CSV and Ansible inventories with myrctl import inventory, and rename objects to end in .yaml."
                    + " An inventory may stay beside the YAML file of the same name."
                    + " Move other files out of the directory, or into a subdirectory whose name starts with a dot."),
    FILE_TOO_LARGE(
            Weight.ERROR,
            "A file is larger than 4 MiB.",
            "blueprints/everything.yaml with 5,000,000 bytes",
            "Split the objects over several files. The entries of an inventory can be split over several Inventory objects."),
    TOO_MANY_FILES(
            Weight.ERROR,
            "The repository has too many files.",
            "10,001 YAML files, or 100,000 files of any kind",
            "Put several objects into one file, separated by ---, or point the server at a directory"
                    + " that holds only these objects."),
    REPOSITORY_TOO_LARGE(
            Weight.ERROR,
            "The YAML files total more than 64 MiB.",
            "blueprints/ and inventory/ with 70 MiB",
            "Remove what is not needed, or point the server at a directory that holds only these"
                    + " objects."),
    REPOSITORY_TOO_COMPLEX(
            Weight.ERROR,
            "The objects have too many values, directories are nested too deeply, or fleets and samples"
                    + " produce too many renderings.",
            "400 sample agents, each matched by 300 fleets",
            "Keep one sample for each kind of agent; duplicates add nothing. In an inventory, put hosts with the same labels into one entry with an In selector."),
    TIME_BUDGET_EXCEEDED(
            Weight.ERROR,
            "Validation timed out.",
            "[[ range ]] over long lists in a blueprint that many samples use",
            "Make templates simpler, or keep fewer samples."),
    SYNC_FAILED(
            Weight.ERROR,
            "The server hit an internal error while processing a revision.",
            "validating this revision failed with StackOverflowError",
            "This is a bug: please report it with the error from the leader's log. In the meantime,"
                    + " revert the change."),
    CONFIRMATION_NEEDED(
            Weight.ERROR,
            "The revision deletes all fleets, leaves more than half of the agents without a fleet, or"
                    + " moves more than 50 agents to fleets with joining: immediate."
                    + " Where policies require second-person approval,"
                    + " moving any agent or removing that requirement also counts.",
            "fleets/linux.yaml is empty",
            "If it is an accident, such as an emptied file, correct it in the repository. If it is"
                    + " intended, an administrator confirms the revision on the GitOps page or with POST"
                    + " /gitops/actions/confirm. myrctl does not know the agents, so it never reports this."),
    MOVE_APPROVAL_NEEDED(
            Weight.ERROR,
            "The revision takes agents from a fleet that has requireMoveApproval in the active revision, or removes that setting.",
            "fleets/payments.yaml has a wider selector and a higher priority than before",
            "If it is an accident, correct it in the repository. If it is intended, an operator of the fleet"
                    + " approves it on the commit's page or with myrctl gitops approve-moves. myrctl plan announces"
                    + " it; myrctl validate does not know the agents."),
    REPLICA_OUTDATED(
            Weight.ERROR,
            "The revision has sources, destinations or steps with hostSecrets, and a replica of release 0.7 is running. That replica cannot read them, and would give agents the revision before.",
            "a blueprint gets its first source during a rolling upgrade of the server",
            "Upgrade or stop the replica. The next sync then applies the revision; no new commit is needed."),
    BOUNDARY_VIOLATION(
            Weight.ERROR,
            "An object in a limited directory matches agents, sets a label, or uses a name, policy or executor that its"
                    + " Boundary does not allow; an object outside uses one of its blueprints; or a Boundary is not in the root directory.",
            "teams/payments/fleets.yaml matches os.type: linux, and its boundary allows only team: payments",
            "Repeat the boundary's conditions in the selector, and use what it lists. Otherwise ask the owners of the root directory to change the boundary."),
    BOUNDARY_UNUSED(
            Weight.WARNING,
            "The directory of a Boundary has no objects.",
            "the boundary names teams/payment, and the directory is teams/payments",
            "Correct the directory; letter case counts. For a team that has no files yet, no action is needed."),
    REQUIRED_PROCESSOR(
            Weight.ERROR,
            "Data can reach an exporter without a processor that a Boundary requires, the processor's settings differ from those"
                    + " of the boundary's blueprint, or that blueprint does not define them alike for all agents.",
            """
            pipelines:
              logs:
                processors: [filter/noise]   # replaces the list that has redaction/secrets
            """,
            "Extend the boundary's blueprint, add to its pipelines with lists, and list the processor in each new pipeline."
                    + " Leave its settings and parameters unchanged; put further rules into a second processor."),
    DECLARATION_UNMATCHED(
            Weight.WARNING,
            "A Change names a fleet or a component that does not exist. myrctl plan also reports a new entry that does not match the change.",
            "the Change expects a factor of filter/debgu, and the blueprint has filter/debug",
            "Correct the entry. If it belongs to a change that all its fleets have completed, delete it."),
    BLUEPRINT_NOT_FOUND(
            Weight.ERROR,
            "A fleet or a blueprint references a blueprint that does not exist.",
            """
            kind: Fleet
            spec:
              blueprint: linux-hosts   # it is called linux-host
            """,
            "Correct the name, or add the blueprint in the same change."),
    POLICY_NOT_FOUND(
            Weight.ERROR,
            "A fleet references a rollout policy that does not exist.",
            """
            kind: Fleet
            spec:
              rollout: {configPolicy: carefull}
            """,
            "Correct the name, or add the RolloutPolicy. The policy named default always exists."),
    FLEET_NOT_FOUND(
            Weight.ERROR,
            "A fleet lists a sender or an upstream fleet that is not another fleet of this repository.",
            """
            kind: Fleet
            spec:
              rollout: {senders: [web-server]}   # the fleet is named web-servers
            """,
            "Correct the name, or remove it in the change that removes the fleet."),
    PROMOTION_CYCLE(
            Weight.ERROR,
            "A fleet waits for itself, directly or through other fleets.",
            """
            kind: Fleet
            metadata: {name: staging}
            spec:
              rollout: {after: {fleets: [production]}}   # which is after staging
            """,
            "Remove after from the fleet that gets changes first. The message shows the cycle."),
    EXECUTOR_NOT_FOUND(
            Weight.ERROR,
            "A fleet's executor reference is missing or points to an executor that does not exist.",
            """
            kind: Fleet
            spec:
              update: {executor: webhook}   # executorRef is missing
            """,
            "Set update.executorRef to the name of an Executor in this repository."),
    DISTRIBUTION_NOT_DECLARED(
            Weight.WARNING,
            "A fleet with updaters selects a distribution that the server does not know. Only a plan reports this.",
            """
            kind: Fleet
            spec:
              collector: {distribution: acme}   # the server declares acme-otelcol
              update: {executor: updater}
            """,
            "Correct the name, or add it to distributions in the server's settings."),
    EXTENDS_CYCLE(
            Weight.ERROR,
            "A blueprint extends itself, directly or through others.",
            """
            kind: Blueprint
            metadata: {name: base}
            spec: {extends: linux-host}     # which extends base
            """,
            "Remove extends from the root blueprint. The message shows the cycle."),
    PARAMETER_TYPE_CONFLICT(
            Weight.ERROR,
            "A blueprint redeclares an inherited parameter with a different type.",
            """
            parameters:
              - {name: batchSize, type: string}   # the parent says int
            """,
            "Keep the parent's type, or use a different name."),
    MISSING_PARAMETER(
            Weight.ERROR,
            "A required parameter has no value for an agent.",
            """
            parameters:
              - {name: siteId, type: string, required: true, fromAttribute: site.id}
            """,
            "Set it in the fleet or the inventory, give it a default, or add the attribute to the sample agent."),
    UNKNOWN_PARAMETER(
            Weight.BOTH,
            "A value is set for a parameter that the blueprint does not declare.",
            """
            kind: Fleet
            spec:
              parameters: {gatewayEndpont: gateway.example.com:4317}
            """,
            "Correct the name or declare the parameter. From the inventory it is only a warning,"
                    + " because one entry may serve fleets with different blueprints."),
    INVALID_PARAMETER(
            Weight.ERROR,
            "A parameter declaration is invalid.",
            """
            parameters:
              - {name: port, type: int, default: eighty}
            """,
            "Names must be unique, start with a letter and contain only letters, digits and _. The"
                    + " default and enum values must have the declared type. Only strings can have a pattern, and"
                    + " only numbers can have bounds."),
    INVALID_PARAMETER_VALUE(
            Weight.ERROR,
            "A parameter value has the wrong type or is not allowed.",
            """
            kind: Fleet
            spec:
              parameters: {memoryLimitPercent: 95}     # the blueprint says max: 90
            """,
            "Use a value of the declared type that satisfies enum, pattern, min and max. Values in YAML"
                    + " need the right type: \"5\" in quotes is not an int."),
    WHEN_NOT_BOOL(
            Weight.ERROR,
            "The condition of a fragment or step is not a single expression that returns true or false.",
            """
            fragments:
              - name: logs
                when: "[[ .params.logPaths ]]"    # gives a list
            """,
            "Compare: [[ gt (len .params.logPaths) 0 ]]."),
    INHERITED_COMPONENT_DROPPED(
            Weight.INFO,
            "A list in the service section replaces the list of a parent blueprint, and lacks some of its components.",
            """
            pipelines:
              logs:
                processors: [filter/noise]   # the parent has [memory_limiter, redaction]
            """,
            "Delete the list, and edit the inherited one under lists: add appends a component, and remove drops one without this remark."),
    BACKSPACE_IN_PATTERN(
            Weight.INFO,
            "A value in double quotes contains a backspace, so as a regular expression it matches no ordinary text.",
            """
            blocked_values: ["\\b[0-9]{16}\\b"]
            """,
            "Put the regular expression in single quotes. If it masks data, search the backend for the values that it missed."),
    EXCLUDE_MATCHES_NOTHING(
            Weight.INFO,
            "An exclude of a file receiver has no directory. The receiver compares it with the whole path, and reads the file.",
            """
            include: [/var/log/app/*]
            exclude: ['*.gz']
            """,
            "Start the pattern with the file's directory."),
    WEAK_MASKING(
            Weight.INFO,
            "A processor from remove-secrets or mask-field lets values through, as these entries did up to release 0.5.0.",
            """
            pipelines:
              logs:
                processors: [redaction/remove-secrets]   # lacks transform/remove-secrets
            """,
            "Run the myrctl fix of release 0.7.0, or replace the fragment with myrctl add step mask, and rotate the secrets that may have reached the backend."),
    SAMPLER_DROPS_SAMPLED_SPANS(
            Weight.INFO,
            "The sampler of sample-traces@1, or of that entry's fragment up to release 0.6.0, drops every span whose trace state has ot=th or ot=rv. It writes both itself, so an agent and its gateway together deliver nothing.",
            """
            steps:
              traces:
                - use: sample-traces@1
            """,
            "Run myrctl fix, and roll out gateways before their agents. Replace a fragment or your own sampler with myrctl add step sample-traces."),
    TAIL_SAMPLING_ON_REPLICAS(
            Weight.INFO,
            "A tail_sampling processor follows a receiver that spreads its senders over replicas with max_connection_age. Each replica decides on a part of a trace, so a trace with an error loses its other spans. Replicas without that setting are not detected.",
            """
            pipelines:
              traces:
                receivers: [otlp]   # has keepalive.server_parameters.max_connection_age
                processors: [tail_sampling]
            """,
            "Run one replica, or let the senders route by trace ID with the load_balancing exporter; then remove max_connection_age. Or use the step sample-traces, which works on any number of replicas."),
    DELTA_TO_REMOTE_WRITE(
            Weight.INFO,
            "A prometheus_remote_write exporter gets delta metrics from count, cumulative_to_delta or span_metrics, and drops them. Deltas from applications, and those that pass a processor such as transform or filter, are not detected.",
            """
            pipelines:
              metrics:
                receivers: [count]
                exporters: [prometheus_remote_write]
            """,
            "Add the processor deltatocumulative to the pipeline. The entry count-logs includes it."),
    EXPORTER_DROPS_IN_OUTAGE(
            Weight.INFO,
            "An opensearch exporter drops what it sends while OpenSearch cannot be reached, whatever its queue and retry settings. Version 0.146 was tested, and no later one is known to retry.",
            """
            pipelines:
              logs:
                exporters: [opensearch]
            """,
            "Send data that must be complete to a second destination too, such as the entry s3."),
    SAMPLER_DROPS_LOGS(
            Weight.INFO,
            "A probabilistic_sampler gets log records without a trace ID, and drops all of them whatever its percentage.",
            """
            pipelines:
              logs:
                receivers: [file_log]
                processors: [probabilistic_sampler]
            """,
            "Replace it in this pipeline with the entry sample-logs. Or set fail_closed: false, which keeps every record without a trace ID."),
    RETRY_REPEATS_PROCESSOR(
            Weight.INFO,
            "While a queue is full, a log receiver retries a batch that a processor has already changed. Records can be lost or changed twice, and no counter shows it.",
            """
            receivers:
              file_log: {retry_on_failure: {enabled: true}}
            service:
              pipelines:
                logs:
                  receivers: [file_log]
                  processors: [filter/sample-logs]   # samples again on each retry
            """,
            "Run myrctl fix, or define the exporter nop/copy-for-retry: {} in the blueprint and list it in no pipeline. The collector needs the exporter nop."),
    ENDPOINT_HAS_SIGNAL_PATH(
            Weight.INFO,
            "The endpoint of an otlp_http exporter ends in a signal's path, and the exporter appends another.",
            """
            exporters:
              otlp_http:
                endpoint: https://otlp.example.com/v1/logs   # requests go to /v1/logs/v1/logs
            """,
            "Remove the path from endpoint. A full URL belongs in logs_endpoint, metrics_endpoint or traces_endpoint."),
    INVALID_LIST_EDIT(
            Weight.ERROR,
            "An entry of lists is incomplete, its path leads to no list, or the list lacks the element named by before or after.",
            """
            lists:
              - path: service::pipelines::logs::processors
                add: [filter/debug]
                before: batch    # the pipeline has no batch
            """,
            "Correct the path or the element. If either exists only for some agents, move the edit to a fragment with the same condition."),
    INVALID_REFERENCE(
            Weight.ERROR,
            "A source or destination names an unknown entry, argument, pipeline or ID, has an invalid value, or repeats a name or a component's ID.",
            """
            sources:
              - use: log-file
                pipelines: [logs]
            """,
            "Correct the source or destination; myrctl add ENTRY lists its arguments. For an entry of a newer release, upgrade myrctl and all server replicas."),
    INVALID_STEP(
            Weight.BOTH,
            "A step names an unknown entry, version, argument, pipeline or source, has an invalid value, or repeats a name or a processor's ID.",
            """
            steps:
              logs:
                - use: parse-jsno@1
            """,
            "Correct the step; myrctl add step ENTRY lists its arguments. For an unknown version, upgrade myrctl and all server replicas. As a warning: the step's source sends to another pipeline."),
    STEP_ORDER(
            Weight.WARNING,
            "A step runs after a processor that needs its result.",
            """
            steps:
              logs:
                - use: drop-debug-logs@1   # needs the severity
                - use: parse-json@1
            """,
            "Move the step up. Name an inherited step in before, and list a fragment's processor after the step as processor: ID."),
    STEP_FIELD_PREFIX(
            Weight.INFO,
            "A step's field starts with body, attributes, resource or scopeAttributes, so the step probably finds nothing.",
            "with: {field: body.card}",
            "Leave out the prefix, unless your records have a key of that name."),
    PASTED_ENTRY(
            Weight.ERROR,
            "A source or destination is an unedited copy that release 0.7.0 pasted, so no repair of its entry reaches it. Only myrctl validate reports it; the server applies the revision.",
            """
            fragments:
              # From the catalogue entry log-files, tested end to end with a real collector.
              - name: shop
            """,
            "Upgrade all server replicas, then run myrctl fix --only references and commit the result."),
    STEP_OUTDATED(
            Weight.INFO,
            "A step's entry has a newer version.",
            "use: parse-json@1, in a release that has parse-json@2",
            "Upgrade all server replicas, then run myrctl fix and review the diff. The old version keeps working."),
    INVALID_CONFIG_KEY(
            Weight.ERROR,
            "A configuration key contains ::, which the collector treats as a separator.",
            """
            config:
              receivers::otlp: {}
            """,
            "Nest the keys: put otlp under receivers."),
    TEMPLATE_SYNTAX(
            Weight.BOTH,
            "A template has a syntax error or uses an unsupported feature.",
            """
            endpoint: "[[ .params.endpoint "
            """,
            "Close every [[ with ]], and use only documented functions. A fragment's condition must be"
                    + " exactly one expression. For literal brackets, write [[ \"[[\" ]]. As a warning: a template"
                    + " uses braces, which are not delimiters here."),
    TEMPLATE_ERROR(
            Weight.ERROR,
            "A template expression cannot be evaluated.",
            """
            endpoint: "https://[[ .params.hosts ]]/"    # hosts is a list
            """,
            "The message shows the expression. Lists and maps are not converted to text automatically"
                    + " (use join, toJson or str), attributes that may be missing need attrOr, and parameters must"
                    + " be declared."),
    UNQUOTED_TEMPLATE(
            Weight.ERROR,
            "An unquoted value starts with [[, so YAML parses it as a nested list.",
            """
            limit_percentage: [[ .params.memoryLimitPercent ]]
            """,
            "Put the value in quotes: \"[[ .params.memoryLimitPercent ]]\". It keeps its type."),
    WAVE_INVALID(
            Weight.ERROR,
            "A wave in a rollout policy is invalid.",
            """
            waves:
              - {name: canary, percent: 50}
              - {name: half, percent: 50}     # not above the wave before
            """,
            "Give each wave its own name and one of selector, percent and count. Percents and counts are"
                    + " cumulative, so they must increase."),
    CHECK_INVALID(
            Weight.ERROR,
            "A wave check is invalid.",
            """
            checks:
              - name: refused
                prometheus: {url: "https://prometheus.example.com", query: "sum(rate(refused[5m]))"}
                passWhen: "refused is low"
            """,
            "Give each check in a wave its own name and one of prometheus and pipeline. A prometheus"
                    + " check needs passWhen, such as \"value <= 0.1\"; [[ hosts ]] and [[ others ]] must be in"
                    + " double quotes in its query. Reference secrets by name; never put them in Git."),
    WINDOW_INVALID(
            Weight.ERROR,
            "A maintenance window or a freeze has an invalid day, time or zone.",
            """
            maintenanceWindows:
              - {days: [Funday], start: "22:00", end: "04:00"}
            """,
            "Days are Mon to Sun, times are HH:MM in quotes, the zone is agent or an IANA time zone such"
                    + " as Europe/Berlin. A one-time freeze has from and to as YYYY-MM-DDTHH:MM."),
    UNKNOWN_TIME_ZONE(
            Weight.WARNING,
            "A time zone in a sample agent or an inventory is not understood, or no policy reads it.",
            """
            kind: SampleAgent
            spec:
              attributes: {site.timezone: Europe/Berln}
            """,
            "Use an IANA name, a Windows ID or an offset such as UTC+9. A policy reads an inventory"
                    + " label only if its timezoneAttribute starts with labels."),
    POLICY_INVALID(
            Weight.ERROR,
            "A rollout policy has an invalid value.",
            """
            kind: RolloutPolicy
            spec: {defaultTimezone: CEST}
            """,
            "Numbers and durations must not be negative, onFailure is pause or rollback, and zones are"
                    + " IANA time zones, such as Europe/Berlin or UTC."),
    EXECUTOR_INVALID(
            Weight.BOTH,
            "An executor is invalid, or is not the type that the fleet expects.",
            """
            kind: Executor
            spec:
              type: webhook
              webhook: {url: "https://user:pass@ci.example.com"}
            """,
            "In the block for its type, set a URL without credentials, and name the environment variable"
                    + " or file on the server that holds the secret. As a warning: the fleet references an"
                    + " Executor that it does not use."),
    SELECTION_INVALID(
            Weight.BOTH,
            "The settings for choosing a version in the UI are invalid.",
            """
            update:
              executor: updater
              selection: {enabled: true}    # which versions?
            """,
            "Set exactly one of versionRange and versions, set an executor, and keep collector.version"
                    + " within the allowed versions. As a warning: versions are given, but enabled is false."),
    INCOMPATIBLE_VERSIONS(
            Weight.ERROR,
            "The fleet's supervisor version cannot start its collector version.",
            """
            collector: {version: 0.149.0}
            host: {supervisorVersion: 0.164.0}
            """,
            "Upgrade the collector first, or in the same commit."),
    FLEET_AMBIGUOUS(
            Weight.WARNING,
            "Several fleets of equal priority match a sample agent, so it joins none of them.",
            """
            kind: Fleet
            metadata: {name: all-linux}
            spec:
              priority: 0                    # as has linux-hosts
              selector: {matchAttributes: {os.type: linux}}
            """,
            "Give the fleets different priorities, or make their selectors mutually exclusive. myrctl"
                    + " match shows which fleets match an agent."),
    SAMPLE_UNASSIGNED(
            Weight.WARNING,
            "No fleet matches a sample agent.",
            """
            kind: SampleAgent
            spec:
              attributes: {os.type: darwin}
            """,
            "Widen a selector, or delete the sample. myrctl match shows which condition fails."),
    INVENTORY_NEAR_MISS(
            Weight.WARNING,
            "An inventory entry almost matches an agent.",
            """
            kind: Inventory
            spec:
              entries:
                - match: {host.name: win-042}   # the agent reports WIN-042
            """,
            "Entries match exactly. Write the key and the value as the agent reports them: in the same letter case,"
                    + " as short name or FQDN, and without extra spaces."),
    INVENTORY_UNMATCHED(
            Weight.WARNING,
            "An inventory entry matches no agent of the server. Only myrctl plan and the GitOps page report it.",
            """
            kind: Inventory
            spec:
              entries:
                - match: {host.name: retired-7}
            """,
            "Correct or delete the entry. For a host that has not enrolled yet, do nothing."),
    BRIDGE_SELECTED(
            Weight.WARNING,
            "A fleet also matches the OpAMP Bridge of the OpenTelemetry Operator.",
            """
            kind: Fleet
            spec:
              selector: {}
            """,
            "Select on an attribute that a Bridge does not report, such as os.type. A fleet that is"
                    + " meant for Bridges in standalone mode sets bridge.manage: true."),
    CONFIG_INVALID_TOPLEVEL(
            Weight.ERROR,
            "The rendered configuration has an unknown or malformed section.",
            """
            config:
              reciever:
                otlp: {}
            """,
            "Valid sections are receivers, processors, exporters, connectors, extensions and service."),
    INVALID_COMPONENT_ID(
            Weight.ERROR,
            "A component id does not have the form type or type/name, or is used twice.",
            """
            exporters:
              "otlp_http/": {}
            """,
            "Write type or type/name. A connector must not have the id of an exporter or a"
                    + " receiver."),
    INVALID_PIPELINE(
            Weight.ERROR,
            "A pipeline is missing, has an invalid name, or is incomplete.",
            """
            service:
              pipelines:
                log: {receivers: [otlp], exporters: [debug]}
            """,
            "Pipelines are traces, metrics, logs or profiles, with an optional /name. Each has at least"
                    + " one receiver and one exporter; a connector ends one and starts another. As a remark: a"
                    + " profiles pipeline needs a feature gate."),
    UNDEFINED_COMPONENT(
            Weight.ERROR,
            "A pipeline or service.extensions names a component that the configuration does not"
                    + " define.",
            """
            receivers: {otlp: {}}
            service:
              pipelines:
                logs: {receivers: [otlp/local], exporters: [debug]}
            """,
            "Define the component in its section, or correct the id. remove may have deleted it."),
    UNKNOWN_COMPONENT(
            Weight.BOTH,
            "The agent's collector does not include a component type.",
            """
            receivers:
              journald: {}                   # not in this distribution
            """,
            "Use another distribution or another component. The list of components comes from the"
                    + " sample agent, from myrctl validate --components, or from the agent itself."
                    + " Without such a list, a misspelt, removed or too new name is a warning, and any other that otelcol-contrib lacks is a remark."),
    DEPRECATED_COMPONENT(
            Weight.WARNING,
            "A component uses a deprecated name.",
            """
            exporters:
              otlphttp: {}                   # now otlp_http
            """,
            "Run myrctl fix, which writes the new name where all collectors of the fleet have it. A renamed exporter"
                    + " leaves its persistent queue behind; the message names the files. A rename that"
                    + " is newer than collector 0.162.0 is a remark, as are a few earlier ones."),
    POSITION_NOT_STORED(
            Weight.INFO,
            "A receiver that follows files or a journal forgets its read position when the collector restarts.",
            """
            receivers:
              file_log:
                include: [/var/log/app/*.log]
                start_at: beginning          # and no storage: every rollout sends the files again
            """,
            "Set storage to a file_storage extension, as myrctl add log-files does. Without it, every"
                    + " rollout skips the lines of a few seconds, or sends all lines again."),
    UNUSED_COMPONENT(
            Weight.WARNING,
            "The configuration defines a component that nothing uses.",
            """
            exporters:
              debug: {}                      # in no pipeline
            """,
            "Add it to a pipeline or to service.extensions, or remove it: exporters::debug under"
                    + " remove."),
    EXTENSION_NOT_STARTED(
            Weight.BOTH,
            "A component names an extension that service.extensions does not list, so the collector exits. An error in myrctl, a warning on the server.",
            """
            exporters:
              otlp_http:
                auth: {authenticator: oauth2client}
            service:
              extensions: [health_check]     # without oauth2client
            """,
            "Add the extension to service.extensions. A later layer replaces that whole list."),
    ROUTE_WITHOUT_PIPELINE(
            Weight.BOTH,
            "A routing or failover connector names a pipeline that does not receive from it. An error in myrctl, a warning on the server.",
            """
            connectors:
              routing:
                default_pipelines: [logs/rest]   # not in service.pipelines
            """,
            "Define the pipeline with the connector as a receiver, or correct the name."),
    SUPERVISOR_SETTING(
            Weight.WARNING,
            "The configuration replaces the supervisor's opamp extension, or the ID or version that it reports.",
            """
            service:
              telemetry:
                resource: {service.version: v2}
            """,
            "Remove the setting."),
    PLAINTEXT_SECRET(
            Weight.WARNING,
            "The configuration contains a password, token or key.",
            """
            receivers:
              postgresql: {password: hunter2}
            """,
            "Write ${env:NAME} or ${file:PATH}, and rotate the secret: it stays in the Git history."),
    ENV_SYNTAX(
            Weight.WARNING,
            "An environment variable reference looks mistyped.",
            """
            endpoint: ${env:GATEWAY            # the brace is not closed
            """,
            "Write ${env:NAME}, ${env:NAME:-default} or ${file:/path}; $$ is a literal $."),
    CONFIG_TOO_LARGE(
            Weight.ERROR,
            "A rendered configuration is larger than 1 MiB.",
            "a parameter with a list of 20,000 targets",
            "Shorten lists, or split the fleet so that each agent gets only its part."),
    UNKNOWN_COMPONENT_FIELD(
            Weight.WARNING,
            "A component has no such setting in this collector version.",
            """
            processors:
              memory_limiter:
                check_intervall: 1s            # meant: check_interval
            """,
            "Correct the name, or move the setting to where the message says it belongs. Collectors"
                    + " reject unknown settings."),
    MISSING_COMPONENT_FIELD(
            Weight.WARNING,
            "A component is missing a required setting.",
            """
            processors:
              memory_limiter:                  # which limit?
                check_interval: 1s
            """,
            "Add the setting named in the message. Otherwise the collector rejects the whole configuration."),
    COMPONENT_FIELD_TYPE(
            Weight.WARNING,
            "A component setting has the wrong type.",
            """
            processors:
              batch:
                timeout: quickly               # no duration
            """,
            "Use the type named in the message, such as 5s for a duration."),
    UNSUPPORTED_SIGNAL(
            Weight.BOTH,
            "A component is used in a pipeline for a signal that it does not support.",
            """
            service:
              pipelines:
                metrics:
                  receivers: [file_log]        # gives logs only
            """,
            "Move the component to a pipeline for one of the signals listed in the message."),
    SELF_TELEMETRY_SKIPPED(
            Weight.WARNING,
            "The fleet enables selfTelemetry, but the metric reader, the views for bytes, the counters for contents or the log exporter are not added to this configuration.",
            """
            service:
              telemetry: ${file:/etc/otelcol/telemetry.yaml}   # cannot be extended
            """,
            "Write service.telemetry out in the blueprint; for bytes, select views by instrument_name and meter_name only."
                    + " As an info: the collector is older than 0.149.0,"
                    + " its log is not sent because a debug exporter writes pipeline data into it,"
                    + " or contents are not checked, for the reason in the message."),
    COLLECTOR_REJECTS(
            Weight.ERROR,
            "The collector that myrctl validate --collector ran rejects the configuration.",
            """
            processors:
              transform:
                log_statements: ['sett(log.body, "x")']        # no such function
            """,
            "Correct the setting that the message names. If the collector lacks a component, check"
                    + " that --collector names the build that the fleet runs."),
    COLLECTOR_NOT_CHECKED(
            Weight.INFO,
            "The collector of myrctl validate --collector could not check a configuration or a part of it.",
            """
            kind: SampleAgent
            spec:
              attributes: {os.type: windows}        # and myrctl runs on Linux
            """,
            "Nothing is known to be wrong. The message says what is missing, such as"
                    + " a version, or a machine with that operating system."),
    COLLECTOR_CHECKED_NOTHING(
            Weight.WARNING,
            "The collector of myrctl validate --collector could not check any configuration.",
            """
            kind: Fleet
            spec:
              collector: {version: 0.149.0}        # the only fleet, and auto cannot download it
            """,
            "The remarks say what each fleet lacks. Pass --collector PATH, add a sample agent, or leave out --collector."),
    UNCHECKED_SETTINGS(
            Weight.INFO,
            "These components' settings were not checked: there is no schema for this collector version,"
                    + " the version is unknown, or the fleet needs a sample agent.",
            """
            kind: SampleAgent
            spec:
              collectorVersion: 0.120.0        # no description is that old
            """,
            "Nothing is known to be wrong. Add the sample agent or the collectorVersion that the message"
                    + " asks for; otherwise run myrctl validate --collector auto.");

    private final Weight weight;
    private final String meaning;
    private final String example;
    private final String fix;

    IssueCode(Weight weight, String meaning, String example, String fix) {
        this.weight = weight;
        this.meaning = meaning;
        this.example = example.strip();
        this.fix = fix;
    }

    /** Which severities issues of a code have. */
    public enum Weight {
        ERROR("error"),
        WARNING("warning"),
        BOTH("error or warning"),
        INFO("info");

        private final String text;

        Weight(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    public Weight weight() {
        return weight;
    }

    /** One sentence. */
    public String meaning() {
        return meaning;
    }

    /** A piece of YAML, or one line about what is there. */
    public String example() {
        return example;
    }

    /** What to do; one or more sentences. */
    public String fix() {
        return fix;
    }

    public static Optional<IssueCode> of(String code) {
        return Arrays.stream(values()).filter(each -> each.text().equals(code)).findFirst();
    }

    /** All codes by their text. */
    public static List<String> codes() {
        return Arrays.stream(values()).map(IssueCode::text).sorted().toList();
    }
}
