package dev.myriarch;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which package may use which, each edge with its reason. The page docs/develop/architecture.md
 * explains the cut.
 */
final class PackageTable {
    static final String ROOT = "dev.myriarch";

    /** One package and what it may use besides the JDK. */
    record Rule(String name, Map<String, String> mayUse, Set<String> libraries) {
        /** This rule with more edges, each {@code package: reason}. */
        Rule and(String... edges) {
            Map<String, String> all = new TreeMap<>(mayUse);
            for (String edge : edges) {
                int colon = edge.indexOf(':');
                all.put(edge.substring(0, colon), edge.substring(colon + 1).strip());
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
                rule("base"),
                rule("archive"),
                rule("json", "base: values").with("com.google.gson"),
                rule("yaml", "base: values and grammars").with("org.snakeyaml"),
                rule("metrics", "base: grammars").with("com.sun.management", "jdk.management"),
                rule(
                        "alias.api",
                        "base: values and errors",
                        "json: converts bodies",
                        "gen: the current operations",
                        "http: forwards requests",
                        "system.api: the deprecation headers"),
                rule("alias.metrics", "metrics: derives readings"),
                rule("alias.settings", "base: values", "yaml: rewrites the settings file"),
                rule(
                                "config",
                                "alias.settings: deprecated names are replaced before decoding",
                                "base: sizes, durations, secrets",
                                "yaml: the settings file is YAML")
                        .with("com.google.re2j"),
                rule("files", "base: digests"),
                rule(
                                "db",
                                "archive: PostgreSQL for development comes packed",
                                "files: the data of a local server",
                                "base: digests and errors",
                                "json: values become columns",
                                "metrics: the pool counts its connections")
                        .with("org.postgresql", "org.tukaani"),
                rule("http", "base: errors", "json: bodies and problems", "metrics: requests"),
                rule("outbound", "http: reads answers, and knows networks and certificates"),
                rule(
                                "telemetry",
                                "base: spans and values",
                                "metrics: what is sent",
                                "outbound: calls the receiver")
                        .with("com.google.protobuf"),
                rule("websocket", "base: errors", "http: upgrades a connection"),
                rule("template", "base: values and grammars"),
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
                        "metrics: dropped events are counted"),
                adapter(
                        "cluster.pg",
                        "cluster",
                        "db: sessions outside the pool",
                        "metrics: what the bus drops and ignores is counted"),
                core("agent"),
                core(
                        "agent.drift",
                        "agent: the verdict",
                        "redaction: secrets are compared by hash"),
                adapter("agent.pg", "agent", "db: its SQL"),
                api(
                        "agent.api",
                        "agent",
                        "agent.drift: the diff has the findings of the verdict",
                        "assignment: rendered configurations are shown and explained",
                        "blueprint: says where each value comes from",
                        "gitops: says why a fleet takes an agent",
                        "gitops.api: shows verdicts and issues as the repository does",
                        "redaction: no secrets in comparisons of configurations",
                        "yaml: configurations are compared in one form"),
                core("blueprint", "redaction: explanations show values").with("com.google.re2j"),
                core("gitops", "blueprint: a snapshot holds blueprints and renders samples")
                        .with("com.google.re2j"),
                adapter(
                        "gitops.pg",
                        "gitops",
                        "audit: an applied revision is recorded",
                        "audit.pg: in the transaction that applies it",
                        "blueprint: objects are stored with where they begin",
                        "db: its SQL"),
                adapter("gitops.io", "gitops"),
                adapter(
                                "gitops.git",
                                "gitops",
                                "files: the clone",
                                "gitops.io: the rules for files, and their bounds",
                                "http: deadlines",
                                "outbound: the way to Git servers")
                        .with("org.eclipse.jgit", "org.apache.sshd", "org.slf4j"),
                api(
                        "gitops.api",
                        "gitops",
                        "blueprint: shows blueprints, and where a fleet begins",
                        "redaction: no secrets in defaults of parameters"),
                core(
                        "assignment",
                        "gitops: fleets and inventory of the active snapshot",
                        "blueprint: renders the configuration",
                        "agent: the agent that is assigned"),
                adapter(
                        "assignment.pg",
                        "assignment",
                        "agent: hashes and assignments are columns of the agent",
                        "agent.pg: events of a change, written with it",
                        "gitops: the files of a fleet's last good revision",
                        "blueprint: names the components of a configuration",
                        "db: its SQL"),
                core(
                        "rollout",
                        "agent: what agents report moves a rollout",
                        "audit: what operators do is recorded with the change",
                        "blueprint: a policy says where it begins",
                        "gitops: policies",
                        "version: the versions that fleets are to have"),
                adapter(
                        "rollout.pg",
                        "rollout",
                        "agent: what agents report is read with their targets",
                        "audit: a rollout is recorded in the transaction that creates it",
                        "system: what the planner has handled is a shared value",
                        "version: a chosen version is marked as planned",
                        "version.pg: in the transaction that plans it",
                        "db: its SQL"),
                adapter(
                        "rollout.io",
                        "rollout",
                        "gitops: who is to be asked",
                        "outbound: asks a Prometheus"),
                api(
                        "rollout.api",
                        "rollout",
                        "evidence: signs what a rollout did",
                        "gitops: the waves of a policy",
                        "redaction: no secrets in comparisons of configurations"),
                core(
                        "version",
                        "audit: what Git does to a choice is recorded",
                        "blueprint: says where the fleet is declared",
                        "gitops: the target and the frame of a fleet",
                        "release: versions that can be chosen"),
                adapter("version.pg", "version", "db: its SQL"),
                api(
                        "version.api",
                        "version",
                        "blueprint: says where an executor is declared",
                        "gitops: the fleet of the active snapshot",
                        "release: versions that can be chosen",
                        "rollout: the rollout that follows"),
                rule(
                        "executor",
                        "rollout: who wants updates and hears of them",
                        "rollout.io: checks ask a Prometheus",
                        "gitops: what is to be called",
                        "agent: which hosts are updated",
                        "domain: identifiers",
                        "json: requests and answers",
                        "base: secrets and values",
                        "outbound: calls the executors",
                        "artifact: updaters are offered packages",
                        "audit: requests to merge are recorded",
                        "yaml: changes a version in a file",
                        "template: variables with expressions"),
                core("release", "blueprint: components have several names"),
                api("release.api", "release"),
                core(
                        "preview",
                        "agent: the agents that a revision meets",
                        "assignment: gives them the configurations of the revision",
                        "gitops: the revision",
                        "rollout: plans how the change reaches them"),
                api(
                        "preview.api",
                        "preview",
                        "agent: the agent that somebody looks at",
                        "assignment: configurations that agents have now",
                        "blueprint: renders it",
                        "gitops: reads and checks the revision",
                        "gitops.api: shows issues as the status does",
                        "gitops.io: the rules for files",
                        "redaction: no secrets in comparisons of configurations",
                        "rollout: what changes",
                        "rollout.api: shows changes and ends as rollouts do"),
                rule(
                                "sigstore",
                                "base: one look at a time",
                                "files: what a repository said last",
                                "outbound: the way to it",
                                "sigstore.tuf: whether to believe it")
                        .with("dev.sigstore", "com.google.re2j"),
                rule("sigstore.tuf", "base: values and digests", "json: what a repository says"),
                adapter(
                        "release.pg",
                        "release",
                        "db: its SQL",
                        "system: how the last looks went is a shared value"),
                adapter("release.io", "release", "outbound: calls the forge"),
                core("artifact"),
                adapter("artifact.pg", "artifact", "db: its SQL"),
                api("artifact.api", "artifact", "artifact.io: the files that updaters load"),
                adapter(
                        "artifact.io",
                        "artifact",
                        "files: what was fetched lies there by its content",
                        "archive: looks for the program in what it fetched",
                        "outbound: the way to releases",
                        "sigstore: who signed them"),
                core(
                        "install",
                        "artifact: what hosts install, and with what they load it",
                        "assignment: the fleet of a host that is to come",
                        "gitops: fleets and their versions",
                        "rollout: new hosts stay behind its waves",
                        "version: the versions that fleets are to have"),
                adapter(
                        "install.io",
                        "install",
                        "artifact.io: installers are files of a release too",
                        "files: where they lie",
                        "sigstore: who signed the release"),
                api(
                        "install.api",
                        "install",
                        "files: an open file",
                        "install.io: the files that hosts load"),
                core(
                        "notify",
                        "gitops: why a revision was rejected",
                        "release: what a release changes",
                        "rollout: what became of a rollout"),
                adapter(
                        "notify.io",
                        "notify",
                        "outbound: calls the receivers",
                        "system: what was sent is marked for all replicas"),
                adapter(
                        "notify.pg",
                        "notify",
                        "db: its SQL",
                        "system: how sending went is a shared value"),
                api("notify.api", "notify", "notify.io: tries a channel out"),
                core("retention"),
                adapter("retention.pg", "retention", "db: its SQL"),
                rule(
                        "evidence",
                        "base: digests",
                        "json: statements",
                        "system: replicas share their key"),
                core("audit"),
                adapter("audit.pg", "audit", "db: its SQL"),
                api("audit.api", "audit"),
                core(
                                "auth",
                                "audit: logins are recorded",
                                "system: what counts once is marked for all replicas")
                        .with("org.bouncycastle"),
                adapter("auth.pg", "auth", "db: its SQL"),
                api("auth.api", "auth"),
                core("live"),
                api("live.api", "live"),
                rule("system", "base: identifiers", "json: what waits to be said"),
                adapter("system.pg", "system", "db: its SQL"),
                api("system.api", "system"),
                rule("gen", "base: values and errors", "json: bodies"),
                rule(
                                "myrctl",
                                "audit: follows the chain through an export",
                                "evidence: opens signed statements",
                                "base: values",
                                "domain: attribute views, and why a Bridge is locked",
                                "template: texts of others that are no templates",
                                "redaction: settings that hold secrets",
                                "json: answers for programs",
                                "yaml: lists of components, values of parameters, formatting",
                                "blueprint: what a rendering gives",
                                "gitops: the checks of the server",
                                "gitops.io: reads the folder as the server does",
                                "gen: the operations of the contract",
                                "http: authorities from PEM files",
                                "outbound: calls a Prometheus",
                                "rollout: judges its answers as the server does",
                                "rollout.io: asks it")
                        .with("picocli"),
                rule("opamp.proto").with("com.google.protobuf"),
                rule("updater.disk", "base: digests"),
                rule(
                        "updater.install",
                        "base: versions, digests and secrets",
                        "json: what it remembers",
                        "updater.disk: every change of a file",
                        "updater.settings: what this host allows"),
                rule(
                        "updater.host",
                        "archive: packages are archives",
                        "base: versions and digests",
                        "json: what the child is told",
                        "outbound: loads packages, and asks for the health of the host",
                        "sigstore: who signed a package",
                        "updater.disk: every change of a file",
                        "updater.install: implements its ports",
                        "updater.settings: what this host allows"),
                rule(
                        "updater.settings",
                        "base: secrets and versions",
                        "config: the rules of the server's settings"),
                rule(
                                "updater.agent",
                                "updater.install: offers and attempts",
                                "base: identifiers and secrets",
                                "json: what it remembers is a file",
                                "opamp.proto: what agents say and hear")
                        .with("com.google.protobuf"),
                rule(
                        "updater.container",
                        "base: versions",
                        "config: an address to listen on",
                        "http: answers probes",
                        "updater.disk: hashes of programs",
                        "updater.host: looks at the child as at a service",
                        "updater.install: implements its ports",
                        "updater.settings: what it is told"),
                rule(
                                "updater.relay",
                                "base: digests and secrets",
                                "config: an address to listen on",
                                "files: archives by their content",
                                "http: gives them to hosts",
                                "outbound: the way to the server",
                                "updater.disk: every change of a file",
                                "updater.host: loads packages",
                                "updater.install: takes offers as an installation does",
                                "updater.settings: what it is told")
                        .with("org.bouncycastle"),
                rule(
                                "updater",
                                "updater.agent: what there is to do",
                                "updater.relay: keeps packages for others",
                                "updater.container: a container in place of a host",
                                "sigstore: who signed a file",
                                "updater.install: changes the collector",
                                "updater.host: what an installation needs of the host",
                                "updater.disk: the same",
                                "outbound: loads packages",
                                "http: certificates and proxies",
                                "websocket: the transport",
                                "opamp.proto: messages as bytes",
                                "updater.settings: what it is told",
                                "base: values",
                                "files: one updater at a time",
                                "config: problems of settings",
                                "json: what it remembers is a file",
                                "yaml: settings are shown as a file, and supervisors have one")
                        .with("com.google.protobuf", "picocli"),
                rule(
                                "sim.agent",
                                "base: values and digests",
                                "yaml: configurations are YAML",
                                "opamp.proto: what agents say and hear")
                        .with("com.google.protobuf"),
                rule(
                                "sim",
                                "sim.agent: how agents behave",
                                "base: secrets and durations",
                                "config: profiles are read like settings",
                                "yaml: lines of what is wrong in them",
                                "json: what hosts remember is a file",
                                "metrics: what happens is counted",
                                "http: certificates of servers",
                                "websocket: the transport",
                                "opamp.proto: messages as bytes")
                        .with("com.google.protobuf", "com.sun.management", "picocli"),
                rule(
                                "opamp",
                                "opamp.proto: the messages of the protocol",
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
                                "auth: agents present credentials",
                                "http: the endpoint",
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
                        "http: requests and answers",
                        "auth: who asks",
                        "audit: who did what")
                .and(more);
    }

    private static Rule rule(String name, String... edges) {
        return new Rule(name, Map.of(), Set.of()).and(edges);
    }

    /** Rules of {@code name}: the package and everything below it that has no rule of its own. */
    static String fullName(String name) {
        return ROOT + "." + name;
    }
}
