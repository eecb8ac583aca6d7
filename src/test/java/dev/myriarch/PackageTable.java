package dev.myriarch;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which package may use which, each edge with its reason. Names leave out the layer. A rule also
 * covers the sub-packages that have no rule of their own. An edge into a split package (see {@link
 * Layers#PARTS}) names each part that it needs, which keeps outsiders away from the others. {@code
 * app} wires everything together and has no rule.
 */
final class PackageTable {
    static final String ROOT = "dev.myriarch";

    /** One package and what it may use besides the JDK. */
    record Rule(String name, Map<String, String> mayUse, Set<String> libraries) {
        /** This rule with more edges, each {@code package, package: reason}. */
        Rule and(String... edges) {
            Map<String, String> all = new TreeMap<>(mayUse);
            for (String edge : edges) {
                int colon = edge.indexOf(':');
                for (String target : edge.substring(0, colon).split(", ")) {
                    all.put(target, edge.substring(colon + 1).strip());
                }
            }
            return new Rule(name, all, libraries);
        }

        /** This rule with the libraries that the package may use, by package prefix. */
        Rule with(String... prefixes) {
            return new Rule(name, mayUse, Set.of(prefixes));
        }
    }

    private PackageTable() {}

    static List<Rule> rules() {
        return List.of(
                rule("base").with("org.snakeyaml.engine.v2.api"),
                rule("json", "base: values").with("com.google.gson"),
                rule("yaml", "base: values and grammars").with("org.snakeyaml"),
                rule("diff").with("org.eclipse.jgit.diff", "org.eclipse.jgit.errors"),
                rule("pem").with("org.bouncycastle"),
                rule("metrics", "base: grammars").with("com.sun.management", "jdk.management"),
                rule(
                                "settings",
                                "base: sizes, durations, secrets",
                                "yaml: the settings file is YAML")
                        .with("com.google.re2j"),
                rule("files", "base: digests"),
                rule("cli", "base: the commit of the build").with("picocli"),
                rule(
                                "db",
                                "files: PostgreSQL for development comes packed",
                                "base: digests and errors",
                                "json: values become columns",
                                "http.tls: certificates and keys for PostgreSQL are PEM files",
                                "metrics: the pool counts its connections")
                        .with("org.postgresql", "org.tukaani"),
                rule(
                        "http",
                        "pem: certificates and keys",
                        "base: errors",
                        "json: bodies and problems",
                        "metrics: requests"),
                rule(
                        "outbound",
                        "http.net, http.protocol, http.tls: reads answers, and knows networks and certificates"),
                rule(
                                "telemetry",
                                "proto: the messages of OTLP",
                                "base: spans and values",
                                "metrics: what is sent",
                                "outbound: calls the receiver")
                        .with("com.google.protobuf"),
                rule(
                        "websocket",
                        "base: errors",
                        "http.client, http.net, http.protocol, http.server, http.transport: upgrades a connection"),
                rule("template", "base: values and grammars"),
                rule("otlp", "base: values"),
                rule(
                                "redaction",
                                "base: values",
                                "json: texts that are JSON",
                                "yaml: configurations are YAML")
                        .with("com.google.re2j"),
                rule("domain", "base: identifiers and grammars"),
                rule(
                        "cluster",
                        "base: identifiers",
                        "domain: events name agents",
                        "json: shared values are JSON"),
                adapter(
                        "cluster.pg",
                        "cluster",
                        "db: sessions outside the pool",
                        "metrics: what the bus drops and ignores is counted"),
                core("agent"),
                core(
                        "agent.drift",
                        "diff: compares texts that are no YAML",
                        "agent: the verdict",
                        "redaction: secrets are compared by hash"),
                core(
                        "agent.search",
                        "agent: the filters that a search becomes",
                        "blueprint.collector: components have several names"),
                core(
                        "agent.host",
                        "agent: a host has agents",
                        "auth.token: and credentials",
                        "audit: records an expiry"),
                adapter("agent.pg", "agent", "agent.host: implements its ports too", "db: its SQL"),
                api(
                        "agent.api",
                        "agent",
                        "diff: compares configurations",
                        "agent.drift: the diff has the findings of the verdict",
                        "agent.host: revokes whole hosts",
                        "agent.search: reads the search text",
                        "auth.token: shows, limits and revokes host credentials",
                        "blueprint.collector: which components a configuration uses",
                        "gitops.model: says why a fleet takes an agent",
                        "redaction: no secrets in comparisons of configurations",
                        "yaml: configurations are compared in one form"),
                core("dataflow"),
                adapter(
                                "dataflow.otlp",
                                "dataflow",
                                "proto: the messages of OTLP",
                                "auth.token: collectors present an enrollment token",
                                "http.net, http.protocol, http.server: the endpoint",
                                "metrics: requests are counted",
                                "redaction: logs are stored without secrets")
                        .with("com.google.protobuf"),
                adapter(
                        "dataflow.pg",
                        "dataflow",
                        "db: its SQL",
                        "redaction: reads the pipelines of stored configurations"),
                api("dataflow.api", "dataflow"),
                core("blueprint", "redaction: explanations show values").with("com.google.re2j"),
                core(
                                "gitops",
                                "blueprint, blueprint.collector, blueprint.entry, blueprint.expansion, blueprint.render: a snapshot holds blueprints and renders samples",
                                "dataflow: a declared effect names a component and a signal",
                                "redaction: finds the secrets of a revision")
                        .with("com.google.re2j"),
                adapter(
                        "gitops.pg",
                        "gitops",
                        "audit: an applied revision is recorded",
                        "audit.pg: in the transaction that applies it",
                        "blueprint: objects are stored with where they begin",
                        "db: its SQL",
                        "cluster: the reconciled revision is a shared value"),
                adapter("gitops.io", "gitops"),
                adapter(
                                "gitops.git",
                                "gitops",
                                "files: the clone",
                                "gitops.io: the rules for files, and their bounds",
                                "http.net: deadlines",
                                "outbound: the way to Git servers")
                        .with("org.eclipse.jgit", "org.apache.sshd", "org.slf4j"),
                api(
                        "gitops.api",
                        "gitops",
                        "blueprint: shows blueprints, and where a fleet begins",
                        "blueprint.entry: an argument is redacted as the parameter that it sets",
                        "template: the conditions of fragments",
                        "yaml: shows the spec of a blueprint",
                        "redaction: no secrets in defaults of parameters"),
                core(
                        "masking",
                        "blueprint.collector, blueprint.render: recognizes masking processors and steps",
                        "dataflow: a change names a processor and a signal"),
                core(
                        "assignment",
                        "masking, dataflow: a move that loses masking waits for a rollout",
                        "assignment.settings: what is left of a held or undone change",
                        "gitops.model, gitops.parse, gitops.sync: fleets and inventory of the active snapshot",
                        "blueprint, blueprint.collector, blueprint.render: renders the configuration",
                        "agent: the agent that is assigned",
                        "redaction: a finding quotes the configuration",
                        "audit: a pin is recorded with its change"),
                core(
                        "assignment.settings",
                        "agent.drift: another spelling of a reverted value is no fix",
                        "blueprint.collector: a component can have two names"),
                api(
                        "assignment.api",
                        "assignment",
                        "agent, agent.api: the agent that is explained",
                        "blueprint, blueprint.render: where each value comes from",
                        "gitops.model, gitops.api: why a fleet selects the agent"),
                adapter(
                        "assignment.pg",
                        "assignment",
                        "blueprint.render: stores the steps of a configuration",
                        "audit: a pin is recorded in the transaction that stores it",
                        "blueprint.collector: what a configuration needs on its host",
                        "agent: hashes and assignments are columns of the agent",
                        "agent.pg: events of a change, written with it",
                        "gitops.model: the files of a fleet's last good revision",
                        "blueprint.collector: names the components of a configuration",
                        "db: its SQL"),
                core(
                        "hostpackage",
                        "agent: what updaters report about their hosts",
                        "artifact: the files of supervisors and updaters",
                        "auth.token: the host that downloads a package",
                        "gitops.model: the fleet that has a target"),
                api(
                        "hostpackage.api",
                        "hostpackage",
                        "agent, agent.search: the collectors that a search finds",
                        "gitops.model: their fleets"),
                core(
                        "hostconnection",
                        "agent: what hosts report about their connection",
                        "audit: a request is recorded with its change",
                        "auth.token: renews credentials",
                        "blueprint.render, dataflow: self-telemetry must survive a change",
                        "gitops.model: the fleet of a request",
                        "hostpackage: a connection change is a host package",
                        "http.tls: CA bundles"),
                api(
                        "hostconnection.api",
                        "hostconnection",
                        "agent: selects hosts",
                        "http.tls: CA bundles"),
                core(
                        "hostsecret",
                        "agent: offers a failed configuration again",
                        "assignment: a configuration waits for its secrets",
                        "audit: a change is recorded when it is published",
                        "auth.token: a credential's fleet limit decides who gets them",
                        "gitops.model, hostpackage: a fleet's secrets are a host package",
                        "redaction: finds the values in what agents report"),
                core(
                        "refusal",
                        "audit: an admission is recorded with it",
                        "auth.token: an admission makes a credential valid"),
                adapter(
                        "refusal.pg",
                        "refusal",
                        "db: its SQL",
                        "agent: a refusal is the agent's reason for being offline",
                        "auth.token: how agents refer to credentials",
                        "http.net: compares addresses"),
                api("refusal.api", "refusal"),
                adapter("hostsecret.io", "hostsecret"),
                adapter(
                        "hostsecret.pg",
                        "hostsecret",
                        "db: its SQL",
                        "agent.pg: the secrets that updaters report"),
                api("hostsecret.api", "hostsecret"),
                core(
                        "rollout",
                        "diff: what a step changes",
                        "masking: a rollout that loses masking pauses",
                        "hostpackage: the targets of host rollouts",
                        "agent: what agents report moves a rollout",
                        "assignment: the revision that a fleet follows, and what a rollout shows about it",
                        "audit: what operators do is recorded with the change",
                        "blueprint: a policy says where it begins",
                        "blueprint.entry: writes the arguments of a changed step",
                        "redaction: no secrets in the arguments of a changed source or destination",
                        "blueprint.render: a fleet's self-telemetry has the interval of the data flow check",
                        "dataflow: each wave is checked against it",
                        "blueprint.collector: recognizes masking, and a renamed component continues the series of its old name",
                        "gitops.model, gitops.setting, gitops.sync: policies",
                        "version: the versions that fleets are to have"),
                adapter(
                        "rollout.pg",
                        "rollout",
                        "blueprint.render: the masking steps of a configuration",
                        "agent.pg: the host packages that updaters report, and the events of a catch-up",
                        "artifact, artifact.pg: a failed host is offered its previous secrets with the decision",
                        "agent: what agents report is read with their targets",
                        "assignment, assignment.pg: a decision is recorded in the revisions of its fleet",
                        "audit: a rollout is recorded in the transaction that creates it",
                        "cluster: what the planner has handled is a shared value",
                        "dataflow, dataflow.pg: a target's baseline is stored when it starts",
                        "gitops.model: the commit that caused a rollout",
                        "audit.pg, cluster.pg, gitops.pg: a finding that is accepted in advance is an audited, shared value for one commit",
                        "redaction: reads the endpoints of stored configurations",
                        "version: a chosen version is marked as planned",
                        "version.pg: in the transaction that plans it",
                        "db: its SQL"),
                adapter(
                        "rollout.io",
                        "rollout",
                        "gitops.model: who is to be asked",
                        "outbound: asks a Prometheus"),
                api(
                        "rollout.api",
                        "rollout",
                        "masking: what a change does to masking",
                        "diff: what a rollout changes",
                        "evidence: signs what a rollout did",
                        "assignment: the failures of a fleet",
                        "dataflow: findings name components and signals",
                        "gitops.model, gitops.sync: the waves of a policy",
                        "gitops.api: commits as a caller may see them",
                        "redaction: no secrets in comparisons of configurations",
                        "blueprint: where an executor is declared",
                        "blueprint.render: the steps of the configurations that it compares",
                        "release: versions that can be chosen",
                        "version, version.api: choosing a version starts a rollout"),
                // Each of promotion, history and recovery uses rollout and those before it.
                core(
                        "promotion",
                        "assignment: the revisions and failures of fleets, and what a commit changes for each",
                        "audit: a promotion is recorded with the change",
                        "gitops.model, gitops.sync: the upstream fleets, and the commits that wait",
                        "gitops.parse, gitops.validate: the files of a hotfix are validated as those of a commit",
                        "rollout, rollout.decision: the rollouts and hosts of an upstream fleet",
                        "masking, rollout.graph: whether a commit edits a receiver or masking",
                        "rollout.analysis, rollout.analysis.source, rollout.check, rollout.controller: the analysis continues during a soak"),
                adapter(
                        "promotion.pg",
                        "promotion",
                        "agent.pg, dataflow, dataflow.pg: what the hosts of an upstream fleet report",
                        "assignment: a soak has the change of a fleet",
                        "audit: a promotion is recorded in the transaction that stores it",
                        "cluster: pending notifications are shared values",
                        "gitops.model: the promoted revision",
                        "rollout, rollout.pg: which hosts have run a change",
                        "db: its SQL"),
                api("promotion.api", "promotion", "gitops.model: the upstream fleets"),
                core(
                        "history",
                        "agent: the revision that each one runs",
                        "dataflow: signals that a fleet has stopped exporting, and whether restored hosts deliver",
                        "assignment, blueprint.render: the revisions of a fleet, and what each one changes",
                        "gitops.model, gitops.sync: the fleet and its commits",
                        "hostpackage: the versions of supervisors and updaters",
                        "promotion: the revisions that wait for an upstream fleet",
                        "rollout.check, rollout.expectation, rollout.marks: the finding of a failure",
                        "masking: the masking that a pinned or rolled-back fleet lacks",
                        "rollout, rollout.controller, rollout.decision, rollout.engine, rollout.plan, rollout.policy: how far a revision has come, and what it waits for"),
                core(
                        "history.advice",
                        "history: the reasons and commits that it reads",
                        "gitops.model: the upstream fleets",
                        "rollout: the next step of a rollout"),
                adapter(
                        "history.pg",
                        "history",
                        "assignment.pg, rollout, rollout.pg: finds the hosts that lack a change",
                        "assignment, auth.pg: reads holds, and who stopped their changes",
                        "db: its SQL"),
                api(
                        "history.api",
                        "history",
                        "history.advice: shows the next step",
                        "agent: the revision that each one runs",
                        "assignment: shows holds",
                        "gitops.model: the fleets of the active revision",
                        "promotion: finds a commit that waits",
                        "rollout, rollout.api: shows the rollouts of an entry",
                        "masking: the masking that a fleet lacks"),
                core(
                        "recovery",
                        "agent: the agents that are reverted, restarted or promoted",
                        "assignment: pins, and what an earlier or a waiting revision renders",
                        "audit: what operators do is recorded with the change",
                        "blueprint, blueprint.render: quotes input, and the result of rendering",
                        "gitops.model, gitops.parse: fleets, commits and the files of a hotfix",
                        "promotion: what waits",
                        "masking, dataflow: the masking that an action loses",
                        "gitops.sync, history: the commits that a fleet loses and gains, and the names of revisions",
                        "rollout.check, rollout.decision, rollout.engine, rollout.marks: what a rollback takes back, and what an operator accepts",
                        "rollout, rollout.controller, rollout.policy: reverts and restarts are rollouts"),
                adapter(
                        "recovery.pg",
                        "recovery",
                        "db: its SQL",
                        "gitops.model: commits",
                        "blueprint.collector: the variables that a restart does not reload",
                        "assignment: the revisions of a fleet"),
                api(
                        "recovery.api",
                        "recovery",
                        "assignment: pins, and configurations that agents have now",
                        "audit: an approval that the fleet scope denies is recorded",
                        "blueprint: where an object is declared",
                        "gitops.model, gitops.sync: the fleet and its commits",
                        "gitops.api: commits as a caller may see them",
                        "history, history.api: names revisions as the status does, and says why a commit has no rollout",
                        "preview: limits renderings",
                        "promotion, promotion.api, promotion.hotfix: what is promoted, and where a commit waits",
                        "redaction: no secrets in comparisons of configurations",
                        "rollout, rollout.controller, rollout.decision, rollout.engine, rollout.policy: the rollouts of a commit or a revert, and who may approve them",
                        "rollout.api, rollout.graph: shows changes as rollouts do"),
                core(
                        "version",
                        "audit: what Git does to a choice is recorded",
                        "blueprint: says where the fleet is declared",
                        "gitops.model, gitops.sync: the target and the frame of a fleet",
                        "release: versions that can be chosen"),
                adapter("version.pg", "version", "db: its SQL"),
                api(
                        "version.api",
                        "version",
                        "blueprint: says where an executor is declared",
                        "gitops.model: the fleet of the active snapshot",
                        "release: versions that can be chosen"),
                rule(
                        "executor",
                        "pem: the key of a GitHub App",
                        "rollout, rollout.controller, rollout.decision, rollout.policy: who wants updates and hears of them",
                        "rollout.engine: which update a target waits for",
                        "hostpackage: what hosts are offered",
                        "redaction: errors of Ansible may contain secrets",
                        "rollout.io: checks ask a Prometheus",
                        "rollout.analysis.scope: which pipelines a change touches",
                        "gitops.model, gitops.sync: what is to be called",
                        "agent: which hosts are updated",
                        "domain: identifiers",
                        "json: requests and answers",
                        "base: secrets and values",
                        "outbound: calls the executors",
                        "http.tls: the key of a GitHub App is PKCS#1",
                        "artifact: updaters are offered packages",
                        "audit: requests to merge are recorded",
                        "yaml: changes a version in a file",
                        "template: variables with expressions",
                        "artifact.api, version: the packages that fleets need"),
                core("release", "blueprint.collector: components have several names"),
                api(
                        "release.api",
                        "release",
                        "agent, agent.api, blueprint.collector: the releases that affect one collector"),
                core(
                                "catalogue",
                                "blueprint, blueprint.collector, blueprint.entry, blueprint.expansion, blueprint.render: fits an entry to a blueprint",
                                "gitops.model, gitops.parse: parses the fragments that it writes",
                                "gen: the API and myrctl show the same entries")
                        .with("com.google.re2j"),
                api(
                        "catalogue.api",
                        "catalogue",
                        "diff: what an entry changes",
                        "blueprint, blueprint.entry, blueprint.render: renders with and without an entry",
                        "gitops.model, gitops.api: the fleet of the preview",
                        "preview: limits concurrent rendering",
                        "redaction: no secrets in comparisons of configurations"),
                core(
                        "edit",
                        "blueprint, blueprint.collector, blueprint.entry, blueprint.expansion, blueprint.render: writes entries, and renders a draft",
                        "redaction: hides the secrets in the arguments that a pull request names",
                        "catalogue: where an entry goes",
                        "gitops.io, gitops.model, gitops.parse, gitops.schema, gitops.sync, gitops.validate: checks the edited files as the server does",
                        "otlp: proposes steps for a record"),
                core(
                        "pipeline",
                        "diff: finds moved components",
                        "agent, assignment: the agents that a blueprint is rendered for",
                        "gitops.model, blueprint.render: renders it"),
                adapter("pipeline.pg", "pipeline", "db: its SQL"),
                api(
                        "pipeline.api",
                        "pipeline",
                        "agent, agent.api, gitops.model, gitops.api, rollout, rollout.api: what the caller may see",
                        "assignment, blueprint.render: rendered configurations",
                        "preview: limits concurrent parsing and rendering",
                        "redaction: a reference can hold a password"),
                core(
                        "preview",
                        "agent: the agents that a revision meets",
                        "blueprint.collector: what configurations need on their hosts, and what their restarts cost",
                        "yaml: parses them for that",
                        "masking, rollout.graph, dataflow: compares their pipelines",
                        "assignment: gives them the configurations of the revision",
                        "gitops.model, gitops.sync: the revision",
                        "gitops.validate, blueprint.render: renders it for the builds that fleets select",
                        "rollout, rollout.controller, rollout.decision, rollout.plan, rollout.policy: plans how the change reaches them",
                        "promotion, promotion.controller: what the change would wait for",
                        "rollout.expectation: what the change should declare"),
                api(
                        "preview.api",
                        "preview",
                        "agent: the agent that somebody looks at",
                        "assignment: configurations that agents have now",
                        "blueprint.collector: what their restarts cost",
                        "rollout.graph, dataflow: how their pipelines differ",
                        "blueprint, blueprint.render: renders it",
                        "gitops.model, gitops.sync, gitops.validate: reads and checks the revision",
                        "gitops.api: shows issues as the status does",
                        "gitops.io: the rules for files",
                        "redaction: no secrets in comparisons of configurations",
                        "rollout, rollout.decision: what changes",
                        "dataflow, rollout.controller, rollout.expectation: what the change should declare",
                        "rollout.api: shows changes and ends as rollouts do"),
                core(
                        "temporary",
                        "agent, assignment: the agent, and the configuration that is extended",
                        "audit: starts and ends are recorded with the change",
                        "blueprint.collector, blueprint.render: components, restart costs and the way to the server",
                        "dataflow: the pipeline's rate",
                        "gitops.model: what the fleet allows",
                        "rollout, rollout.backlog, rollout.policy: restarts follow the rules of rollouts"),
                adapter(
                        "temporary.pg",
                        "temporary",
                        "db: its SQL",
                        "agent, agent.pg, audit, audit.pg, cluster: a transition is stored with its event, and announced"),
                adapter(
                                "temporary.otlp",
                                "temporary",
                                "db: its failures quote records, so they are not logged",
                                "http.net, http.protocol, http.server: the endpoint",
                                "otlp, proto: the records",
                                "redaction: debug logs are stored without secrets")
                        .with("com.google.protobuf"),
                api(
                        "temporary.api",
                        "temporary",
                        "otlp: summarizes a sample",
                        "agent, agent.api: the agents that the caller may change"),
                rule(
                                "sigstore",
                                "pem: public keys",
                                "base: one look at a time",
                                "files: what a repository said last",
                                "json: signatures are JSON",
                                "outbound: the way to it",
                                "sigstore.tuf: whether to believe it")
                        .with("dev.sigstore", "com.google.re2j"),
                rule("sigstore.tuf", "base: values and digests", "json: what a repository says"),
                adapter(
                        "release.pg",
                        "release",
                        "db: its SQL",
                        "cluster: how the last looks went is a shared value"),
                adapter(
                        "release.io",
                        "release",
                        "outbound: calls the forge",
                        "artifact, artifact.io: a declared distribution lists its versions beside its archives",
                        "agent, assignment, blueprint, blueprint.collector, blueprint.render: finds the blueprint line that configures a component"),
                core("artifact"),
                adapter("artifact.pg", "artifact", "db: its SQL"),
                api("artifact.api", "artifact", "artifact.io: the files that updaters load"),
                adapter(
                        "artifact.io",
                        "artifact",
                        "files: what was fetched lies there by its content",
                        "blueprint.collector, cluster: component lists are shared values",
                        "outbound: the way to releases",
                        "sigstore: who signed them"),
                core(
                        "install",
                        "artifact: what hosts install, and with what they load it",
                        "assignment: the fleet of a host that is to come",
                        "gitops.model: fleets and their versions",
                        "rollout: new hosts stay behind its waves",
                        "version: the versions that fleets are to have"),
                adapter(
                        "install.io",
                        "install",
                        "artifact.io: installers are files of a release too",
                        "files: where they lie",
                        "sigstore: who signed the release",
                        "cluster, rollout, rollout.pg, version: the version that a new host gets"),
                api(
                        "install.api",
                        "install",
                        "files: an open file",
                        "install.io: the files that hosts load",
                        "agent: an installer asks whether its host works",
                        "auth.token: hosts present an enrollment token"),
                core(
                        "notify",
                        "gitops.model, gitops.sync: why a revision was rejected",
                        "release: what a release changes",
                        "history, history.advice: the fleet's own commit, and the next step",
                        "dataflow: outages and queued data",
                        "rollout, promotion: what became of a rollout or a promotion"),
                adapter(
                        "notify.io",
                        "notify",
                        "outbound: calls the receivers",
                        "cluster: what was sent is marked for all replicas"),
                adapter(
                        "notify.pg",
                        "notify",
                        "dataflow: the error of a collector that drops data",
                        "dataflow.pg: agents in an outage raise no alert for their fleet",
                        "db: its SQL",
                        "cluster: how sending went is a shared value"),
                adapter(
                        "notify.trigger",
                        "notify",
                        "notify.io, notify.pg: sends, and stores what was sent",
                        "gitops.model, gitops.sync: rejected revisions",
                        "release, release.pg: new releases",
                        "history: the histories that messages are written from",
                        "dataflow: outages",
                        "rollout, rollout.policy, rollout.decision, rollout.pg, promotion, promotion.pg: what became of a rollout or a promotion"),
                api("notify.api", "notify", "notify.io: tries a channel out"),
                core("retention"),
                adapter("retention.pg", "retention", "db: its SQL"),
                rule(
                        "evidence",
                        "pem: keys",
                        "base: digests",
                        "json: statements",
                        "cluster: replicas share their key"),
                core("audit", "evidence: signs exports and verifies them"),
                adapter(
                        "audit.pg",
                        "audit",
                        "db: its SQL",
                        "cluster: the leader extends the hash chain"),
                api("audit.api", "audit", "evidence: the key that signs exports"),
                core("auth", "audit: logins are recorded", "outbound: calls the identity provider")
                        .with("org.bouncycastle"),
                adapter(
                        "auth.pg",
                        "auth",
                        "audit: a revocation is recorded in its transaction",
                        "db: its SQL"),
                api(
                        "auth.api",
                        "auth",
                        "http.filter: the address of a host, for its audit entries"),
                core("live"),
                api("live.api", "live"),
                rule("hold"),
                adapter("hold.pg", "hold", "db: its SQL"),
                rule("system"),
                adapter(
                        "system.pg",
                        "system",
                        "db: its SQL",
                        "cluster, cluster.pg: the read-only switch is a shared value"),
                api("system.api", "system"),
                rule("gen", "base: values and errors", "json: bodies"),
                rule(
                        "gen.view",
                        "base: values",
                        "json: shows a field of another type",
                        "gen: the operations"),
                rule(
                                "myrctl",
                                "diff: shows changes of files",
                                "cli: --build-info",
                                "audit: follows the chain through an export",
                                "evidence: opens signed statements",
                                "blueprint.entry, catalogue: the entries that add writes",
                                "blueprint.expansion: fix expands references with the texts of their copies",
                                "edit, edit.blueprint, edit.draft, edit.yaml: changes the files of a repository",
                                "base: values",
                                "domain: attribute views, and why a Bridge is locked",
                                "template: texts of others that are no templates",
                                "redaction: settings that hold secrets",
                                "otlp: the records of pipeline tests and samples",
                                "json: answers for programs",
                                "yaml: lists of components, values of parameters, formatting",
                                "blueprint, blueprint.collector, blueprint.render: what a rendering gives",
                                "gitops.model, gitops.parse, gitops.schema, gitops.sync, gitops.validate: the checks of the server",
                                "gitops.io: reads the folder as the server does",
                                "gen, gen.view: the operations and responses of the contract",
                                "http.tls: authorities from PEM files",
                                "http.assets, http.filter, http.rest: serves the page of edit",
                                "outbound: calls a Prometheus, downloads a collector, and sends it test data",
                                "artifact, artifact.io, sigstore: verifies a collector as the server does",
                                "release, install, install.io: writes the lists and installers that a server reads",
                                "files: unpacks it, and removes its temporary files",
                                "rollout: judges its answers as the server does",
                                "rollout.io: asks it",
                                "rollout.backlog: which exporters have one destination",
                                "dataflow, masking, rollout.expectation, rollout.graph: derives declarations and compares masking as the server does")
                        .with("picocli"),
                rule("proto").with("com.google.protobuf"),
                rule("updater.disk", "base: digests"),
                rule("updater.storage", "base: sizes", "json, yaml: the collector's configuration"),
                rule(
                        "updater.install",
                        "base: versions, digests and secrets",
                        "json: what it remembers",
                        "updater.disk: every change of a file",
                        "updater.settings: what this host allows"),
                rule(
                        "updater.host",
                        "files: packages are archives",
                        "base: versions and digests",
                        "json: what the child is told",
                        "redaction: the collector's error is quoted",
                        "http.tls, settings: the CA bundle and credential for calls to the server",
                        "outbound: loads packages, and asks for the health of the host",
                        "sigstore: who signed a package",
                        "settings: the signer of a distribution",
                        "yaml: the supervisor's settings are changed for a trial",
                        "updater.disk: every change of a file",
                        "updater.install: implements its ports",
                        "updater.settings: what this host allows"),
                rule(
                        "updater.connection",
                        "base: credentials, and what a host accepts",
                        "http.tls: CA bundles",
                        "settings: the file of the credential",
                        "updater.disk: every change of a file",
                        "updater.install: implements its ports",
                        "updater.settings: how the host reaches the server"),
                rule(
                        "updater.settings",
                        "base: secrets and versions",
                        "sigstore: the form of a repository that signs updaters",
                        "settings: the rules of the server's settings"),
                rule(
                                "updater.agent",
                                "updater.install: offers and attempts",
                                "base: identifiers and secrets",
                                "json: what it remembers is a file",
                                "proto: what agents say and hear")
                        .with("com.google.protobuf"),
                rule(
                        "updater.container",
                        "base: versions",
                        "settings: an address to listen on",
                        "http.protocol, http.server: answers probes",
                        "updater.disk: hashes of programs",
                        "updater.host: looks at the child as at a service",
                        "updater.install: implements its ports",
                        "updater.settings: what it is told"),
                rule(
                                "updater.relay",
                                "pem: writes its certificate and key",
                                "base: digests and secrets",
                                "settings: an address to listen on",
                                "files: archives by their content",
                                "http.filter, http.net, http.protocol, http.rest, http.server, http.tls: gives them to hosts",
                                "outbound: the way to the server",
                                "updater.disk: every change of a file",
                                "updater.host: loads packages",
                                "updater.install: takes offers as an installation does",
                                "updater.settings: what it is told")
                        .with("org.bouncycastle"),
                rule(
                                "updater",
                                "cli: --build-info",
                                "updater.agent: what there is to do",
                                "updater.storage: damaged queue files",
                                "updater.connection: a host package",
                                "updater.relay: keeps packages for others",
                                "updater.container: a container in place of a host",
                                "sigstore: who signed a file",
                                "updater.install: changes the collector",
                                "updater.host: what an installation needs of the host",
                                "updater.disk: the same",
                                "outbound: loads packages",
                                "http.client, http.tls: certificates and proxies",
                                "websocket: the transport",
                                "proto: messages as bytes",
                                "updater.settings: what it is told",
                                "base: values",
                                "files: one updater at a time",
                                "settings: problems of settings",
                                "json: what it remembers is a file",
                                "yaml: settings are shown as a file, and supervisors have one")
                        .with("com.google.protobuf", "picocli"),
                rule(
                                "sim.agent",
                                "base: values and digests",
                                "yaml: configurations are YAML",
                                "telemetry: collectors report about themselves in OTLP",
                                "proto: what agents say and hear")
                        .with("com.google.protobuf"),
                rule(
                                "sim",
                                "cli: --build-info",
                                "sim.agent: how agents behave",
                                "base: secrets and durations",
                                "settings: profiles are read like settings",
                                "yaml: lines of what is wrong in them",
                                "json: what hosts remember is a file",
                                "metrics: what happens is counted",
                                "http.filter, http.protocol, http.server, http.tls: certificates of servers",
                                "websocket: the transport",
                                "proto: messages as bytes")
                        .with("com.google.protobuf", "com.sun.management", "picocli"),
                rule(
                                "opamp",
                                "proto: the messages of the protocol",
                                "base: values and identifiers",
                                "json: attribute texts",
                                "redaction: nothing that agents report is kept with its secrets",
                                "metrics: connections and messages are counted",
                                "domain: identifiers and statuses",
                                "cluster: pushes follow events",
                                "agent: what agents report is stored",
                                "agent.drift: compares the effective configuration with the offer",
                                "audit: refused claims and held-back configurations are recorded",
                                "artifact: updaters are offered packages",
                                "assignment: registration assigns",
                                "refusal: reads which host a refused peer claims to be",
                                "temporary: taps and debug logs are offered, and their reports translated",
                                "auth.token: agents present credentials",
                                "http.net, http.protocol, http.server: the endpoint",
                                "websocket: the transport")
                        .with("com.google.protobuf"));
    }

    /** A core of a capability: no I/O, no clock, no log. */
    private static Rule core(String name, String... more) {
        return rule(
                        name,
                        "base: values",
                        "domain: identifiers",
                        "json: details are JSON",
                        "yaml: configurations are YAML",
                        "template: texts with expressions",
                        "cluster: events and leadership")
                .and(more);
    }

    private static Rule adapter(String name, String core, String... more) {
        return rule(
                        name,
                        core + ": implements its ports",
                        "base: values",
                        "domain: identifiers",
                        "json: columns and files",
                        "yaml: files")
                .and(more);
    }

    private static Rule api(String name, String core, String... more) {
        return rule(
                        name,
                        core + ": its records",
                        "base: errors",
                        "domain: identifiers",
                        "json: bodies",
                        "cluster: asks the leader",
                        "gen: the records of the contract",
                        "http.rest, http.net: requests and responses",
                        "auth: who asks",
                        "audit: who did what")
                .and(more);
    }

    private static Rule rule(String name, String... edges) {
        return new Rule(name, Map.of(), Set.of()).and(edges);
    }
}
