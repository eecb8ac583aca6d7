package dev.myriarch.fleet.blueprint.entry;

/**
 * Which host the data of a source describes. Where the pipeline that it joins would give the data
 * no name or a wrong one, the source gets a pipeline of its own with a {@code resource} processor.
 */
public interface HostName {
    /**
     * The processor's actions as a YAML list; empty if none are needed.
     *
     * @param isSetLater the joined pipeline inserts the name of the collector's host
     */
    String actions(boolean isSetLater);

    /** The entry is no source, or its receiver sets the name. */
    record Unchanged() implements HostName {
        @Override
        public String actions(boolean isSetLater) {
            return "";
        }
    }

    /** The collector's host. */
    record Collector() implements HostName {
        private static final String ACTIONS =
                """
                # The collector reads the name on its host, so that all hosts share one configuration;
                # "extract" removes the line feed at the end of the file.
                - key: own_host
                  action: upsert
                  value: >-
                    [[ if eq (attrOr "os.type" "") "linux" ]]${env:K8S_NODE_NAME:-${file:/proc/sys/kernel/hostname}}
                    [[- else if eq (attrOr "os.type" "") "windows" ]]${env:COMPUTERNAME}
                    [[- else ]][[ attrOr "host.name" "unknown" ]][[ end ]]
                - {key: own_host, action: extract, pattern: '(?P<own_host>\\S+)'}
                - {key: host.name, action: insert, from_attribute: own_host}
                - {key: own_host, action: delete}
                """;

        @Override
        public String actions(boolean isSetLater) {
            return isSetLater ? "" : ACTIONS;
        }
    }

    /**
     * The host that the receiver scrapes. The collector parses the address, which can come from a
     * variable. The first pattern captures nothing for a local one, and the second then fails.
     *
     * @param address the field of an action that gives the URL, or the host and port
     */
    record Target(String address) implements HostName {
        static final Target ENDPOINT = new Target("value: \"[[ .params.endpoint ]]\"");

        @Override
        public String actions(boolean isSetLater) {
            String actions =
                    """
                    # The host in the scraped address. With a loopback address or a socket, it is this host.
                    - {key: scraped, action: upsert, %s}
                    - key: scraped
                      action: extract
                      pattern: '(?i)^(?:\\w+://)?(?:[^/]*@)?(?:(?:localhost|127[.\\d]+|0\\.0\\.0\\.0|\\[::1?\\])(?:[:/]|$)|\\[?(?P<scraped>[\\da-f]*:[\\da-f:.]*\\]|[^:/]*))'
                    - {key: scraped, action: extract, pattern: '(?P<scraped_host>[^\\]]+)'}
                    - {key: host.name, action: insert, from_attribute: scraped_host}
                    - {pattern: '^scraped(_host)?$', action: delete}
                    """
                            .formatted(address);
            return actions + new Collector().actions(isSetLater);
        }
    }

    /** A scraped server, of which one host can run several. Its receiver may not say which. */
    record Server() implements HostName {
        private static final String ACTIONS =
                """
                # The name and the port tell two servers on one host apart.
                - {key: service.name, action: upsert, value: "<name>"}
                - {key: scraped, action: upsert, value: "[[ .params.endpoint ]]"}
                - {key: scraped, action: extract, pattern: '^(?:\\w+://)?[^/]*:(?P<scraped_port>\\d+)(?:/|$)'}
                - {key: server.port, action: insert, from_attribute: scraped_port}
                - {key: scraped_port, action: delete}
                """;

        @Override
        public String actions(boolean isSetLater) {
            return ACTIONS + Target.ENDPOINT.actions(isSetLater);
        }
    }

    /** A Kubernetes cluster, of whose objects only nodes and pods have a host. */
    record Cluster() implements HostName {
        private static final String ACTIONS =
                """
                # Nodes and pods get the node's name. For other objects, an empty name keeps this host's out.
                - {key: host.name, action: insert, from_attribute: k8s.node.name}
                - {key: host.name, action: insert, value: ""}
                """;

        @Override
        public String actions(boolean isSetLater) {
            return isSetLater ? ACTIONS : "";
        }
    }
}
