openapi: 3.1.0
info:
  title: myriarch
  version: 0.1.0
  description: |
    REST API of myriarchd. Errors are problem documents (RFC 9457). Times are RFC 3339 in UTC
    with milliseconds, hashes lower-case hex, durations Go syntax. The routing table, the
    permission of each route (`x-permission`), the largest request body (`x-max-body`, in bytes),
    the server's records and the web UI's types are generated from this file.

    Send a response's `ETag` as `If-None-Match` to get 304 if nothing changed. Lists that can grow
    while you page through them take `after`, the ID of the last entry you have.

    Callers can be limited to fleets. For them, operations marked `x-fleet-scoped` behave as if other
    fleets did not exist. All other operations return 403, except that read-only ones are open to
    callers who can see all fleets.

    Hosts call the operations with `x-for-hosts: true`. They are the only ones on the agents' listener
    (`opamp.listenAddr`), and the main listener omits them if `opamp.onMainListener` is false.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: /api/v1
security:
  - session: []
  - bearer: []
paths:
  /auth/config:
    get:
      operationId: getAuthConfig
      x-permission: public
      x-for-hosts: false
      tags: [auth]
      summary: List sign-in methods
      responses:
        "200":
          description: The methods that this server offers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AuthConfigInfo"}
        default: {$ref: "#/components/responses/Problem"}
  /auth/login:
    get:
      operationId: startOidcLogin
      x-permission: public
      x-for-hosts: false
      tags: [auth]
      summary: Go to the identity provider to sign in
      description: |
        For browsers. Returns not_found if no identity provider is configured, and redirects to the sign-in
        page if the provider is unreachable.
      parameters:
        - name: redirect
          in: query
          description: Path on this server to redirect to afterwards; any other value goes to the overview
          schema: {type: string, maxLength: 1000}
        - name: anew
          in: query
          description: If true, the provider prompts even when the user is already signed in there
          schema: {type: boolean}
      responses:
        "302": {description: Redirect to the provider}
        default: {$ref: "#/components/responses/Problem"}
  /auth/callback:
    get:
      operationId: oidcCallback
      x-permission: public
      x-for-hosts: false
      tags: [auth]
      summary: Handle the identity provider's callback
      description: |
        Redirects to the requested page, or to the sign-in page with `error=access_denied` or
        `error=oidc_error`; during a database outage with `error=database_read_only` or
        `error=database_unavailable`. The provider may add parameters that are not listed here.
      parameters:
        - name: code
          in: query
          description: The provider's authorization code
          schema: {type: string, maxLength: 4096}
        - name: state
          in: query
          description: The value that the server sent to the provider when the sign-in started
          schema: {type: string, maxLength: 200}
        - name: iss
          in: query
          description: The responding provider
          schema: {type: string, maxLength: 1000}
        - name: error
          in: query
          description: Why sign-in failed at the provider
          schema: {type: string, maxLength: 200}
      responses:
        "302": {description: Redirect to the application}
        default: {$ref: "#/components/responses/Problem"}
  /auth/dev-login:
    post:
      operationId: devLogin
      x-permission: public
      x-for-hosts: false
      x-max-body: 8192
      tags: [auth]
      summary: Sign in with a development account
      description: Returns not_found in production, where there are no such accounts.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/DevLoginRequest"}
      responses:
        "200":
          description: Signed in; the session cookie is set
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Me"}
        default: {$ref: "#/components/responses/Problem"}
  /auth/bootstrap-login:
    post:
      operationId: bootstrapLogin
      x-permission: public
      x-for-hosts: false
      x-max-body: 8192
      tags: [auth]
      summary: Sign in as the bootstrap administrator
      description: |
        Takes a username and password, or the one-time token. Returns not_found if that method is not
        configured.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/BootstrapLoginRequest"}
      responses:
        "200":
          description: Signed in; the session cookie is set
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Me"}
        default: {$ref: "#/components/responses/Problem"}
  /auth/program-codes:
    post:
      operationId: createProgramCode
      x-permission: read
      x-fleet-scoped: true
      tags: [auth]
      summary: Authorize a local program to sign in
      description: For browsers. The code works once, within two minutes.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ProgramCodeRequest"}
      responses:
        "200":
          description: The code, which the browser passes to the program
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ProgramCode"}
        default: {$ref: "#/components/responses/Problem"}
  /auth/program-login:
    post:
      operationId: programLogin
      x-permission: public
      x-for-hosts: false
      x-max-body: 1024
      tags: [auth]
      summary: Exchange the browser's code for a session
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ProgramLoginRequest"}
      responses:
        "200":
          description: A session for the person who authorized it
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ProgramSession"}
        default: {$ref: "#/components/responses/Problem"}
  /auth/logout:
    post:
      operationId: logout
      x-permission: read
      x-fleet-scoped: true
      tags: [auth]
      summary: Sign out
      responses:
        "204":
          description: Signed out
          headers:
            Location:
              description: >-
                The identity provider's sign-out URL, if it has one
              schema: {type: string}
        default: {$ref: "#/components/responses/Problem"}
  /auth/me:
    get:
      operationId: getMe
      x-permission: read
      x-fleet-scoped: true
      tags: [auth]
      summary: Get the current user
      responses:
        "200":
          description: The caller
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Me"}
        default: {$ref: "#/components/responses/Problem"}
  /users:
    get:
      operationId: listUsers
      x-permission: users:manage
      tags: [users]
      summary: List people who have signed in, disabled ones last
      responses:
        "200":
          description: Up to 1000 people
          content:
            application/json:
              schema: {$ref: "#/components/schemas/UserList"}
        default: {$ref: "#/components/responses/Problem"}
  /users/{id}:
    patch:
      operationId: updateUser
      x-permission: users:manage
      tags: [users]
      summary: Change a person's role, or disable them
      description: |
        Takes effect on every replica immediately. A disabled person loses all sessions. Returns
        precondition_failed when no administrator would be left who can sign in.
      parameters:
        - {$ref: "#/components/parameters/userId"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/UserChange"}
      responses:
        "200":
          description: The updated person
          content:
            application/json:
              schema: {$ref: "#/components/schemas/User"}
        default: {$ref: "#/components/responses/Problem"}
  /users/{id}/sessions:
    delete:
      operationId: endSessionsOfUser
      x-permission: users:manage
      tags: [users]
      summary: Sign a person out everywhere
      parameters:
        - {$ref: "#/components/parameters/userId"}
      responses:
        "204": {description: All sessions were ended}
        default: {$ref: "#/components/responses/Problem"}
  /sessions:
    get:
      operationId: listSessions
      x-permission: read
      x-fleet-scoped: true
      tags: [users]
      summary: List sessions
      description: All sessions if the caller can manage people, otherwise only the caller's own.
      responses:
        "200":
          description: Up to 1000 sessions, most recently used first
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SessionList"}
        default: {$ref: "#/components/responses/Problem"}
  /sessions/{id}:
    delete:
      operationId: endSession
      x-permission: read
      x-fleet-scoped: true
      tags: [users]
      summary: Sign a browser out
      description: Callers can end their own sessions, or anyone's if they can manage people.
      parameters:
        - name: id
          in: path
          required: true
          schema: {type: string, format: uuid}
      responses:
        "204": {description: The session has ended}
        default: {$ref: "#/components/responses/Problem"}
  /system/info:
    get:
      operationId: getSystemInfo
      x-permission: read
      x-fleet-scoped: true
      tags: [system]
      summary: Get version, endpoints and replicas
      responses:
        "200":
          description: The server
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SystemInfo"}
        default: {$ref: "#/components/responses/Problem"}
  /system/actions/read-only:
    post:
      operationId: setReadOnly
      x-permission: system:read_only
      tags: [system]
      summary: Stop or resume all agent changes
      description: |
        While changes are stopped, no configurations, packages or restarts are sent and no rollout advances.
        Agents stay connected and reads still work. Waiting changes are sent once changes are allowed again.
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadOnlyRequest"}
      responses:
        "200":
          description: The new state
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReadOnly"}
        default: {$ref: "#/components/responses/Problem"}
  /saved-filters:
    get:
      operationId: listSavedFilters
      x-permission: read
      x-fleet-scoped: true
      tags: [system]
      summary: List the caller's saved filters and shared ones, by name
      parameters:
        - name: page
          in: query
          description: Only filters for this list
          schema: {type: string, enum: [agents, audit, rollouts]}
      responses:
        "200":
          description: Filters
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SavedFilterList"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createSavedFilter
      x-permission: saved_filters:write
      x-fleet-scoped: true
      x-max-body: 16384
      tags: [system]
      summary: Save a filter
      description: |
        Returns conflict if the caller already has a filter with this name, and forbidden if the caller
        shares it without permission to operate agents.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SavedFilterRequest"}
      responses:
        "201":
          description: The filter
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SavedFilter"}
        default: {$ref: "#/components/responses/Problem"}
  /saved-filters/{id}:
    delete:
      operationId: deleteSavedFilter
      x-permission: saved_filters:write
      x-fleet-scoped: true
      tags: [system]
      summary: Delete your own filter, or a shared one if you can share filters
      parameters:
        - name: id
          in: path
          required: true
          schema: {type: string, format: uuid}
      responses:
        "204": {description: Deleted}
        default: {$ref: "#/components/responses/Problem"}
  /stats/overview:
    get:
      operationId: getOverviewStats
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: Get counts for the overview
      responses:
        "200":
          description: Counts
          content:
            application/json:
              schema: {$ref: "#/components/schemas/OverviewStats"}
        default: {$ref: "#/components/responses/Problem"}
  /agents:
    get:
      operationId: listAgents
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: List agents
      parameters:
        - {$ref: "#/components/parameters/q"}
        - {$ref: "#/components/parameters/strict"}
        - {$ref: "#/components/parameters/status"}
        - {$ref: "#/components/parameters/health"}
        - {$ref: "#/components/parameters/healthy"}
        - {$ref: "#/components/parameters/kind"}
        - {$ref: "#/components/parameters/version"}
        - {$ref: "#/components/parameters/outdated"}
        - {$ref: "#/components/parameters/fleet"}
        - {$ref: "#/components/parameters/unassigned"}
        - {$ref: "#/components/parameters/configSync"}
        - {$ref: "#/components/parameters/configProof"}
        - {$ref: "#/components/parameters/state"}
        - {$ref: "#/components/parameters/healthState"}
        - {$ref: "#/components/parameters/syncState"}
        - {$ref: "#/components/parameters/cause"}
        - {$ref: "#/components/parameters/updater"}
        - {$ref: "#/components/parameters/os"}
        - {$ref: "#/components/parameters/attr"}
        - name: sort
          in: query
          description: A field, with a leading dash for descending; state, healthState and syncState put the worst first
          schema: {type: string, default: hostname}
        - name: after
          in: query
          description: HOSTNAME/ID of the last agent on the previous page. Faster than offset for deep pages; needs sort=hostname
          schema: {type: string}
        - {$ref: "#/components/parameters/format"}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/offset"}
      responses:
        "200":
          description: One page, or all of them as a file
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentSummaryPage"}
              example:
                items:
                  - id: "019b76da-a800-7d24-bd38-c9b0ea17d5b9"
                    kind: collector
                    hostname: ber-pos-01
                    serviceName: otelcol-contrib
                    version: "0.149.0"
                    outdated: false
                    osType: linux
                    arch: amd64
                    status: online
                    lastSeenAt: "2026-12-28T22:50:45.244Z"
                    firstSeenAt: "2026-12-28T22:49:49.968Z"
                    healthy: false
                    health: unhealthy
                    fleetName: linux-hosts
                    configSync: failed
                    configProof: unknown
                    state: config_failed
                    healthState: unhealthy
                    syncState: config_failed
                    updater: none
                    site:
                      site.country: DE
                      site.id: ber-store-01
                      site.name: Berlin
                      site.region: eu-central
                      site.timezone: Europe/Berlin
                      site.type: edge
                    labels:
                      tier: edge
                    hasUpdater: false
                    cause: 'configuration failed: failed to start "otlp" receiver: listen tcp 127.0.0.1:4317: bind: address already in use'
                total: 4
                limit: 1
                offset: 0
            text/csv:
              schema: {type: string}
            application/x-ndjson:
              schema: {type: string}
        default: {$ref: "#/components/responses/Problem"}
  /agents/facets:
    get:
      operationId: getAgentFacets
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: Count agents per filter value
      parameters:
        - {$ref: "#/components/parameters/q"}
        - {$ref: "#/components/parameters/status"}
        - {$ref: "#/components/parameters/health"}
        - {$ref: "#/components/parameters/healthy"}
        - {$ref: "#/components/parameters/kind"}
        - {$ref: "#/components/parameters/version"}
        - {$ref: "#/components/parameters/outdated"}
        - {$ref: "#/components/parameters/fleet"}
        - {$ref: "#/components/parameters/unassigned"}
        - {$ref: "#/components/parameters/configSync"}
        - {$ref: "#/components/parameters/configProof"}
        - {$ref: "#/components/parameters/state"}
        - {$ref: "#/components/parameters/healthState"}
        - {$ref: "#/components/parameters/syncState"}
        - {$ref: "#/components/parameters/cause"}
        - {$ref: "#/components/parameters/updater"}
        - {$ref: "#/components/parameters/os"}
        - {$ref: "#/components/parameters/attr"}
      responses:
        "200":
          description: Counts; each dimension ignores its own filter
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentFacets"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/heatmap:
    get:
      operationId: getAgentHeatmap
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: Get each agent's state in compact form
      parameters:
        - {$ref: "#/components/parameters/q"}
        - {$ref: "#/components/parameters/status"}
        - {$ref: "#/components/parameters/health"}
        - {$ref: "#/components/parameters/healthy"}
        - {$ref: "#/components/parameters/kind"}
        - {$ref: "#/components/parameters/version"}
        - {$ref: "#/components/parameters/outdated"}
        - {$ref: "#/components/parameters/fleet"}
        - {$ref: "#/components/parameters/unassigned"}
        - {$ref: "#/components/parameters/configSync"}
        - {$ref: "#/components/parameters/configProof"}
        - {$ref: "#/components/parameters/state"}
        - {$ref: "#/components/parameters/healthState"}
        - {$ref: "#/components/parameters/syncState"}
        - {$ref: "#/components/parameters/cause"}
        - {$ref: "#/components/parameters/updater"}
        - {$ref: "#/components/parameters/os"}
        - {$ref: "#/components/parameters/attr"}
      responses:
        "200":
          description: The 2,000 worst agents, grouped by fleet
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentHeatmap"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/workloads:
    get:
      operationId: listAgentWorkloads
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: Group agents by Kubernetes cluster, namespace and workload
      parameters:
        - {$ref: "#/components/parameters/q"}
        - {$ref: "#/components/parameters/status"}
        - {$ref: "#/components/parameters/health"}
        - {$ref: "#/components/parameters/healthy"}
        - {$ref: "#/components/parameters/kind"}
        - {$ref: "#/components/parameters/version"}
        - {$ref: "#/components/parameters/outdated"}
        - {$ref: "#/components/parameters/fleet"}
        - {$ref: "#/components/parameters/unassigned"}
        - {$ref: "#/components/parameters/configSync"}
        - {$ref: "#/components/parameters/configProof"}
        - {$ref: "#/components/parameters/state"}
        - {$ref: "#/components/parameters/healthState"}
        - {$ref: "#/components/parameters/syncState"}
        - {$ref: "#/components/parameters/cause"}
        - {$ref: "#/components/parameters/updater"}
        - {$ref: "#/components/parameters/os"}
        - {$ref: "#/components/parameters/attr"}
      responses:
        "200":
          description: The first 1,000 workloads by cluster, namespace and name
          content:
            application/json:
              schema: {$ref: "#/components/schemas/WorkloadList"}
        default: {$ref: "#/components/responses/Problem"}
  /host-credentials:
    get:
      operationId: listHostCredentials
      x-permission: enrollment:manage
      tags: [enrollment]
      summary: List host credentials by host name, also those without an agent
      parameters:
        - {name: q, in: query, description: Part of the host name or of the credential's ID, schema: {type: string, maxLength: 255}}
        - {name: orphaned, in: query, description: Only hosts without an agent, schema: {type: boolean, default: false}}
        - {name: revoked, in: query, description: Revoked credentials instead of valid ones, schema: {type: boolean, default: false}}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/offset"}
      responses:
        "200":
          description: One page, without secrets
          content:
            application/json:
              schema: {$ref: "#/components/schemas/HostCredentialPage"}
        default: {$ref: "#/components/responses/Problem"}
  /host-credentials/{id}/actions/revoke:
    post:
      operationId: revokeHostCredential
      x-permission: enrollment:manage
      tags: [enrollment]
      summary: Revoke a host by one of its credentials
      description: Revokes all credentials of that host, and the agents that use them.
      parameters:
        - {name: id, in: path, required: true, description: The credential's ID, schema: {type: string, format: uuid}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AgentActionRequest"}
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /hosts:
    get:
      operationId: listHosts
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: List the hosts of collectors with their host packages, by host name
      parameters:
        - {$ref: "#/components/parameters/q"}
        - {$ref: "#/components/parameters/fleet"}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/offset"}
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema: {$ref: "#/components/schemas/HostPage"}
        default: {$ref: "#/components/responses/Problem"}

  /agents/{id}:
    get:
      operationId: getAgent
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: Get an agent
      parameters:
        - {$ref: "#/components/parameters/agentId"}
      responses:
        "200":
          description: The agent
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentDetail"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteAgent
      x-permission: agents:delete
      x-fleet-scoped: true
      tags: [agents]
      summary: Delete an offline agent and its history
      description: |
        Revokes nothing: if the host reconnects, it registers as a new agent. A revoked agent stays refused. Returns
        precondition_failed while the agent is connected. Rollout history is kept.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
      responses:
        "204": {description: Deleted}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/events:
    get:
      operationId: listAgentEvents
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: List an agent's events, newest first
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - name: limit
          in: query
          description: The most events to return
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - name: before
          in: query
          description: Only events listed after this ID; 0 starts with the latest
          schema: {type: integer, format: int64, minimum: 0, default: 0}
      responses:
        "200":
          description: Events
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentEventList"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/flow:
    get:
      operationId: getAgentFlow
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: Get an agent's data flow by component, and its recent history
      parameters:
        - {$ref: "#/components/parameters/agentId"}
      responses:
        "200":
          description: The data flow; empty for an agent that has never reported it
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentFlow"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/logs:
    get:
      operationId: listAgentLogs
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: List the last warnings and errors of an agent's collector, newest first
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - name: limit
          in: query
          description: The most entries to return
          schema: {type: integer, minimum: 1, maximum: 200, default: 200}
      responses:
        "200":
          description: Log entries, with secrets redacted and repeats folded
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentLogList"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/effective-config:
    get:
      operationId: getAgentEffectiveConfig
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: Get an agent's effective configuration, with secrets redacted
      parameters:
        - {$ref: "#/components/parameters/agentId"}
      responses:
        "200":
          description: The configuration
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ConfigDocument"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/desired-config:
    get:
      operationId: getAgentDesiredConfig
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: Get an agent's offered configuration, or the one that Git declares for it
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - name: which
          in: query
          schema: {type: string, enum: [desired, assigned], default: desired}
      responses:
        "200":
          description: The configuration
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ConfigDocument"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/config-diff:
    get:
      operationId: getAgentConfigDiff
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: Compare two of an agent's configurations
      description: Both are normalized, with secrets redacted.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - name: from
          in: query
          schema: {type: string, enum: [assigned, desired, effective], default: desired}
        - name: to
          in: query
          schema: {type: string, enum: [assigned, desired, effective], default: effective}
        - name: detail
          in: query
          description: rows adds the field comparison
          schema: {type: string, enum: [diff, rows], default: diff}
      responses:
        "200":
          description: The comparison
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ConfigDiff"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/pipelines:
    get:
      operationId: getAgentPipelines
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: Get an agent's pipelines
      description: |
        From the effective configuration, or from the desired one if the agent reports no pipelines.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
      responses:
        "200":
          description: The pipelines
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PipelineGraph"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/components:
    get:
      operationId: getAgentComponents
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: List the components built into an agent's collector
      parameters:
        - {$ref: "#/components/parameters/agentId"}
      responses:
        "200":
          description: The components
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ComponentSet"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/releases:
    get:
      operationId: getAgentReleases
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: List newer releases and the changes that affect a collector's effective configuration
      parameters:
        - {$ref: "#/components/parameters/agentId"}
      responses:
        "200":
          description: The releases and their changes
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentReleases"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/actions/restart:
    post:
      operationId: restartAgent
      x-permission: agents:operate
      x-fleet-scoped: true
      tags: [agents]
      summary: Restart an agent's collector
      description: |
        The replica that holds the connection sends the command; polling agents get it on their next poll.
        It expires after five minutes, and the outcome is recorded as an agent event. Returns
        precondition_failed if the agent is offline, does not support restarts or is an OpAMP Bridge, or if
        an administrator has stopped all changes.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AgentActionRequest"}
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/actions/resync:
    post:
      operationId: resyncAgent
      x-permission: agents:operate
      x-fleet-scoped: true
      tags: [agents]
      summary: Ask the agent for its full state
      description: |
        Clears a failed configuration status, so that it is offered again. An offline agent is asked when it
        reconnects.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - name: backupConfig
          in: query
          description: After a restore, send the backup's configuration, without later commits and their masking
          schema: {type: boolean, default: false}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AgentActionRequest"}
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/actions/revoke:
    post:
      operationId: revokeAgent
      x-permission: enrollment:manage
      x-fleet-scoped: true
      tags: [agents]
      summary: Revoke one host's access
      description: |
        Revokes the host's credentials, and disconnects its collector and its updater. A shared enrollment token stays
        valid, so its holder can register under a new instance UID; the response's message says so.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AgentActionRequest"}
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/actions/decommission:
    post:
      operationId: decommissionHost
      x-permission: enrollment:manage
      x-fleet-scoped: true
      tags: [agents]
      summary: Decommission the host of an agent
      description: |
        Revokes the host's credentials, disconnects and deletes its collector and its updater, and refuses their instance
        UIDs from now on. The response's message names a token that stays valid.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AgentActionRequest"}
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/credential:
    get:
      operationId: getAgentCredential
      x-permission: enrollment:manage
      x-fleet-scoped: true
      tags: [agents]
      summary: Get what an agent authenticates with
      parameters:
        - {$ref: "#/components/parameters/agentId"}
      responses:
        "200":
          description: The credential, without its secret
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentCredential"}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: limitAgentCredential
      x-permission: enrollment:manage
      tags: [agents]
      summary: Limit a host's credential to a fleet
      description: The host needs a credential of its own. Send either `fleet` or `inherit`.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/HostLimitRequest"}
            example:
              fleet: edge
      responses:
        "200":
          description: The credential after the change
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentCredential"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/actions/reenroll:
    post:
      operationId: reenrollAgent
      x-permission: enrollment:manage
      x-fleet-scoped: true
      tags: [agents]
      summary: Let an agent connect with a different credential
      description: |
        An agent is bound to the credential it first registered with. After this call it is bound to the
        next one that presents its instance UID. This also admits a revoked host again, with both its agents.
        For a revoked agent that was deleted, it lets that one instance UID register again.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - name: wholeHost
          in: query
          description: Also re-enroll the updater or collector that the agent is linked to
          schema: {type: boolean, default: false}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AgentActionRequest"}
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/temporary-changes:
    post:
      operationId: startTemporaryChange
      x-permission: agents:tap
      x-fleet-scoped: true
      tags: [agents]
      summary: Start a tap or a debug log
      description: |
        Restarts the collector with a temporary configuration. Returns precondition_failed with the reason of
        the plan's obstacle, or forbidden if the fleet does not allow the caller's role.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TemporaryChangeRequest"}
            example:
              kind: tap
              pipeline: logs
              duration: 40s
              maxRecords: 5000
      responses:
        "201":
          description: The change, which the agent is offered now
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TemporaryChange"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/temporary-changes/plan:
    post:
      operationId: planTemporaryChange
      x-permission: agents:tap
      x-fleet-scoped: true
      tags: [agents]
      summary: Check whether a tap or a debug log can start, and what it costs
      description: |
        Changes nothing.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TemporaryChangeRequest"}
      responses:
        "200":
          description: The plan
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TemporaryChangePlan"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/temporary-changes/{change}:
    get:
      operationId: getTemporaryChange
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: Get a tap or a debug log, without its records
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - {$ref: "#/components/parameters/temporaryChangeId"}
      responses:
        "200":
          description: The change
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TemporaryChange"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: endTemporaryChange
      x-permission: agents:tap
      x-fleet-scoped: true
      tags: [agents]
      summary: End a tap or a debug log, and delete its records
      description: |
        Also for the change of another user. The collector restarts with its desired configuration, unless a
        freeze, a backlog or a rollout delays that.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - {$ref: "#/components/parameters/temporaryChangeId"}
        - name: force
          in: query
          description: Restart the collector although that discards a backlog
          schema: {type: boolean}
      responses:
        "200":
          description: The change
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TemporaryChange"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/temporary-changes/{change}/records:
    get:
      operationId: listTemporaryChangeRecords
      x-permission: agents:tap
      x-fleet-scoped: true
      tags: [agents]
      summary: List the records of a tap or a debug log, oldest first
      description: |
        Returns forbidden to everyone but the user or token that started the change.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - {$ref: "#/components/parameters/temporaryChangeId"}
        - name: after
          in: query
          description: The sequence of the last record that you have
          schema: {type: integer, minimum: 0, maximum: 2147483647, default: 0}
      responses:
        "200":
          description: At most 500 records, or about 1 MiB
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SampledRecordList"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/temporary-changes/{change}/summary:
    get:
      operationId: getTapSummary
      x-permission: agents:tap
      x-fleet-scoped: true
      tags: [agents]
      summary: Summarize the records of a tap by their bytes
      description: |
        Returns forbidden to everyone but the user or token that started the tap.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - {$ref: "#/components/parameters/temporaryChangeId"}
      responses:
        "200":
          description: Of the records so far
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SampleSummary"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/explain:
    get:
      operationId: explainAgent
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: Explain where each value in an agent's configuration comes from
      description: >-
        What the active revision renders for the agent now; nothing is stored. Secrets and values that look
        like secrets are [REDACTED].
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - name: path
          in: query
          description: Keys joined by two colons; only values at or below it
          schema: {type: string, maxLength: 1000}
      responses:
        "200":
          description: The explanation
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentExplanation"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets:
    get:
      operationId: listFleets
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: List fleets by name
      responses:
        "200":
          description: Fleets
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetSummaryList"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/match:
    post:
      operationId: matchFleets
      x-permission: read
      x-fleet-scoped: true
      x-max-body: 65536
      tags: [fleets]
      summary: Show which fleet matches an agent, and why the others don't
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MatchFleetsRequest"}
            example:
              attributes:
                os.type: linux
                site.type: edge
      responses:
        "200":
          description: The result for each fleet
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MatchFleetsResponse"}
              example:
                fleet: linux-hosts
                candidates:
                  - linux-hosts
                fleets:
                  - name: k8s-gateways
                    priority: 0
                    result: no match
                    reasons:
                      - site.type is kubernetes (the agent has edge)
                  - name: linux-hosts
                    priority: 0
                    result: wins
                    reasons:
                      - os.type is linux, site.type not in (kubernetes)
                  - name: windows-hosts
                    priority: 0
                    result: no match
                    reasons:
                      - os.type is windows (the agent has linux)
                inventoryLabels:
                  tier: edge
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}:
    get:
      operationId: getFleet
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: Get a fleet
      parameters:
        - name: name
          in: path
          required: true
          schema: {type: string}
      responses:
        "200":
          description: The fleet
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetDetail"}
        default: {$ref: "#/components/responses/Problem"}
  /fleet-history:
    get:
      operationId: listFleetHistory
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: List what each fleet runs, and the state of the latest revisions in it
      parameters:
        - name: limit
          in: query
          description: Number of revisions
          schema: {type: integer, minimum: 1, maximum: 50, default: 10}
      responses:
        "200":
          description: The fleets against the revisions
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetHistoryOverview"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/history:
    get:
      operationId: getFleetHistory
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: Get the revisions that change a fleet, each with its state and reason
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
        - name: revision
          in: query
          description: Any commit hash, or at least its first 4 digits; `lookup` then says where that commit is
          schema: {type: string}
      responses:
        "200":
          description: The history
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetHistory"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/flow:
    get:
      operationId: getFleetFlow
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: Get a fleet's data flow by component, and its top agents
      parameters:
        - name: name
          in: path
          required: true
          schema: {type: string}
      responses:
        "200":
          description: The sum over the agents that are reporting
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetFlow"}
        default: {$ref: "#/components/responses/Problem"}
  /flow:
    get:
      operationId: getFlow
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: Get the current data flow, in total and by fleet
      parameters:
        - name: agent
          in: query
          description: IDs of agents whose own rates the response should include
          schema: {type: array, items: {type: string, maxLength: 36}}
      responses:
        "200":
          description: The sums over the agents that are reporting
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FlowOverview"}
        default: {$ref: "#/components/responses/Problem"}
  /flow/volume:
    get:
      operationId: getFlowVolume
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: Rank fleets, destinations, sources and hosts by bytes
      parameters:
        - name: range
          in: query
          description: The period of the means, which ends now
          schema: {type: string, enum: [24h, 7d], default: 24h}
        - name: sort
          in: query
          description: By the mean, or by its increase over the period before
          schema: {type: string, enum: [volume, growth], default: volume}
        - name: fleet
          in: query
          description: Only this fleet
          schema: {type: string}
        - name: limit
          in: query
          description: Rows in each list
          schema: {type: integer, minimum: 1, maximum: 500, default: 20}
      responses:
        "200":
          description: The rankings
          content:
            application/json:
              schema: {$ref: "#/components/schemas/VolumeRanking"}
        default: {$ref: "#/components/responses/Problem"}
  /flow/series:
    get:
      operationId: getFlowSeries
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: Get the data flow over time
      parameters:
        - name: range
          in: query
          schema: {type: string, enum: [1h, 6h, 24h, 7d, 30d], default: 1h}
        - name: fleet
          in: query
          description: Only this fleet; by default the sum of all
          schema: {type: string}
        - name: component
          in: query
          description: Only this receiver or exporter of the fleet, such as exporter/otlp_http/gateway
          schema: {type: string}
      responses:
        "200":
          description: The series
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FlowSeries"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/pipelines:
    get:
      operationId: getFleetPipelines
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: Get a fleet's pipelines
      description: |
        Merges the desired configurations of a sample: 5 agents for each of the 20 most common sets of
        component types, and the first 5 targets of the latest rollout. Without agents it renders the blueprint.
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: The pipelines
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PipelineGraph"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/revert-plan:
    get:
      operationId: getFleetRevertPlan
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: Get the revisions that a fleet can be reverted to, and the diff for one of them
      description: |
        Changes nothing and does not need Git. Errors: precondition_failed when "to" names no such revision.
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
        - name: to
          in: query
          description: As in the revert action
          schema: {type: string, maxLength: 100}
        - {name: expedite, in: query, description: As in the revert action, schema: {type: boolean}}
      responses:
        "200":
          description: What the revert would do
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RevertPlan"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/actions/revert:
    post:
      operationId: revertFleet
      x-permission: rollouts:operate
      x-fleet-scoped: true
      x-max-body: 8192
      tags: [fleets]
      summary: Revert a fleet to an earlier revision and pin it there
      description: |
        Starts a rollout in place of the fleet's live one, and waits up to ten seconds for the leader to create
        it. Does not need Git. Errors: forbidden for expedite without the permission rollouts:expedite,
        precondition_failed for the refusal of the revert plan, conflict when another revision was just applied.
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RevertFleetRequest"}
            example:
              to: 3f2a91c
              reason: drops logs
      responses:
        "200":
          description: What was started
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetActionResult"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/failures:
    get:
      operationId: listFleetFailures
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: List the open failures that count against a fleet's revisions
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
      responses:
        "200":
          description: The oldest first; at most 100
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetFailures"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/accept:
    post:
      operationId: acceptFleetFailures
      x-permission: rollouts:operate
      x-fleet-scoped: true
      x-max-body: 8192
      tags: [fleets]
      summary: Accept failures of a fleet as intended or harmless
      description: |
        They no longer count against the fleet's latest revision, so it can be promoted after its soak. Earlier revisions stay marked.
        No rollout is resumed. Errors: precondition_failed for an unknown ID.
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AcceptFailuresRequest"}
      responses:
        "200":
          description: What was accepted, and what is still open
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AcceptedFailures"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/unpin-plan:
    get:
      operationId: getFleetUnpinPlan
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: Get the commits and the diff that unpinning a fleet would bring
      description: |
        Changes nothing. Errors: precondition_failed when the fleet is not pinned.
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
      responses:
        "200":
          description: What the action would do
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ActionPlan"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/actions/unpin:
    post:
      operationId: unpinFleet
      x-permission: rollouts:operate
      x-fleet-scoped: true
      x-max-body: 8192
      tags: [fleets]
      summary: Let a reverted fleet follow Git again
      description: |
        The revision that the fleet follows rolls out under its policy. With `rollout.after` that is the promoted revision,
        which can have a reverted change that Git no longer has; see the unpin plan.
        Errors: precondition_failed when the fleet is not pinned, conflict when the plan is no longer that of planId.
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/UnpinFleetRequest"}
      responses:
        "200":
          description: What was started
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetActionResult"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/promotion:
    get:
      operationId: getFleetPromotion
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: Get the revision that a fleet follows, and the ones that wait for its upstream fleets
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
      responses:
        "200":
          description: The promotion
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetPromotion"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/promotion-plan:
    get:
      operationId: getFleetPromotionPlan
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: Get the commits, failures and diff that promoting a revision now would bring
      description: |
        Changes nothing. Errors: precondition_failed when the revision is not waiting.
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
        - name: revision
          in: query
          description: As in the promote action
          schema: {type: string, maxLength: 128}
        - name: only
          in: query
          description: As in the promote action
          schema: {type: string, maxLength: 128}
      responses:
        "200":
          description: What the promotion would do
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PromotionPlan"}
        default: {$ref: "#/components/responses/Problem"}

  /fleets/{name}/actions/promote:
    post:
      operationId: promoteFleet
      x-permission: rollouts:operate
      x-fleet-scoped: true
      x-max-body: 8192
      tags: [fleets]
      summary: Give a fleet a revision without waiting for its upstream fleets
      description: |
        The revision includes all commits before it, also one that is held, unless it is given as "only". It rolls out
        under the fleet's policy. Errors: precondition_failed when the revision is not waiting and for the refusal of the
        promotion plan, conflict when the plan is no longer that of planId.
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PromoteFleetRequest"}
            example:
              reason: the link to the backend is full
              revision: a08905a1f773
      responses:
        "200":
          description: What was started
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetActionResult"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/restart-plan:
    get:
      operationId: getFleetRestartPlan
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: Get what a restart of the fleet would do, and which variables it would not reload
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
      responses:
        "200":
          description: What the restart would do
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RestartPlan"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/actions/restart:
    post:
      operationId: restartFleet
      x-permission: rollouts:operate
      x-fleet-scoped: true
      x-max-body: 8192
      tags: [fleets]
      summary: Restart a fleet's collectors in the waves of its policy
      description: |
        Errors: conflict while the fleet has a live configuration rollout, precondition_failed when no agent
        can be restarted.
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RestartFleetRequest"}
            example:
              reason: rotate the gateway key
      responses:
        "200":
          description: What was started
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetActionResult"}
              example:
                message: restarting 1 agent of fleet windows-hosts
                rolloutId: "01a2bed9-7ad6-78e7-a6bf-3b5ab96a4abc"
                warnings: []
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/version-options:
    get:
      operationId: getFleetVersionOptions
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: Get a fleet's target version and the alternatives
      description: |
        Works for every fleet. If Git doesn't allow choosing a version, notAllowedCode says why.
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
      responses:
        "200":
          description: The target and the versions, newest first
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetVersionOptions"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/actions/select-version:
    post:
      operationId: selectFleetVersion
      x-permission: fleets:set_version
      x-fleet-scoped: true
      x-max-body: 8192
      tags: [fleets]
      summary: Choose a fleet's collector version, within the limits set in Git
      description: |
        Waits up to ten seconds for the leader to plan the fleet. Errors: bad_request for an invalid
        version, precondition_failed while nothing can be chosen, conflict when the target is no longer what
        the request expects, and validation_failed with the issues reason_required, version_not_allowed,
        prerelease_not_allowed, unknown_version and downgrade_not_allowed. All of these are audited.
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SelectFleetVersionRequest"}
      responses:
        "200":
          description: The new target
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SelectFleetVersionResponse"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/actions/clear-version-selection:
    post:
      operationId: clearFleetVersionSelection
      x-permission: fleets:set_version
      x-fleet-scoped: true
      x-max-body: 8192
      tags: [fleets]
      summary: Clear the chosen version, so that the target in Git applies again
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ClearVersionRequest"}
      responses:
        "200":
          description: The new target
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetVersionTarget"}
        default: {$ref: "#/components/responses/Problem"}
  /tokens:
    get:
      operationId: listApiTokens
      x-permission: tokens:manage
      tags: [auth]
      summary: List API tokens, newest first and revoked ones last
      responses:
        "200":
          description: Up to 1000 tokens, without their secrets
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ApiTokenList"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createApiToken
      x-permission: tokens:manage
      tags: [auth]
      summary: Create an API token
      description: >-
        It expires after auth.apiTokenMaxTtl at the latest. A token created with another token expires with
        it and never has more permissions than its creator.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ApiTokenRequest"}
      responses:
        "201":
          description: The token; its secret is shown only once
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CreatedApiToken"}
        default: {$ref: "#/components/responses/Problem"}
  /tokens/{id}/revocation:
    get:
      operationId: previewTokenRevocation
      x-permission: tokens:manage
      tags: [auth]
      summary: Show what revoking a token would do, also for a revoked one
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
        - {name: keepEnrollmentTokens, in: query, description: As in the revocation, schema: {type: boolean, default: false}}
      responses:
        "200":
          description: What ends and what stays
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TokenRevocation"}
        default: {$ref: "#/components/responses/Problem"}
  /tokens/{id}/actions/revoke:
    post:
      operationId: applyTokenRevocation
      x-permission: tokens:manage
      tags: [auth]
      summary: Revoke a token and the tokens created with it, and list what stays valid
      description: It disconnects no agent. For a token that is already revoked, it ends what that revocation left.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, format: uuid}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TokenRevocationRequest"}
      responses:
        "200":
          description: What ends and what stays
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TokenRevocation"}
        default: {$ref: "#/components/responses/Problem"}
  /tokens/{id}:
    delete:
      operationId: revokeApiToken
      x-permission: tokens:manage
      tags: [auth]
      summary: Revoke a token and the tokens created with it, effective immediately
      description: The same as `POST /tokens/{id}/actions/revoke`, whose response says what stays valid.
      parameters:
        - name: id
          in: path
          required: true
          schema: {type: string, format: uuid}
      responses:
        "204": {description: Revoked}
        default: {$ref: "#/components/responses/Problem"}
  /refused-hosts:
    get:
      operationId: listRefusedHosts
      x-permission: enrollment:manage
      tags: [enrollment]
      summary: List the credentials that the server refused in the last hour
      parameters:
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/offset"}
      responses:
        "200":
          description: Those of known hosts first, by host name
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RefusedHostList"}
        default: {$ref: "#/components/responses/Problem"}
  /refused-hosts/actions/admit:
    post:
      operationId: admitHosts
      x-permission: enrollment:manage
      x-max-body: 16384
      tags: [enrollment]
      summary: Make restored or unknown credentials valid after a restore
      description: Admits all of them or none. A credential covers its host's collector and updater.
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/AdmitHostsRequest"}
      responses:
        "200":
          description: How many were admitted
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ActionAccepted"}
        default: {$ref: "#/components/responses/Problem"}
  /enrollment-tokens:
    get:
      operationId: listEnrollmentTokens
      x-permission: enrollment:manage
      tags: [enrollment]
      summary: List enrollment tokens, valid ones first, then newest first
      responses:
        "200":
          description: Up to 1000 tokens, without their secrets
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EnrollmentTokenList"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createEnrollmentToken
      x-permission: enrollment:manage
      tags: [enrollment]
      summary: Create an enrollment token
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/EnrollmentTokenRequest"}
            example:
              name: edge-sites
              labels:
                tier: edge
      responses:
        "201":
          description: The token; its secret is shown only once
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CreatedEnrollmentToken"}
              example:
                token:
                  id: "01a2bed9-7bbb-7a58-ac32-cd16f2a7e6d5"
                  name: edge-sites
                  displayPrefix: myre_YXhlBl
                  labels:
                    tier: edge
                  multiplex: false
                  createdBy: user:01a2bed9-6395-7d3d-8a47-cc7bc667c157
                  createdAt: "2026-12-28T22:50:53.755Z"
                  useCount: 0
                  agents: 0
                  hostCredentials: 0
                secret: REDACTED
        default: {$ref: "#/components/responses/Problem"}
  /enrollment-tokens/{id}:
    patch:
      operationId: updateEnrollmentToken
      x-permission: enrollment:manage
      tags: [enrollment]
      summary: Change a token's fleet limit or successor, or let it expire
      parameters:
        - name: id
          in: path
          required: true
          schema: {type: string, format: uuid}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/EnrollmentTokenChange"}
            example:
              fleet: edge
      responses:
        "200":
          description: The token after the change
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EnrollmentToken"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: revokeEnrollmentToken
      x-permission: enrollment:manage
      tags: [enrollment]
      summary: Revoke a token and its host credentials, and disconnect their agents
      parameters:
        - name: id
          in: path
          required: true
          schema: {type: string, format: uuid}
      responses:
        "204": {description: Revoked}
        default: {$ref: "#/components/responses/Problem"}
  /artifacts:
    get:
      operationId: listArtifacts
      x-permission: read
      x-fleet-scoped: true
      tags: [artifacts]
      summary: List fetched and pending artifacts, latest versions first
      parameters:
        - name: distribution
          in: query
          description: Only artifacts of this distribution, such as otelcol-contrib
          schema: {type: string, maxLength: 100}
        - name: version
          in: query
          description: Only artifacts of this version
          schema: {type: string, maxLength: 100}
        - name: status
          in: query
          schema: {type: array, items: {type: string, enum: [pending, downloading, ready, failed]}}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/offset"}
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ArtifactPage"}
        default: {$ref: "#/components/responses/Problem"}
  /artifacts/actions/prefetch:
    post:
      operationId: prefetchArtifacts
      x-permission: artifacts:manage
      tags: [artifacts]
      summary: Fetch a version now, before hosts need it
      description: >-
        Platforms default to artifacts.prefetchPlatforms plus those of fleets that use updaters. An artifact
        that failed within the last minute is not retried yet.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PrefetchRequest"}
      responses:
        "202":
          description: The current state of the artifacts
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ArtifactList"}
        default: {$ref: "#/components/responses/Problem"}
  /distributions:
    get:
      operationId: listDistributions
      x-permission: read
      x-fleet-scoped: true
      tags: [artifacts]
      summary: List collector distributions and how they are verified
      responses:
        "200":
          description: The built-in distributions, then those of the server settings
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DistributionList"}
        default: {$ref: "#/components/responses/Problem"}
  /relays:
    get:
      operationId: listRelays
      x-permission: read
      tags: [artifacts]
      summary: List relays and the bandwidth they save
      parameters:
        - name: fleet
          in: query
          description: Only relays at sites where this fleet has collectors
          schema: {type: string, maxLength: 253}
      responses:
        "200":
          description: All relays
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RelayList"}
        default: {$ref: "#/components/responses/Problem"}
  /artifacts/{id}:
    get:
      operationId: getArtifact
      x-permission: read
      x-fleet-scoped: true
      tags: [artifacts]
      summary: Get an artifact
      parameters:
        - {$ref: "#/components/parameters/artifactId"}
      responses:
        "200":
          description: The artifact
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Artifact"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteArtifact
      x-permission: artifacts:manage
      tags: [artifacts]
      summary: Delete an artifact and its pinned checksum
      description: Returns conflict while the artifact is offered to an updater.
      parameters:
        - {$ref: "#/components/parameters/artifactId"}
      responses:
        "204": {description: Deleted}
        default: {$ref: "#/components/responses/Problem"}
  /artifacts/{id}/content/{filename}:
    get:
      operationId: downloadArtifact
      x-permission: custom
      x-for-hosts: true
      tags: [artifacts]
      summary: Download an artifact that was offered to an updater
      description: >-
        Takes the offer's download token as a bearer token. Supports range requests. Returns unavailable
        with Retry-After if this replica doesn't have the file yet.
      parameters:
        - {$ref: "#/components/parameters/artifactId"}
        - name: filename
          in: path
          required: true
          schema: {type: string}
      responses:
        "200":
          description: The file
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        "206":
          description: The requested range
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        default: {$ref: "#/components/responses/Problem"}
  /artifacts/tuf/{name}:
    get:
      operationId: getTufMetadata
      x-permission: public
      x-for-hosts: true
      tags: [artifacts]
      summary: Download metadata from the server's mirror of Sigstore's TUF repository
      description: >-
        Updaters and installers follow Sigstore's keys through it and verify every file themselves.
        Returns not_found if this replica has no such file.
      parameters:
        - name: name
          in: path
          required: true
          schema: {type: string}
      responses:
        "200":
          description: The file
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        default: {$ref: "#/components/responses/Problem"}
  /artifacts/tuf/targets/{name}:
    get:
      operationId: getTufTarget
      x-permission: public
      x-for-hosts: true
      tags: [artifacts]
      summary: Download the trusted root from the server's mirror of Sigstore's TUF repository
      description: >-
        Returns not_found if this replica has no such file.
      parameters:
        - name: name
          in: path
          required: true
          schema: {type: string}
      responses:
        "200":
          description: The file
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        default: {$ref: "#/components/responses/Problem"}
  /gitops/status:
    get:
      operationId: getGitOpsStatus
      x-permission: read
      x-fleet-scoped: true
      tags: [gitops]
      summary: Get the active revision and any issues in a newer one
      parameters:
        - name: severity
          in: query
          description: Minimum issue severity
          schema: {type: string, enum: [error, warning, info], default: warning}
      responses:
        "200":
          description: The status
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GitOpsSyncStatus"}
              example:
                state: ok
                source: dir:/srv/fleet
                appliedCommit:
                  sha: "4ec3f854d1343146b47af351aaa75b002ff6d20afb527946ff9466ed53ffabec"
                  author: ''
                  message: ''
                  time: "2026-12-28T22:50:47.666Z"
                appliedAt: "2026-12-28T22:50:47.884Z"
                latestCommit:
                  sha: "4ec3f854d1343146b47af351aaa75b002ff6d20afb527946ff9466ed53ffabec"
                  author: ''
                  message: ''
                  time: "2026-12-28T22:50:47.666Z"
                lastSyncAt: "2026-12-28T22:50:49.180Z"
                lastSuccessAt: "2026-12-28T22:50:49.180Z"
                message: ''
                issues: []
                objectCounts:
                  Blueprint: 4
                  Fleet: 3
                  Inventory: 1
                  RolloutPolicy: 1
        default: {$ref: "#/components/responses/Problem"}
  /gitops/syncs:
    get:
      operationId: listGitOpsSyncs
      x-permission: read
      tags: [gitops]
      summary: List recent syncs, newest first
      parameters:
        - name: object
          in: query
          description: Only syncs that changed this object, such as `Blueprint/base`
          schema: {type: string, maxLength: 300}
        - name: after
          in: query
          description: >-
            Pagination cursor; only syncs listed after this ID
          schema: {type: integer, format: int64, minimum: 1}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/offset"}
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GitOpsSyncPage"}
        default: {$ref: "#/components/responses/Problem"}
  /gitops/objects:
    get:
      operationId: listGitOpsObjects
      x-permission: read
      x-fleet-scoped: true
      tags: [gitops]
      summary: List the objects in the active revision, by kind and name
      responses:
        "200":
          description: Objects
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GitOpsObjectRefList"}
        default: {$ref: "#/components/responses/Problem"}
  /gitops/actions/sync:
    post:
      operationId: triggerGitOpsSync
      x-permission: gitops:sync
      tags: [gitops]
      summary: Sync the repository now
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /gitops/actions/confirm:
    post:
      operationId: confirmGitOpsRevision
      x-permission: gitops:confirm
      tags: [gitops]
      summary: Confirm a revision that waits because it removes agents from fleets
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/GitOpsConfirmation"}
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /gitops/actions/approve-moves:
    post:
      operationId: approveAgentMoves
      x-permission: rollouts:operate
      x-fleet-scoped: true
      tags: [gitops]
      summary: Approve a revision that waits because it takes agents from a fleet
      description: |
        For a fleet with `requireMoveApproval` in the active revision. The caller must be allowed to change that
        fleet. The server applies the revision when every such fleet has approved, and an administrator has
        confirmed it if that is needed too. A newer revision needs new approvals.
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MoveApprovalRequest"}
            example:
              revision: a3491cf9d2551ae3f320db4b989d8b2ca6bf7576
              fleet: web-production
              reason: agreed
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /gitops/actions/plan:
    post:
      operationId: planGitOpsRevision
      x-permission: gitops:sync
      x-fleet-scoped: true
      x-max-body: 16777216
      tags: [gitops]
      summary: Preview a revision's effect on the current agents
      description: |
        Evaluates every agent against a revision without applying it. The revision is a branch of the
        configured repository, or files sent with the request. An invalid revision returns its issues. Only
        one plan runs at a time; other requests get too_many_requests. The caller must be able to see all
        fleets, because a revision can match any agent.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/GitOpsPlanRequest"}
      responses:
        "200":
          description: What would happen
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GitOpsPlan"}
        default: {$ref: "#/components/responses/Problem"}
  /gitops/webhook:
    post:
      operationId: gitopsWebhook
      x-permission: custom
      x-for-hosts: false
      x-max-body: 5242880
      tags: [gitops]
      summary: Receive a push webhook
      description: |
        Authenticated with `gitops.webhookSecret`: GitHub, Gitea and Forgejo sign the body
        (`X-Hub-Signature-256`), as does Bitbucket (`X-Hub-Signature`). GitLab signs it (`webhook-signature`)
        or sends the secret (`X-Gitlab-Token`). Azure DevOps sends the secret as the password of basic
        authentication. Returns not_found if no secret is configured. Pushes to other branches are ignored.
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: true}
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /commits:
    get:
      operationId: listCommits
      x-permission: read
      x-fleet-scoped: true
      tags: [gitops]
      summary: List the commits that the server has synced, newest first
      description: |
        Of several commits that are pushed together, the server syncs only the last, and lists all in `commits`. Callers who cannot
        see all fleets get the commits that affect theirs, without author and message.
      parameters:
        - name: q
          in: query
          description: The beginning of a hash, or a part of the message or author; case-insensitive
          schema: {type: string, maxLength: 200}
        - name: object
          in: query
          description: >-
            Only commits that changed this object, such as `Fleet/edge`. For a fleet or blueprint this
            includes changes through `extends` and the inventory
          schema: {type: string, maxLength: 300}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/offset"}
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CommitPage"}
        default: {$ref: "#/components/responses/Problem"}
  /commits/{sha}:
    get:
      operationId: getCommit
      x-permission: read
      x-fleet-scoped: true
      tags: [gitops]
      summary: Get a commit with its issues and rollouts
      description: For a commit that was synced together with later ones, the response describes that sync.
      parameters:
        - {$ref: "#/components/parameters/commitSha"}
        - {name: contains, in: query, description: The hash of a possible ancestor, schema: {type: string}}
      responses:
        "200":
          description: The commit
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CommitDetail"}
        default: {$ref: "#/components/responses/Problem"}
  /commits/{sha}/undo-plan:
    get:
      operationId: getCommitUndoPlan
      x-permission: read
      x-fleet-scoped: true
      tags: [gitops]
      summary: Get what undoing a commit would do in each fleet
      description: |
        Changes nothing.
      parameters:
        - {$ref: "#/components/parameters/commitSha"}
        - {$ref: "#/components/parameters/commitFleets"}
        - {name: expedite, in: query, description: As in the action, schema: {type: boolean}}
      responses:
        "200":
          description: What the action would do
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CommitActionPlan"}
        default: {$ref: "#/components/responses/Problem"}
  /commits/{sha}/actions/undo:
    post:
      operationId: undoCommit
      x-permission: rollouts:operate
      x-fleet-scoped: true
      x-max-body: 16384
      tags: [gitops]
      summary: Revert the fleets whose agents have a commit to their latest good revision without it
      description: |
        Each revert is checked and audited like that of a single fleet.
        An error in one fleet does not stop the others. Errors: precondition_failed when the plan changes no fleet,
        conflict when the plan is no longer that of planId.
      parameters:
        - {$ref: "#/components/parameters/commitSha"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CommitActionRequest"}
      responses:
        "200":
          description: The result for each fleet
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CommitActionResult"}
        default: {$ref: "#/components/responses/Problem"}
  /commits/{sha}/accept-plan:
    get:
      operationId: getCommitAcceptPlan
      x-permission: read
      x-fleet-scoped: true
      tags: [gitops]
      summary: Get what accepting a commit would accept in each fleet
      description: |
        Changes nothing.
      parameters:
        - {$ref: "#/components/parameters/commitSha"}
        - {$ref: "#/components/parameters/commitFleets"}
      responses:
        "200":
          description: What the action would do
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CommitActionPlan"}
        default: {$ref: "#/components/responses/Problem"}
  /commits/{sha}/actions/accept:
    post:
      operationId: acceptCommit
      x-permission: rollouts:operate
      x-fleet-scoped: true
      x-max-body: 16384
      tags: [gitops]
      summary: Accept the failures and findings of a commit as intended or harmless
      description: |
        Ends no manual pause. Findings about volume, pipelines and log contents are also accepted in later stages that the caller may operate.
        An error in one fleet does not stop the others. Errors: precondition_failed when the plan changes no fleet,
        conflict when the plan is no longer that of planId.
      parameters:
        - {$ref: "#/components/parameters/commitSha"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CommitActionRequest"}
      responses:
        "200":
          description: The result for each fleet
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CommitActionResult"}
        default: {$ref: "#/components/responses/Problem"}
  /commits/{sha}/promote-plan:
    get:
      operationId: getCommitPromotePlan
      x-permission: read
      x-fleet-scoped: true
      tags: [gitops]
      summary: Get what promoting a commit now would bring to the named fleets
      description: |
        Changes nothing.
      parameters:
        - {$ref: "#/components/parameters/commitSha"}
        - {$ref: "#/components/parameters/commitFleets"}
      responses:
        "200":
          description: What the action would do
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CommitActionPlan"}
        default: {$ref: "#/components/responses/Problem"}
  /commits/{sha}/actions/promote:
    post:
      operationId: promoteCommit
      x-permission: rollouts:operate
      x-fleet-scoped: true
      x-max-body: 16384
      tags: [gitops]
      summary: Give the named fleets a commit without waiting for their upstream fleets
      description: |
        As a hotfix where that is possible, and otherwise with the commits before it.
        An error in one fleet does not stop the others. Errors: precondition_failed when the plan changes no fleet,
        conflict when the plan is no longer that of planId.
      parameters:
        - {$ref: "#/components/parameters/commitSha"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CommitActionRequest"}
      responses:
        "200":
          description: The result for each fleet
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CommitActionResult"}
        default: {$ref: "#/components/responses/Problem"}
  /commits/{sha}/actions/approve:
    post:
      operationId: approveCommit
      x-permission: rollouts:operate
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Approve the waiting waves of a commit's rollouts
      description: |
        Each wave is checked and audited like a single approval, and a rejected one does not stop the
        others. If no wave is approved, the response is an error.
      parameters:
        - {$ref: "#/components/parameters/commitSha"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CommitApproval"}
      responses:
        "200":
          description: The result for each wave
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CommitApprovalResultList"}
        default: {$ref: "#/components/responses/Problem"}
  /blueprints:
    get:
      operationId: listBlueprints
      x-permission: read
      x-fleet-scoped: true
      tags: [blueprints]
      summary: List blueprints in the active revision, by name
      responses:
        "200":
          description: Blueprints
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BlueprintSummaryList"}
        default: {$ref: "#/components/responses/Problem"}
  /blueprints/{name}:
    get:
      operationId: getBlueprint
      x-permission: read
      x-fleet-scoped: true
      tags: [blueprints]
      summary: Get a blueprint, what it inherits and what uses it
      parameters:
        - name: name
          in: path
          required: true
          schema: {type: string}
      responses:
        "200":
          description: The blueprint
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BlueprintDetail"}
        default: {$ref: "#/components/responses/Problem"}
  /blueprints/{name}/pipelines:
    get:
      operationId: getBlueprintPipelines
      x-permission: read
      x-fleet-scoped: true
      tags: [blueprints]
      summary: Get a blueprint's pipelines
      description: |
        Renders the blueprint for up to 10 agents in each of up to 5 fleets that use or extend it, and merges
        the results. Without fleets it renders with the defaults of the parameters.
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: The pipelines
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PipelineGraph"}
        default: {$ref: "#/components/responses/Problem"}
  /blueprints/{name}/render:
    post:
      operationId: renderBlueprint
      x-permission: read
      x-fleet-scoped: true
      x-max-body: 262144
      tags: [blueprints]
      summary: Render a blueprint without storing anything
      description: |
        Renders for an agent, for given attributes, or for an agent with some attributes overridden. If
        fleet is omitted, the matching fleet supplies the parameters, provided it uses this blueprint; an
        empty fleet renders the blueprint alone. Each replica limits concurrent renders.
      parameters:
        - name: name
          in: path
          required: true
          schema: {type: string}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RenderRequest"}
      responses:
        "200":
          description: The configuration, or the issues that prevent rendering
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RenderResponse"}
        default: {$ref: "#/components/responses/Problem"}
  /catalogue:
    get:
      operationId: listCatalogue
      x-permission: read
      x-fleet-scoped: true
      tags: [blueprints]
      summary: List the sources, processing steps and destinations that myrctl add can write
      responses:
        "200":
          description: All entries
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CatalogueEntryList"}
        default: {$ref: "#/components/responses/Problem"}
  /catalogue/{name}/preview:
    post:
      operationId: previewCatalogueEntry
      x-permission: read
      x-fleet-scoped: true
      x-max-body: 65536
      tags: [blueprints]
      summary: Preview a catalogue entry in a fleet's blueprint without storing anything
      description: |
        Renders for one agent of the fleet, or for a new host if it has none. The response is 409 if the
        blueprint already uses the name, and 422 if a value or the blueprint's pipelines don't fit.
      parameters:
        - name: name
          in: path
          required: true
          schema: {type: string}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CataloguePreviewRequest"}
      responses:
        "200":
          description: The command, the YAML that it writes, and the change to a configuration
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CataloguePreview"}
        default: {$ref: "#/components/responses/Problem"}
  /inventory:
    get:
      operationId: listInventory
      x-permission: read
      tags: [gitops]
      summary: List inventory entries in the order they apply
      responses:
        "200":
          description: Entries; a later one wins
          content:
            application/json:
              schema: {$ref: "#/components/schemas/InventoryEntryList"}
        default: {$ref: "#/components/responses/Problem"}
  /inventory/coverage:
    get:
      operationId: getInventoryCoverage
      x-permission: read
      tags: [gitops]
      summary: Find inventory entries that match no agent
      description: |
        Compares the inventory of the active revision with all collectors, online or not. A replica reuses a
        result for 20 times as long as the comparison took.
      responses:
        "200":
          description: Counts and examples
          content:
            application/json:
              schema: {$ref: "#/components/schemas/InventoryCoverage"}
        default: {$ref: "#/components/responses/Problem"}
  /executors:
    get:
      operationId: listExecutors
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: List executors in the active revision, by name
      responses:
        "200":
          description: Executors, without secrets
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ExecutorSummaryList"}
        default: {$ref: "#/components/responses/Problem"}
  /rollout-policies:
    get:
      operationId: listRolloutPolicies
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: List rollout policies in the active revision, by name
      responses:
        "200":
          description: Policies
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutPolicyList"}
        default: {$ref: "#/components/responses/Problem"}
  /rollout-policies/{name}:
    get:
      operationId: getRolloutPolicy
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Get a rollout policy
      parameters:
        - name: name
          in: path
          required: true
          schema: {type: string}
      responses:
        "200":
          description: The policy
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutPolicy"}
        default: {$ref: "#/components/responses/Problem"}
  /windows:
    get:
      operationId: getWindows
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Get windows for the next seven days, and which agents could start at a given time
      parameters:
        - name: at
          in: query
          description: RFC 3339 time; defaults to now
          schema: {type: string, maxLength: 40}
      responses:
        "200":
          description: A calendar for each policy and time zone
          content:
            application/json:
              schema: {$ref: "#/components/schemas/WindowCalendar"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts:
    get:
      operationId: listRollouts
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: List rollouts, newest first
      parameters:
        - {$ref: "#/components/parameters/fleet"}
        - name: kind
          in: query
          description: The kind version selects rollouts of collector versions, not host rollouts
          schema: {type: array, items: {type: string, enum: [config, version]}}
        - name: hostPackage
          in: query
          description: The host rollouts of these packages; with kind, also the rollouts of those kinds
          schema: {type: array, items: {type: string, enum: [supervisor, updater, connection, secrets]}}
        - name: includeHostPackages
          in: query
          description: Adds all host rollouts, which are left out by default
          schema: {type: boolean}
        - name: status
          in: query
          schema:
            type: array
            items:
              type: string
              enum:
                [pending, running, waiting_approval, paused, completed, failed, aborted,
                 rolling_back, rolled_back, superseded]
        - name: active
          in: query
          description: True for live rollouts only, false for finished ones only
          schema: {type: boolean}
        - name: after
          in: query
          description: >-
            Pagination cursor; only rollouts listed after this ID
          schema: {type: string, maxLength: 36}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/offset"}
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutPage"}
              example:
                items:
                  - id: "01a2bed9-6648-7531-b029-ffe333ed856f"
                    kind: config
                    fleetName: linux-hosts
                    policyName: default
                    status: waiting_approval
                    toRef: "4ec3f854d1343146b47af351aaa75b002ff6d20afb527946ff9466ed53ffabec"
                    gitCommit: "4ec3f854d1343146b47af351aaa75b002ff6d20afb527946ff9466ed53ffabec"
                    causedBy:
                      sha: "4ec3f854d1343146b47af351aaa75b002ff6d20afb527946ff9466ed53ffabec"
                      subject: ''
                      author: ''
                    currentWave: 0
                    waveCount: 3
                    counts:
                      total: 4
                      pending: 4
                      waitingWindow: 0
                      inProgress: 0
                      verifying: 0
                      succeeded: 0
                      failed: 0
                      skipped: 0
                      cancelled: 0
                      rolledBack: 0
                    createdBy: gitops
                    origin: gitops
                    createdAt: "2026-12-28T22:50:48.596Z"
                    startedAt: "2026-12-28T22:50:48.878Z"
                    updatedAt: "2026-12-28T22:50:48.878Z"
                    waiting:
                      code: approval
                      text: wave 1 ("canary") is awaiting approval
                      since: "2026-12-28T22:50:48.596Z"
                      next: an operator with the rollouts:operate permission approves it
                total: 1
                limit: 1
                offset: 0
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}:
    get:
      operationId: getRollout
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Get a rollout with its waves, what it is waiting for and the available actions
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
      responses:
        "200":
          description: The rollout
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rollout"}
              example:
                id: "01a2bed9-6648-7531-b029-ffe333ed856f"
                kind: config
                fleetName: linux-hosts
                policyName: default
                policy:
                  name: default
                  path: policies/default.yaml
                  commit: "4ec3f854d1343146b47af351aaa75b002ff6d20afb527946ff9466ed53ffabec"
                  waves:
                    - name: canary
                      count: 1
                      requireApproval: true
                    - name: few
                      percent: 10
                      requireApproval: false
                    - name: all
                      percent: 100
                      requireApproval: false
                  maxConcurrent: 50
                  healthWait: "15s"
                  applyTimeout: "10m0s"
                  offlineGracePeriod: "15m0s"
                  requireRunningProof: true
                  failureThreshold:
                    maxFailed: 0
                    maxFailedPercent: 20
                  onFailure: pause
                  rollbackFailedAgents: true
                  joining: waves
                  timezoneAttribute: site.timezone
                  defaultTimezone: UTC
                  maintenanceWindows: []
                  freezes: []
                status: waiting_approval
                toRef: "4ec3f854d1343146b47af351aaa75b002ff6d20afb527946ff9466ed53ffabec"
                gitCommit: "4ec3f854d1343146b47af351aaa75b002ff6d20afb527946ff9466ed53ffabec"
                causedBy:
                  sha: "4ec3f854d1343146b47af351aaa75b002ff6d20afb527946ff9466ed53ffabec"
                  subject: ''
                  author: ''
                currentWave: 0
                waves:
                  - index: 0
                    name: canary
                    count: 1
                    requireApproval: true
                    status: waiting_approval
                    counts:
                      total: 1
                      pending: 1
                      waitingWindow: 0
                      inProgress: 0
                      verifying: 0
                      succeeded: 0
                      failed: 0
                      skipped: 0
                      cancelled: 0
                      rolledBack: 0
                    threshold:
                      failed: 0
                      allowed: 0
                    waiting:
                      code: approval
                      text: wave 1 ("canary") is awaiting approval
                      since: "2026-12-28T22:50:48.596Z"
                      next: an operator with the rollouts:operate permission approves it
                    dataFlow:
                      state: pending
                      text: no agent has been checked
                      findings: []
                      components: []
                      volumes: []
                  - index: 1
                    name: few
                    percent: 10
                    requireApproval: false
                    status: skipped
                    counts:
                      total: 0
                      pending: 0
                      waitingWindow: 0
                      inProgress: 0
                      verifying: 0
                      succeeded: 0
                      failed: 0
                      skipped: 0
                      cancelled: 0
                      rolledBack: 0
                    threshold:
                      failed: 0
                      allowed: 0
                    dataFlow:
                      state: pending
                      text: no agent has been checked
                      findings: []
                      components: []
                      volumes: []
                  - index: 2
                    name: all
                    percent: 100
                    requireApproval: false
                    status: pending
                    counts:
                      total: 3
                      pending: 3
                      waitingWindow: 0
                      inProgress: 0
                      verifying: 0
                      succeeded: 0
                      failed: 0
                      skipped: 0
                      cancelled: 0
                      rolledBack: 0
                    threshold:
                      failed: 0
                      allowed: 0
                    waiting:
                      code: wave
                      text: wave 1 ("canary") has not finished
                      since: "2026-12-28T22:50:48.596Z"
                      next: every agent in the earlier waves finishes
                    dataFlow:
                      state: pending
                      text: no agent has been checked
                      findings: []
                      components: []
                      volumes: []
                counts:
                  total: 4
                  pending: 4
                  waitingWindow: 0
                  inProgress: 0
                  verifying: 0
                  succeeded: 0
                  failed: 0
                  skipped: 0
                  cancelled: 0
                  rolledBack: 0
                createdBy: gitops
                origin: gitops
                createdAt: "2026-12-28T22:50:48.596Z"
                startedAt: "2026-12-28T22:50:48.878Z"
                updatedAt: "2026-12-28T22:50:48.878Z"
                previousRevision: "714f3ef4d3f0a0d7f3e04baef0c245fc29436e8bbf0d23ee33b3fb5c92eb527a"
                commit:
                  sha: "4ec3f854d1343146b47af351aaa75b002ff6d20afb527946ff9466ed53ffabec"
                waiting:
                  code: approval
                  text: wave 1 ("canary") is awaiting approval
                  since: "2026-12-28T22:50:48.596Z"
                  next: an operator with the rollouts:operate permission approves it
                estimate:
                  earliestEnd: "2026-12-28T22:51:35.102Z"
                  because: "1 wave requires approval, agents change 50 at a time, each has to stay healthy for 15s"
                actions:
                  - action: pause
                    allowed: true
                    needsReason: false
                    permission: rollouts:operate
                  - action: resume
                    allowed: false
                    reason: only a paused rollout can be resumed; this one is waiting approval
                    needsReason: false
                    permission: rollouts:operate
                  - action: abort
                    allowed: true
                    needsReason: false
                    permission: rollouts:operate
                  - action: approve
                    allowed: true
                    needsReason: false
                    permission: rollouts:operate
                  - action: rollback
                    allowed: true
                    needsReason: false
                    permission: rollouts:operate
                  - action: retry-failed
                    allowed: false
                    reason: no agent failed or was skipped
                    needsReason: false
                    permission: rollouts:operate
                  - action: override-freeze
                    allowed: false
                    reason: the rollout's policy has no freezes
                    needsReason: true
                    permission: rollouts:operate
                  - action: accept-volume-drop
                    allowed: false
                    reason: the rollout is not paused for a volume drop
                    needsReason: false
                    permission: rollouts:operate
                  - action: accept-finding
                    allowed: false
                    reason: the rollout is not paused for a finding that can be accepted
                    needsReason: false
                    permission: rollouts:operate
                analysis:
                  result: pending
                  text: the checks are waiting for results from agents with the change
                  checks:
                    - name: data flow
                      kind: data_flow
                      result: pending
                  findings: []
                  unproven: []
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/targets:
    get:
      operationId: listRolloutTargets
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: List a rollout's agents and what each is waiting for
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - name: wave
          in: query
          description: Wave index
          schema: {type: integer, minimum: 0, maximum: 10000}
        - name: status
          in: query
          schema:
            type: array
            items:
              type: string
              enum:
                [pending, waiting_window, in_progress, verifying, succeeded, failed, skipped,
                 cancelled, rolled_back]
        - name: agent
          in: query
          description: Agent ID
          schema: {type: string, maxLength: 36}
        - name: sort
          in: query
          description: By wave, or active agents first and finished ones last
          schema: {type: string, enum: [wave, activity], default: wave}
        - {$ref: "#/components/parameters/format"}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/offset"}
      responses:
        "200":
          description: One page, or all of them as a file
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutTargetPage"}
              example:
                items:
                  - rolloutId: "01a2bed9-6648-7531-b029-ffe333ed856f"
                    agentId: "019b76da-a800-7d0d-921a-2ff020661f2d"
                    hostname: par-app-001
                    wave: 0
                    status: in_progress
                    fromRef: "88a7d606febda8d464d45149c7d0d11a93aa3b2202d70ea32db75018aed61d7a"
                    toRef: "8052d3f62ecd25486bdad2a8ed012b10c621ce4bb76a6b319e0e48e51cc0efc6"
                    attempts: 1
                    startedAt: "2026-12-28T22:50:52.121Z"
                    updatedAt: "2026-12-28T22:50:52.155Z"
                    progress:
                      phase: offered
                      source: agent
                      attempt: 1
                      updatedAt: "2026-12-28T22:50:52.121Z"
                      steps:
                        - name: offered
                          status: running
                          startedAt: "2026-12-28T22:50:52.121Z"
                        - name: applying
                          status: pending
                        - name: health_wait
                          status: pending
                    waiting:
                      code: applying
                      text: the agent has not confirmed the offer yet
                      since: "2026-12-28T22:50:52.121Z"
                      until: "2026-12-28T23:00:52.121Z"
                      next: it confirms, or the target fails
                total: 4
                limit: 1
                offset: 0
            text/csv:
              schema: {type: string}
            application/x-ndjson:
              schema: {type: string}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/timeline:
    get:
      operationId: listRolloutTimeline
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: List a rollout's events, newest first
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - name: limit
          in: query
          description: The most events to return
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - name: before
          in: query
          description: Only events listed after this ID; 0 starts with the latest
          schema: {type: integer, format: int64, minimum: 0, default: 0}
      responses:
        "200":
          description: Events
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutEventPage"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/changes:
    get:
      operationId: listRolloutChanges
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: List a rollout's changes, most common first
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/offset"}
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutChangePage"}
              example:
                items:
                  - fromRef: "46d42471c8a4d56d571b121a6160dc3765984480e156042de6083cb03f913fdf"
                    toRef: "9a36f3bf68687b6aef2e07109f4df956c97a946356c1c7f974f6eca9898831a6"
                    agents: 2
                    exampleAgentId: "019b76da-a800-7643-8024-bbf5091ef839"
                    diff: "@@ -1,6 +1,6 @@\n exporters:\n   otlp_grpc/gateway:\n-    endpoint: gateway.example.com:4317\n+    endpoint: gateway-2.example.com:4317\n     retry_on_failure:\n       enabled: true\n       max_elapsed_time: 10m\n"
                    diffLeftOut: false
                total: 3
                limit: 1
                offset: 0
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/pipelines:
    get:
      operationId: getRolloutPipelines
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Get the pipelines of a rollout, with what it adds, removes and changes
      description: |
        Merges the 20 most common changes.
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
      responses:
        "200":
          description: The pipelines
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PipelineGraph"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/evidence:
    get:
      operationId: getRolloutEvidence
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Download signed evidence of a rollout
      description: |
        An in-toto statement in a DSSE envelope. Its predicate, of the type
        `https://myriarch.dev/evidence/rollout/v1`, is a RolloutEvidence. The public keys are at
        `/.well-known/myriarch-signing-key.pem`, and `myrctl verify evidence` checks it without a server.
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
      responses:
        "200":
          description: The envelope, as a file
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SignedStatement"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/actions/pause:
    post:
      operationId: pauseRollout
      x-permission: rollouts:operate
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Pause a rollout; agents in progress are still monitored
      description: |
        All rollout actions fail the same way: conflict if the rollout no longer matches what the request
        expects or someone else acted first, and precondition_failed if the action is not allowed in the
        current state. Both are audited.
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutActionRequest"}
            example:
              reason: backend maintenance
      responses:
        "200":
          description: The updated rollout
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rollout"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/actions/resume:
    post:
      operationId: resumeRollout
      x-permission: rollouts:operate
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Resume a rollout; earlier failures no longer count
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutActionRequest"}
            example:
              reason: maintenance has ended
      responses:
        "200":
          description: The updated rollout
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rollout"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/actions/abort:
    post:
      operationId: abortRollout
      x-permission: rollouts:operate
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Abort a rollout; agents keep what they have
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutActionRequest"}
      responses:
        "200":
          description: The updated rollout
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rollout"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/actions/approve:
    post:
      operationId: approveRolloutWave
      x-permission: rollouts:operate
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Approve the waiting wave
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutApproval"}
            example:
              wave: 0
              reason: the diff is as agreed
              expectedStatus: waiting_approval
      responses:
        "200":
          description: The updated rollout
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rollout"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/rollback-plan:
    get:
      operationId: getRolloutRollbackPlan
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Get the commits and the diff that a rollback would take back
      description: |
        Changes nothing.
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
      responses:
        "200":
          description: What the action would do
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ActionPlan"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/actions/rollback:
    post:
      operationId: rollbackRollout
      x-permission: rollouts:operate
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Roll back every agent that has started
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutActionRequest"}
            example:
              reason: wrong gateway
      responses:
        "200":
          description: The updated rollout
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rollout"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/actions/retry-failed:
    post:
      operationId: retryFailedRolloutTargets
      x-permission: rollouts:operate
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Retry failed and skipped agents
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutActionRequest"}
      responses:
        "200":
          description: The updated rollout
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rollout"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/actions/accept-finding:
    post:
      operationId: acceptRolloutFinding
      x-permission: rollouts:operate
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Accept one finding of the analysis as intended; the rollout continues when no finding is open
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/FindingAcceptance"}
      responses:
        "200":
          description: The updated rollout
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rollout"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/actions/accept-volume-drop:
    post:
      operationId: acceptRolloutVolumeDrop
      x-permission: rollouts:operate
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Accept every open finding about a lower data volume; the rollout continues when no finding is open
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutActionRequest"}
      responses:
        "200":
          description: The updated rollout
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rollout"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/actions/override-freeze:
    post:
      operationId: overrideRolloutFreeze
      x-permission: rollouts:operate
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Override freezes for this rollout; requires a reason
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutActionRequest"}
      responses:
        "200":
          description: The updated rollout
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rollout"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/actions/override-backlog:
    post:
      operationId: overrideRolloutBacklog
      x-permission: rollouts:operate
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Restart collectors in this rollout although they lose queued data, or an edited exporter has not delivered; requires a reason
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutActionRequest"}
      responses:
        "200":
          description: The updated rollout
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rollout"}
        default: {$ref: "#/components/responses/Problem"}
  /releases:
    get:
      operationId: listReleases
      x-permission: read
      x-fleet-scoped: true
      tags: [releases]
      summary: List a distribution's releases, newest first, with the status of their source
      parameters:
        - {$ref: "#/components/parameters/distribution"}
        - name: includePrerelease
          in: query
          description: Also list pre-releases
          schema: {type: boolean, default: false}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/offset"}
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReleaseSummaryPage"}
        default: {$ref: "#/components/responses/Problem"}
  /releases/latest:
    get:
      operationId: getLatestRelease
      x-permission: read
      x-fleet-scoped: true
      tags: [releases]
      summary: Get a distribution's latest stable release that has files
      parameters:
        - {$ref: "#/components/parameters/distribution"}
      responses:
        "200":
          description: The release
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReleaseDetail"}
        default: {$ref: "#/components/responses/Problem"}
  /releases/compare:
    get:
      operationId: compareVersions
      x-permission: read
      x-fleet-scoped: true
      tags: [releases]
      summary: List changes between two versions and the fleets they affect
      parameters:
        - {$ref: "#/components/parameters/distribution"}
        - name: from
          in: query
          required: true
          description: Current version, such as 0.150.0; its own changes are excluded
          schema: {type: string, maxLength: 100}
        - name: to
          in: query
          required: true
          description: Target version; its changes are included
          schema: {type: string, maxLength: 100}
      responses:
        "200":
          description: Changes, latest version first
          content:
            application/json:
              schema: {$ref: "#/components/schemas/VersionComparison"}
        default: {$ref: "#/components/responses/Problem"}
  /releases/actions/refresh:
    post:
      operationId: refreshReleases
      x-permission: releases:acknowledge
      tags: [releases]
      summary: Check for new releases now
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /releases/{distribution}/{version}:
    get:
      operationId: getRelease
      x-permission: read
      x-fleet-scoped: true
      tags: [releases]
      summary: Get a release, its breaking changes and the fleets that are behind
      parameters:
        - {$ref: "#/components/parameters/releaseDistribution"}
        - {$ref: "#/components/parameters/releaseVersion"}
      responses:
        "200":
          description: The release
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReleaseDetail"}
        default: {$ref: "#/components/responses/Problem"}
  /releases/{distribution}/{version}/actions/acknowledge:
    post:
      operationId: acknowledgeRelease
      x-permission: releases:acknowledge
      tags: [releases]
      summary: Mark a release as reviewed
      description: Only the first reviewer is recorded; repeating the call changes nothing.
      parameters:
        - {$ref: "#/components/parameters/releaseDistribution"}
        - {$ref: "#/components/parameters/releaseVersion"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200":
          description: The updated release
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Release"}
        default: {$ref: "#/components/responses/Problem"}
  /connections:
    get:
      operationId: getConnections
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: List the hosts that still depend on an old URL, CA bundle or token
      description: |
        Every agent counts as a host, except an updater that is linked to a collector. An offline host is shown
        with its last report.
      parameters:
        - name: fleet
          in: query
          description: Only the hosts of this fleet
          schema: {type: string}
        - name: limit
          in: query
          description: Hosts to list; the counts cover all
          schema: {type: integer, minimum: 1, maximum: 5000, default: 100}
      responses:
        "200":
          description: What hosts should use, and those that are not known to use it
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ConnectionOverview"}
        default: {$ref: "#/components/responses/Problem"}
  /connections/plan:
    get:
      operationId: getConnectionPlan
      x-permission: connections:change
      tags: [fleets]
      summary: Preview a connection change
      description: Returns precondition_failed when the server's settings lack the URL or CA bundle.
      parameters:
        - name: fleet
          in: query
          description: Absent for all fleets
          schema: {type: string}
        - name: change
          in: query
          description: What to change
          schema: {type: array, items: {type: string, enum: [url, ca_bundle, credential]}}
      responses:
        "200":
          description: What each fleet's hosts would get
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ConnectionPlan"}
        default: {$ref: "#/components/responses/Problem"}
  /connections/actions/change:
    post:
      operationId: changeConnection
      x-permission: connections:change
      x-max-body: 8192
      tags: [fleets]
      summary: Roll a new server URL, CA bundle or credential out to hosts
      description: |
        The URL and the CA bundle come from the server's settings `hosts.connection`. The request stays in force
        for hosts that join later. Returns precondition_failed when the settings lack a requested value.
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ChangeConnectionRequest"}
      responses:
        "200":
          description: The request is stored; the leader creates the rollouts within seconds
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetActionResult"}
        default: {$ref: "#/components/responses/Problem"}
  /connections/actions/clear:
    post:
      operationId: clearConnection
      x-permission: connections:change
      x-max-body: 8192
      tags: [fleets]
      summary: Clear a connection request, and end its live rollout
      description: Hosts keep the connection that they have.
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ClearConnectionRequest"}
      responses:
        "200":
          description: What was cleared
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetActionResult"}
        default: {$ref: "#/components/responses/Problem"}
  /host-secrets:
    get:
      operationId: listHostSecrets
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: List the host secrets of each fleet, without their values
      description: Also lists a name that a fleet's configuration references but that the fleet does not get.
      parameters:
        - name: fleet
          in: query
          description: Only this fleet
          schema: {type: string, maxLength: 63}
      responses:
        "200":
          description: One item for each secret and fleet, sorted by fleet and name
          content:
            application/json:
              schema: {$ref: "#/components/schemas/HostSecretList"}
        default: {$ref: "#/components/responses/Problem"}
  /notifications/channels:
    get:
      operationId: listNotificationChannels
      x-permission: read
      tags: [notifications]
      summary: List notification channels and their last delivery status
      responses:
        "200":
          description: The configured channels
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ChannelInfoList"}
        default: {$ref: "#/components/responses/Problem"}
  /notifications/channels/{name}/actions/test:
    post:
      operationId: testNotificationChannel
      x-permission: notifications:test
      tags: [notifications]
      summary: Send a test message to a channel
      description: Returns unavailable if the receiver didn't accept the message.
      parameters:
        - name: name
          in: path
          required: true
          schema: {type: string}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /audit:
    get:
      operationId: listAuditEvents
      x-permission: audit:read
      x-fleet-scoped: true
      tags: [audit]
      summary: List audit events, newest first
      description: |
        A trailing `*` matches a prefix, as in `rollout.*`. With `Accept: text/csv` or
        `application/x-ndjson`, or with `format`, the response contains all matching events without paging.
        CSV cells that a spreadsheet would run as formulas are prefixed with an apostrophe.
      parameters:
        - name: actor
          in: query
          description: |
            Name of a person or an API token, or a reference such as `user:<id>`, `system` or `gitops`
          schema: {type: string, maxLength: 200}
        - name: action
          in: query
          description: An action such as rollout.approve, or a prefix followed by *
          schema: {type: string, maxLength: 100}
        - name: targetType
          in: query
          description: The kind of object, or a prefix followed by *
          schema: {type: string, maxLength: 100}
        - name: targetId
          in: query
          description: The object's ID, or a prefix followed by *
          schema: {type: string, maxLength: 255}
        - name: fleet
          in: query
          description: |
            Only events about these fleets, their rollouts, or their agents; callers limited to fleets see
            nothing else
          schema: {type: array, items: {type: string, maxLength: 255}}
        - name: result
          in: query
          schema: {type: string, enum: [success, failure]}
        - name: from
          in: query
          description: At or after this time
          schema: {type: string, maxLength: 40}
        - name: to
          in: query
          description: Before this time
          schema: {type: string, maxLength: 40}
        - name: after
          in: query
          description: |
            Pagination cursor; only events older than this ID, or 0 to start with the latest
          schema: {type: integer, format: int64, minimum: 0, default: 0}
        - name: newerThan
          in: query
          description: Only events newer than this ID
          schema: {type: integer, format: int64, minimum: 0, default: 0}
        - name: signed
          in: query
          description: |
            NDJSON only. Adds a last line whose `envelope` signs all other lines and the filters, for
            `myrctl audit verify --key`
          schema: {type: boolean, default: false}
        - {$ref: "#/components/parameters/format"}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/offset"}
      responses:
        "200":
          description: One page, or all events as a file
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AuditEventPage"}
            text/csv:
              schema: {type: string}
            application/x-ndjson:
              schema: {type: string}
        default: {$ref: "#/components/responses/Problem"}
  /events/stream:
    get:
      operationId: streamEvents
      x-permission: read
      x-fleet-scoped: true
      tags: [live]
      summary: Stream changes as server-sent events
      description: |
        Event types are agent.updated {id}, agent.removed {id}, fleet.updated {}, gitops.synced {revision,
        applied}, rollout.updated {id}, release.new {distribution, version}, stats.changed {},
        system.changed {}, audit.recorded {} and resync {}. An event only signals that something should be
        refetched. A client that reconnects with `Last-Event-ID` gets the events it missed, or resync if
        they are too many or too old; without the header it should refetch what it shows.
      parameters:
        - name: topics
          in: query
          description: Only events whose type starts with one of these; resync is always sent
          schema:
            type: array
            items:
              type: string
              enum: [agent, fleet, rollout, gitops, release, stats, system, audit]
        - name: ids
          in: query
          description: |
            Limits agent, rollout and fleet events to these IDs or names
          schema: {type: array, items: {type: string, maxLength: 63}}
        - name: Last-Event-ID
          in: header
          description: ID of the last event received
          schema: {type: string, maxLength: 100}
      responses:
        "200":
          description: The stream
          content:
            text/event-stream:
              schema: {type: string}
        default: {$ref: "#/components/responses/Problem"}
  /install/plan:
    post:
      operationId: getInstallPlan
      x-permission: custom
      x-for-hosts: true
      x-max-body: 16384
      tags: [install]
      summary: Get the installation plan for a new host
      description: |
        Always requires an enrollment token as a bearer token. The response is shell-readable text, one
        `key=value` per line: format, fleet, version.source, opamp.endpoint, collector.version,
        collector.url, collector.grant, supervisor.version, supervisor.url, supervisor.grant,
        updater.install; with `Accept: application/json` it is an object. The grants are download tokens for
        their URL. The code of the first issue says why there is no plan: no_fleet, fleet_ambiguous,
        fleet_mismatch or rollout_blocking (409), no_target_version, unsupported_distribution,
        distribution_without_opamp, unknown_version, unknown_supervisor_version or server_settings (412), invalid_value,
        unknown_attribute, platform_not_supported or version_not_allowed (422), and preparing (503), which
        means the request can be retried after Retry-After. After an unknown version, a second issue
        release_list_unavailable has the cause if the server's release check fails or is turned off.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/InstallPlanRequest"}
      responses:
        "200":
          description: The plan
          content:
            text/plain:
              schema: {type: string}
            application/json:
              schema: {$ref: "#/components/schemas/InstallPlan"}
        default: {$ref: "#/components/responses/Problem"}
  /install/bundles:
    get:
      operationId: listInstallBundles
      x-permission: read
      tags: [install]
      summary: List the installer archives that this replica serves
      responses:
        "200":
          description: One for each platform, or the reason why there is none
          content:
            application/json:
              schema: {$ref: "#/components/schemas/InstallBundleList"}
        default: {$ref: "#/components/responses/Problem"}
  /install/bundles/bootstrap.sh:
    get:
      operationId: getInstallBootstrap
      x-permission: public
      x-for-hosts: true
      tags: [install]
      summary: Download the script that a one-line install command runs
      description: |
        The script contains the certificates of install.caFile, and no secret. The command runs it only if it has
        the SHA-256 that the command names.
      responses:
        "200":
          description: The script
          content:
            text/plain:
              schema: {type: string}
        default: {$ref: "#/components/responses/Problem"}
  /install/bundles/{filename}:
    get:
      operationId: downloadInstallBundle
      x-permission: custom
      x-for-hosts: true
      tags: [install]
      summary: Download an installer archive
      description: |
        Takes an enrollment token as a bearer token. Supports range requests. Until the archive is ready,
        returns unavailable with Retry-After and the issue bundle_preparing or bundle_failed.
      parameters:
        - name: filename
          in: path
          required: true
          schema: {type: string}
      responses:
        "200":
          description: The archive
          content:
            application/gzip:
              schema: {type: string, format: binary}
            application/zip:
              schema: {type: string, format: binary}
        "206":
          description: The requested range
          content:
            application/gzip:
              schema: {type: string, format: binary}
            application/zip:
              schema: {type: string, format: binary}
        default: {$ref: "#/components/responses/Problem"}
  /install/commands:
    post:
      operationId: renderInstallCommands
      x-permission: read
      x-max-body: 16384
      tags: [install]
      summary: Generate an install command for each platform
      description: |
        The server never sees the enrollment token: the client substitutes it for tokenPlaceholder. Issue
        codes: invalid_value, unknown_attribute, platform_not_supported, variant_not_available (422),
        server_settings, local_build (412), bundle_preparing and bundle_failed (503, with Retry-After).
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/InstallCommandsRequest"}
      responses:
        "200":
          description: The commands
          content:
            application/json:
              schema: {$ref: "#/components/schemas/InstallCommands"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/helm-command:
    get:
      operationId: getHelmCommand
      x-permission: read
      x-fleet-scoped: true
      tags: [install]
      summary: Get the Helm command whose collectors join a fleet
      description: |
        For a fleet of myrctl init --kubernetes, the command that installs all three workloads. For any other,
        one workload with the attributes of its selector and the presets that its configuration needs. The
        status is 422 if no pod of the chart would join the fleet.
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}, description: Name of the fleet}
      responses:
        "200":
          description: The command
          content:
            application/json:
              schema: {$ref: "#/components/schemas/HelmCommand"}
        default: {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    session:
      type: apiKey
      in: cookie
      name: __Host-myriarch_session
      description: |
        Set at sign-in; without https (`auth.cookieSecure: false`) its name is `myriarch_session`. The
        cookie `myriarch_csrf` holds the token that state-changing requests send as `X-CSRF-Token`.
    bearer: {type: http, scheme: bearer}
  responses:
    Accepted:
      description: Accepted; the work continues in the background
      content:
        application/json:
          schema: {$ref: "#/components/schemas/ActionAccepted"}
    Problem:
      description: An error
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
  parameters:
    format:
      name: format
      in: query
      description: |
        Overrides the Accept header, for links. CSV and NDJSON contain everything that matches the
        filters and ignore limit and offset. `excel` is CSV with a UTF-8 byte order mark.
      schema: {type: string, enum: [json, csv, excel, ndjson]}
    artifactId:
      name: id
      in: path
      required: true
      schema: {type: string, format: uuid}
    userId:
      name: id
      in: path
      required: true
      schema: {type: string, format: uuid}
    idempotencyKey:
      name: Idempotency-Key
      in: header
      description: |
        A request repeated with the same key within 24 hours is not executed again: it gets the original
        response, with the Idempotency-Replayed header. Only successful requests are remembered. Reusing a
        key for a different request returns validation_failed; repeating a request that is still running
        returns conflict. Keys are scoped to the caller, up to 50,000 each.
      schema: {type: string, minLength: 1, maxLength: 255}
    agentId:
      name: id
      in: path
      required: true
      schema: {type: string, format: uuid}
    temporaryChangeId:
      name: change
      in: path
      required: true
      schema: {type: string, format: uuid}
    fleetName:
      name: name
      in: path
      required: true
      schema: {type: string}
    commitFleets:
      name: fleet
      in: query
      description: As `fleets` in the action
      schema: {type: array, items: {type: string, maxLength: 253}}
    commitSha:
      name: sha
      in: path
      required: true
      description: The hash, or at least its first four characters
      schema: {type: string}
    rolloutId:
      name: id
      in: path
      required: true
      schema: {type: string, format: uuid}
    limit:
      name: limit
      in: query
      schema: {type: integer, minimum: 1, maximum: 500, default: 50}
    offset:
      name: offset
      in: query
      schema: {type: integer, minimum: 0, maximum: 100000, default: 0}
    q:
      name: q
      in: query
      description: |
        Search text, case-insensitive: words and globs (`chi-*`) from the host name, ID, version or an
        attribute or label value; filters such as `fleet=edge`, `version<0.160.0`, `receiver=nginx` or
        `blueprint=base`; or an attribute such as `site.name="New York"`. Terms combine with `OR` and
        parentheses, and a leading dash negates one. An unknown key or value matches no agent; the
        list and the facets then have `warnings` with a suggestion. Invalid syntax is a 400.
      schema: {type: string, maxLength: 500}
    strict:
      name: strict
      in: query
      description: |
        For selecting the agents of an action: what would be a warning about `q` is a 400. If a built-in
        key is also an attribute, a listed agent must also match with the built-in key alone, and `warnings` says so
      schema: {type: boolean}
    state:
      name: state
      in: query
      description: The agent's overall state
      schema:
        type: array
        items:
          type: string
          enum:
            [config_failed, several_fleets, config_error, no_fleet, unhealthy, update_failed,
             config_differs, offline, waiting, applying, ok]
    healthState:
      name: healthState
      in: query
      schema:
        type: array
        items: {type: string, enum: [unhealthy, dropping_data, offline, starting, unknown, healthy]}
    syncState:
      name: syncState
      in: query
      schema:
        type: array
        items:
          type: string
          enum:
            [config_failed, several_fleets, config_error, no_fleet, config_differs, waiting, pending,
             applying, unmanaged, in_sync]
    cause:
      name: cause
      in: query
      description: Why agents are in their state, as the facets list it
      schema: {type: array, items: {type: string}}
    updater:
      name: updater
      in: query
      schema: {type: array, items: {type: string, enum: [none, ready, updating, failed, rolled_back]}}
    status:
      name: status
      in: query
      schema: {type: array, items: {type: string, enum: [online, offline]}}
    health:
      name: health
      in: query
      schema: {type: array, items: {type: string, enum: [healthy, unhealthy, unknown]}}
    healthy:
      name: healthy
      in: query
      schema: {type: boolean}
    kind:
      name: kind
      in: query
      schema: {type: array, items: {type: string, enum: [collector, read_only_collector, updater, bridge, sdk, unknown]}}
    version:
      name: version
      in: query
      schema: {type: array, items: {type: string}}
    fleet:
      name: fleet
      in: query
      description: Fleet names; an empty string means unassigned
      schema: {type: array, items: {type: string}}
    unassigned:
      name: unassigned
      in: query
      description: True for agents without a fleet; false has no effect
      schema: {type: boolean}
    distribution:
      name: distribution
      in: query
      description: Distribution name, such as otelcol-contrib or opampsupervisor
      schema: {type: string, maxLength: 100, default: otelcol-contrib}
    releaseDistribution:
      name: distribution
      in: path
      required: true
      schema: {type: string}
    releaseVersion:
      name: version
      in: path
      required: true
      description: Such as 0.162.0, without v
      schema: {type: string}
    outdated:
      name: outdated
      in: query
      description: |
        True for collectors older than the latest stable release of otelcol-contrib, false for the other
        collectors. None is outdated while no release is known, or in a fleet of another distribution.
      schema: {type: boolean}
    configSync:
      name: configSync
      in: query
      schema: {type: array, items: {type: string, enum: [none, in_sync, pending, failed, drift]}}
    configProof:
      name: configProof
      in: query
      description: |
        Result of comparing the effective configuration with the desired one; unknown until the current two
        have been compared
      schema: {type: array, items: {type: string, enum: [unknown, verified, left_out, differs]}}
    os:
      name: os
      in: query
      schema: {type: array, items: {type: string}}
    attr:
      name: attr
      in: query
      description: key=value; OR inside one key, AND between keys
      schema: {type: array, items: {type: string}}
  schemas:
    Problem:
      type: object
      required: [type, title, status, code]
      properties:
        type: {type: string, description: "urn:myriarch:problem: followed by the code"}
        title: {type: string, description: Short text for the kind of error}
        status: {type: integer, description: The HTTP status code}
        detail: {type: string, description: What went wrong in this request}
        code: {type: string, description: "Machine-readable kind of the error, such as conflict"}
        requestId: {type: string, description: The X-Request-Id of the response}
        issues:
          type: array
          items: {$ref: "#/components/schemas/ProblemIssue"}
    ProblemIssue:
      type: object
      required: [code, path, message]
      properties:
        code: {type: string, description: Machine-readable kind of the issue}
        path: {type: string, description: The field that the issue is about}
        message: {type: string}
    ActionAccepted:
      type: object
      required: [accepted]
      properties:
        accepted: {type: boolean, description: Always true; errors return a problem document}
        message: {type: string, description: "Human-readable description of what happens next"}
    AuthConfigInfo:
      type: object
      required: [oidcEnabled, devLoginEnabled, bootstrapPasswordEnabled, bootstrapTokenEnabled, ui]
      properties:
        oidcEnabled: {type: boolean, description: Single sign-on is enabled}
        oidcDisplayName: {type: string, description: Label of the sign-in button}
        oidcAvailable:
          type: boolean
          description: False while the identity provider is unreachable
        devLoginEnabled: {type: boolean, description: Development accounts are enabled}
        bootstrapPasswordEnabled:
          type: boolean
          description: The bootstrap administrator can sign in with a password
        bootstrapTokenEnabled:
          type: boolean
          description: The one-time bootstrap token is still unused
        ui: {$ref: "#/components/schemas/UiInfo"}
    UiInfo:
      type: object
      description: UI settings needed before sign-in
      required: [defaultLanguage, languages]
      properties:
        defaultLanguage: {type: string}
        languages: {type: array, items: {type: string}}
        instanceName: {type: string, description: "Which environment this is, such as production"}
        accent: {type: string, enum: [none, red, green, blue, violet], description: Its colour}
    DevLoginRequest:
      type: object
      required: [username, password]
      properties:
        username: {type: string, maxLength: 200}
        password: {type: string, format: password, maxLength: 1000}
    BootstrapLoginRequest:
      type: object
      properties:
        username: {type: string, maxLength: 200}
        password: {type: string, format: password, maxLength: 1000}
        token: {type: string, format: password, maxLength: 512}
    ProgramCodeRequest:
      type: object
      required: [challenge]
      properties:
        challenge:
          type: string
          maxLength: 43
          description: SHA-256 of the verifier, as base64url without padding
    ProgramCode:
      type: object
      required: [code]
      properties:
        code: {type: string, description: The code that a program exchanges for a session}
    ProgramLoginRequest:
      type: object
      required: [code, verifier]
      properties:
        code:
          type: string
          format: password
          maxLength: 100
          description: The code that a program exchanges for a session
        verifier:
          type: string
          format: password
          maxLength: 128
          description: The secret whose SHA-256 was sent as the challenge
    ProgramSession:
      type: object
      required: [token, expiresAt]
      properties:
        token: {type: string, description: Send as a bearer token in the Authorization header}
        expiresAt: {type: string, format: date-time}
    Me:
      type: object
      required: [type, id, name, role, authMethod, permissions]
      properties:
        type: {type: string, enum: [user, token]}
        id: {type: string}
        name: {type: string}
        email: {type: string}
        role: {type: string, enum: [viewer, operator, admin]}
        fleets: {$ref: "#/components/schemas/FleetScope"}
        authMethod: {type: string, enum: [oidc, dev, bootstrap, token]}
        permissions:
          type: array
          items: {type: string}
          description: What the caller's role allows, such as rollouts:operate
        csrfToken:
          type: string
          description: Send in the X-CSRF-Token header of state-changing requests; sessions only
    AgentActionRequest:
      type: object
      properties:
        reason: {type: string, maxLength: 1000, description: Recorded in events and the audit log}
    ReadOnlyRequest:
      type: object
      required: [enabled]
      properties:
        enabled: {type: boolean, description: True to stop all changes}
        reason: {type: string, maxLength: 1000, description: Shown to everyone; required when stopping}
    ReadOnly:
      type: object
      required: [enabled]
      properties:
        enabled: {type: boolean, description: True while changes are stopped}
        since: {type: string, format: date-time, description: Absent if never used}
        by: {type: string, description: Principal who last changed the switch}
        byName: {type: string, description: Name of a person or token that still exists}
        reason: {type: string}
        restoreHold: {type: boolean, description: True from a detected restore until `myriarchd review-restore` has run; otherwise absent}
    User:
      type: object
      required: [id, subject, provider, role, roleSource, disabled, refused, createdAt, sessions]
      properties:
        id: {type: string}
        subject: {type: string, description: The person's identifier at the provider}
        provider: {type: string, enum: [oidc, dev, bootstrap]}
        email: {type: string}
        name: {type: string}
        role: {type: string, enum: [viewer, operator, admin]}
        fleets: {$ref: "#/components/schemas/FleetScope"}
        roleSource:
          type: string
          enum: [login, manual]
          description: Whether the role is refreshed at each sign-in or was set manually
        disabled: {type: boolean}
        refused:
          type: boolean
          description: |
            The identity provider's claims granted no access at the last attempt; cleared by the next
            successful sign-in
        createdAt: {type: string, format: date-time}
        lastLoginAt: {type: string, format: date-time}
        sessions: {type: integer, description: Number of active sessions}
    UserList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/User"}
    UserChange:
      type: object
      properties:
        role:
          type: string
          enum: [viewer, operator, admin]
          description: Persists across sign-ins
        fleets:
          $ref: "#/components/schemas/FleetScope"
          description: Persists like the role; an empty object for all fleets
        roleSource:
          type: string
          enum: [login]
          description: The next sign-in sets the role again; cannot be combined with role
        disabled: {type: boolean}
    Session:
      type: object
      required: [id, userId, userName, clientAddress, userAgent, createdAt, lastUsedAt, expiresAt, current]
      properties:
        id: {type: string}
        userId: {type: string}
        userName: {type: string}
        clientAddress: {type: string}
        userAgent: {type: string, description: The browser's user agent}
        createdAt: {type: string, format: date-time}
        lastUsedAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
        current: {type: boolean, description: The caller's own session}
    SessionList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/Session"}
    SystemInfo:
      type: object
      required:
        [version, replicaId, replicas, publicUrl, opampEndpoint, database, startedAt, readOnly]
      properties:
        version: {type: string}
        commit:
          type: string
          description: Git commit that this replica was built from, with -dirty after local changes; absent if unknown
        replicaId: {type: string, description: The replica that handled the request}
        leaderId: {type: string, description: ID of the replica that is the leader}
        replicas:
          type: array
          items: {$ref: "#/components/schemas/Replica"}
        publicUrl: {type: string}
        opampEndpoint: {type: string, description: URL that agents connect to}
        database: {$ref: "#/components/schemas/DatabaseInfo"}
        startedAt: {type: string, format: date-time}
        readOnly: {$ref: "#/components/schemas/ReadOnly"}
        certificateExpiresAt:
          type: string
          format: date-time
          description: Of the replica that responds; absent where a proxy terminates TLS
    Replica:
      type: object
      required: [id, version, startedAt, lastHeartbeatAt, isLeader, connections]
      properties:
        id: {type: string}
        version: {type: string}
        startedAt: {type: string, format: date-time}
        lastHeartbeatAt: {type: string, format: date-time}
        isLeader: {type: boolean}
        connections: {type: integer, description: "Agent connections; only those in the caller's fleets if the caller is limited"}
    DatabaseInfo:
      type: object
      required: [ok, serverVersion, migrationVersion, readOnly]
      properties:
        ok: {type: boolean, description: "Always true; without its database the server returns 503"}
        serverVersion: {type: string, description: Version of PostgreSQL}
        migrationVersion:
          type: integer
          format: int64
          description: Number of the last migration that was applied to the database
        readOnly: {type: boolean, description: "The database rejects writes, so agent states are stale and changes fail with 503"}
    OverviewStats:
      type: object
      required:
        [generatedAt, agents, versions, outdated, configSync, fleets, unassigned, activeRollouts,
         gitops, facets, troubles, gitopsStatus, server, expiringTokens]
      properties:
        generatedAt: {type: string, format: date-time}
        agents: {$ref: "#/components/schemas/AgentCounts"}
        versions:
          type: array
          description: Collector counts, most common first
          items: {$ref: "#/components/schemas/VersionCount"}
        outdated: {$ref: "#/components/schemas/OutdatedSummary"}
        configSync: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        fleets:
          type: array
          description: Includes deleted fleets that still have agents
          items: {$ref: "#/components/schemas/FleetCounts"}
        unassigned: {type: integer, format: int64, description: Collectors without a fleet}
        activeRollouts: {type: array, items: {$ref: "#/components/schemas/RolloutSummary"}}
        heldRevisions:
          type: object
          description: By pinned fleet, the latest revision that its pin blocks
          additionalProperties: {type: string}
        heldPromotions:
          type: object
          description: By fleet, the latest revision that is held because of a fleet in its `rollout.after`
          additionalProperties: {type: string}
        revisionStatuses:
          type: object
          description: By fleet, what it runs and what it lacks
          additionalProperties: {$ref: "#/components/schemas/RevisionStatus"}
        flow:
          description: Data flow and outages; only while `troubles` has agents that drop or queue data
          $ref: "#/components/schemas/FlowOverview"
        regressions:
          type: array
          description: Completed rollouts with an open regression
          items: {$ref: "#/components/schemas/RolloutSummary"}
        gitops: {$ref: "#/components/schemas/GitOpsBrief"}
        facets:
          description: Counts of collectors
          $ref: "#/components/schemas/AgentFacets"
        troubles:
          type: array
          description: Collector problems, worst first; at most 20
          items: {$ref: "#/components/schemas/SharedTrouble"}
        gitopsStatus:
          description: The same as /gitops/status
          $ref: "#/components/schemas/GitOpsSyncStatus"
        server:
          description: The same as /system/info
          $ref: "#/components/schemas/SystemInfo"
        latestRelease:
          description: The latest stable collector release, when one is known
          $ref: "#/components/schemas/ReleaseSummary"
        expiringTokens:
          type: array
          description: |
            API and enrollment tokens that have been used and expire within 14 days, the soonest
            first; at most 20. Empty unless the caller manages tokens.
          items: {$ref: "#/components/schemas/ExpiringToken"}
        failingChannels:
          type: array
          description: Notification channels whose last message failed; absent for callers with some fleets
          items: {$ref: "#/components/schemas/ChannelInfo"}
    ExpiringToken:
      type: object
      required: [id, name, expiresAt]
      properties:
        id: {type: string, format: uuid}
        name: {type: string}
        expiresAt: {type: string, format: date-time}
    SharedTrouble:
      type: object
      description: Collectors that have the same problem for the same reason
      required: [state, droppingData, cause, count, fleets, agents]
      properties:
        state:
          type: string
          description: As in AgentSummary
          enum:
            [config_failed, several_fleets, config_error, no_fleet, unhealthy, update_failed,
             config_differs, offline, waiting, applying, ok]
        droppingData: {type: boolean, description: Whether they are unhealthy because they drop data}
        cause: {type: string, description: Empty when the state says it all}
        count: {type: integer, format: int64, description: Agents with this cause}
        fleets:
          type: array
          description: For several_fleets, the matching fleets
          items: {type: string}
        agents:
          type: array
          description: Up to three of them
          items: {$ref: "#/components/schemas/AgentName"}
        advice: {$ref: "#/components/schemas/Advice"}
        problemKey: {type: string, description: "The key of the problem in `revisionStatuses` that covers all these agents"}
    AgentName:
      type: object
      required: [id, hostname]
      properties:
        id: {type: string, format: uuid}
        hostname: {type: string}
    AgentCounts:
      type: object
      required:
        [total, collectors, readOnlyCollectors, updaters, online, offline, healthy, unhealthy, healthUnknown]
      properties:
        total: {type: integer, format: int64, description: Agents of every kind}
        collectors: {type: integer, format: int64, description: Agents of the kind collector}
        readOnlyCollectors: {type: integer, format: int64, description: Not included in collectors}
        updaters: {type: integer, format: int64, description: Agents of the kind updater}
        online: {type: integer, format: int64, description: Agents that are connected}
        offline: {type: integer, format: int64, description: Agents that are not connected}
        healthy: {type: integer, format: int64, description: Agents that are healthy}
        unhealthy: {type: integer, format: int64, description: Agents that are unhealthy}
        healthUnknown: {type: integer, format: int64, description: Agents whose health is unknown}
    VersionCount:
      type: object
      required: [version, count, outdated]
      properties:
        version: {type: string, description: Empty when none was reported}
        count: {type: integer, format: int64, description: Agents that report the version}
        outdated: {type: boolean, description: Whether the version is older than the latest stable release}
    OutdatedSummary:
      type: object
      description: Collectors that are older than the latest stable release
      required: [count, percent]
      properties:
        latestVersion: {type: string, description: The latest stable release; absent if none is known}
        count: {type: integer, format: int64, description: Outdated collectors}
        percent: {type: number, description: "Their share of the collectors, from 0 to 100"}
    GitOpsBrief:
      type: object
      required: [state, issueCount]
      properties:
        state: {type: string, description: As in the GitOps status}
        appliedCommit: {type: string, description: Hash of the commit that the server has applied}
        issueCount: {type: integer, description: Errors and warnings}
    HostCredentialPage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/HostCredential"}
        total: {type: integer, format: int64, description: Number of items on all pages}
        limit: {type: integer, description: The most items that one page has}
        offset: {type: integer, description: Number of items before this page}
    HostCredential:
      type: object
      required: [id, hostname, status, tokenName, issuedAt]
      properties:
        id: {type: string, format: uuid}
        hostname: {type: string, description: The last name that the host reported; may be empty}
        status:
          type: string
          description: "`valid`, `unconfirmed` (valid, from a renewal in progress), `revoked`, `decommissioned` or `idle` (expired)"
        tokenName: {type: string, description: The enrollment token for which it was issued}
        fleet: {type: string, description: The only fleet whose host secrets the host may get}
        agentId: {type: string, format: uuid, description: "The host's collector, or else its updater; absent if it has neither"}
        issuedAt: {type: string, format: date-time}
        lastSeenAt: {type: string, format: date-time, description: The last message of one of its agents; absent if none is known}
        revokedAt: {type: string, format: date-time}
    HostPage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/Host"}
        total: {type: integer, format: int64, description: Number of items on all pages}
        limit: {type: integer, description: The most items that one page has}
        offset: {type: integer, description: Number of items before this page}
        warnings: {type: array, items: {type: string}, description: Probable mistakes in the search; absent if there are none}

    Host:
      type: object
      description: A collector, and what its updater reports about the host
      required: [id, hostname, collectorVersion, packages]
      properties:
        id: {type: string, format: uuid, description: The collector's agent ID}
        hostname: {type: string}
        fleetName: {type: string}
        collectorVersion: {type: string, description: Empty if the collector reports none}
        updaterId: {type: string, format: uuid, description: Absent without a linked updater}
        allows:
          type: array
          items: {type: string}
          description: The host packages that the host accepts; absent without an updater, or with one that is too old
        limitation: {type: string, description: "Why the host can take no host package, and what to do"}
        damagedFiles: {type: string, description: "The damaged queue or position files that the host has set aside, with their sizes; absent once they are removed"}
        packages:
          type: array
          description: One for each host package
          items: {$ref: "#/components/schemas/HostPackageStatus"}

    HostPackageStatus:
      type: object
      required: [name, state]
      properties:
        name: {type: string, enum: [supervisor, updater, connection, secrets]}
        installed: {type: string, description: The version that the updater reports}
        desired: {type: string, description: The fleet's target version}
        description: {type: string, description: What the target version contains}
        state:
          type: string
          enum: [unmanaged, unavailable, in_sync, outdated, installing, failed, ineligible]
          description: unmanaged if the fleet has no target; unavailable if the server cannot read it; ineligible if rollouts skip the host
        detail: {type: string, description: "Why it is unavailable, failed or ineligible. In another state, that the host has no key to verify a later version"}

    AgentSummaryPage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/AgentSummary"}
        total: {type: integer, format: int64, description: Number of items on all pages}
        limit: {type: integer, description: The most items that one page has}
        offset: {type: integer, description: Number of items before this page}
        warnings: {type: array, items: {type: string}, description: Probable mistakes in the search; absent if there are none}
        unsearched:
          type: integer
          format: int64
          description: |
            Number of collectors whose components a search could not check, because Git does not configure them.
            It counts only those that the other terms and filters leave open. Only on the first page; absent if there are none.
    AgentSummary:
      type: object
      required:
        [id, kind, hostname, serviceName, version, outdated, osType, arch, status, health,
         configSync, configProof, state, healthState, syncState, updater, site, labels, hasUpdater,
         firstSeenAt]
      properties:
        id: {type: string, format: uuid}
        kind: {type: string, enum: [collector, read_only_collector, updater, bridge, sdk, unknown]}
        hostname: {type: string}
        serviceName: {type: string, description: The attribute service.name}
        version: {type: string}
        outdated: {type: boolean, description: A collector that is older than the latest release}
        osType: {type: string, description: "The attribute os.type, such as linux"}
        arch: {type: string, description: "CPU architecture, such as amd64"}
        status: {type: string, enum: [online, offline]}
        lastSeenAt: {type: string, format: date-time}
        firstSeenAt: {type: string, format: date-time}
        healthy: {type: boolean, description: "The last report, also of an offline agent; absent until reported"}
        health: {type: string, enum: [healthy, unhealthy, unknown], description: Unknown while the agent is offline}
        fleetName: {type: string}
        configSync: {type: string, enum: [none, in_sync, pending, failed, drift]}
        configProof:
          type: string
          enum: [unknown, verified, left_out, differs]
          description: The same as result of ConfigProof
        state:
          type: string
          description: |
            The agent's overall state; values are ordered worst first. waiting: a new configuration is
            waiting for its rollout; applying: it has been offered, or the collector is starting;
            unhealthy includes a collector that drops data.
          enum:
            [config_failed, several_fleets, config_error, no_fleet, unhealthy, update_failed,
             config_differs, offline, waiting, applying, ok]
        healthState:
          type: string
          description: |
            Whether the collector works, regardless of its configuration; worst first. dropping_data: it
            reports itself healthy, and its own metrics show data loss. starting: it has been starting for
            less than a minute, without an error.
          enum: [unhealthy, dropping_data, offline, starting, unknown, healthy]
        syncState:
          type: string
          description: |
            Whether the collector runs what Git declares, regardless of its health; worst first. pending: it
            is offline and gets its desired configuration when it reconnects.
          enum:
            [config_failed, several_fleets, config_error, no_fleet, config_differs, waiting, pending,
             applying, unmanaged, in_sync]
        revoked: {type: boolean, description: True if the agent is revoked; absent otherwise}
        queued: {type: boolean, description: True if healthState is dropping_data because data waits in a queue and nothing is lost so far}
        rolloutStopped:
          type: boolean
          description: |
            True if the rollout of the rendered configuration was aborted or rolled back; absent otherwise. None starts
            until Git changes or, after a stopped revert, the fleet is reverted again.
            configSync stays drift, and syncState stays waiting.
        updater:
          type: string
          description: For a collector, whether it has an updater, and that updater's current or last activity
          enum: [none, ready, updating, failed, rolled_back]
        targetVersion:
          type: string
          description: The collector version that the fleet should run; absent if versions are not managed
        site:
          type: object
          description: The attributes that begin with site.
          additionalProperties: {type: string}
        labels:
          type: object
          description: From the enrollment token and the inventory; selectors see them as labels.KEY
          additionalProperties: {type: string}
        hasUpdater:
          type: boolean
          description: Whether the agent has an updater; always false for agents other than collectors
        cause: {type: string, description: "One-line status summary"}
        revisionStatus: {$ref: "#/components/schemas/RevisionStatus"}
    AgentDetail:
      type: object
      required:
        [agent, summary, configSync, outdated, capabilityNames, activeRolloutTargets, proof,
         actions]
      properties:
        agent: {$ref: "#/components/schemas/Agent"}
        summary:
          description: The agent as lists show it
          $ref: "#/components/schemas/AgentSummary"
        configSync: {type: string, enum: [none, in_sync, pending, failed, drift]}
        outdated: {type: boolean, description: Whether the version is older than the latest stable release}
        latestVersion: {type: string, description: "The latest stable release, when one is known"}
        capabilityNames:
          type: array
          items: {type: string}
          description: Names of the OpAMP capabilities that the agent announces
        activeRolloutTargets:
          type: array
          description: The agent's status in live rollouts
          items: {$ref: "#/components/schemas/RolloutTarget"}
        linkedAgent:
          description: A collector's updater, or an updater's collector
          $ref: "#/components/schemas/AgentSummary"
        activeUpdater:
          type: boolean
          description: |
            For a linked updater, whether it is the one that is offered the collector's packages; several
            may be linked
        proof: {$ref: "#/components/schemas/ConfigProof"}
        linkRefusal:
          type: string
          description: Why an updater is not linked to the collector that it names
        update:
          description: The latest update attempt by this updater, or by this collector's updater
          $ref: "#/components/schemas/UpdateAttempt"
        restartRequestedAt:
          type: string
          format: date-time
          description: A requested restart that has not been sent yet
        resyncRequestedAt:
          type: string
          format: date-time
          description: A full state request that has not been sent yet
        identityConflict: {$ref: "#/components/schemas/IdentityConflict"}
        actions: {type: array, items: {$ref: "#/components/schemas/Action"}}
        afterDeletion: {type: string, description: What stays valid if the agent is deleted; absent while it is connected}
        configFailure: {$ref: "#/components/schemas/ConfigFailure"}
        advice: {$ref: "#/components/schemas/Advice"}
        revisionChoice: {$ref: "#/components/schemas/RevisionChoice"}
    ConfigFailure:
      type: object
      description: Why the desired configuration is marked as failed; it outlasts the supervisor's rollback
      required: [hash, cause, error, failedAt, rolledBack]
      properties:
        hash: {type: string, description: Hash of the configuration}
        cause: {type: string, description: The collector's own last error in one line; empty if none was reported}
        error: {type: string, description: "The agent's message with the crash log snippet, redacted"}
        failedAt: {type: string, format: date-time}
        rolledBack: {type: boolean, description: The supervisor reports another configuration as applied}
    Advice:
      type: object
      description: Where a failed configuration or a crash of the collector has to be fixed
      required: [origin, text]
      properties:
        origin:
          type: string
          description: Where the fault is, judged by the error
          enum: [host, git, unknown]
        text: {type: string, description: The fault and the next step}
    Agent:
      type: object
      description: What the agent reported, and what Git declares for it
      required:
        [id, kind, serviceName, version, hostname, osType, osDescription, arch,
         identifyingAttributes, nonIdentifyingAttributes, labels, capabilities, connection,
         remoteConfig, assignment, firstSeenAt]
      properties:
        id: {type: string, format: uuid}
        kind: {type: string, enum: [collector, read_only_collector, updater, bridge, sdk, unknown]}
        serviceName: {type: string, description: The attribute service.name}
        version: {type: string}
        hostname: {type: string}
        osType: {type: string, description: "The attribute os.type, such as linux"}
        osDescription: {type: string, description: The attribute os.description}
        arch: {type: string, description: "CPU architecture, such as amd64"}
        identifyingAttributes:
          type: object
          description: OpAMP attributes that identify the agent, such as service.name
          additionalProperties: {type: string}
        nonIdentifyingAttributes:
          type: object
          description: The other attributes that the agent reports, such as os.type
          additionalProperties: {type: string}
        labels:
          type: object
          description: From the enrollment token and the inventory; selectors see them as labels.KEY
          additionalProperties: {type: string}
        capabilities: {type: integer, format: int64, description: OpAMP capability bits}
        connection: {$ref: "#/components/schemas/AgentConnection"}
        health: {$ref: "#/components/schemas/AgentHealth"}
        remoteConfig: {$ref: "#/components/schemas/RemoteConfigState"}
        assignment: {$ref: "#/components/schemas/AgentAssignment"}
        updater: {$ref: "#/components/schemas/UpdaterLink"}
        packageStatus: {$ref: "#/components/schemas/PackageStatuses"}
        effectiveConfigHash:
          type: string
          description: Hash of the configuration that the agent last reported as running
        effectiveConfigUpdatedAt: {type: string, format: date-time}
        availableComponentsHash:
          type: string
          description: Identifies the set of components that the collector reports it contains
        temporaryChangeId:
          type: string
          format: uuid
          description: The tap or debug log that is collecting, or that is still on the host
        firstSeenAt: {type: string, format: date-time}
    RemoteConfigState:
      type: object
      description: The status that the agent reports for the desired configuration
      required: [status]
      properties:
        status: {type: string, enum: [unset, applied, applying, failed]}
        lastHash: {type: string, description: Hash of the configuration that the status is about}
        errorMessage: {type: string}
        updatedAt: {type: string, format: date-time}
    RevisionChoice:
      type: object
      description: Which revision an agent gets, and why. Absent when no fleet renders a configuration for it
      required: [source, message]
      properties:
        source:
          type: string
          enum: [active, pinned, last_good, none]
          description: With none, the agent keeps what it has until a rollout reaches it
        revision: {type: string, description: The revision that the agent's configuration is rendered from}
        message: {type: string}
    AgentAssignment:
      type: object
      properties:
        fleetName: {type: string}
        assignedConfigHash:
          type: string
          description: Hash of what the revision that applies to the agent renders for it
        desiredConfigHash:
          type: string
          description: >-
            Hash of the configuration that the server offers now; differs from the assigned one until a rollout
            reaches the agent
        failedConfigHash:
          type: string
          description: Hash of the configuration that the agent reported as failed; the server does not offer it again
        targetVersion:
          type: string
          description: The collector version that the fleet should run; absent if versions are not managed
        error: {type: string, description: Why the agent has no fleet or keeps an older configuration}
        assignedAt: {type: string, format: date-time}
    UpdaterLink:
      type: object
      description: The updater of a collector
      required: [agentId, online]
      properties:
        agentId: {type: string, format: uuid}
        online: {type: boolean}
    Action:
      type: object
      description: Available actions, decided by the same code as the action itself
      required: [name, allowed, permission]
      properties:
        name: {type: string}
        allowed: {type: boolean, description: "Whether the state permits it; ignores the caller's role"}
        reasonCode: {type: string, description: Machine-readable reason why the action is not possible}
        reason: {type: string, description: Why the action is not possible}
        permission: {type: string, description: The permission that the action needs}
    PackageStatuses:
      type: object
      description: Package status reported by the agent; absent if it has no packages
      required: [packages]
      properties:
        serverProvidedAllPackagesHash:
          {type: string, description: Hash of the last package offer}
        errorMessage: {type: string, description: About the offer as a whole}
        packages:
          type: object
          description: By name, which is empty for the agent itself
          additionalProperties: {$ref: "#/components/schemas/PackageStatus"}
    PackageStatus:
      type: object
      required: [name, status]
      properties:
        name: {type: string, description: Empty for the agent itself}
        agentHasVersion: {type: string, description: Version of the package that the agent has installed}
        agentHasHash: {type: string, description: Hash of the package that the agent has installed}
        serverOfferedVersion:
          type: string
          description: Version of the package that was offered, as the agent reports it
        serverOfferedHash: {type: string, description: "Hash of the package that was offered, as the agent reports it"}
        status:
          type: string
          enum: [installed, install_pending, installing, install_failed, downloading]
        errorMessage: {type: string}
        downloadPercent:
          type: integer
          minimum: 0
          maximum: 100
          description: From 0 to 100; present during a download
    UpdateAttempt:
      type: object
      description: An updater's report on its latest update attempt
      required: [phase, version, from, broken, error, steps]
      properties:
        phase:
          type: string
          enum:
            [downloading, verifying, installing, restarting, health_check, rolling_back, succeeded,
             failed, rolled_back]
        version: {type: string, description: "Without v; empty if not reported"}
        from: {type: string, description: "Previous version, empty when there was none"}
        broken: {type: boolean, description: The update failed and so did the rollback}
        error: {type: string, description: Empty when there is none}
        startedAt: {type: string, format: date-time}
        changedAt: {type: string, format: date-time}
        steps: {type: array, items: {$ref: "#/components/schemas/UpdateStep"}}
    UpdateStep:
      type: object
      required: [name, state, error]
      properties:
        name:
          type: string
          enum: [downloading, verifying, installing, restarting, health_check, rolling_back]
        state: {type: string, enum: [running, done, failed, skipped]}
        startedAt: {type: string, format: date-time}
        changedAt: {type: string, format: date-time}
        error: {type: string, description: Empty when there is none}
    IdentityConflict:
      type: object
      description: Another agent is using the same instance UID
      required: [at, count, reason, quarantined]
      properties:
        at: {type: string, format: date-time, description: The last claim}
        count: {type: integer, description: Rejected claims since the last hour without one}
        reason: {type: string}
        quarantined:
          type: boolean
          description: The conflict keeps recurring, so the hosts need attention
    AgentConnection:
      type: object
      required: [status]
      properties:
        status: {type: string, enum: [online, offline]}
        replicaId: {type: string, description: "The replica that holds the connection, or held the last one"}
        transport: {type: string, enum: [websocket, http]}
        remoteAddr: {type: string, description: "The agent's IP address, without the port"}
        connectedAt: {type: string, format: date-time}
        disconnectedAt: {type: string, format: date-time}
        cause:
          type: string
          enum: [agent, network, replica_stopped, replica_lost]
          description: >-
            Why the agent is offline: it closed the connection (agent), the connection broke or fell silent (network),
            or its replica stopped, rebalanced (also replica_stopped) or was lost
        lastSeenAt: {type: string, format: date-time}
    AgentHealth:
      type: object
      required: [healthy, updatedAt]
      properties:
        healthy: {type: boolean, description: The agent's top-level health flag; absent until it reports one}
        status: {type: string, description: The agent's own text for its health}
        lastError: {type: string}
        startTime: {type: string, description: As a timestamp}
        statusTime: {type: string, description: As a timestamp}
        components:
          type: object
          description: The same fields for each part of the agent, by name
          additionalProperties: true
        updatedAt: {type: string, format: date-time}
    ConfigProof:
      type: object
      description: Whether the reported effective configuration is what is offered
      required: [result, differences, leftOut]
      properties:
        result:
          type: string
          enum: [unknown, verified, left_out, differs]
          description: |
            verified if the report contains every offered value; left_out if nothing differs but the
            collector unexpectedly omitted values; differs if values or pipelines certainly differ; unknown
            until compared, and when the comparison cannot decide.
        reason: {type: string, description: Why the comparison could not decide; only with unknown}
        differences: {type: array, items: {$ref: "#/components/schemas/ConfigDifference"}}
        leftOut: {type: array, items: {type: string}, description: Paths in the desired configuration}
    ConfigDifference:
      type: object
      required: [path, offered, reported]
      properties:
        path: {type: string, description: Place in the collector configuration}
        offered: {type: string, description: Empty for a pipeline that was not offered}
        reported: {type: string, description: Empty for a pipeline or component that is missing}
    ConfigDocument:
      type: object
      required: [hash, contentType, body, source]
      properties:
        hash: {type: string, description: Hash of the configuration}
        contentType: {type: string}
        body: {type: string, description: The configuration as text}
        updatedAt: {type: string, format: date-time}
        source: {type: string, enum: [assigned, desired, effective]}
        redacted: {type: boolean, description: Markers replace values that may be secret}
    ComponentSet:
      type: object
      required: [hash, components]
      properties:
        hash: {type: string, description: Identifies this set of components}
        components:
          type: object
          description: >-
            By kind, such as receivers, and by type. A type has `inUse: true` if the desired configuration
            uses it, and `aliasOf` if it is the old name of another listed type
          additionalProperties: {type: object, additionalProperties: true}
    AgentExplanation:
      type: object
      required:
        [revision, fleets, labels, reason, cause, layers, parameters, values, removals, unchecked,
         issues, truncated]
      properties:
        revision: {type: string, description: The active revision}
        fleet: {type: string}
        blueprint: {type: string, description: Name of the blueprint}
        hash: {type: string, description: Hash of the currently rendered configuration}
        reason:
          type: string
          description: Why nothing is rendered; empty when there is a configuration
        cause:
          type: string
          description: Why the agent does not have what is rendered; empty when it does
        labels:
          type: object
          description: From the enrollment token and the inventory; selectors see them as labels.KEY
          additionalProperties: {type: string}
        fleets:
          type: array
          items: {$ref: "#/components/schemas/FleetVerdict"}
        layers:
          type: array
          items: {$ref: "#/components/schemas/ConfigLayer"}
        parameters:
          type: array
          items: {$ref: "#/components/schemas/ConfigParameter"}
        values:
          type: array
          items: {$ref: "#/components/schemas/ConfigValue"}
        removals:
          type: array
          items: {$ref: "#/components/schemas/ConfigRemoval"}
        unchecked:
          type: array
          items: {type: string}
          description: >-
            Components whose settings are not checked, because there is no schema for this collector version
        issues:
          type: array
          items: {$ref: "#/components/schemas/GitOpsIssue"}
          description: Rendering errors or warnings
        truncated: {type: boolean, description: There are more values than shown; narrow them down with path}
    FleetVerdict:
      type: object
      required: [name, priority, result, reasons]
      properties:
        name: {type: string}
        priority: {type: integer, description: The highest wins where several fleets select an agent}
        result: {type: string, enum: [wins, ambiguous, outranked, no match]}
        reasons: {type: array, items: {type: string}, description: Why the fleet has this result for the agent}
    ConfigLayer:
      type: object
      required: [name, file, line, parameters]
      properties:
        name: {type: string, description: "A blueprint, or blueprint#fragment"}
        file: {type: string, description: File in the repository}
        line: {type: integer, description: "Line in the file, from 1"}
        parameters:
          type: array
          items: {type: string}
          description: Inputs of the fragment's condition
    ConfigParameter:
      type: object
      required: [name, type, value, file, line]
      properties:
        name: {type: string}
        type: {type: string, description: "The declared type, such as int"}
        value: {type: string}
        source: {type: string, enum: [default, fleet, attribute, inventory, override]}
        attribute: {type: string, description: The attribute that supplied the value}
        file: {type: string, description: File in the repository}
        line: {type: integer, description: "Line in the file, from 1"}
    ConfigValue:
      type: object
      required: [path, value, layer, file, line, column, parameters, attributes, replaced]
      properties:
        path: {type: string, description: "Such as service::pipelines::logs::receivers[0]"}
        value: {type: string}
        layer:
          type: string
          description: "The blueprint that wrote the value, followed by # and the name if it was a fragment"
        file: {type: string, description: File in the repository}
        line: {type: integer, description: "Line in the file, from 1"}
        column: {type: integer, description: "Column in the line, from 1"}
        parameters: {type: array, items: {type: string}, description: Inputs of its template}
        attributes: {type: array, items: {type: string}, description: Agent attributes that its template reads}
        replaced:
          type: array
          items: {$ref: "#/components/schemas/ConfigReplaced"}
          description: "Values from earlier layers, latest first"
    ConfigReplaced:
      type: object
      required: [layer, file, line]
      properties:
        layer:
          type: string
          description: "The blueprint that wrote the value, followed by # and the name if it was a fragment"
        file: {type: string, description: File in the repository}
        line: {type: integer, description: "Line in the file, from 1"}
    ConfigRemoval:
      type: object
      required: [path, layer, file, line]
      properties:
        path: {type: string, description: Place in the collector configuration}
        layer: {type: string, description: The layer that deleted it}
        file: {type: string, description: Where the deleted value is defined}
        line: {type: integer, description: "Line in the file, from 1"}
    AuditEventPage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/AuditEvent"}}
        total: {type: integer, format: int64, description: Number of items on all pages}
        limit: {type: integer, description: The most items that one page has}
        offset: {type: integer, description: Number of items before this page}
    AuditEvent:
      type: object
      required: [id, time, actorType, actorId, actorName, action, result]
      properties:
        id: {type: integer, format: int64}
        time: {type: string, format: date-time}
        actorType:
          type: string
          description: user, token, system, gitops or anonymous
        actorId: {type: string, description: User or token ID; otherwise the same as the type}
        actorName: {type: string}
        action: {type: string, description: "What was done, such as fleet.revert"}
        targetType: {type: string, description: "Kind of the object acted on, such as fleet"}
        targetId: {type: string, description: ID of the object acted on}
        targetName:
          type: string
          description: |
            Display name, if different from the ID: an agent's host, a rollout's fleet, or the name of a
            person or token
        result: {type: string, enum: [success, failure]}
        details:
          type: object
          description: Further values; the keys depend on the kind of event
          additionalProperties: true
        sourceIp: {type: string}
        requestId: {type: string, description: The X-Request-Id of the response}
        position:
          type: integer
          format: int64
          description: Position in the hash chain; assigned within seconds
        hash: {type: string, description: The entry's hash in the hash chain}
    AgentEventList:
      type: object
      required: [items, nextBefore]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/AgentEvent"}
        nextBefore:
          type: integer
          format: int64
          description: Pass as before to get the next page; 0 on the last page
    AgentEvent:
      type: object
      required: [id, agentId, time, type, severity, message]
      properties:
        id: {type: integer, format: int64}
        agentId: {type: string, format: uuid}
        time: {type: string, format: date-time}
        type: {type: string, description: What happened; the reference of agent events lists the types}
        severity: {type: string, enum: [info, warning, error]}
        message: {type: string}
        details:
          type: object
          description: Further values; the keys depend on the kind of event
          additionalProperties: true
    FlowSignalTotals:
      type: object
      description: Items (log records, data points, spans or profile samples) per second
      required: [signal, received, refused, sent, failed]
      properties:
        signal: {type: string, enum: [logs, metrics, traces, profiles]}
        received: {type: number, description: "Items per second that receivers accepted"}
        refused: {type: number, description: "Items per second that receivers refused, or that failed in them"}
        sent: {type: number, description: "Items per second that exporters sent; an item counts once for each exporter"}
        failed: {type: number, description: "Items per second that failed to send, or that a full queue rejected"}
    FlowTotals:
      type: object
      required: [signals, queueSize, queueCapacity, memoryBytes, cpuCores]
      properties:
        signals: {type: array, items: {$ref: "#/components/schemas/FlowSignalTotals"}}
        queueSize: {type: number, description: "Sum over the exporters' queues, each in its own unit: requests, items or bytes"}
        queueCapacity: {type: number, description: "Sum over the exporters' queues, in the unit of queueSize"}
        memoryBytes: {type: integer, format: int64, description: Resident memory}
        cpuCores: {type: number, description: "CPU in use, in cores: 0.5 is half a core"}
        receivedBytes: {$ref: "#/components/schemas/FlowBytes"}
        sentBytes: {$ref: "#/components/schemas/FlowBytes"}
    FlowBytes:
      type: object
      description: |
        The size of what receivers pass on or exporters queue, as uncompressed OTLP protobuf.
        Absent where no agent measures it; see `spec.selfTelemetry.bytes` of a fleet
      required: [perSecond, agents, unmeasuredAgents]
      properties:
        perSecond: {type: number, description: Bytes per second}
        agents: {type: integer, description: Agents that the figure covers}
        unmeasuredAgents: {type: integer, description: Agents that are missing from it because they report no bytes there}
    VolumeRanking:
      type: object
      description: Sizes are uncompressed OTLP protobuf. Fleets and hosts have the sum of their measured exporters
      required: [total, fleets, destinations, sources, hosts]
      properties:
        total: {$ref: "#/components/schemas/VolumeRow"}
        fleets: {$ref: "#/components/schemas/VolumeList"}
        destinations: {$ref: "#/components/schemas/VolumeList"}
        sources: {$ref: "#/components/schemas/VolumeList"}
        hosts: {$ref: "#/components/schemas/VolumeList"}
    VolumeList:
      type: object
      required: [total, items]
      properties:
        total: {type: integer, description: Rows without the limit}
        items: {type: array, items: {$ref: "#/components/schemas/VolumeRow"}, description: "Largest first; rows without the figure come last"}
    VolumeRow:
      type: object
      required: [name, fleet, agents, unmeasuredAgents]
      properties:
        name: {type: string, description: "Of the fleet, exporter, receiver or host; empty in the total"}
        fleet: {type: string, description: "Empty in the total, and for agents without a fleet"}
        agentId: {type: string, format: uuid, description: Of a host}
        currentBytesPerDay: {type: number, description: The latest rate; absent if it is not measured}
        meanBytesPerDay: {type: number, description: The mean over the measured part of the range; absent if there is none}
        previousBytesPerDay: {type: number, description: "The mean of the period before; absent unless 90 % of both periods were measured, on a similar share of the agents"}
        agents: {type: integer, description: Agents that the latest rate covers}
        unmeasuredAgents: {type: integer, description: Agents that are missing from it}
    FlowComponentSignal:
      type: object
      description: Items per second of one signal in one component
      required: [signal, accepted, refused, sent, failed, queueSize, queueCapacity]
      properties:
        signal: {type: string, enum: [logs, metrics, traces, profiles]}
        accepted: {type: number, description: "Accepted by a receiver, or passed to a processor"}
        refused: {type: number, description: "Refused by a receiver, or by an exporter's full queue"}
        sent: {type: number, description: "Sent by an exporter, or passed on by a processor"}
        failed: {type: number, description: "Failed in a receiver, or in an exporter after its retries"}
        queueSize: {type: number, description: "In the unit of the queue, by default requests"}
        queueCapacity: {type: number, description: "The most that the queue holds, in the unit of queueSize"}
        bytes: {$ref: "#/components/schemas/FlowBytes"}
        silentLoss: {type: boolean, description: "True if failed includes items that entered the exporter and were not reported as sent, failed or queued"}
    FlowError:
      type: object
      description: The last warning or error that a component logged
      required: [time, agentId, message, cause]
      properties:
        time: {type: string, format: date-time}
        agentId: {type: string, format: uuid}
        message: {type: string}
        cause: {type: string, description: "The message reduced to its cause, such as `401 Unauthorized`"}
    FlowComponent:
      type: object
      required: [kind, id, signals]
      properties:
        kind: {type: string, enum: [exporter, receiver, processor, connector, extension]}
        id: {type: string, description: "As in the configuration, such as otlp_http/gateway"}
        signals: {type: array, items: {$ref: "#/components/schemas/FlowComponentSignal"}}
        lastError: {$ref: "#/components/schemas/FlowError"}
        bytes: {$ref: "#/components/schemas/FlowBytes"}
    DestinationOutage:
      type: object
      description: A destination to which several fleets cannot deliver. Names and figures cover only the fleets that the response is about
      required: [destination, since, fleets, agents, agentsQueued, message]
      properties:
        destination: {type: string, description: "Host and port, or a name for an endpoint whose address is not known"}
        since: {type: string, format: date-time}
        fleets: {type: array, items: {type: string}, description: Fleets that cannot deliver}
        agents: {type: integer, description: Agents that cannot deliver}
        agentsQueued: {type: integer, description: Those of them that have lost nothing}
        fullAt: {type: string, format: date-time, description: "When the first queue is full at its present growth; absent if none grows"}
        cause: {type: string, description: The error that one of them logged}
        message: {type: string}
    FlowDropping:
      type: object
      description: Present while an agent is dropping data
      required: [since, componentKind, componentId, signal, reason, message]
      properties:
        since: {type: string, format: date-time}
        componentKind: {type: string, enum: [exporter, receiver, processor, connector, extension]}
        componentId: {type: string, description: "As in the configuration, such as otlp_http/gateway"}
        signal: {type: string, enum: [logs, metrics, traces, profiles]}
        reason: {type: string, enum: [export_failed, queue_stalled, refused]}
        message: {type: string}
        queued: {type: boolean, description: True if the data waits in a queue and nothing is lost so far}
        fullAt: {type: string, format: date-time, description: "When the first queue is full at its present growth; absent if none grows"}
        silentLoss: {type: boolean, description: "True if the exporter loses items without reporting it, as with a full disk"}
    FlowPoint:
      type: object
      required: [time, totals]
      properties:
        time: {type: string, format: date-time, description: "In a series the start of the step; in an agent's history the time of the report"}
        totals: {$ref: "#/components/schemas/FlowTotals"}
    FlowSeries:
      type: object
      required: [from, to, stepSeconds, points]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        stepSeconds: {type: integer, description: Seconds from one point to the next}
        points: {type: array, items: {$ref: "#/components/schemas/FlowPoint"}, description: "Oldest first; a step without reports has no point"}
    FlowAgent:
      type: object
      required: [agentId, hostName, totals]
      properties:
        agentId: {type: string, format: uuid}
        hostName: {type: string}
        totals: {$ref: "#/components/schemas/FlowTotals"}
        dropping: {$ref: "#/components/schemas/FlowDropping"}
    FlowFleet:
      type: object
      required: [fleet, agentsReporting, agentsDropping, totals]
      properties:
        fleet: {type: string, description: Empty for the agents without a fleet}
        agentsReporting: {type: integer, description: Agents whose self-telemetry is arriving}
        agentsDropping: {type: integer, description: Agents that are dropping data}
        totals: {$ref: "#/components/schemas/FlowTotals"}
        agentsQueued: {type: integer, description: Those of agentsDropping whose data waits in a queue and that have lost nothing}
    FlowOverview:
      type: object
      required: [agentsReporting, agentsDropping, totals, fleets]
      properties:
        agentsReporting: {type: integer, description: Agents whose self-telemetry is arriving}
        agentsDropping: {type: integer, description: Agents that are dropping data}
        totals: {$ref: "#/components/schemas/FlowTotals"}
        fleets: {type: array, items: {$ref: "#/components/schemas/FlowFleet"}, description: "The fleets in which an agent is reporting"}
        agents:
          type: array
          description: Those agents of the parameter `agent` that are reporting; absent without the parameter
          items: {$ref: "#/components/schemas/FlowAgent"}
        agentsQueued: {type: integer, description: Those of agentsDropping whose data waits in a queue and that have lost nothing}
        outages: {type: array, items: {$ref: "#/components/schemas/DestinationOutage"}, description: The destinations that are down}
    FleetFlow:
      type: object
      required: [fleet, agentsReporting, agentsDropping, totals, components, topAgents]
      properties:
        fleet: {type: string}
        time: {type: string, format: date-time, description: "When the sum was taken; absent while no agent is reporting"}
        agentsReporting: {type: integer, description: Agents whose self-telemetry is arriving}
        agentsDropping: {type: integer, description: Agents that are dropping data}
        totals: {$ref: "#/components/schemas/FlowTotals"}
        components: {type: array, items: {$ref: "#/components/schemas/FlowComponent"}}
        topAgents: {type: array, items: {$ref: "#/components/schemas/FlowAgent"}, description: "Up to 50: those that are dropping data, then the busiest"}
        agentsQueued: {type: integer, description: Those of agentsDropping whose data waits in a queue and that have lost nothing}
        outages: {type: array, items: {$ref: "#/components/schemas/DestinationOutage"}, description: The destinations that are down}
        contents: {$ref: "#/components/schemas/LogContents"}
    LogContents:
      type: object
      description: Estimates from a random sample of the logs exported in the last 15 minutes; absent without selfTelemetry.contents, or while the sample is empty
      required: [sampledRecords, shares]
      properties:
        sampledRecords: {type: integer, format: int64, description: The approximate size of the sample}
        shares: {type: array, items: {$ref: "#/components/schemas/LogContentShare"}}
    LogContentShare:
      type: object
      required: [check, text, share, perSecond]
      properties:
        check: {type: string, description: "masked, error, no_severity, no_time, time_off, text_body, no_service or no_host; more may be added"}
        text: {type: string, description: "The check in words, such as: no severity"}
        share: {type: number, description: "Of the sampled records, from 0 to 1"}
        perSecond: {type: number, description: The share times all exported log records a second}
    AgentFlow:
      type: object
      required: [reporting, totals, components, history]
      properties:
        reporting: {type: boolean, description: "False after three intervals without a report; the figures are then the last known"}
        reportedAt: {type: string, format: date-time}
        processStartedAt: {type: string, format: date-time}
        totals: {$ref: "#/components/schemas/FlowTotals"}
        components: {type: array, items: {$ref: "#/components/schemas/FlowComponent"}}
        dropping: {$ref: "#/components/schemas/FlowDropping"}
        history: {type: array, items: {$ref: "#/components/schemas/FlowPoint"}, description: "Up to two hours, oldest first; older points cover longer periods"}
        contents: {$ref: "#/components/schemas/LogContents"}
    AgentLogEntry:
      type: object
      required: [time, firstTime, count, severity, message]
      properties:
        time: {type: string, format: date-time, description: "Of the last repeat"}
        firstTime: {type: string, format: date-time}
        count: {type: integer, format: int64, description: How often the message was logged from firstTime to time}
        severity: {type: string, enum: [warning, error]}
        componentKind: {type: string, enum: [exporter, receiver, processor, connector, extension]}
        componentId: {type: string, description: "As in the configuration, such as otlp_http/gateway"}
        message: {type: string}
    AgentLogList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/AgentLogEntry"}}
    SampleSummary:
      type: object
      description: Where the bytes of a sample are, as uncompressed OTLP protobuf
      required: [records, bytes, breakdowns]
      properties:
        records: {type: integer, description: "Log records, spans and data points"}
        bytes: {type: integer, format: int64, description: "Bytes of uncompressed protobuf, with each distinct resource and scope once"}
        breakdowns:
          type: array
          description: Only those for which some record has a value
          items: {$ref: "#/components/schemas/SampleBreakdown"}
    SampleBreakdown:
      type: object
      description: The bytes of a sample by one property of its records
      required: [by, rows, omittedRows, omittedBytes]
      properties:
        by:
          type: string
          enum: [severity, file, service, metric, span, field]
          description: The rows add up to the sample's bytes, except for field, which has bodies and attributes
        rows:
          type: array
          description: The ten largest, the largest first
          items: {$ref: "#/components/schemas/SampleBreakdownRow"}
        omittedRows: {type: integer, description: The number of smaller rows}
        omittedBytes: {type: integer, format: int64, description: Their bytes}
    SampleBreakdownRow:
      type: object
      description: The records that have one value
      required: [name, records, bytes]
      properties:
        name: {type: string, description: Untrusted text; empty for the records without a value}
        records: {type: integer, description: The number of these records}
        bytes: {type: integer, format: int64, description: "Bytes of these records, with their part of the resources and scopes"}
    TemporaryChangeRequest:
      type: object
      required: [kind]
      properties:
        kind:
          type: string
          enum: [tap, debug]
          description: A sample of a pipeline's records, or the collector's log at the level debug
        pipeline: {type: string, maxLength: 300, description: "The ID of the pipeline to tap, such as logs/app"}
        position:
          type: string
          enum: [after, before]
          description: Whether a tap samples after the pipeline's processors, which is the default, or before them
        duration:
          type: string
          maxLength: 40
          description: >-
            Counted from the request, at least 10s. For a tap 1m by default and at most 10m; for a debug log 15m
            and 1h
        maxRecords:
          type: integer
          minimum: 1
          maximum: 10000
          description: Log records, spans or data points; by default 1000 for a tap and 10000 for a debug log
        oneIn:
          type: integer
          minimum: 1
          maximum: 1000000
          description: >-
            A tap samples one in this many records. By default the server chooses it from the pipeline's rate, so
            that maxRecords last for the duration; 1 if the agent reports no data flow
        force: {type: boolean, description: Start although the restart discards a backlog}
        reason: {type: string, maxLength: 1000, description: Recorded in events and the audit log}
    TemporaryChangePlan:
      type: object
      required: [allowed, warnings, duration, maxRecords, maxBytes, oneIn]
      properties:
        allowed: {type: boolean, description: Whether the same request would start now}
        obstacle: {$ref: "#/components/schemas/TemporaryChangeObstacle"}
        warnings:
          type: array
          description: That the collector restarts, and what that costs with its configuration
          items: {type: string}
        duration: {type: string, description: How long it would collect}
        maxRecords: {type: integer, description: "The limit of log records, spans or data points"}
        maxBytes: {type: integer, description: The limit of the stored records' size}
        oneIn: {type: integer, description: One in this many records would be sampled}
    TemporaryChangeObstacle:
      type: object
      description: Why a temporary change cannot start
      required: [code, reason, forceable]
      properties:
        code:
          type: string
          description: >-
            not_supported, not_allowed, role, occupied, not_applied, too_many, pipeline, components, reference,
            freeze, offline, read_only, rollout or backlog
        reason: {type: string}
        forceable: {type: boolean, description: Whether force overrides it}
    TemporaryChange:
      type: object
      description: A tap or a debug log
      required:
        [id, agentId, kind, state, message, requestedBy, createdAt, endsAt, oneIn, records, bytes, maxRecords,
         maxBytes, onHost]
      properties:
        id: {type: string, format: uuid}
        agentId: {type: string, format: uuid}
        kind: {type: string, enum: [tap, debug]}
        pipeline: {type: string, description: The pipeline of a tap}
        signal: {type: string, enum: [logs, metrics, traces], description: The signal of a tap}
        position: {type: string, enum: [after, before], description: Where a tap samples}
        state:
          type: string
          enum: [starting, active, finished, ended]
          description: A finished change accepts no more records. One minute later it has ended, and they are deleted
        outcome:
          type: string
          enum: [time, limit, stopped, failed, superseded, not_allowed]
          description: Why it finished
        message: {type: string, description: Why it finished; empty before}
        requestedBy: {type: string, description: The name of the user or token that started it}
        createdAt: {type: string, format: date-time}
        endsAt: {type: string, format: date-time, description: When it finishes at the latest}
        oneIn: {type: integer, description: The host samples each record with the probability 1 / oneIn}
        records: {type: integer, description: "Log records, spans or data points so far"}
        bytes: {type: integer, format: int64, description: "Their size as stored, with resources and scopes"}
        maxRecords: {type: integer, description: The limit of records}
        maxBytes: {type: integer, description: The limit of bytes}
        onHost: {type: boolean, description: Whether the agent has reported the temporary configuration and applied no other since}
        removalWaitsFor: {type: string, description: What delays the restart that removes it from the host}
        missingRecords:
          type: integer
          format: int64
          description: The records that a tap's collector sampled and could not deliver. A lower bound unless missingCount is final
        missingCount:
          type: string
          enum: [pending, final, unavailable]
          description: Whether a tap's collector has reported its last count, which takes some seconds after the tap has finished
    SampledRecord:
      type: object
      description: One record as OTLP JSON. Secrets are redacted in a debug log, but not in a tap
      required: [sequence, bytes, items, resource, scope, record]
      properties:
        sequence: {type: integer, description: "Increases within a change, with gaps"}
        bytes: {type: integer, format: int64, description: "The size of the record as protobuf, without resource and scope"}
        items: {type: integer, description: The data points of a metric; otherwise 1}
        resource: {type: object, additionalProperties: true, description: Its Resource}
        scope: {type: object, additionalProperties: true, description: Its InstrumentationScope}
        record: {type: object, additionalProperties: true, description: "A LogRecord, a Span, or a Metric with its data points"}
    SampledRecordList:
      type: object
      required: [change, items, more]
      properties:
        change: {$ref: "#/components/schemas/TemporaryChange"}
        items: {type: array, items: {$ref: "#/components/schemas/SampledRecord"}}
        more: {type: boolean, description: Whether further records are stored already}
    ConfigDiff:
      type: object
      required: [from, to, fromHash, toHash, diff]
      properties:
        from: {type: string, description: Which of the agent's configurations is the old side}
        to: {type: string, description: Which of the agent's configurations is the new side}
        fromHash: {type: string, description: Hash of the old side}
        toHash: {type: string, description: Hash of the new side}
        diff: {type: string, description: Hunks of a unified diff; empty when nothing differs}
        comparison: {$ref: "#/components/schemas/ConfigComparison"}
    ConfigComparison:
      type: object
      description: Two configurations side by side, with keys sorted and secrets redacted
      required: [mode, rows, changed, removed, added, changes]
      properties:
        mode:
          type: string
          enum: [drift, exact, text, too_large]
          description: |
            drift from assigned or desired to effective: the rows are marked by the comparison that gives
            the agent's proof. exact for other pairs: any unequal value is a change. text if one side is
            not a YAML mapping: lines are compared. too_large, without rows, above 800,000 characters in
            both configurations together or 40,000 rows, and for a report that was too large to store.
        proof: {$ref: "#/components/schemas/ConfigProof"}
        rows: {type: array, items: {$ref: "#/components/schemas/ConfigComparisonRow"}}
        changed: {type: integer, format: int64, description: Values that differ}
        removed: {type: integer, format: int64, description: Values in removed and omitted rows}
        added: {type: integer, format: int64, description: Values in added and extra rows}
        changes:
          type: array
          items: {$ref: "#/components/schemas/ConfigValueChange"}
          description: The first 50 changed values; only in mode exact
    ConfigComparisonRow:
      type: object
      required: [kind]
      properties:
        kind:
          type: string
          enum: [same, changed, removed, added, extra, omitted, uncertain]
          description: |
            changed, removed and added are differences. Only in mode drift, and not differences: extra
            (added by the collector), omitted (not reported) and uncertain (may be another spelling).
        from: {type: string, description: The line of the first configuration; absent if it has none}
        to: {type: string, description: The line of the second configuration; absent if it has none}
    ConfigValueChange:
      type: object
      required: [path, from, to]
      description: Each text is cut at 200 characters
      properties:
        path: {type: string, description: Place in the collector configuration}
        from: {type: string, description: The old value}
        to: {type: string, description: The new value}
    AgentHeatmap:
      type: object
      required: [total, fleets]
      properties:
        total: {type: integer, format: int64, description: "All matching agents, including those omitted"}
        fleets:
          type: array
          items: {$ref: "#/components/schemas/AgentHeatmapFleet"}
          description: The one with the worst agent first
    AgentHeatmapFleet:
      type: object
      description: Lists of the same length, the worst agent first
      required: [fleet, ids, hostnames, states, healthStates]
      properties:
        fleet: {type: string, description: Empty for agents without one}
        ids: {type: array, items: {type: string, format: uuid}, description: Agent IDs}
        hostnames: {type: array, items: {type: string}}
        states: {type: array, items: {type: string}, description: "The state of each agent, in the order of ids"}
        healthStates: {type: array, items: {type: string}, description: "The health of each agent, in the order of ids"}
        queued: {type: array, items: {type: boolean}, description: "Whether each agent only queues data and has lost nothing, in the order of ids; absent if none does"}
    AgentFacets:
      type: object
      description: Values with their agent counts, most common first
      required:
        [total, status, health, kinds, versions, fleets, osTypes, siteTypes, countries, configSync,
         configProof, states, healthStates, syncStates, causes, updaters]
      properties:
        total: {type: integer, format: int64, description: Number of agents}
        status: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        health: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        kinds: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        versions: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        fleets: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        osTypes: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        siteTypes: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        countries: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        configSync: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        configProof: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        states: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        healthStates: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        syncStates: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        causes: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        updaters: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        warnings: {type: array, items: {type: string}, description: Probable mistakes in the search; absent if there are none}
    WorkloadList:
      type: object
      required: [items, total]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/Workload"}
        total: {type: integer, format: int64, description: Number of workloads}
    Workload:
      type: object
      description: The agents of one kind in a workload, or a collector behind a Bridge in operator mode
      required: [cluster, namespace, name, kind, bridged, size, healthStates, versions, crashLooping, attributes, missingAttributes]
      properties:
        cluster: {type: string, description: Empty if the agents do not report it}
        namespace: {type: string}
        name: {type: string, description: Empty if the agents do not report it}
        kind: {type: string, enum: [collector, read_only_collector, updater, bridge, sdk, unknown]}
        bridged: {type: boolean, description: Whether it is an OpenTelemetryCollector resource that a Bridge reports}
        size: {type: integer, format: int64, description: "Agents, or pods if bridged"}
        healthStates:
          type: array
          items: {$ref: "#/components/schemas/FacetCount"}
        versions:
          type: array
          items: {$ref: "#/components/schemas/FacetCount"}
        crashLooping: {type: integer, format: int64, description: Offline agents that may be in a crash loop}
        queued: {type: integer, format: int64, description: Those with dropping_data whose data waits in a queue and that have lost nothing; absent if none}
        agentId: {type: string, format: uuid, description: "The only agent, or the Bridge if bridged"}
        attributes: {type: array, items: {type: string}, description: "What its agents report, as values for the filter attr"}
        missingAttributes: {type: array, items: {type: string}, description: Attributes that its agents do not report}
    FacetCount:
      type: object
      required: [value, count]
      properties:
        value: {type: string}
        count: {type: integer, format: int64, description: Agents with this value}
    FleetSummaryList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/FleetSummary"}
    FleetSummary:
      type: object
      required: [fleet, status]
      properties:
        fleet: {$ref: "#/components/schemas/Fleet"}
        status: {$ref: "#/components/schemas/FleetStatus"}
    FleetDetail:
      type: object
      required: [fleet, status, blueprintChain, configPolicy, versionPolicy, issues]
      properties:
        fleet: {$ref: "#/components/schemas/Fleet"}
        status: {$ref: "#/components/schemas/FleetStatus"}
        blueprintChain: {type: array, items: {type: string}, description: From the root to the leaf}
        configPolicy: {$ref: "#/components/schemas/RolloutPolicy"}
        versionPolicy: {$ref: "#/components/schemas/RolloutPolicy"}
        issues:
          type: array
          description: The fleet's issues in the latest revision
          items: {$ref: "#/components/schemas/GitOpsIssue"}
    Fleet:
      type: object
      description: The fleet as Git declares it
      required:
        [name, description, displayName, labels, priority, selector, conditions, blueprint,
         collector, update, rollout, source]
      properties:
        name: {type: string}
        description: {type: string}
        displayName: {type: string}
        labels:
          type: object
          description: metadata.labels of the object
          additionalProperties: {type: string}
        priority: {type: integer, description: The highest wins where several fleets select an agent}
        selector:
          type: object
          description: As in the repository
          additionalProperties: true
        conditions:
          {type: array, items: {type: string}, description: "The selector in words, one condition each"}
        blueprint: {type: string, description: Name of the blueprint}
        collector: {$ref: "#/components/schemas/CollectorSpec"}
        host: {$ref: "#/components/schemas/HostSpec"}
        update: {$ref: "#/components/schemas/UpdateSpec"}
        rollout: {$ref: "#/components/schemas/FleetRolloutSpec"}
        source: {$ref: "#/components/schemas/SourceRef"}
    CollectorSpec:
      type: object
      properties:
        distribution: {type: string, description: "Collector distribution, such as otelcol-contrib"}
        version: {type: string, description: Absent when versions are not managed}
    HostSpec:
      type: object
      description: Target versions of the other programs on hosts; absent when neither is managed
      properties:
        supervisorVersion: {type: string, description: Absent when the supervisor is not managed}
        updaterVersion: {type: string, description: Absent when the updater is not managed}
    UpdateSpec:
      type: object
      required: [executor]
      properties:
        executor: {type: string, enum: [none, updater, webhook, awx, gitops-pr, manual]}
        executorRef: {type: string, description: "Name of the Executor object, for webhook, awx and gitops-pr"}
    FleetRolloutSpec:
      type: object
      required: [configPolicy, versionPolicy]
      properties:
        configPolicy: {type: string, description: Name of the rollout policy for configurations}
        versionPolicy: {type: string, description: Name of the rollout policy for collector versions}
    SourceRef:
      type: object
      description: Where an object is in Git
      required: [path, commit]
      properties:
        path: {type: string, description: File in the repository}
        line: {type: integer, description: "Line in the file, from 1"}
        commit: {type: string}
    FleetStatus:
      type: object
      required: [agents, versions, activeRollouts, behindLatest, versionTarget]
      properties:
        agents: {$ref: "#/components/schemas/FleetCounts"}
        versions: {type: array, items: {$ref: "#/components/schemas/VersionCount"}}
        activeRollouts: {type: array, items: {$ref: "#/components/schemas/RolloutSummary"}}
        behindLatest: {type: boolean, description: The target is older than the latest stable release}
        latestVersion: {type: string, description: The latest stable release; absent if none is known}
        versionTarget: {$ref: "#/components/schemas/FleetVersionTarget"}
        pin: {$ref: "#/components/schemas/FleetPin"}
        revisionStatus: {$ref: "#/components/schemas/RevisionStatus"}
    RevisionStatus:
      type: object
      description: What a fleet or a collector runs, and what it lacks. Absent for an agent whose configuration no fleet manages
      required: [text, state, upToDate, well, commitsBehind]
      properties:
        text: {type: string, description: 'One line, such as "runs a1b2c3d; 2 commits behind, because ..."'}
        state:
          type: string
          description: That of the oldest change that it lacks; running if it lacks none
          enum: [waiting, rolling_out, running, stopped]
        upToDate: {type: boolean, description: Whether it runs everything that Git declares for it}
        well: {type: boolean, description: "Whether it is up to date, and no failure is known of what it runs"}
        commitsBehind: {type: integer, description: Number of the fleet's own commits that it lacks}
        running:
          description: Absent if it runs no known revision. During a rollout, a fleet runs the revision from before it
          $ref: "#/components/schemas/RevisionTitle"
        reason:
          description: Why it is not well
          $ref: "#/components/schemas/HistoryReason"
        missingMasking:
          type: array
          description: "The masking that Git has, and that a pinned, rolled-back or held fleet lacks or has in another form; absent if there is none, and for an agent"
          items: {$ref: "#/components/schemas/MaskingChange"}
        warnings:
          type: array
          description: "What the other fields do not cover, the server's warnings first; show it before them. It does not affect `upToDate` or `well`. Absent if there is none"
          items: {$ref: "#/components/schemas/StatusWarning"}
        holds:
          type: array
          description: The fleet's stopped changes that Git still has, the oldest first; absent if there is none, and for an agent
          items: {$ref: "#/components/schemas/Hold"}
    Hold:
      type: object
      description: A stopped change. No rollout brings it to a host that does not run it, until a resume, retry or unpin releases the hold
      required: [id, kind, text, stoppedAt, commits, hosts, hostCount, settings]
      properties:
        id: {type: string, format: uuid}
        kind:
          type: string
          description: What stopped the change. A failure is that of a rollout which a later one replaced
          enum: [pause, abort, rollback, undo, automatic_rollback, failure, restore]
        text: {type: string, description: 'Follows "Held: ". It names the change, who stopped it and why, and the hosts that still run it'}
        stoppedAt: {type: string, format: date-time}
        rolloutId: {type: string, format: uuid, description: "The rollout that was stopped, or that brought the undone commit"}
        commits: {type: array, items: {$ref: "#/components/schemas/CommitTitle"}, description: "Newest first, at most 20"}
        hosts: {type: array, items: {type: string}, description: Up to ten hosts that report what that rollout gave them}
        hostCount: {type: integer, description: Number of such hosts}
        settings: {type: array, items: {type: string}, description: "Some paths of the change that Git still has; empty if the server cannot compare it"}
    StatusWarning:
      type: object
      required: [code, title, text, details]
      properties:
        code:
          type: string
          enum: [restore_hold, git_unreadable, export_stopped, config_differs]
        title: {type: string, description: 'A few words to show in place of "up to date"'}
        text: {type: string, description: "One sentence, without a full stop"}
        since: {type: string, format: date-time, description: "When it began; for git_unreadable, the last successful sync. Absent if unknown"}
        details: {type: array, items: {type: string}, description: Further sentences}
    RevisionTitle:
      type: object
      required: [revision, label, subject, author]
      properties:
        revision: {type: string, description: "The synced commit; for a directory or a hotfix, a hash of its files"}
        label: {type: string, description: 'The short hash of its latest own commit; for a hotfix, such as "a1b2c3d + 9f8e7d6"'}
        subject: {type: string, description: The subject of its latest own commit; empty for a directory}
        author: {type: string, description: The author of that commit; empty for a directory}
    HistoryReason:
      type: object
      required: [code, text, details, hosts, actions]
      properties:
        code:
          type: string
          enum:
            [running, regression, catch_up, rollout, rollout_paused, approval, stopped_rollout, reverted, pinned, promotion,
             previous_rollout, changes_stopped, pending, render_error, no_agents, unmanaged_version, later_commit, undone,
             no_change, rejected, held_back, not_synced, too_old, not_applied, unavailable]
        detailCode: {type: string, description: "A code of Waiting, a reason of PromotionWait, or the status of a rollout"}
        text: {type: string, description: "One sentence, without a capital letter or a full stop"}
        details: {type: array, items: {type: string}, description: Further sentences}
        revision: {type: string, description: The revision that causes it}
        fleet: {type: string, description: The other fleet that causes it}
        hosts: {type: array, items: {type: string}, description: Names of the hosts that cause it; at most 10}
        rolloutId: {type: string, format: uuid, description: The rollout that causes it}
        until: {type: string, format: date-time, description: When it is expected to end without an action}
        actions:
          type: array
          description: The operations that can end it, whether or not they are advisable. Show and follow `next` instead
          items: {$ref: "#/components/schemas/HistoryAction"}
        next: {$ref: "#/components/schemas/NextStep"}
    NextStep:
      type: object
      description: What an operator should do now
      required: [kind, text, answers]
      properties:
        kind:
          type: string
          description: "wait has no answers, command has one that is safe, and question has several, each with its condition"
          enum: [wait, command, question]
        text: {type: string, description: "The advice, the question or the title of the problem, without a capital letter or a full stop"}
        answers:
          type: array
          items: {$ref: "#/components/schemas/NextAnswer"}
        problem:
          description: Present if something has stopped or failed. It replaces the question as the headline
          $ref: "#/components/schemas/ChangeProblem"
    ChangeProblem:
      type: object
      description: What has stopped or failed, where, and which commits are suspected
      required: [key, severity, title, fleet, hosts, hostCount, commits]
      properties:
        key: {type: string, description: "Opaque; the same wherever the cause is the same, also in the fleets that wait for `fleet`"}
        severity:
          type: string
          description: "failed: hosts or checks fail. attention: the change only needs a decision"
          enum: [failed, attention]
        title: {type: string, description: "The headline, without a capital letter or a full stop"}
        error: {type: string, description: "What failed, in the words of the collector or the check"}
        fleet: {type: string, description: "Where it happens, which may be an upstream fleet"}
        hosts: {type: array, items: {type: string}, description: Names of affected hosts; at most 10}
        hostCount: {type: integer, description: "Number of hosts that are known to be affected"}
        commits:
          type: array
          description: "The suspects, the newest first; at most 10. Empty if no commit is blamed, as when the destination may be down"
          items: {$ref: "#/components/schemas/CommitTitle"}
        evidence: {type: string, description: What rules out other causes}
        rolloutId: {type: string, format: uuid}
    NextAnswer:
      type: object
      required: [kind, text]
      properties:
        kind:
          type: string
          description: >-
            undo, accept and promote act on `commit` in `fleet`; unpin, revert and accept_failures on `fleet`; approve to
            override_backlog on `rolloutId`. git_revert and fix need a commit, and manual needs other work
          enum:
            [undo, accept, promote, unpin, revert, accept_failures, approve, resume, retry, abort, rollback, accept_finding,
             override_freeze, override_backlog, git_revert, fix, manual, wait]
        when: {type: string, description: 'What the operator must know to choose it; it can follow "if". Only in a question'}
        text: {type: string, description: What it does}
        command: {type: string, description: "A shell command, in which REASON is a placeholder; absent if no single command does it"}
        fleet: {type: string, description: "The fleet that it acts on, which may be an upstream fleet"}
        fleets: {type: array, items: {type: string}, description: "The visible fleets that a git_revert changes; the text counts the others"}
        commit: {$ref: "#/components/schemas/CommitTitle"}
        revision: {type: string, description: The revision that a revert returns to}
        rolloutId: {type: string, format: uuid, description: The rollout that it acts on}
        recommended: {type: boolean, description: "True on at most one answer of a step, whose condition still applies; absent on the others"}
        consequence: {type: string, description: "What the recommended answer to a problem leads to, in one line"}
    HistoryAction:
      type: object
      required: [kind, text, fleets]
      properties:
        kind:
          type: string
          enum: [revert, git_revert, rollback, accept, promote, hotfix, unpin, approve, resume, retry, abort, override, commit, other]
        text: {type: string, description: What it does}
        command: {type: string, description: "A shell command, in which REASON is a placeholder; absent if no single command does it"}
        fleets: {type: array, items: {type: string}, description: The visible fleets that it changes; the text counts the others}
        fleet: {type: string, description: The fleet that the command names}
        revision: {type: string, description: The revision that the command names}
        rolloutId: {type: string, format: uuid, description: The rollout that the command names}
    HistoryEntry:
      type: object
      description: A revision that changes what the fleet renders, or which versions it runs
      required: [title, commits, commitCount, syncedAt, state, well, ran, reason, rolloutIds, commitState]
      properties:
        title: {$ref: "#/components/schemas/RevisionTitle"}
        commits:
          type: array
          description: The commits since the previous entry that change this fleet, the newest first; at most 20
          items: {$ref: "#/components/schemas/CommitTitle"}
        commitCount: {type: integer, description: "Number of those commits, including the ones that are not listed"}
        syncedAt: {type: string, format: date-time}
        state: {type: string, enum: [waiting, rolling_out, running, stopped, replaced]}
        well: {type: boolean, description: "Whether all hosts run it, and no failure is known"}
        ran: {type: boolean, description: "Whether the fleet has run it, or a later revision that contains it"}
        reason: {$ref: "#/components/schemas/HistoryReason"}
        rolloutIds:
          type: array
          description: Its latest rollout of each kind
          items: {type: string, format: uuid}
        commitState:
          type: string
          description: "The state to show. in_effect: the hosts' revision contains it, although a later commit may override its values"
          enum: [waiting, rolling_out, stopped, in_effect, undone]
    FleetHistory:
      type: object
      required: [fleet, revisionStatus, items]
      properties:
        fleet: {type: string}
        revisionStatus: {$ref: "#/components/schemas/RevisionStatus"}
        items:
          type: array
          description: The newest first
          items: {$ref: "#/components/schemas/HistoryEntry"}
        lookup: {$ref: "#/components/schemas/RevisionLookup"}
    RevisionLookup:
      type: object
      description: Where one commit is in one fleet
      required: [outcome, reason]
      properties:
        outcome:
          type: string
          description: >-
            ran: the fleet has run a revision that contains it. coming: it is on its way, or not synced yet. blocked: it comes only after a
            new commit, an unpin or another decision of an operator. never: it changes nothing in the fleet, was undone before
            it ran, or is older than the history
          enum: [ran, coming, blocked, never]
        held: {type: boolean, description: True while an upstream fleet holds it; absent otherwise}
        reason: {$ref: "#/components/schemas/HistoryReason"}
        entry: {$ref: "#/components/schemas/HistoryEntry"}
        rollouts:
          type: array
          description: The rollouts that carry its change, which may be those of a later entry. As for `ran`, a collector upgrade counts only alone
          items: {$ref: "#/components/schemas/RolloutSummary"}
    FleetHistoryOverview:
      type: object
      required: [revisions, fleets]
      properties:
        revisions:
          type: array
          description: The latest revisions that change a visible fleet, the newest first
          items: {$ref: "#/components/schemas/RevisionTitle"}
        fleets:
          type: array
          description: By name
          items: {$ref: "#/components/schemas/FleetHistoryRow"}
        warnings:
          type: array
          description: The server's warnings, which every status repeats; absent if there is none
          items: {$ref: "#/components/schemas/StatusWarning"}
    FleetHistoryRow:
      type: object
      required: [fleet, after, revisionStatus, items]
      properties:
        fleet: {type: string}
        after: {type: array, items: {type: string}, description: The upstream fleets}
        revisionStatus: {$ref: "#/components/schemas/RevisionStatus"}
        items:
          type: array
          description: Its entries among `revisions`, the newest first. The other revisions do not change it
          items: {$ref: "#/components/schemas/HistoryEntry"}
    FleetPin:
      type: object
      description: The fleet was reverted, and its configuration comes from an earlier revision
      required: [revision, revertedRevision, pinnedBy, pinnedAt, reason, expedited, remaining]
      properties:
        revision: {type: string, description: The revision that the fleet's agents get while it is pinned}
        label: {type: string, description: "The name of `revision` in the fleet's status, after the fleet's own commits"}
        revertedRevision: {type: string, description: The active revision at the time of the revert}
        pinnedBy: {type: string, description: Principal reference}
        pinnedByName: {type: string, description: Name of a person or token that still exists}
        pinnedAt: {type: string, format: date-time}
        reason: {type: string}
        expedited: {type: boolean, description: Whether the revert skips approvals and maintenance windows}
        gitCommand: {type: string, description: "Makes Git agree with the pin; the `command` of `gitRevert`. Absent for a directory, and unless the commits are known exactly"}
        gitRevert: {$ref: "#/components/schemas/GitRevert"}
        heldRevision: {type: string, description: The latest commit since the revert; it did not end the pin}
        remaining:
          type: array
          description: Reverted settings that heldRevision still has, as keys joined by "::"; at most 20
          items: {type: string}
    EarlierRevision:
      type: object
      description: A revision that the fleet ran. Callers who see only some fleets get only the subject and author of commits that change them
      required: [commit, replacedBy, replacedAt]
      properties:
        commit: {$ref: "#/components/schemas/GitOpsCommit"}
        replacedBy: {$ref: "#/components/schemas/GitOpsCommit"}
        replacedAt: {type: string, format: date-time}
        label: {type: string, description: "The name of `commit` in the fleet's status, after the fleet's own commits"}
        replacedByLabel: {type: string, description: The same for `replacedBy`}
    ActionPlan:
      type: object
      description: What a rollback, revert, unpin or promotion changes in one fleet
      required: [fleet, summary, loses, gains, commitsKnown, agents, changed, changes, delays, warnings, lostMasks, lostRequired]
      properties:
        fleet: {type: string}
        planId: {type: string, description: "For the fleet's action; absent for a rollback, and with a refusal"}
        summary: {type: string, description: "One sentence with the revision and the commits, for a question or a result"}
        refusal: {type: string, description: Why the action would be rejected}
        to: {type: string, description: The revision that the agents get; absent if it is not known}
        toLabel: {type: string, description: "The name of `to` in the fleet's status, after the fleet's own commits"}
        loses:
          type: array
          description: The fleet's commits that agents have and `to` lacks, the oldest first
          items: {$ref: "#/components/schemas/ActionPlanCommit"}
        gains:
          type: array
          description: The fleet's commits that `to` has and agents lack, the oldest first
          items: {$ref: "#/components/schemas/ActionPlanCommit"}
        commitsKnown: {type: boolean, description: "False if `loses` and `gains` may be incomplete; a warning then says so"}
        agents: {type: integer, description: Agents compared}
        changed: {type: integer, description: Agents that change}
        changes:
          type: array
          description: The ten most common changes
          items: {$ref: "#/components/schemas/RolloutChange"}
        delays: {type: array, items: {type: string}, description: "What can still delay the change, such as approvals, windows and freezes"}
        warnings: {type: array, items: {type: string}, description: "One sentence each, also for undone commits that come back and for lost masking"}
        lostMasks: {type: array, items: {type: string}, description: The processors whose masking is lost or altered}
        lostRequired: {type: array, items: {type: string}, description: "The processors that a boundary requires, and that agents lose"}
        masking:
          type: array
          description: What the action does to masking, losses first
          items: {$ref: "#/components/schemas/MaskingChange"}
    MaskingChange:
      type: object
      description: Masking that a change loses, alters or gains
      required: [kind, signal, processor, message]
      properties:
        kind:
          type: string
          description: "lost, gained, or altered if the configurations do not show whether it masks more or less"
        signal: {type: string, description: "logs, metrics or traces"}
        processor: {type: string, description: The ID of the processor that masks}
        message: {type: string, description: "Such as \"logs: mask no longer finds secrets\""}
    ActionPlanCommit:
      type: object
      description: A commit that a fleet loses or gains
      required: [sha, subject, author, undone]
      properties:
        sha: {type: string, description: Commit hash}
        subject: {type: string, description: The first line of the commit message; empty for a directory}
        author: {type: string}
        undone: {type: boolean, description: "It was reverted or rolled back in the fleet, and the action brings it back"}
    CommitActionPlan:
      type: object
      description: What undoing, accepting or promoting a commit would do
      required: [commit, summary, fleets, otherFleets, needsConsent]
      properties:
        commit: {$ref: "#/components/schemas/CommitTitle"}
        planId: {type: string, description: For the action; absent if the action would change no fleet}
        summary: {type: string, description: "One sentence: what the action does, or why it does nothing"}
        fleets:
          type: array
          description: "The named fleets, or else the commit's fleets that the caller may operate"
          items: {$ref: "#/components/schemas/CommitFleetPlan"}
        otherFleets: {type: integer, description: The commit's fleets that the plan leaves out}
        needsConsent: {type: boolean, description: "The action loses or alters masking or a required processor, and so needs `allowUnmasked`"}
        gitRevert: {$ref: "#/components/schemas/GitRevert"}
    CommitFleetPlan:
      type: object
      description: What an action on a commit would do in one fleet
      required: [fleet, method, summary, failures, laterFleets]
      properties:
        fleet: {type: string}
        method:
          type: string
          description: "git: only a commit can undo it. none: there is nothing to do. refused: the action is not possible now. These three change nothing"
          enum: [revert, accept, hotfix, promotion, git, none, refused]
        summary: {type: string, description: "One sentence: what happens in the fleet, or why nothing does"}
        plan: {$ref: "#/components/schemas/ActionPlan"}
        rollbackRolloutId: {type: string, format: uuid, description: "An unfinished rollout of the commit, whose rollback is faster than the undo"}
        failures: {type: array, items: {type: string}, description: The texts of the failures and findings that the action accepts}
        laterFleets: {type: array, items: {type: string}, description: Later stages in which the findings are accepted too}
    CommitActionRequest:
      type: object
      required: [reason]
      properties:
        reason: {type: string, maxLength: 1000, description: For the audit log}
        fleets:
          type: array
          description: "Default: the commit's fleets that the caller may operate. Required for promote"
          items: {type: string}
        planId: {type: string, maxLength: 64, description: "From the plan, so that the action does nothing else than the plan showed"}
        allowUnmasked: {type: boolean, description: "Consents to the masking that the plan loses or alters; without it, such an action is rejected"}
        expedite: {type: boolean, description: "Only for undo: as in the revert of a fleet"}
    CommitActionResult:
      type: object
      required: [message, plan, fleets]
      properties:
        message: {type: string, description: "What was done, in one sentence"}
        plan: {$ref: "#/components/schemas/CommitActionPlan"}
        fleets:
          type: array
          description: The fleets that the plan changes
          items: {$ref: "#/components/schemas/CommitFleetResult"}
    CommitFleetResult:
      type: object
      required: [fleet, done, message]
      properties:
        fleet: {type: string}
        done: {type: boolean, description: False if the action failed in this fleet}
        message: {type: string, description: "What was done, or the error"}
        rolloutId: {type: string, format: uuid, description: "Of a revert, once the leader has created it"}
    RevertPlan:
      type: object
      required: [revisions, agents, changed, changes, policyName, hasApprovals, hasWindows, warnings]
      properties:
        revisions:
          type: array
          description: The latest first
          items: {$ref: "#/components/schemas/EarlierRevision"}
        to: {type: string, description: The revision that this plan is for; absent when there is none}
        toLabel: {type: string, description: "The name of `to` in the fleet's status, after the fleet's own commits"}
        refusal: {type: string, description: Why the revert would be rejected}
        agents: {type: integer, description: Agents compared}
        changed: {type: integer, description: Agents whose configuration changes}
        changes:
          type: array
          description: The ten most common changes
          items: {$ref: "#/components/schemas/RolloutChange"}
        policyName: {type: string}
        hasApprovals: {type: boolean, description: "The policy has approvals, which expedite skips"}
        hasWindows: {type: boolean, description: "The policy has maintenance windows, which expedite skips"}
        gitCommand: {type: string, description: "Makes Git agree with the revert; the `command` of `gitRevert`. Absent for a directory, and unless the commits are known exactly"}
        gitRevert: {$ref: "#/components/schemas/GitRevert"}
        warnings: {type: array, items: {type: string}}
        plan: {$ref: "#/components/schemas/ActionPlan"}
    RevertFleetRequest:
      type: object
      required: [reason]
      properties:
        to:
          type: string
          maxLength: 100
          description: |
            A revision of the revert plan, or at least its first four digits. Default: the revision before the
            latest commit that reached the fleet, or the pinned one
        reason: {type: string, maxLength: 1000, description: For the rollout and the audit log}
        expedite:
          type: boolean
          description: Skip approvals and maintenance windows, but not waves, checks or freezes
        planId: {type: string, maxLength: 64, description: "From the plan, so that the action does nothing else than the plan showed"}
        allowUnmasked: {type: boolean, description: "Consents to the masking that the plan loses or alters; without it, such an action is rejected"}
    PromoteFleetRequest:
      type: object
      required: [reason]
      properties:
        reason: {type: string, maxLength: 1000, description: For the audit log}
        revision: {type: string, maxLength: 128, description: "A waiting revision or its first digits; the latest if omitted"}
        only: {type: string, maxLength: 128, description: "In place of revision: promotes only the files that this revision changed, as a hotfix"}
        planId: {type: string, maxLength: 64, description: "From the promotion plan, so that nothing else is promoted than it showed"}
        allowUnmasked: {type: boolean, description: "Consents to the masking that the plan loses or alters; without it, such an action is rejected"}
    PromotionPlan:
      type: object
      description: What promoting a revision now would give a fleet
      required: [fleet, revision, hotfix, revisions, staysWaiting, agents, changed, changes, versions, policyName, warnings]
      properties:
        fleet: {type: string}
        planId: {type: string, description: "For the promote action; absent with a refusal"}
        revision: {type: string, description: The waiting revision that the request named}
        hotfix: {type: boolean, description: Whether it is promoted without the revisions before it}
        from: {type: string, description: The revision that the fleet follows; absent while its first one waits}
        to:
          type: string
          description: |
            The revision that it would follow; absent with a refusal. For a hotfix, 40 digits of a hash of the files,
            then a hyphen and seven digits for the promoted revision and for each hotfix
        toLabel: {type: string, description: "The name of `to` in the fleet's status, after the fleet's own commits"}
        refusal: {type: string, description: Why the promotion would be rejected}
        revisions:
          type: array
          description: Every revision that the promotion carries and that changes the fleet, the oldest first
          items: {$ref: "#/components/schemas/PromotionPlanRevision"}
        staysWaiting: {type: integer, description: Revisions that change the fleet and keep waiting}
        agents: {type: integer, description: Agents compared}
        changed: {type: integer, description: Agents whose configuration changes}
        changes:
          type: array
          description: The ten most common changes
          items: {$ref: "#/components/schemas/RolloutChange"}
        versions:
          type: array
          description: The target versions that change
          items: {$ref: "#/components/schemas/PromotionPlanVersion"}
        policyName: {type: string, description: The fleet's policy for configurations}
        warnings: {type: array, items: {type: string}}
        plan: {$ref: "#/components/schemas/ActionPlan"}

    PromotionPlanRevision:
      type: object
      description: A waiting revision that a promotion carries
      required: [revision, state, failed, message, commits]
      properties:
        revision: {type: string, description: The commit or directory revision of one sync}
        state: {type: string, description: As in a promotion stage, enum: [promoted, waiting, soaking, held, replaced]}
        failed: {type: boolean, description: "Its own change is failing or has failed, or was undone or edited, in an upstream fleet"}
        message: {type: string, description: "Why it waits, and what failed"}
        commits:
          type: array
          description: Its commits that change the fleet, the oldest first
          items: {$ref: "#/components/schemas/CommitTitle"}

    PromotionPlanVersion:
      type: object
      description: A target version that a promotion changes
      required: [program, from, to]
      properties:
        program: {type: string, description: What the version or name is of, enum: [distribution, collector, supervisor, updater]}
        from: {type: string, description: Empty if the fleet does not manage it}
        to: {type: string, description: Empty if the fleet no longer manages it}

    FleetPromotion:
      type: object
      required: [fleet, after, soak, waiting]
      properties:
        fleet: {type: string}
        after:
          type: array
          description: The upstream fleets; empty without spec.rollout.after
          items: {type: string}
        soak: {type: string, description: "A duration, such as 2h0m0s"}
        revision: {type: string, description: "The promoted revision; absent without upstream fleets, and while the first one waits"}
        waiting:
          type: array
          description: The later revisions that change the fleet, the oldest first
          items: {$ref: "#/components/schemas/PromotionStage"}
    PromotionStage:
      type: object
      description: Where a revision is on its way to a fleet with upstream fleets
      required: [revision, state, changesFleet, message, waits]
      properties:
        revision: {type: string, description: The commit or directory revision that waits or was promoted}
        state:
          type: string
          description: "held: until an operator or a commit changes something; replaced: a later commit has undone or fixed it"
          enum: [promoted, waiting, soaking, held, replaced]
        changesFleet: {type: boolean, description: Whether its own commit changes the fleet}
        message: {type: string}
        waits:
          type: array
          description: At most one for each upstream fleet
          items: {$ref: "#/components/schemas/PromotionWait"}
        awaitedMask:
          type: string
          description: >-
            A later revision that adds or alters masking. This one contains an added or edited receiver, and is promoted only
            together with it; `waits` are then those of the revision that has both
        expectedAt: {type: string, format: date-time, description: When it will be promoted if the upstream fleets stay clean}
        promotedAt: {type: string, format: date-time}
        skippedBy: {type: string, description: The operator who ended its wait}
        skipReason: {type: string, description: The reason that the operator gave for ending its wait}
    PromotionWait:
      type: object
      required: [fleet, reason, revision, message]
      properties:
        fleet: {type: string, description: The upstream fleet}
        reason: {type: string, enum: [soaking, rolling_out, no_evidence, no_agents, failing, reverted, failed]}
        revision: {type: string, description: "The revision that has to soak, which may be an earlier commit"}
        message: {type: string, description: With details only for a caller who may see the upstream fleet}
        until: {type: string, format: date-time, description: The end of the soak}
    FleetFailure:
      type: object
      required: [id, kind, revision, rolloutId, text, hosts, foundAt]
      properties:
        id: {type: string}
        kind: {type: string, description: "The check that failed: health, wave_check, data_flow or regression"}
        revision: {type: string, description: The revision that failed; later ones inherit the failure}
        commits:
          type: array
          description: The fleet's own commits in the rollout that failed, the newest first; absent if they are not known
          items: {$ref: "#/components/schemas/FleetCommit"}
        rolloutId: {type: string, format: uuid}
        text: {type: string, description: What the check found}
        hosts: {type: array, items: {type: string}, description: Up to five of those that showed it}
        foundAt: {type: string, format: date-time}
        waitsFor: {type: string, description: The evidence that would end it}
    FleetFailures:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/FleetFailure"}}
    AcceptFailuresRequest:
      type: object
      required: [failures]
      properties:
        failures: {type: array, items: {type: string}, description: Their IDs; any other failure stays open}
        reason: {type: string, maxLength: 1000, description: For the audit log}
    AcceptedFailures:
      type: object
      required: [message, accepted, open]
      properties:
        message: {type: string}
        accepted: {type: array, items: {$ref: "#/components/schemas/FleetFailure"}, description: Without those that had ended before}
        open: {type: array, items: {$ref: "#/components/schemas/FleetFailure"}}
    UnpinFleetRequest:
      type: object
      properties:
        reason: {type: string, maxLength: 1000, description: For the audit log}
        planId: {type: string, maxLength: 64, description: "From the plan, so that the action does nothing else than the plan showed"}
        allowUnmasked: {type: boolean, description: "Consents to the masking that the plan loses or alters; without it, such an action is rejected"}
    ChangeConnectionRequest:
      type: object
      required: [change, reason]
      properties:
        fleet: {type: string, description: Required unless allFleets is true}
        allFleets: {type: boolean, description: Every fleet of the active revision}
        change:
          type: array
          description: What to change
          items: {type: string, enum: [url, ca_bundle, credential]}
        reason: {type: string, maxLength: 1000, description: For the rollout and the audit log}
    RefusedHost:
      type: object
      required: [id, cause, admission, detail, hostName, address, firstRefusedAt, lastRefusedAt]
      properties:
        id: {type: string, format: uuid}
        cause:
          type: string
          enum: [restored, unknown, revoked, decommissioned, expired]
          description: Why the credential is refused. For an unknown one, the host is only the peer's claim
        admission:
          type: string
          enum: [ready, review, never]
          description: Whether the backup corroborates it (ready), it needs a closer look (review), or it cannot be admitted
        detail: {type: string, description: The reason for that assessment}
        hostName: {type: string, description: Empty if the host is not known}
        agentId: {type: string, format: uuid, description: The host's collector}
        fleet: {type: string, description: The collector's fleet in the database}
        address: {type: string, description: The IPv4 address or IPv6 network of the first attempt}
        firstRefusedAt: {type: string, format: date-time}
        lastRefusedAt: {type: string, format: date-time}
    RefusedHostList:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/RefusedHost"}}
        total: {type: integer, description: Entries on all pages}
    AdmitHostsRequest:
      type: object
      required: [ids]
      properties:
        ids: {type: array, items: {type: string}, description: 1 to 200 IDs of refused hosts or restored enrollment tokens}
        token: {type: string, description: "For hosts that the database lacks, the ID of the enrollment token whose labels and fleet limit they get"}
        asToken: {type: boolean, description: Makes unknown credentials enrollment tokens that succeed token}
        reason: {type: string, maxLength: 1000, description: For the audit log}
    ClearConnectionRequest:
      type: object
      required: [reason]
      properties:
        fleet: {type: string, description: Required unless allFleets is true}
        allFleets: {type: boolean, description: Every fleet that has a request}
        reason: {type: string, maxLength: 1000, description: For the audit log}
    ConnectionPlan:
      type: object
      required: [fleets, warnings]
      properties:
        fleets: {type: array, items: {$ref: "#/components/schemas/FleetConnectionPlan"}}
        bundle: {$ref: "#/components/schemas/CaBundleInfo"}
        warnings: {type: array, items: {type: string}}
    FleetConnectionPlan:
      type: object
      required: [fleet, description, hosts, skipped]
      properties:
        fleet: {type: string}
        description: {type: string, description: "What the hosts would get, including what an earlier request carries over"}
        hosts: {type: integer, format: int64, description: Hosts that allow connection changes}
        skipped: {type: integer, format: int64, description: Hosts that must be changed by hand}
    ConnectionOverview:
      type: object
      required: [endpoint, hasUrl, requests, hosts, url, caBundle, token, items, total]
      properties:
        endpoint: {type: string, description: The OpAMP endpoint that hosts should use}
        hasUrl: {type: boolean, description: False if the endpoint comes from opamp.publicUrl or server.publicUrl and not from hosts.connection.url}
        bundle: {$ref: "#/components/schemas/CaBundleInfo"}
        bundleProblem: {type: string, description: Why hosts.connection.caFile cannot be used}
        requests: {type: array, items: {$ref: "#/components/schemas/FleetConnection"}}
        hosts: {type: integer, format: int64, description: Hosts that were counted}
        url: {$ref: "#/components/schemas/DependencyCounts"}
        caBundle: {$ref: "#/components/schemas/DependencyCounts"}
        token: {$ref: "#/components/schemas/DependencyCounts"}
        items:
          type: array
          description: Hosts with an old value first, then those with an unknown one
          items: {$ref: "#/components/schemas/HostDependencies"}
        total: {type: integer, format: int64, description: Hosts with an old or unknown value}
    CaBundleInfo:
      type: object
      required: [fingerprint, certificates]
      properties:
        fingerprint: {type: string, description: Equal for the same certificates in any order}
        certificates: {type: array, items: {$ref: "#/components/schemas/CaCertificateInfo"}}
    CaCertificateInfo:
      type: object
      required: [subject, expiresAt]
      properties:
        subject: {type: string, description: The distinguished name of the CA}
        expiresAt: {type: string, format: date-time}
    FleetConnection:
      type: object
      required: [fleet, version, description, reason, requestedAt]
      properties:
        fleet: {type: string}
        version: {type: string, description: The version of the host package that the rollout offers}
        description: {type: string, description: What the hosts get}
        reason: {type: string}
        requestedAt: {type: string, format: date-time}
    DependencyCounts:
      type: object
      required: [current, old, unknown]
      properties:
        current: {type: integer, format: int64, description: Hosts that use the wanted value}
        old: {type: integer, format: int64, description: Hosts that use another value}
        unknown: {type: integer, format: int64, description: Hosts without evidence either way}
    HostDependencies:
      type: object
      required: [agentId, hostName, fleet, online, canChange, url, caBundle, token]
      properties:
        agentId: {type: string, format: uuid}
        hostName: {type: string}
        fleet: {type: string, description: Empty for a host without a fleet}
        online: {type: boolean, description: Whether the agent is connected}
        canChange: {type: boolean, description: Whether the host allows connection changes}
        url: {$ref: "#/components/schemas/Dependency"}
        caBundle: {$ref: "#/components/schemas/Dependency"}
        token: {$ref: "#/components/schemas/Dependency"}
    Dependency:
      type: object
      required: [state]
      properties:
        state:
          type: string
          enum: [old, unknown, current, unmanaged]
          description: A CA bundle is unmanaged while hosts.connection.caFile is not set
        detail: {type: string, description: "The evidence, or why there is none"}
    RestartFleetRequest:
      type: object
      required: [reason]
      properties:
        reason: {type: string, maxLength: 1000, description: For the rollout and the audit log}
    RestartPlan:
      type: object
      description: What a restart of a fleet would do
      required: [agents, variables, warnings]
      properties:
        agents: {type: integer, description: Agents that would restart}
        variables:
          type: array
          description: "References, such as ${env:API_KEY}, that keep their values in a restart"
          items: {type: string}
        warnings:
          type: array
          description: The warnings that the restart would return
          items: {type: string}
    HostSecretList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/HostSecret"}
    HostSecret:
      type: object
      description: The state of one host secret in one fleet
      required: [name, fleet, reference, status, hosts, current, referencing]
      properties:
        name: {type: string, description: Its name in the setting hosts.secrets}
        fleet: {type: string, description: The fleet that gets or references it}
        reference: {type: string, description: What to write in a collector configuration}
        status:
          type: string
          enum: [published, changing, unreadable, replicas_differ, unknown_fleet, not_granted]
          description: |
            published: rollouts give hosts the value in the file. changing: a change waits for hosts.secretsSettleTime.
            The others come with a problem, and so does published after a failed rollout.
        problem: {type: string, description: What is wrong and what to do}
        changedAt: {type: string, format: date-time, description: When the current value was published}
        hosts: {type: integer, description: Collectors in the fleet}
        current: {type: integer, description: Collectors whose host has the published value}
        referencing: {type: integer, description: Collectors whose configuration references the secret}
    FleetActionResult:
      type: object
      required: [message, warnings]
      properties:
        message: {type: string}
        rolloutId: {type: string, format: uuid, description: Absent when no rollout was created yet}
        pin: {$ref: "#/components/schemas/FleetPin"}
        warnings: {type: array, items: {type: string}}
    FleetCounts:
      type: object
      required:
        [fleet, total, online, healthy, inSync, pending, failed, onTarget, sync, states, healthStates,
         syncStates]
      properties:
        fleet: {type: string, description: Empty for the agents without a fleet}
        total: {type: integer, format: int64, description: Agents in the fleet}
        online: {type: integer, format: int64, description: Agents that are connected}
        healthy: {type: integer, format: int64, description: Agents that are healthy}
        inSync: {type: integer, format: int64, description: Agents whose configuration state is in_sync}
        pending: {type: integer, format: int64, description: Agents whose configuration state is pending}
        failed: {type: integer, format: int64, description: Agents whose configuration state is failed}
        targetVersion:
          type: string
          description: The collector version that the fleet should run; absent if versions are not managed
        onTarget: {type: integer, format: int64, description: Agents that report targetVersion; 0 if there is none}
        sync:
          type: array
          description: Agent counts by configuration state
          items: {$ref: "#/components/schemas/FacetCount"}
        states:
          type: array
          description: Agent counts by state
          items: {$ref: "#/components/schemas/FacetCount"}
        healthStates: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        syncStates: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
    ExecutorSummaryList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/ExecutorSummary"}
    SavedFilterList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/SavedFilter"}
    SavedFilter:
      type: object
      required: [id, userId, name, page, query, shared, createdAt]
      properties:
        id: {type: string, format: uuid}
        userId: {type: string, description: Who saved it}
        name: {type: string}
        page: {type: string, description: The list that it is for}
        query: {type: string, description: The page's query string}
        shared: {type: boolean, description: Visible to everyone}
        createdAt: {type: string, format: date-time}
    SavedFilterRequest:
      type: object
      required: [name, page, query]
      properties:
        name: {type: string, maxLength: 100}
        page: {type: string, enum: [agents, audit, rollouts]}
        query: {type: string, maxLength: 4000, description: The filter of the page}
        shared: {type: boolean, description: Share with everyone; defaults to false}
    MatchFleetsRequest:
      type: object
      properties:
        agentId: {type: string, format: uuid}
        attributes:
          type: object
          description: >-
            Attributes of a hypothetical agent, or overrides for a real one; labels.KEY is an enrollment
            token label
          additionalProperties: {type: string, maxLength: 4096}
    MatchFleetsResponse:
      type: object
      required: [candidates, fleets]
      properties:
        fleet: {type: string, description: The fleet that the agent is assigned to}
        candidates:
          type: array
          items: {type: string}
          description: Fleets whose selector matches
        fleets:
          type: array
          items: {$ref: "#/components/schemas/FleetVerdict"}
        error: {type: string, description: Why the agent has no fleet}
        inventoryLabels:
          type: object
          description: The labels that the inventory gives the agent
          additionalProperties: {type: string}
    BlueprintSummaryList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/Blueprint"}
    Blueprint:
      type: object
      required:
        [name, displayName, description, labels, fragments, usedBy, extendedBy, source]
      properties:
        name: {type: string}
        displayName: {type: string}
        description: {type: string}
        labels:
          type: object
          description: metadata.labels of the object
          additionalProperties: {type: string}
        parent: {type: string, description: The parent blueprint}
        fragments: {type: integer, description: Not counting inherited ones}
        usedBy: {type: array, items: {type: string}, description: Fleets that use it}
        extendedBy: {type: array, items: {type: string}, description: Blueprints that extend it}
        source: {$ref: "#/components/schemas/SourceRef"}
    BlueprintDetail:
      type: object
      required: [blueprint, yaml, chain, parameters, usedBy, issues]
      properties:
        blueprint: {$ref: "#/components/schemas/Blueprint"}
        yaml: {type: string, description: "Its spec with sorted keys, without comments and secrets"}
        chain:
          type: array
          items: {$ref: "#/components/schemas/BlueprintLayer"}
          description: From the root to the blueprint itself; empty when it is broken
        parameters:
          type: array
          items: {$ref: "#/components/schemas/BlueprintParameter"}
        usedBy:
          type: array
          items: {type: string}
          description: Fleets that use it, directly or through inheritance
        issues:
          type: array
          description: The blueprint's issues in the latest revision
          items: {$ref: "#/components/schemas/GitOpsIssue"}
    BlueprintLayer:
      type: object
      required: [name, fragments, remove, source]
      properties:
        name: {type: string}
        fragments:
          type: array
          items: {$ref: "#/components/schemas/BlueprintFragment"}
        steps:
          type: array
          description: In the order of the file; missing if it has none
          items: {$ref: "#/components/schemas/BlueprintStep"}
        references:
          type: array
          description: Its sources, then its destinations; missing if it has none
          items: {$ref: "#/components/schemas/BlueprintReference"}
        remove: {type: array, items: {type: string}, description: Paths that it deletes}
        source: {$ref: "#/components/schemas/SourceRef"}
    BlueprintReference:
      type: object
      description: A source or destination from the catalogue
      required: [role, name, use, pipelines, source]
      properties:
        role: {type: string, enum: [source, destination]}
        name: {type: string}
        use: {type: string, description: "Catalogue entry, such as log-files"}
        pipelines: {type: array, items: {type: string}, description: IDs of the pipelines that it joins}
        source: {$ref: "#/components/schemas/SourceRef"}
    BlueprintStep:
      type: object
      required: [pipeline, name, conditional, source]
      properties:
        pipeline: {type: string, description: ID of the pipeline}
        name: {type: string, description: "Without use, the ID of the processor that it runs"}
        use: {type: string, description: "Catalogue entry and version, such as mask@1"}
        conditional: {type: boolean, description: Whether it has a condition}
        before: {type: string, description: The inherited step that it runs in front of}
        source: {$ref: "#/components/schemas/SourceRef"}
    BlueprintFragment:
      type: object
      required: [name, when, remove, source]
      properties:
        name: {type: string}
        when: {type: string, description: The condition as it is written; empty means always}
        remove:
          type: array
          items: {type: string}
          description: Configuration paths that the fragment deletes, such as service::pipelines::logs
        source: {$ref: "#/components/schemas/SourceRef"}
    BlueprintParameter:
      type: object
      required: [name, type, description, required, allowed, declaredBy, source]
      properties:
        name: {type: string}
        type: {type: string, enum: [string, int, number, bool, duration, list, map]}
        description: {type: string}
        required: {type: boolean}
        defaultValue: {type: string, description: As text; lists and maps as JSON}
        allowed: {type: array, items: {type: string}, description: Empty allows any value}
        pattern: {type: string, description: RE2 pattern that the whole value must match}
        min: {type: string, description: Smallest allowed value}
        max: {type: string, description: Largest allowed value}
        fromAttribute: {type: string, description: "Agent attribute to take the value from, if the agent has it"}
        declaredBy: {type: string, description: The blueprint in the chain whose declaration applies}
        source: {$ref: "#/components/schemas/SourceRef"}
    RenderRequest:
      type: object
      properties:
        agentId: {type: string, format: uuid}
        attributes:
          type: object
          description: >-
            Attributes of a hypothetical agent, or overrides for a real one; labels.KEY is an enrollment
            token label
          additionalProperties: {type: string, maxLength: 4096}
        fleet: {type: string, description: The fleet whose parameters apply; empty for none}
        parameters:
          type: object
          description: Values that override all others
          additionalProperties: true
        validate:
          type: boolean
          description: >-
            Whether components and their settings are checked against the agent's collector; defaults to
            true. The structure is always checked.
    RenderResponse:
      type: object
      required: [blueprint, layers, parameters, parameterSources, body, issues]
      properties:
        blueprint: {type: string, description: Name of the blueprint}
        fleet: {type: string}
        layers:
          type: array
          items: {type: string}
          description: "What was merged: blueprints, and blueprint#fragment"
        parameters:
          type: object
          description: Values by name; secrets and values that look like secrets are [REDACTED]
          additionalProperties: true
        parameterSources:
          type: object
          description: "Source of each value: default, fleet, attribute, inventory or override"
          additionalProperties: {type: string}
        hash: {type: string, description: SHA-256 of the body; missing when there is no configuration}
        body: {type: string, description: YAML; empty when there is no configuration}
        issues:
          type: array
          items: {$ref: "#/components/schemas/GitOpsIssue"}
    InventoryCoverage:
      type: object
      required: [revision, checkedAt, entryCount, agents, nearMisses, unmatched]
      properties:
        revision: {type: string, description: Empty until a revision is applied}
        checkedAt: {type: string, format: date-time}
        entryCount: {type: integer, description: Inventory entries that were checked}
        agents: {type: integer, description: "Collectors compared; without any, there are no findings"}
        nearMisses: {$ref: "#/components/schemas/InventoryFindings"}
        unmatched: {$ref: "#/components/schemas/InventoryFindings"}
    InventoryFindings:
      type: object
      description: Entries that an agent misses only by its spelling, or other entries that match no agent
      required: [count, examples]
      properties:
        count: {type: integer, description: "All findings, also those that are not among the examples"}
        examples:
          type: array
          description: The first 100
          items: {$ref: "#/components/schemas/GitOpsIssue"}
    CatalogueEntryList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/CatalogueEntry"}
    CatalogueEntry:
      type: object
      required: [name, title, category, summary, signals, tested, needs, loses, keywords, parameters]
      properties:
        name: {type: string}
        title: {type: string}
        category: {type: string, enum: [source, processing, destination]}
        summary: {type: string}
        signals: {type: array, items: {type: string}, description: Of the pipelines that it joins}
        tested:
          type: string
          enum: [end-to-end, mock-backend, validated, untested]
          description: Whether a real collector ran it, ran it against a mock, only validated it, or none of these
        needs: {type: array, items: {type: string}, description: What the host or backend must provide}
        loses: {type: array, items: {type: string}, description: What data or guarantee is given up}
        keywords: {type: array, items: {type: string}, description: Further words for a search}
        step: {type: string, description: "Its latest version as a step, such as mask@1; missing if it is no step"}
        documentation: {type: string, description: URL of the vendor's instructions}
        helmValues: {type: string, description: "What the collector chart needs for the entry with its defaults, as YAML"}
        parameters:
          type: array
          items: {$ref: "#/components/schemas/CatalogueParameter"}
    CatalogueParameter:
      type: object
      required: [name, blueprintName, type, description, required, value, allowed]
      properties:
        name: {type: string}
        blueprintName: {type: string, description: "The name in the blueprint, which declares all but a step's field, to, source and where"}
        type: {type: string, enum: [string, int, number, bool, duration, list]}
        description: {type: string}
        required: {type: boolean}
        value: {type: string, description: "The default, or an example if required; as for --param"}
        allowed: {type: array, items: {type: string}, description: Empty allows any value}
    CataloguePreviewRequest:
      type: object
      required: [fleet]
      properties:
        fleet: {type: string}
        name: {type: string, description: Name of the fragment; defaults to the entry's}
        parameters:
          type: object
          description: Values as for myrctl add --param
          additionalProperties: {type: string, maxLength: 4096}
        pipelines: {type: array, items: {type: string}, description: As for myrctl add --pipeline}
        asStep: {type: boolean, description: "As myrctl add step: refuses an entry that is no step"}
    CataloguePreview:
      type: object
      required: [command, blueprint, file, fleets, pipelines, needs, notes, yaml, issues]
      properties:
        command: {type: string, description: The myrctl command that makes this change}
        blueprint: {type: string, description: Name of the blueprint}
        file: {type: string, description: The file that the command edits}
        fleets: {type: array, items: {type: string}, description: Fleets that use or inherit the blueprint}
        pipelines: {type: array, items: {type: string}, description: The pipelines that the entry is added to}
        needs: {type: array, items: {type: string}, description: What the entry requires of the hosts}
        helmValues: {type: string, description: "What the collector chart needs for it in the workloads that the fleets select, as YAML"}
        notes: {type: array, items: {type: string}, description: Remarks on the change for the operator}
        yaml: {type: string, description: What the command adds to the blueprint's spec}
        host: {type: string, description: The agent that was rendered; missing for a new host}
        diff: {type: string, description: Unified diff of its configuration; missing if rendering fails}
        issues:
          type: array
          description: Errors, and warnings that the entry introduces
          items: {$ref: "#/components/schemas/GitOpsIssue"}
    InventoryEntryList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/InventoryEntry"}
    InventoryEntry:
      type: object
      required: [inventory, conditions, labels, parameters, source]
      properties:
        inventory: {type: string, description: Name of the object}
        name: {type: string}
        conditions: {type: array, items: {type: string}, description: The selector in words}
        labels:
          type: object
          description: Given to the agents that the entry matches
          additionalProperties: {type: string}
        parameters:
          type: array
          items: {type: string}
          description: Names of the parameters that it sets; explainAgent has the values
        source: {$ref: "#/components/schemas/SourceRef"}
    ExecutorSummary:
      type: object
      required: [name, type, target, source, usedBy]
      properties:
        name: {type: string}
        type: {type: string, enum: [webhook, awx, gitops-pr]}
        description: {type: string}
        target: {type: string, description: "Its URL, without path or query"}
        source: {$ref: "#/components/schemas/SourceRef"}
        usedBy: {type: array, items: {type: string}, description: Fleets}
    ReleaseSummaryPage:
      type: object
      required: [items, total, limit, offset, source]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/ReleaseSummary"}
        total: {type: integer, format: int64, description: Number of items on all pages}
        limit: {type: integer, description: The most items that one page has}
        offset: {type: integer, description: Number of items before this page}
        source: {$ref: "#/components/schemas/ReleaseSource"}
    ReleaseSummary:
      type: object
      required:
        [distribution, version, prerelease, publishedAt, isLatest, breakingCount, deprecationCount,
         platforms, completePlatforms, detectedAt]
      properties:
        distribution: {type: string, description: "Collector distribution, such as otelcol-contrib"}
        version: {type: string}
        prerelease: {type: boolean}
        publishedAt: {type: string, format: date-time}
        isLatest: {type: boolean, description: The latest stable release that has files}
        breakingCount: {type: integer, format: int64, description: Number of breaking changes in the changelog}
        deprecationCount: {type: integer, format: int64, description: Number of deprecations in the changelog}
        changelogProblem:
          type: string
          description: Why the count may be incomplete
        platforms: {type: integer, description: Platforms with a binary}
        completePlatforms:
          type: integer
          description: Platforms with a published checksum and signature, which hosts can install
        detectedAt: {type: string, format: date-time}
        acknowledgedBy: {type: string, description: Principal reference}
        acknowledgedAt: {type: string, format: date-time}
    ReleaseSource:
      type: object
      description: The release source and its status
      required: [enabled, name]
      properties:
        enabled: {type: boolean, description: "False with `releases.enabled: false`"}
        name: {type: string, description: "A host with a repository, or a directory"}
        checkedAt: {type: string, format: date-time, description: Time of the last check}
        succeededAt: {type: string, format: date-time, description: When the list was last fetched}
        failingSince: {type: string, format: date-time}
        problem: {type: string, description: "Why the last check failed, and what to do"}
        nextCheckAt: {type: string, format: date-time}
        rateLimit: {$ref: "#/components/schemas/ReleaseRateLimit"}
    ReleaseRateLimit:
      type: object
      description: The hourly rate limit that the source reports
      required: [limit, remaining, resetAt]
      properties:
        limit: {type: integer, format: int64, description: Requests per hour}
        remaining: {type: integer, format: int64, description: Requests left until resetAt}
        resetAt: {type: string, format: date-time}
    ReleaseDetail:
      type: object
      required: [release, isLatest, fleetsBehind, agentsBehind, gitopsSnippet, updatableFleets]
      properties:
        release: {$ref: "#/components/schemas/Release"}
        isLatest: {type: boolean}
        fleetsBehind:
          type: array
          description: Fleets whose target is an older version, or whose collectors are older
          items: {$ref: "#/components/schemas/FleetBehind"}
        agentsBehind: {type: integer, format: int64, description: Collectors that run an older version}
        gitopsSnippet: {type: string, description: YAML snippet that sets this version for a fleet}
        updatableFleets:
          type: array
          description: For each fleet behind, whether the version can be chosen in the UI
          items: {$ref: "#/components/schemas/UpdatableFleet"}
        withdrawnAt:
          type: string
          format: date-time
          description: When its source stopped listing it. No list has it then, and no fleet counts as behind it.
    FleetBehind:
      type: object
      required: [fleet, agents, source, file]
      properties:
        fleet: {type: string}
        targetVersion: {type: string, description: Absent when versions are not managed or the choice is suspended}
        source: {type: string, enum: [git, ui, hold, none], description: Where the target version comes from}
        agents: {type: integer, format: int64, description: Collectors that run an older version}
        file: {type: string, description: Where Git declares the fleet}
    UpdatableFleet:
      type: object
      required: [fleet, allowed]
      properties:
        fleet: {type: string}
        allowed: {type: boolean, description: Whether the fleet can be updated to this release now}
        reasonCode:
          type: string
          description: As in the version options of the fleet
        reason: {type: string, description: "Why not, and what to do"}
    Release:
      type: object
      required:
        [distribution, version, tag, publishedAt, prerelease, htmlUrl, breakingChanges, deprecations,
         assets, detectedAt]
      properties:
        distribution: {type: string, description: "Collector distribution, such as otelcol-contrib"}
        version: {type: string}
        tag: {type: string, description: Git tag of the release}
        publishedAt: {type: string, format: date-time}
        prerelease: {type: boolean}
        htmlUrl: {type: string, description: Web page URL}
        breakingChanges:
          type: array
          items: {$ref: "#/components/schemas/ReleaseChange"}
        deprecations:
          type: array
          items: {$ref: "#/components/schemas/ReleaseChange"}
        changelogProblem:
          type: string
          description: Why the list may be incomplete
        assets:
          type: array
          items: {$ref: "#/components/schemas/ReleaseAsset"}
        detectedAt: {type: string, format: date-time}
        acknowledgedBy: {type: string, description: Principal reference}
        acknowledgedByName: {type: string, description: Name of a person or token that still exists}
        acknowledgedAt: {type: string, format: date-time}
    AgentReleases:
      type: object
      required: [distribution, versions, breakingChanges, deprecations, problems]
      properties:
        distribution: {type: string, description: "Collector distribution, such as otelcol-contrib"}
        versions: {type: array, items: {type: string}, description: "Stable releases after the collector's version, latest first"}
        breakingChanges:
          type: array
          items: {$ref: "#/components/schemas/ReleaseChange"}
          description: Changes to components that the collector uses, and changes that may affect any collector
        deprecations:
          type: array
          items: {$ref: "#/components/schemas/ReleaseChange"}
        problems:
          type: array
          items: {type: string}
          description: Why there may be more changes
    ReleaseChange:
      type: object
      required: [version, component, text, issues, scope, agents, usedBy]
      properties:
        version: {type: string, description: The release that introduced it}
        component: {type: string, description: "As the changelog names it, such as receiver/filelog"}
        text: {type: string, description: "The first line says what changes; Markdown may follow"}
        issues:
          type: array
          items: {$ref: "#/components/schemas/ReleaseIssue"}
        scope:
          type: string
          enum: [component, general, tool]
          description: |
            component: affects specific components, see usedBy; general: may affect any collector; tool:
            affects a program other than the collector
        agents: {type: integer, format: int64, description: Affected collectors}
        usedBy:
          type: array
          items: {$ref: "#/components/schemas/ComponentUse"}
    ReleaseIssue:
      type: object
      required: [number, url]
      properties:
        number: {type: integer, description: Number of the upstream issue or pull request}
        url: {type: string}
    ComponentUse:
      type: object
      required: [fleet, component, agents]
      properties:
        fleet: {type: string}
        component: {type: string, description: "As the configurations name it, such as receiver/file_log"}
        agents: {type: integer, format: int64, description: Number of agents}
        file: {type: string, description: Where it is configured in Git}
        line: {type: integer, description: "Line in the file, from 1"}
    ReleaseAsset:
      type: object
      required: [name, os, arch, format, url, size, hasChecksum, hasSignature]
      properties:
        name: {type: string}
        os: {type: string, description: "Operating system, such as linux"}
        arch: {type: string, description: "CPU architecture, such as amd64"}
        format: {type: string, description: "Such as tar.gz; empty for a bare binary"}
        url: {type: string}
        size: {type: integer, format: int64, description: In bytes}
        hasChecksum: {type: boolean, description: Whether the release has a SHA-256 checksum for the file}
        hasSignature: {type: boolean, description: The file has a Sigstore bundle}
    VersionComparison:
      type: object
      required: [distribution, from, to, versions, breakingChanges, deprecations, problems]
      properties:
        distribution: {type: string, description: "Collector distribution, such as otelcol-contrib"}
        from: {type: string, description: The version to start from}
        to: {type: string, description: The version to go to}
        versions: {type: array, items: {type: string}, description: "Releases in the range, newest first"}
        breakingChanges:
          type: array
          items: {$ref: "#/components/schemas/ReleaseChange"}
        deprecations:
          type: array
          items: {$ref: "#/components/schemas/ReleaseChange"}
        problems:
          type: array
          items: {type: string}
          description: Why there may be more changes
    ChannelInfoList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/ChannelInfo"}
    ChannelInfo:
      type: object
      required: [name, type, target, events, minSeverity, signed]
      properties:
        name: {type: string}
        type: {type: string, enum: [webhook, teams, slack]}
        target: {type: string, description: Scheme and host of the URL; the rest is a secret}
        events: {type: array, items: {type: string}, description: Names or patterns; empty for all}
        minSeverity: {type: string, enum: [info, warning, critical]}
        signed: {type: boolean, description: Messages carry a signature}
        lastEvent: {type: string, description: The last delivery or attempt}
        lastAt: {type: string, format: date-time}
        succeededAt: {type: string, format: date-time, description: Time of the last successful delivery}
        failingSince: {type: string, format: date-time}
        problem: {type: string, description: Why the last delivery failed}
    FleetVersionOptions:
      type: object
      required: [fleet, distribution, allowed, target, executor, versionPolicy, options, platforms]
      properties:
        fleet: {type: string}
        distribution: {type: string, description: "Collector distribution, such as otelcol-contrib"}
        allowed: {type: boolean, description: A version can be chosen now}
        notAllowedCode: {type: string, enum: [selection_disabled, no_executor, blocking_rollout]}
        notAllowedReason: {type: string, description: "Human-readable explanation, with what to do"}
        target: {$ref: "#/components/schemas/FleetVersionTarget"}
        executor: {type: string, enum: [none, updater, webhook, awx, gitops-pr, manual]}
        versionPolicy: {type: string, description: Rollout policy used for a chosen version}
        activeRollout: {$ref: "#/components/schemas/RolloutSummary"}
        options:
          type: array
          items: {$ref: "#/components/schemas/VersionOption"}
        platforms:
          type: array
          items: {$ref: "#/components/schemas/PlatformCount"}
    VersionOption:
      type: object
      required:
        [version, selectable, known, prerelease, isLatest, isCurrentTarget, isGitVersion,
         isDowngrade, agentsToUpdate, breakingCount, breakingUsedCount, deprecationCount]
      properties:
        version: {type: string}
        selectable: {type: boolean, description: Whether this version can be chosen now}
        reasonCode:
          type: string
          enum:
            [current_target, outside_frame, prerelease_not_allowed, unknown_version,
             downgrade_not_allowed, artifact_unsigned, artifact_incomplete]
        reason: {type: string, description: Why it cannot be chosen}
        known: {type: boolean, description: The release was seen upstream}
        prerelease: {type: boolean}
        isLatest: {type: boolean}
        isCurrentTarget: {type: boolean, description: Whether it is the fleet's target version}
        isGitVersion: {type: boolean, description: The target that Git declares}
        isDowngrade: {type: boolean}
        publishedAt: {type: string, format: date-time}
        agentsToUpdate: {type: integer, format: int64, description: Number of agents that would change to this version}
        breakingCount:
          type: integer
          format: int64
          description: Known breaking changes between the current target and this version
        breakingUsedCount:
          type: integer
          format: int64
          description: Those that affect this fleet's components
        deprecationCount: {type: integer, format: int64, description: Number of deprecations in the changelog}
        changelogMissing:
          type: boolean
          description: A release on the way to this version has no readable changelog, so the counts may be too low
    ArtifactPage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/Artifact"}
        total: {type: integer, format: int64, description: Number of items on all pages}
        limit: {type: integer, description: The most items that one page has}
        offset: {type: integer, description: Number of items before this page}
    ArtifactList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/Artifact"}
    DistributionList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/Distribution"}
    Distribution:
      type: object
      required: [name, binary, builtIn, source, verification]
      properties:
        name: {type: string, description: The value of collector.distribution in a fleet}
        binary: {type: string, description: File name of the collector in its archives}
        builtIn: {type: boolean}
        source: {type: string, description: Base URL of its archives}
        verification: {type: string, enum: [sigstore, public_key, "off"], description: How the server checks signatures}
        signer: {type: string, description: The identity pattern or the key fingerprints; absent when verification is off}
    RelayList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/Relay"}
    Relay:
      type: object
      required: [agentId, hostName, site, url, online, used, heldBytes, loadedBytes, servedBytes, savedBytes, archives]
      properties:
        agentId: {type: string, format: uuid}
        hostName: {type: string}
        site: {type: string, description: site.id of the hosts that it serves}
        url: {type: string, description: Where these hosts reach it}
        online: {type: boolean}
        used: {type: boolean, description: Whether its token's relay label and artifacts.relays allow the site's hosts to use it}
        heldBytes: {type: integer, format: int64, description: "Size of the archives that the relay stores, in bytes"}
        loadedBytes: {type: integer, format: int64, description: From the server since the relay started}
        servedBytes: {type: integer, format: int64, description: To hosts since the relay started}
        savedBytes: {type: integer, format: int64, description: Traffic to the server that was avoided}
        archives:
          type: array
          items: {$ref: "#/components/schemas/RelayedArchive"}
    RelayedArchive:
      type: object
      required: [sha256, bytes]
      properties:
        sha256: {type: string}
        bytes: {type: integer, format: int64, description: In bytes}
        distribution: {type: string, description: Absent if the server no longer knows the archive}
        version: {type: string}
        platform: {type: string, description: As in linux/amd64}
    PrefetchRequest:
      type: object
      required: [distribution, version]
      properties:
        distribution: {type: string, description: "Collector distribution, such as otelcol-contrib"}
        version: {type: string, description: With or without a leading v}
        platforms:
          type: array
          items: {type: string}
          description: Such as linux/amd64
    Artifact:
      type: object
      required: [id, distribution, version, os, arch, format, filename, size, signatureVerified, sourceUrl, status, createdAt, updatedAt, lastUsedAt, fleets]
      properties:
        id: {type: string, format: uuid}
        distribution: {type: string, description: "Collector distribution, such as otelcol-contrib"}
        version: {type: string}
        os: {type: string, description: "Operating system, such as linux"}
        arch: {type: string, description: "CPU architecture, such as amd64"}
        format: {type: string, description: "tar.gz, exe or binary"}
        filename: {type: string}
        size: {type: integer, format: int64, description: In bytes; 0 until it is known}
        sha256: {type: string}
        signatureVerified: {type: boolean}
        signatureIdentity: {type: string, description: The workflow that signed it}
        verificationError: {type: string, description: Why the download was rejected}
        sourceUrl: {type: string}
        status: {type: string, enum: [pending, downloading, ready, failed]}
        error:
          type: string
          description: >-
            Why it failed. A ready artifact has an error if a replica without the file cannot fetch it
            again.
        createdAt: {type: string, format: date-time}
        updatedAt: {type: string, format: date-time}
        lastUsedAt: {type: string, format: date-time}
        fleets:
          type: array
          items: {type: string}
          description: Fleets that target this version
    PlatformCount:
      type: object
      required: [os, arch, agents]
      properties:
        os: {type: string, description: "Operating system, such as linux"}
        arch: {type: string, description: "CPU architecture, such as amd64"}
        agents: {type: integer, format: int64, description: Number of agents}
    FleetVersionTarget:
      type: object
      required: [source, selectionEnabled]
      properties:
        version: {type: string, description: Absent when versions are not managed or the choice is suspended}
        source: {type: string, enum: [git, ui, hold, none]}
        gitVersion: {type: string, description: The target that Git declares}
        selectionEnabled: {type: boolean, description: Git allows choosing the version in the UI}
        frame: {$ref: "#/components/schemas/VersionSelectionSpec"}
        selection: {$ref: "#/components/schemas/FleetVersionSelection"}
    VersionSelectionSpec:
      type: object
      required: [enabled, allowDowngrade, requireReason]
      properties:
        enabled: {type: boolean, description: Whether operators may choose the version}
        versionRange: {type: string, description: "Allowed versions, such as >=0.161.0, <=0.162.0"}
        versions: {type: array, items: {type: string}, description: "Allowed versions, in place of versionRange"}
        allowDowngrade: {type: boolean}
        requireReason: {type: boolean}
        rolloutPolicy: {type: string, description: Policy for rollouts of a chosen version}
    FleetVersionSelection:
      type: object
      required: [fleet, version, state, selectedBy, selectedAt]
      properties:
        fleet: {type: string}
        version: {type: string}
        state: {type: string, enum: [active, invalidated]}
        stateReason: {type: string, description: Why it no longer applies}
        gitVersion: {type: string, description: Target in Git when it was chosen}
        gitCommit: {type: string, description: The revision that was applied when the version was chosen}
        selectedBy: {type: string, description: Principal reference}
        selectedByName: {type: string, description: 'Name of a person or token that still exists; only among the version options'}
        selectedAt: {type: string, format: date-time}
        reason: {type: string}
        rolloutId: {type: string, format: uuid}
        plannedAt: {type: string, format: date-time, description: When the server handled the choice; absent until then}
    SelectFleetVersionRequest:
      type: object
      required: [version]
      properties:
        version: {type: string, description: "Such as 0.162.0, without v"}
        reason: {type: string, description: At most 500 characters}
        expectedTargetVersion:
          type: string
          description: The target that the caller saw; empty for none
    SelectFleetVersionResponse:
      type: object
      required: [target, planned]
      properties:
        target: {$ref: "#/components/schemas/FleetVersionTarget"}
        planned: {type: boolean, description: The leader has planned the fleet with this choice}
        rolloutId: {type: string, format: uuid}
        targets: {type: integer, description: Agents in that rollout}
        message: {type: string}
    ClearVersionRequest:
      type: object
      properties:
        reason: {type: string, description: At most 500 characters}
    GitOpsSyncStatus:
      type: object
      required: [state, source, message, issues, objectCounts]
      properties:
        state:
          type: string
          description: syncing while a new revision is being fetched and validated
          enum: [never, ok, syncing, error]
        source: {type: string, description: "Where the repository is, without credentials"}
        branch: {type: string, description: Absent for a directory}
        path: {type: string, description: Directory in the repository; absent for its root}
        fileUrl:
          type: string
          description: |
            URL template for viewing a file, with `{commit}` and `{path}`; absent if unknown
        appliedCommit: {$ref: "#/components/schemas/GitOpsCommit"}
        appliedAt: {type: string, format: date-time}
        latestCommit: {$ref: "#/components/schemas/GitOpsCommit"}
        unconfirmedRevision:
          {type: string, description: The latest revision if it is waiting for confirmation}
        lastSyncAt: {type: string, format: date-time}
        lastSuccessAt:
          type: string
          format: date-time
          description: When a sync last confirmed that the latest revision is applied
        message: {type: string, description: Why the last sync failed; empty when it did not}
        issues:
          type: array
          items: {$ref: "#/components/schemas/GitOpsIssue"}
        objectCounts:
          type: object
          description: Object counts by kind in the active revision
          additionalProperties: {type: integer}
    GitOpsCommit:
      type: object
      required: [sha, author, message, time]
      properties:
        sha: {type: string, description: "For a directory, a hash of its files"}
        author: {type: string, description: Empty for a directory}
        message: {type: string, description: Empty for a directory}
        time:
          type: string
          format: date-time
          description: Commit time; for a directory, when it was first read
    CommitPage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/CommitSummary"}
        total: {type: integer, format: int64, description: Number of items on all pages}
        limit: {type: integer, description: The most items that one page has}
        offset: {type: integer, description: Number of items before this page}
    CommitSummary:
      type: object
      required:
        [sha, subject, message, author, time, result, syncedAt, active, changedObjects, fleets,
         errors, warnings]
      properties:
        sha: {type: string, description: "For a directory, a hash of its files"}
        lastChange:
          type: string
          description: >-
            The latest commit of this sync that changed `gitops.path`, if that is not `sha`. Message, author,
            time and URL are then those of that commit
        subject: {type: string, description: The first line of the message; empty for a directory}
        message: {type: string}
        author: {type: string}
        time: {type: string, format: date-time}
        url: {type: string, description: "The commit in the forge's web UI, if known"}
        result: {type: string, enum: [applied, invalid, held_back]}
        syncedAt: {type: string, format: date-time}
        active: {type: boolean, description: Whether it is the active revision}
        changedObjects:
          type: array
          items: {type: string}
          description: The objects that changed, each as kind and name
        fleets:
          type: array
          description: Fleets whose configurations it can change
          items: {type: string}
        errors: {type: integer, description: Number of validation errors}
        warnings: {type: integer, description: "Number of warnings, of those that the caller may see"}
        newWarnings:
          type: integer
          description: Number of warnings that the revision before did not have, of those that the caller may see
        moves:
          type: array
          description: Not in lists. Agents that change their fleet, largest group first; at most 200, absent when there are none
          items: {$ref: "#/components/schemas/AgentMove"}
        moveApprovals:
          type: array
          description: Not in lists. The fleets that have to approve the revision; absent when there are none
          items: {$ref: "#/components/schemas/MoveApproval"}
        rolloutResults:
          type: array
          description: Only in lists. The latest rollout of each kind that the commit started in each visible fleet
          items: {$ref: "#/components/schemas/CommitRolloutResult"}
        commits:
          type: array
          description: The commits since the revision applied before, of those that the caller may see; newest first, at most 100. Absent if they are not known
          items: {$ref: "#/components/schemas/FleetCommit"}
        shippedWith: {type: string, description: "Of a rejected or held revision, the later one that applied its commits"}
        blockedBy: {$ref: "#/components/schemas/CommitBlocker"}
    CommitBlocker:
      type: object
      description: The files that got a revision rejected, until it ships with a later one. A limited caller gets it if the revision changes one of their fleets
      required: [text, files]
      properties:
        text: {type: string, description: One sentence}
        files:
          type: array
          description: At most 20
          items: {$ref: "#/components/schemas/InvalidFile"}
    InvalidFile:
      type: object
      required: [file]
      properties:
        file: {type: string, description: File in the repository}
        boundary: {type: string, description: The innermost boundary around the file}
    FleetCommit:
      type: object
      description: A commit of the branch; a merge stands for the commits that it brings. Subject and author are empty for a directory, and for commits that the server could not tell apart
      required: [sha, subject, author, revision, fleets]
      properties:
        sha: {type: string, description: Commit hash}
        subject: {type: string, description: The first line of the commit message}
        author: {type: string}
        revision: {type: string, description: The revision with which it was synced}
        fleets:
          type: array
          description: The fleets that it touches, of those that the caller sees
          items: {type: string}
        hiddenFleets: {type: integer, description: Number of other fleets that it touches; absent for none}
    GitRevert:
      type: object
      description: How to undo a fleet's change in Git
      required: [text, commits, fleets, warnings]
      properties:
        command: {type: string, description: Absent unless the commits are known exactly}
        text: {type: string, description: "What the command does and to which fleets, or why there is none"}
        commits:
          type: array
          description: The commits of the change that Git has not undone yet; newest first, at most 100
          items: {$ref: "#/components/schemas/FleetCommit"}
        fleets:
          type: array
          description: The fleets that the command can change, of those that the caller sees
          items: {type: string}
        hiddenFleets: {type: integer, description: Number of other fleets that it can change; absent for none}
        warnings:
          type: array
          description: Possible conflicts with later commits, and what else the command undoes
          items: {type: string}
    CommitRolloutResult:
      type: object
      required: [status, regression, rollouts]
      properties:
        status:
          type: string
          enum:
            [pending, running, waiting_approval, paused, completed, failed, aborted, rolling_back,
             rolled_back, superseded, waiting_promotion, held]
          description: waiting_promotion and held count the fleets whose rollout waits for an earlier fleet; after the promotion they count as pending
        regression: {type: boolean, description: Whether a regression was found after these rollouts completed}
        rollouts: {type: integer, description: Number of rollouts with this result}
    CommitDetail:
      type: object
      required: [commit, issues, rollouts]
      properties:
        commit: {$ref: "#/components/schemas/CommitSummary"}
        issues:
          type: array
          description: The revision's errors and warnings, including those that it did not introduce
          items: {$ref: "#/components/schemas/GitOpsIssue"}
        rollouts:
          type: array
          description: At most 500; live ones first, then by fleet
          items: {$ref: "#/components/schemas/RolloutSummary"}
        contains:
          type: boolean
          description: Whether the commit in the parameter `contains` is this one or a known ancestor
        withoutRollout:
          type: array
          description: The affected fleets that have no rollout of an applied commit; at most 200
          items: {$ref: "#/components/schemas/MissingRollout"}
        stages:
          type: array
          description: >-
            The affected fleets that `rollout.after` orders, by stage and name; absent when there are none.
            The commit is not rolled out while one of them is waiting_promotion or held
          items: {$ref: "#/components/schemas/CommitStage"}
        fleetStates:
          type: array
          description: The visible fleets whose history has the commit or has yet to record it, by name; at most 200
          items: {$ref: "#/components/schemas/CommitFleetState"}
    CommitFleetState:
      type: object
      description: The state of a commit in one fleet
      required: [fleetName, commitState, commit, text, next]
      properties:
        fleetName: {type: string}
        commitState:
          type: string
          description: "The state to show. in_effect: the hosts' revision contains it, although a later commit may override its values"
          enum: [waiting, rolling_out, stopped, in_effect, undone]
        commit: {$ref: "#/components/schemas/CommitTitle"}
        text: {type: string, description: The reason for the state}
        next: {$ref: "#/components/schemas/NextStep"}
    CommitStage:
      type: object
      description: Where a commit is in one fleet
      required: [stage, fleetName, visible, after, state]
      properties:
        stage: {type: integer, description: "From 1; higher than that of the fleets in `after`"}
        fleetName: {type: string}
        visible: {type: boolean, description: "False for a fleet that the caller cannot see, which has only a state and `until`"}
        after:
          type: array
          description: The listed fleets that come before this one
          items: {type: string}
        state:
          type: string
          description: >-
            waiting_promotion or held before the promotion; then no_rollout or the status of the rollout; then
            regression, or, while a later fleet waits, soaking, unproven, failing or reverted
          enum:
            [waiting_promotion, held, no_rollout, pending, running, waiting_approval, paused, completed, failed,
             aborted, rolling_back, rolled_back, superseded, regression, soaking, unproven, failing, reverted]
        text: {type: string, description: The reason for the state}
        until: {type: string, format: date-time, description: "When the soak ends, if it stays clean"}
        rolloutId: {type: string, format: uuid}
        promotion: {$ref: "#/components/schemas/PromotionStage"}
    MissingRollout:
      type: object
      required: [fleetName, reason, text]
      properties:
        fleetName: {type: string}
        reason:
          type: string
          enum:
            [later_commit, fleet_deleted, pinned, changes_stopped, previous_rollout, pending, stopped_rollout,
             render_error, no_change, promotion]
        text: {type: string, description: "Why the fleet has no rollout, in one sentence"}
        rolloutId: {type: string, format: uuid, description: The rollout that the text names}
    CommitApproval:
      type: object
      properties:
        reason: {type: string, maxLength: 1000, description: For the timelines and the audit log}
        waves:
          type: array
          description: The waves that the approver saw; if omitted, all that are waiting now
          items: {$ref: "#/components/schemas/CommitWave"}
    CommitWave:
      type: object
      required: [rolloutId, wave]
      properties:
        rolloutId: {type: string, format: uuid}
        wave: {type: integer, minimum: 0, description: "Index of the wave, from 0"}
    CommitApprovalResultList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/CommitApprovalResult"}
    CommitApprovalResult:
      type: object
      required: [rolloutId, fleetName, wave, approved]
      properties:
        rolloutId: {type: string, format: uuid}
        fleetName: {type: string}
        wave: {type: integer, description: "Index of the wave, from 0"}
        approved: {type: boolean, description: Whether this request approved the wave}
        error: {type: string, description: Why the approval was rejected}
    CommitTitle:
      type: object
      description: |
        The latest commit, up to the rollout's revision, that changed the fleet; only for rollouts that
        Git started. Subject and author are empty for a directory, and for a limited caller whose fleets it does not change
      required: [sha, subject, author]
      properties:
        sha: {type: string, description: Commit hash}
        subject: {type: string, description: The first line of the commit message}
        author: {type: string}
    GitOpsObjectRefList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/GitOpsObjectRef"}
    GitOpsObjectRef:
      type: object
      required: [kind, name, file, line]
      properties:
        kind: {type: string, description: Such as Fleet or Blueprint}
        name: {type: string}
        file: {type: string, description: File in the repository}
        line: {type: integer, description: "Line in the file, from 1"}
    MoveApprovalRequest:
      type: object
      required: [revision, fleet]
      properties:
        revision: {type: string, description: The hash of the latest revision or a unique prefix of 7 or more digits}
        fleet: {type: string, description: The fleet that loses the agents}
        reason: {type: string, maxLength: 1000, description: For the audit log}
    AgentMove:
      type: object
      description: Agents that a revision takes from one fleet to another
      required: [agents, text]
      properties:
        from: {type: string, description: The fleet that loses them; absent if the caller cannot see it}
        to: {type: string, description: The fleet that gets them; absent if the caller cannot see it}
        agents: {type: integer, description: Number of agents that move}
        fromAgents: {type: integer, description: Number of agents that `from` had before}
        text: {type: string, description: Such as "payments takes 3 of 3 agents from web"}
    MoveApproval:
      type: object
      description: The approval that a fleet with `requireMoveApproval` has to give before a revision is applied
      required: [fleet, text]
      properties:
        fleet: {type: string, description: The fleet that has to approve}
        text: {type: string, description: What the revision does to the fleet}
        approvedBy: {type: string, description: The approver's name; absent until it is approved}
        approvedAt: {type: string, format: date-time, description: When it was approved}
    GitOpsConfirmation:
      type: object
      required: [revision]
      properties:
        revision: {type: string, description: As in unconfirmedRevision}
    GitOpsPlanRequest:
      type: object
      description: Either a branch or files
      properties:
        branch: {type: string, description: A branch of the configured repository}
        files:
          type: array
          description: Every YAML file in the repository
          items: {$ref: "#/components/schemas/GitOpsPlanFile"}
    GitOpsPlanFile:
      type: object
      required: [path, content]
      properties:
        path: {type: string, description: "Relative to the directory that the server reads, with forward slashes"}
        content: {type: string}
    GitOpsPlan:
      type: object
      required: [revision, valid, issues, removed, agents, changed, losses, fleets, pins]
      properties:
        revision: {type: string, description: The revision that was planned}
        base: {type: string, description: The active revision}
        valid: {type: boolean, description: "Whether the server would apply it; if not, see issues"}
        issues:
          type: array
          items: {$ref: "#/components/schemas/GitOpsIssue"}
        confirmation:
          type: string
          description: Why the revision would wait until an administrator confirms it
        removed:
          type: array
          description: Deleted objects, such as Fleet/edge
          items: {type: string}
        agents: {type: integer, description: Agents evaluated}
        changed: {type: integer, description: Agents whose configuration changes}
        losses:
          type: array
          description: Agents that lose their fleet or their configuration, largest group first
          items: {$ref: "#/components/schemas/GitOpsPlanLoss"}
        moves:
          type: array
          description: Agents that change their fleet, largest group first; at most 200, absent when there are none
          items: {$ref: "#/components/schemas/AgentMove"}
        moveApprovals:
          type: array
          description: The fleets that have to approve the revision; absent when there are none
          items: {$ref: "#/components/schemas/MoveApproval"}
        fleets:
          type: array
          description: Fleets in which something changes, by name
          items: {$ref: "#/components/schemas/GitOpsPlanFleet"}
        stages:
          type: array
          description: The order in which fleets get the change; absent when no changed fleet has `rollout.after`
          items: {$ref: "#/components/schemas/GitOpsPlanStage"}
        pins:
          type: array
          description: Every pinned fleet, by name
          items: {$ref: "#/components/schemas/GitOpsPlanPin"}
        hostVersions:
          type: array
          description: New target versions of supervisors and updaters; absent when there are none
          items: {$ref: "#/components/schemas/GitOpsPlanHostVersion"}
        missingDeclarations:
          type: array
          description: Files that declare the effects that the configurations show; absent when there are none
          items: {$ref: "#/components/schemas/GitOpsPlanDeclaration"}
        missingFactors:
          type: array
          description: Components whose volume probably changes by a factor that only data can give; absent when there are none
          items: {$ref: "#/components/schemas/GitOpsPlanMissingFactor"}
        rolloutNotices:
          type: array
          description: What happens to pauses of operators, and to rollouts whose freezes are edited; absent when there are none
          items: {$ref: "#/components/schemas/GitOpsPlanRolloutNotice"}
    GitOpsPlanRolloutNotice:
      type: object
      required: [kind, fleet, rolloutId, text]
      properties:
        kind:
          type: string
          description: "pause_stays, pause_ends, freeze_holds, freeze_releases or freeze_changes; more may be added"
        fleet: {type: string}
        rolloutId: {type: string, format: uuid, description: "The existing rollout. For a hold without one, as after a restore, the ID of the hold"}
        text: {type: string, description: The notice as myrctl plan prints it}
    GitOpsPlanDeclaration:
      type: object
      description: A Change object to commit with the revision, if its effects are intended
      required: [path, fleets, yaml]
      properties:
        path: {type: string, description: A proposed path in the repository}
        fleets: {type: array, description: The fleets that it names, items: {type: string}}
        yaml: {type: string, description: The content of the file}
    GitOpsPlanMissingFactor:
      type: object
      description: A changed component without a declared factor
      required: [fleet, kind, component, signal]
      properties:
        fleet: {type: string, description: The fleet's name}
        kind: {type: string, description: Either receiver or processor}
        component: {type: string, description: The component's ID}
        signal: {type: string, description: "The signal, such as logs"}
    GitOpsPlanHostVersion:
      type: object
      description: A version that is rolled out to the hosts of a fleet that allow it
      required: [fleet, program, to]
      properties:
        fleet: {type: string}
        program: {type: string, enum: [supervisor, updater], description: What gets the version}
        from: {type: string, description: The target in the active revision; absent when it names none}
        to: {type: string, description: The target in the planned revision}
    GitOpsPlanStage:
      type: object
      required: [stage, fleet, after]
      properties:
        stage: {type: integer, description: "From 1; higher than that of the fleets in `after`"}
        fleet: {type: string}
        after:
          type: array
          description: The fleets of its `rollout.after` in which the change has to soak
          items: {type: string}
        soak: {type: string, description: "Present if the fleet has `rollout.after`, such as 2h0m0s"}
        withoutAgents:
          type: array
          description: The fleets of `after` that would hold the change, because they have no agents
          items: {type: string}
        behind: {type: string, description: The latest revision that is already waiting for this fleet}
        behindCommit: {type: string, description: "The commit of `behind` that concerns this fleet, if the revision ends with another one"}
        held: {type: string, description: Why the revision would be held if it were applied now}
    GitOpsPlanPin:
      type: object
      required: [fleet, revision, ends, remaining]
      properties:
        fleet: {type: string}
        revision: {type: string, description: What the fleet is pinned to}
        label: {type: string, description: "The name of `revision` in the fleet's status, after the fleet's own commits"}
        ends: {type: boolean, description: Whether the planned revision would end the pin}
        remaining:
          type: array
          description: Reverted settings that the planned revision still has
          items: {type: string}
        waitingAgents: {type: integer, description: Number of agents from other fleets that keep their configuration until the pin ends; absent if there are none}
        appliesAgain: {type: boolean, description: "Present if the fleet is not pinned now, and the planned revision would restore its pin"}
        undoneCommit: {type: string, description: The first digits of the commit whose undo made the pin; absent for other pins}
    GitOpsPlanLoss:
      type: object
      description: Agents that keep what they run and get nothing new
      required: [kind, reason, agents, examples]
      properties:
        kind: {type: string, enum: [no_fleet, ambiguous, not_rendered]}
        fleet: {type: string, description: The fleet that they are in now}
        reason: {type: string}
        agents: {type: integer, description: Number of agents}
        examples:
          type: array
          description: A few of their host names
          items: {type: string}
    GitOpsPlanFleet:
      type: object
      required: [name, agents, changed, atOnce, distinctChanges, changes, newReferences]
      properties:
        name: {type: string}
        agents: {type: integer, description: Its agents after the change}
        changed: {type: integer, description: Agents whose configuration changes}
        atOnce:
          type: integer
          description: |
            Agents that change without a rollout: they come from another fleet, have no configuration yet,
            or missed a finished rollout
        distinctChanges:
          type: integer
          description: Number of different changes, also those that are not listed in changes
        changes:
          type: array
          description: The most common changes first
          items: {$ref: "#/components/schemas/RolloutChange"}
        newReferences:
          type: array
          description: "What the change newly needs on the hosts, the most common first; at most 100"
          items: {$ref: "#/components/schemas/NewReference"}
        rollout: {$ref: "#/components/schemas/GitOpsPlanRollout"}
        version: {$ref: "#/components/schemas/GitOpsPlanVersion"}
        restart: {$ref: "#/components/schemas/GitOpsPlanRestart"}
        pipelines: {$ref: "#/components/schemas/GitOpsPlanPipelines"}
    GitOpsPlanRestart:
      type: object
      description: What the collectors lose or send twice when they restart for this change
      required: [agents, checked, costs]
      properties:
        agents: {type: integer, description: Collectors that restart for another configuration or version}
        checked:
          type: integer
          description: How many of them were checked; the server checks the 200 most common changes of a fleet
        costs:
          type: array
          description: The most harmful first; at most 20
          items: {$ref: "#/components/schemas/GitOpsPlanRestartCost"}
        omittedCosts: {type: integer, description: "How many further costs the list leaves out, if any"}
    GitOpsPlanPipelines:
      type: object
      description: What a comparison of the pipelines before and after the change shows
      required: [changes, omittedChanges, uncheckedAgents]
      properties:
        changes:
          type: array
          description: At most 20
          items: {$ref: "#/components/schemas/GitOpsPlanPipelineChange"}
        omittedChanges: {type: integer, description: How many further changes the list leaves out}
        uncheckedAgents:
          type: integer
          description: Agents beyond the 200 most common changes of the fleet, or with too many paths to compare
        masking:
          type: array
          description: "What the change does to masking, losses first; at most 20, and absent if it does nothing"
          items: {$ref: "#/components/schemas/MaskingChange"}
    GitOpsPlanPipelineChange:
      type: object
      required: [kind, component, message, agents]
      properties:
        kind:
          type: string
          description: "second_path, closed_address, leaves_path, local_sink or sent_again; more may be added"
        component: {type: string, description: "ID of the receiver, processor or exporter"}
        message: {type: string}
        agents: {type: integer, description: How many of the checked agents it applies to}
    GitOpsPlanRestartCost:
      type: object
      required: [kind, component, message, agents]
      properties:
        kind:
          type: string
          description: "queue_abandoned, position_abandoned, sent_again, no_stored_position or udp_source; more may be added"
        component: {type: string, description: ID of the receiver or exporter}
        message: {type: string}
        agents: {type: integer, description: How many of the checked agents it applies to}
    GitOpsPlanRollout:
      type: object
      description: How the change reaches the agents
      required: [policy, waves]
      properties:
        policy: {type: string, description: Name of the rollout policy}
        waves:
          type: array
          items: {$ref: "#/components/schemas/GitOpsPlanWave"}
        estimate: {$ref: "#/components/schemas/RolloutEstimate"}
        replaces: {type: string, format: uuid, description: A live rollout that would be replaced}
        follows: {type: string, format: uuid, description: A live rollout that has to finish first}
    GitOpsPlanWave:
      type: object
      required: [name, agents, offline, requireApproval]
      properties:
        name: {type: string}
        agents: {type: integer, description: Number of agents}
        offline: {type: integer, description: How many of them are offline}
        requireApproval: {type: boolean}
    GitOpsPlanVersion:
      type: object
      description: The fleet's new target version
      required: [to, agents, executor]
      properties:
        to: {type: string, description: As DISTRIBUTION/VERSION if the fleet's distribution changes}
        agents: {type: integer, description: Collectors running a different version}
        executor: {type: string, description: "What performs the version updates, such as updater"}
    GitOpsIssue:
      type: object
      required: [code, severity, message, file, line, column, object, path]
      properties:
        code: {type: string, description: "Issue code, such as unknown_field; myrctl explain describes it"}
        severity: {type: string, enum: [error, warning, info]}
        message: {type: string}
        file: {type: string, description: File in the repository}
        line: {type: integer, description: "Line in the file, from 1"}
        column: {type: integer, description: "Column in the line, from 1"}
        object: {type: string, description: "Kind and name, such as Fleet/linux-hosts"}
        path: {type: string, description: "Field of the object, such as spec.blueprint"}
        preexisting:
          type: boolean
          description: >-
            Present on the issues of a commit that the revision before it had too, and on the warnings of a
            rollout that the revision it replaces had too. File and line may have changed
    GitOpsSyncPage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/GitOpsSync"}
        total: {type: integer, format: int64, description: Number of items on all pages}
        limit: {type: integer, description: The most items that one page has}
        offset: {type: integer, description: Number of items before this page}
    GitOpsSync:
      type: object
      required: [id, at, result, changedObjects, errors, warnings, message]
      properties:
        id: {type: integer, format: int64}
        at: {type: string, format: date-time}
        commit: {$ref: "#/components/schemas/GitOpsCommit"}
        result:
          type: string
          description: held_back means waiting for confirmation
          enum: [applied, unchanged, invalid, held_back, error]
        changedObjects:
          type: array
          items: {type: string}
          description: The objects that changed, each as kind and name
        errors: {type: integer, description: Number of validation errors}
        warnings: {type: integer, description: Number of validation warnings}
        message: {type: string}
    TokenRevocationRequest:
      type: object
      properties:
        keepEnrollmentTokens: {type: boolean, description: "For a planned rotation: leaves its enrollment tokens unchanged"}
    TokenRevocation:
      type: object
      required: [apiTokens, enrollmentTokens, changes, truncated]
      properties:
        apiTokens:
          type: array
          description: The names of the API tokens that are revoked with it
          items: {type: string}
        enrollmentTokens:
          type: array
          description: Those that it or its API tokens created, unless revoked before. Kept ones first
          items: {$ref: "#/components/schemas/DependentEnrollmentToken"}
        changes:
          type: array
          description: Their other changes in the audit log, newest first. None is undone
          items: {$ref: "#/components/schemas/TokenChanges"}
        truncated: {type: boolean, description: A list was cut after 1000 items. The revocation covers all}
    DependentEnrollmentToken:
      type: object
      required: [id, name, effect, hostCredentials, sharingAgents]
      properties:
        id: {type: string}
        name: {type: string}
        fleet: {type: string, description: Whose host secrets it can download}
        effect: {type: string, enum: [keep, expire, revoke], description: "Whether it is valid, expired or revoked afterwards"}
        hostCredentials: {type: integer, format: int64, description: Hosts whose credential stays valid}
        sharingAgents: {type: integer, format: int64, description: "Collectors, updaters and relays that connect with the token itself"}
    TokenChanges:
      type: object
      required: [actor, action, count, lastAt]
      properties:
        actor: {type: string, description: Principal reference}
        action: {type: string, description: Audit action}
        count: {type: integer, format: int64, description: Number of audit entries}
        lastAt: {type: string, format: date-time}
    ApiTokenList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/ApiToken"}
    FleetScope:
      type: object
      description: The fleets that a person or token is limited to
      properties:
        sees:
          type: array
          items: {type: string, maxLength: 63}
          description: Absent means all fleets
        changes:
          type: array
          items: {type: string, maxLength: 63}
          description: The subset that may be changed; absent means all visible fleets
    ApiToken:
      type: object
      required: [id, name, displayPrefix, role, createdBy, createdAt]
      properties:
        id: {type: string}
        name: {type: string}
        displayPrefix: {type: string, description: The token's prefix}
        role: {type: string, enum: [viewer, operator, admin]}
        fleets: {$ref: "#/components/schemas/FleetScope"}
        createdBy: {type: string, description: Principal reference}
        createdAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
        lastUsedAt: {type: string, format: date-time}
        revokedAt: {type: string, format: date-time}
    ApiTokenRequest:
      type: object
      required: [name, role]
      properties:
        name: {type: string, maxLength: 100}
        role: {type: string, enum: [viewer, operator, admin]}
        fleets: {$ref: "#/components/schemas/FleetScope"}
        expiresAt: {type: string, format: date-time, description: Defaults to the maximum lifetime}
    CreatedApiToken:
      type: object
      required: [token, secret]
      properties:
        token: {$ref: "#/components/schemas/ApiToken"}
        secret: {type: string, format: password, description: The token to authenticate with; no later response has it}
    EnrollmentTokenList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/EnrollmentToken"}
    EnrollmentToken:
      type: object
      required: [id, name, displayPrefix, labels, multiplex, createdBy, createdAt, useCount, agents]
      properties:
        id: {type: string}
        name: {type: string}
        displayPrefix: {type: string, description: The token's prefix}
        labels:
          type: object
          description: Assigned to agents that enroll with it
          additionalProperties: {type: string}
        multiplex: {type: boolean, description: One connection may carry many agents}
        createdBy: {type: string, description: Principal reference}
        createdAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
        lastUsedAt: {type: string, format: date-time}
        revokedAt: {type: string, format: date-time}
        useCount: {type: integer, format: int64, description: How often agents connected with it}
        agents:
          type: integer
          format: int64
          description: Agents bound to this token or to one of its host credentials, not counting their updaters
        hostCredentials:
          type: integer
          format: int64
          description: Hosts with a valid credential that was issued for this token, connected or not
        fleet: {type: string, description: The only fleet whose host secrets its hosts may get}
        successor: {type: string, description: ID of the token to which its agents may move without a re-enroll}
        awaitsAdmission: {type: boolean, description: "Refused since a restore, until an administrator admits it"}
        creatorRevoked: {type: boolean, description: Created with an API token that is now revoked}
    EnrollmentTokenChange:
      type: object
      description: A field that is absent stays as it is
      properties:
        fleet: {type: string, maxLength: 63, description: "The fleet limit, also of the host credentials that inherit it; empty removes it"}
        successor: {type: string, maxLength: 36, description: "ID of a token with the same fleet limit; empty removes the successor"}
        expire: {type: boolean, description: "True lets the token expire now, which disconnects agents that store it. Its host credentials stay valid"}
    AgentCredential:
      type: object
      required: [type]
      properties:
        type:
          type: string
          description: "`host` (a credential of its own), `shared_token`, `certificate`, `none`, `released` (waits for a new one) or `revoked`"
        tokenId: {type: string, description: "The enrollment token, or the one for which the host credential was issued"}
        tokenName: {type: string, description: That token's name}
        issuedAt: {type: string, format: date-time}
        revoked: {type: boolean, description: Whether the token or host credential is revoked}
        fleet: {type: string, description: The only fleet whose host secrets the host may get}
        fleetInherited: {type: boolean, description: Whether the fleet limit follows that of the token}
    HostLimitRequest:
      type: object
      properties:
        fleet: {type: string, maxLength: 63, description: "The host's own fleet limit; empty for none"}
        inherit: {type: boolean, description: True lets the limit follow that of the enrollment token again}
    EnrollmentTokenRequest:
      type: object
      required: [name]
      properties:
        name: {type: string, maxLength: 100}
        labels:
          type: object
          description: Given to the agents that enroll with the token
          additionalProperties: {type: string}
        multiplex: {type: boolean, description: "Whether one connection may speak for many agents, as a gateway's does"}
        expiresAt: {type: string, format: date-time}
        fleet: {type: string, maxLength: 63, description: "The only fleet whose host secrets its hosts may get; by default that of the token that it replaces"}
        replaces: {type: string, maxLength: 36, description: ID of the token whose successor it becomes}
    CreatedEnrollmentToken:
      type: object
      required: [token, secret]
      properties:
        token: {$ref: "#/components/schemas/EnrollmentToken"}
        secret: {type: string, format: password, description: The token to authenticate with; no later response has it}
    RolloutPage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/RolloutSummary"}
        total: {type: integer, format: int64, description: Number of items on all pages}
        limit: {type: integer, description: The most items that one page has}
        offset: {type: integer, description: Number of items before this page}
    RolloutSummary:
      type: object
      required:
        [id, kind, fleetName, policyName, status, toRef, currentWave, waveCount, counts, createdBy,
         origin, createdAt, updatedAt]
      properties:
        id: {type: string, format: uuid}
        kind: {type: string, enum: [config, version]}
        hostPackage:
          type: string
          enum: [supervisor, updater, connection, secrets]
          description: Present for a host rollout, whose kind is version and whose references are versions of this package
        description: {type: string, description: What the version of a host package contains}
        fleetName: {type: string}
        policyName: {type: string}
        status:
          type: string
          enum:
            [pending, running, waiting_approval, paused, completed, failed, aborted, rolling_back,
             rolled_back, superseded]
        statusReason: {type: string, description: "Human-readable reason for the status"}
        failures: {$ref: "#/components/schemas/RolloutFailures"}
        fromRef:
          type: string
          description: Previous revision or version; absent if it differed between agents
        toRef: {type: string, description: Repository revision or collector version}
        toDistribution: {type: string, description: Present if a version rollout moves agents to this distribution}
        gitCommit: {type: string, description: The repository revision that the rollout was created from}
        causedBy: {$ref: "#/components/schemas/CommitTitle"}
        commits:
          type: array
          description: The commits that it brings to its fleet; newest first, at most 100. Absent for a directory, and if Git did not start it or they are not known
          items: {$ref: "#/components/schemas/FleetCommit"}
        currentWave: {type: integer, description: "Index of the current or next wave, from 0"}
        waveCount: {type: integer}
        counts: {$ref: "#/components/schemas/RolloutCounts"}
        createdBy: {type: string, description: "Principal reference, or gitops"}
        origin:
          type: string
          enum: [gitops, ui]
          description: gitops for a commit; ui for an operator's version choice, revert or restart, also through the API
        purpose: {type: string, enum: [revert, restart], description: Absent for a change from Git or a version}
        expedited: {type: boolean, description: Present when the revert skips approvals and maintenance windows}
        catchUp: {type: boolean, description: Present when all its agents have missed a completed rollout of the same configuration}
        requestReason: {type: string, description: The reason that the operator gave for starting it}
        createdAt: {type: string, format: date-time}
        startedAt: {type: string, format: date-time}
        updatedAt: {type: string, format: date-time}
        finishedAt: {type: string, format: date-time}
        waiting:
          description: Only waits that need a person; get the rollout for the rest
          $ref: "#/components/schemas/Waiting"
        regression: {type: string, description: "The first finding after the rollout completed; absent if there is none"}
    Rollout:
      type: object
      required:
        [id, kind, fleetName, policyName, policy, status, toRef, currentWave, waves, counts,
         createdBy, origin, createdAt, updatedAt, actions]
      properties:
        id: {type: string, format: uuid}
        kind: {type: string, enum: [config, version]}
        hostPackage:
          type: string
          enum: [supervisor, updater, connection, secrets]
          description: Present for a host rollout, whose kind is version and whose references are versions of this package
        description: {type: string, description: What the version of a host package contains}
        fleetName: {type: string}
        policyName: {type: string}
        policy:
          type: object
          description: |
            The policy as it was when the rollout was created, with later edits of its freezes and every default filled in; path
            and commit are empty for the built-in one
          additionalProperties: true
        status:
          type: string
          enum:
            [pending, running, waiting_approval, paused, completed, failed, aborted, rolling_back,
             rolled_back, superseded]
        statusReason: {type: string, description: "Human-readable reason for the status"}
        failures: {$ref: "#/components/schemas/RolloutFailures"}
        fromRef:
          type: string
          description: Previous revision or version; absent if it differed between agents
        toRef: {type: string, description: Repository revision or collector version}
        toDistribution: {type: string, description: Present if a version rollout moves agents to this distribution}
        gitCommit: {type: string, description: The repository revision that the rollout was created from}
        causedBy: {$ref: "#/components/schemas/CommitTitle"}
        commits:
          type: array
          description: The commits that it brings to its fleet; newest first, at most 100. Absent for a directory, and if Git did not start it or they are not known
          items: {$ref: "#/components/schemas/FleetCommit"}
        gitRevert: {$ref: "#/components/schemas/GitRevert"}
        holds:
          type: array
          description: The holds that a resume or retry of this rollout releases; absent if there is none
          items: {$ref: "#/components/schemas/Hold"}
        warnings:
          type: array
          description: The revision's warnings that concern the fleet; absent if there are none
          items: {$ref: "#/components/schemas/GitOpsIssue"}
        executor:
          type: string
          description: The version executor; absent for configuration rollouts
          enum: [updater, webhook, awx, gitops-pr, manual]
        currentWave: {type: integer, description: "Index of the current or next wave, from 0"}
        waves:
          type: array
          items: {$ref: "#/components/schemas/RolloutWave"}
        counts: {$ref: "#/components/schemas/RolloutCounts"}
        createdBy: {type: string, description: "Principal reference, or gitops"}
        createdByName: {type: string, description: Name of a person or token that still exists}
        origin:
          type: string
          enum: [gitops, ui]
          description: gitops for a commit; ui for an operator's version choice, revert or restart, also through the API
        purpose: {type: string, enum: [revert, restart], description: Absent for a change from Git or a version}
        expedited: {type: boolean, description: Present when the revert skips approvals and maintenance windows}
        catchUp: {type: boolean, description: Present when all its agents have missed a completed rollout of the same configuration}
        requestReason: {type: string, description: The reason that the operator gave for starting it}
        createdAt: {type: string, format: date-time}
        startedAt: {type: string, format: date-time}
        updatedAt: {type: string, format: date-time}
        finishedAt: {type: string, format: date-time}
        previousRevision: {type: string, description: The last completed revision that this rollout replaces}
        newReferences:
          type: array
          description: "What the change newly needs on the hosts, the most common first; at most 100"
          items: {$ref: "#/components/schemas/NewReference"}
        commit: {$ref: "#/components/schemas/RolloutCommit"}
        waiting: {$ref: "#/components/schemas/Waiting"}
        estimate: {$ref: "#/components/schemas/RolloutEstimate"}
        actions:
          type: array
          items: {$ref: "#/components/schemas/RolloutAction"}
        analysis: {$ref: "#/components/schemas/RolloutAnalysis"}
        stillChanged: {$ref: "#/components/schemas/ChangedHosts"}
        rolledBackAfterFailure: {$ref: "#/components/schemas/RolledBackHosts"}
        droppedByRestarts: {$ref: "#/components/schemas/DroppedByRestarts"}
        dataFlowNotChecked: {type: string, description: "What a rollout without self-telemetry does not check, as one phrase"}
        volume: {$ref: "#/components/schemas/RolloutVolume"}
        declarations:
          type: array
          description: The declared effects that hold for at least one agent, from the first round of the analysis on; absent when there are none
          items: {$ref: "#/components/schemas/RolloutDeclaration"}
        next:
          description: Absent if the rollout has ended and needs nothing
          $ref: "#/components/schemas/NextStep"
    RolloutDeclaration:
      type: object
      description: An entry of a Change object in Git
      required: [change, kind, component, effect, file, line]
      properties:
        change: {type: string, description: The object's name}
        kind: {type: string, description: "One of receiver, processor, exporter and connector"}
        component: {type: string, description: The component's ID}
        signal: {type: string, description: Absent for each signal}
        effect: {type: string, description: "One of factor, between, and the entry's effect, such as fewer or removed"}
        factor: {type: number, description: Items after the change divided by those before}
        minFactor: {type: number, description: The lower end of a range}
        maxFactor: {type: number, description: The upper end of a range}
        mayBeIdle: {type: boolean, description: True for a new receiver that needs no traffic to be promoted}
        file: {type: string, description: The path in the repository}
        line: {type: integer, description: The entry's line}
    RolloutVolume:
      type: object
      description: |
        What a rollout has done to the bytes that exporters queue, as uncompressed OTLP protobuf.
        Absent until an agent has reported bytes before and after the change
      required: [text, agents, beforeBytesPerDay, afterBytesPerDay, marginBytesPerDay, unmeasuredExporters]
      properties:
        text: {type: string, description: The result as a sentence}
        agents: {type: integer, description: Agents that the figures cover}
        beforeBytesPerDay: {type: number, description: "Before the change, scaled to the input after it"}
        afterBytesPerDay: {type: number, description: After the change}
        changeBytesPerDay: {type: number, description: Negative for a saving; absent if the difference is within the margin}
        marginBytesPerDay: {type: number, description: The difference that uneven traffic could explain}
        unmeasuredExporters: {type: array, items: {type: string}, description: Up to 10 exporters with items that are not in the figures}
        inputFell: {type: boolean, description: "True if the receivers that the change touches accept fewer items; changeBytesPerDay then shows no saving"}
        unconfirmed: {type: boolean, description: "True if changeBytesPerDay is absent because a finding is unresolved"}
    DroppedByRestarts:
      type: object
      description: >-
        What the rollout's restarts dropped from exporter queues, by the collectors' own reports.
        Absent if they reported no loss. The timeline has a `restart_dropped` entry for each restart.
      required: [agents, hosts, text, queues]
      properties:
        agents: {type: integer, description: Number of agents}
        hosts:
          type: array
          description: Up to 10 of their host names
          items: {type: string}
        text: {type: string, description: The largest amounts in words}
        queues:
          type: array
          description: Up to 20 sums over the agents, the largest first
          items: {$ref: "#/components/schemas/DroppedQueue"}
    DroppedQueue:
      type: object
      description: >-
        A stopping collector counts the items that it drops. For a stored queue, and for a collector
        that sent no final report, the amount is the last reported size, in the unit of the queue.
      required: [exporter, signal, amount, unit, stored]
      properties:
        exporter: {type: string, description: Component ID before the change}
        signal: {type: string, description: "logs, metrics, traces or profiles"}
        amount: {type: integer, format: int64, description: "How much was dropped, counted in `unit`"}
        unit: {type: string, enum: [requests, items, bytes]}
        stored: {type: boolean, description: "Whether the queue was persistent, so that its file is still on the host"}
        upperBound: {type: boolean, description: "The queue was draining, so less may have been dropped"}
    RolledBackHosts:
      type: object
      description: >-
        The failed agents that report their previous configuration again, because the policy has
        `rollbackFailedAgents`. They still count as failed. Absent if there is none.
      required: [agents, hosts]
      properties:
        agents: {type: integer, description: Number of agents}
        hosts:
          type: array
          description: Up to 10 of their host names
          items: {type: string}
    ChangedHosts:
      type: object
      description: >-
        The agents that report the rollout's configuration or version now, or are still offered it.
        Present while the rollout is paused, failed or aborted. In any other status it has only the
        failed agents, and is absent if none of them has the change.
      required: [agents, hosts, failedAgents]
      properties:
        agents: {type: integer, description: Number of agents}
        hosts:
          type: array
          description: Up to 10 of their host names, failed agents first
          items: {type: string}
        failedAgents: {type: integer, description: How many of them have failed}
    RolloutAnalysis:
      type: object
      description: >-
        The verdict of all checks on the rollout. Absent if it has neither a data flow check nor
        checks in its waves.
      required: [result, text, checks, findings, unproven]
      properties:
        result:
          type: string
          description: failed while a finding is open; inconclusive if nothing failed and evidence is missing
          enum: [pending, passed, failed, inconclusive]
        text: {type: string, description: The verdict in one sentence}
        checks:
          type: array
          items: {$ref: "#/components/schemas/AnalysisCheck"}
        findings:
          type: array
          description: Open findings before accepted ones, the most severe first
          items: {$ref: "#/components/schemas/AnalysisFinding"}
        unproven:
          type: array
          description: The parts of the change that no agent has shown to work, and the wave checks without evidence, one phrase each
          items: {type: string}
        notChecked:
          type: array
          description: What the result does not cover, one phrase each, such as the contents of records after a processor has changed
          items: {type: string}
        watchedUntil:
          type: string
          format: date-time
          description: Until when a new regression of the completed rollout is reported
        onlyIdle: {type: boolean, description: "True if the result is inconclusive only because whole pipelines had no traffic, while another part of the change is proven; absent otherwise"}
    AnalysisCheck:
      type: object
      required: [name, kind, result]
      properties:
        name: {type: string}
        kind: {type: string, enum: [masking, data_flow, pipeline, prometheus], description: "The check `masking` is listed only while a loss has no consent"}
        wave: {type: integer, description: "Index of its wave, from 0; absent for masking and data_flow, which cover all waves"}
        result: {type: string, enum: [pending, passed, failed, inconclusive]}
    AnalysisFinding:
      type: object
      description: One thing that is wrong with a change, or that an operator has to confirm
      required: [id, code, severity, text, wave, since, agents, hosts, series]
      properties:
        id: {type: string, description: "Identifies the finding in all waves, such as volume_fell:receiver:file_log/app:logs"}
        code:
          type: string
          enum:
            [exports_fail, items_rejected, queue_stalled, queue_growing, data_refused, source_broken,
             crash_loop, reports_stopped, senders_failing, vanished, volume_fell, output_fell, volume_rose,
             output_rose, memory_rose, cpu_rose, new_warning, unproven, check_failed, pipeline_changed, items_lost,
             contents_changed]
        severity:
          type: string
          description: >-
            fail: the agents count as failed. pause: the rollout waits until an operator accepts the
            finding or its cause goes away. regression: found after the rollout completed
          enum: [fail, pause, regression]
        text: {type: string, description: "What was measured on the first of the hosts, in one sentence"}
        wave: {type: integer, description: "Index of the first wave with the finding, from 0"}
        componentKind: {type: string, enum: [receiver, processor, exporter, connector, extension]}
        component: {type: string, description: "Such as otlp_http/gateway"}
        signal: {type: string, description: "logs, metrics, traces or profiles"}
        since: {type: string, format: date-time, description: When the reports first showed it}
        agents: {type: integer, description: "Agents with the finding; for senders_failing, the senders"}
        hosts:
          type: array
          description: Up to 5 of their host names; of senders only if the caller may see their fleet
          items: {type: string}
        unit:
          type: string
          description: "Of before, after and series; absent for a finding without figures"
          enum: [items_per_second, percent, queue_size, bytes, cores, bytes_per_second]
        before: {type: number, description: "On the first of the hosts before the change, in `unit`"}
        after: {type: number, description: "On that host with the change, in `unit`"}
        changedAt: {type: string, format: date-time, description: When that host got the change}
        series:
          type: array
          description: That host against unchanged agents, oldest first; at most 40 points
          items: {$ref: "#/components/schemas/AnalysisPoint"}
        acceptedBy: {type: string, description: Principal reference; present once an operator has accepted it}
        acceptedByName: {type: string, description: Name of a person or token that still exists}
        acceptedAt: {type: string, format: date-time}
    AnalysisPoint:
      type: object
      required: [at, changed]
      properties:
        at: {type: string, format: date-time, description: The end of the period}
        changed: {type: number, description: The value on the changed host}
        control: {type: number, description: The mean on unchanged agents; absent if none reported}
    FindingAcceptance:
      type: object
      required: [finding]
      properties:
        finding: {type: string, maxLength: 1000, description: The id of an open finding with the severity pause}
        reason: {type: string, maxLength: 1000, description: For the timeline and the audit log}
    NewReference:
      type: object
      description: An environment variable or file that a configuration reads on its host and did not read before
      required: [reference, agents]
      properties:
        reference: {type: string, description: "Such as ${env:API_KEY} or ${file:/etc/otelcol/key}"}
        agents: {type: integer, description: Number of agents}
        hostSecret:
          type: string
          enum: [granted, not_granted]
          description: In a plan, for a reference to a host secret, whether the server's settings give it to the fleet
    RolloutEstimate:
      type: object
      description: Estimated finish if no agent fails; only for live rollouts
      required: [because]
      properties:
        earliestEnd:
          type: string
          format: date-time
          description: If every agent is fast and approvals are immediate
        latestEnd:
          type: string
          format: date-time
          description: If every agent takes the maximum time; absent when that depends on a person, a backlog or another rollout
        because: {type: string, description: "Human-readable basis for the estimate"}
    RolloutCommit:
      type: object
      description: Where the change comes from in Git
      required: [sha]
      properties:
        sha: {type: string, description: Commit hash}
    RolloutCounts:
      type: object
      description: Agent counts by status; inProgress includes verifying agents
      required:
        [total, pending, waitingWindow, inProgress, verifying, succeeded, failed, skipped,
         cancelled, rolledBack]
      properties:
        total: {type: integer, description: All agents of the rollout or wave}
        pending: {type: integer, description: Agents that have not started}
        waitingWindow: {type: integer, description: Agents that wait for a maintenance window or the end of a freeze}
        inProgress: {type: integer, description: "Agents that are changing, including those in verifying"}
        verifying: {type: integer, description: Agents that have the change and are in their bake time}
        succeeded: {type: integer, description: Agents that have the change and passed the bake time}
        failed: {type: integer, description: Agents on which the change failed}
        skipped: {type: integer, description: "Agents that the rollout went on without, such as offline ones"}
        unhealthyBefore:
          type: integer
          description: |
            Skipped agents that were already unhealthy before the change; absent if none
        cancelled: {type: integer, description: Agents whose change was cancelled}
        rolledBack: {type: integer, description: Agents that were returned to what they had before}
    RolloutWave:
      type: object
      required: [index, name, requireApproval, status, counts, threshold]
      properties:
        index: {type: integer, description: "Position in the rollout, from 0"}
        name: {type: string}
        selector:
          type: object
          description: As in the repository
          additionalProperties: true
        percent: {type: integer, description: "Cumulative percentage of agents changed after this wave"}
        count: {type: integer, description: The same as a number of agents}
        requireApproval: {type: boolean}
        status:
          type: string
          enum: [pending, waiting_approval, running, completed, failed, skipped]
        approvedBy: {type: string, description: Principal reference}
        approvedByName: {type: string, description: Name of a person or token that still exists}
        approvedAt: {type: string, format: date-time}
        startedAt: {type: string, format: date-time}
        finishedAt: {type: string, format: date-time}
        counts: {$ref: "#/components/schemas/RolloutCounts"}
        threshold: {$ref: "#/components/schemas/RolloutThreshold"}
        waiting: {$ref: "#/components/schemas/Waiting"}
        checks:
          type: array
          description: Checks that must pass before the next wave starts; absent if there are none
          items: {$ref: "#/components/schemas/WaveCheck"}
        dataFlow: {$ref: "#/components/schemas/WaveDataFlow"}
    WaveDataFlow:
      type: object
      description: >-
        The data flow of a wave's agents before and after the change. Absent if the fleet has no
        selfTelemetry or the policy turns the check off.
      required: [state, text, findings, components, volumes]
      properties:
        state:
          type: string
          description: >-
            unproven if no agent failed and none showed data flowing, or a changed series is too noisy
            to judge; volume_drop until an operator accepts it, then accepted; failed also while
            another finding pauses the rollout
          enum: [pending, checking, passed, unproven, failed, volume_drop, accepted]
        text: {type: string, description: One human-readable sentence}
        findings:
          type: array
          description: The agents checked so far, grouped by result, worst first
          items: {$ref: "#/components/schemas/DataFlowFinding"}
        components:
          type: array
          description: Receivers and exporters, summed over the checked agents; at most 100
          items: {$ref: "#/components/schemas/DataFlowComparison"}
        volumes:
          type: array
          description: What the volume rule compares, summed over agents that reported before and after
          items: {$ref: "#/components/schemas/DataFlowVolume"}
        acceptedBy: {type: string, description: Principal reference}
        acceptedAt: {type: string, format: date-time}
    DataFlowFinding:
      type: object
      required: [code, outcome, agents, hosts, text]
      properties:
        code:
          type: string
          enum:
            [exports_fail, queue_stalled, data_refused, reports_stopped, lower_volume, failing_before,
             failing_elsewhere, no_reports, no_traffic, flowing]
        outcome: {type: string, enum: [failed, lower_volume, unproven, passed]}
        agents: {type: integer, description: Number of agents}
        hosts:
          type: array
          description: Up to 5 of their host names
          items: {type: string}
        text: {type: string, description: The result of one of these agents}
    DataFlowComparison:
      type: object
      description: One component and signal; before is absent for a new component, after for a removed one
      required: [kind, id, signal]
      properties:
        kind: {type: string, enum: [receiver, exporter]}
        id: {type: string, description: "Such as otlp_http/gateway"}
        signal: {type: string, description: "logs, metrics or traces"}
        before: {$ref: "#/components/schemas/DataFlowFigures"}
        after: {$ref: "#/components/schemas/DataFlowFigures"}
    DataFlowFigures:
      type: object
      required: [agents, itemsPerSecond, lostPerSecond, queueSize]
      properties:
        agents: {type: integer, description: Agents that reported the component}
        itemsPerSecond: {type: number, description: Accepted by a receiver or sent by an exporter}
        lostPerSecond: {type: number, description: Refused by a receiver or dropped by an exporter}
        queueSize:
          type: integer
          format: int64
          description: In the unit of the exporter's queue, by default requests
    DataFlowVolume:
      type: object
      required: [signal, before, after, isDrop]
      properties:
        signal: {type: string, description: "Such as logs, metrics or traces"}
        exporter: {type: string, description: Absent for the sum of all exporters}
        before: {type: number, description: "Items per second, lowered by a fall that other agents have too"}
        after: {type: number, description: Items per second}
        isDrop: {type: boolean, description: Whether it fell by more than the policy allows}
    WaveCheck:
      type: object
      description: A check on a wave's telemetry
      required: [name, kind, state, condition, passes, passesNeeded, text, samples]
      properties:
        name: {type: string, description: Unique in the wave}
        kind: {type: string, enum: [prometheus, pipeline]}
        state:
          type: string
          description: Pending until the wave's agents are ready; overridden if an operator skipped it
          enum: [pending, checking, passed, failed, overridden]
        condition: {type: string, description: "passWhen of the policy, such as value <= 0.1"}
        of:
          type: string
          description: What the condition compares; absent for pipeline, as are comparison and threshold
          enum: [value, before, ratio]
        comparison: {type: string, enum: ["<", "<=", ">", ">="]}
        threshold: {type: number, description: The number in the condition}
        query: {type: string, description: "The query as sent, with hosts filled in, truncated to 500 characters"}
        passes: {type: integer, description: Consecutive passes}
        passesNeeded: {type: integer, description: Consecutive passes that the check needs}
        before: {type: number, description: Query result when the wave started; absent while unknown}
        nextAt: {type: string, format: date-time, description: Time of the next evaluation}
        timeoutAt: {type: string, format: date-time, description: After this time a failing result fails the check}
        text: {type: string, description: "One sentence, such as 2 of 3 passes"}
        samples:
          type: array
          description: The last 60 results, oldest first
          items: {$ref: "#/components/schemas/CheckSample"}
    CheckSample:
      type: object
      required: [at, verdict]
      properties:
        at: {type: string, format: date-time}
        value: {type: number, description: "Query result; for pipeline checks, the number of agents with new errors"}
        ratio: {type: number, description: Value divided by before}
        verdict:
          type: string
          description: Only pass and fail are results; error means there was none
          enum: [pass, fail, no_data, error]
        text: {type: string, description: Additional detail}
    RolloutFailures:
      type: object
      description: >-
        What went wrong; absent if nothing did. Lists have it only for rollouts that are paused or
        have failed.
      required: [agents, mostCommonError]
      properties:
        agents:
          type: integer
          description: Targets that failed, including those that were rolled back afterwards
        mostCommonError:
          type: string
          description: >-
            The most common error among up to 200 targets that failed or were skipped as
            unhealthy_before; the collector's own last error where it reported one
    RolloutThreshold:
      type: object
      description: How close a wave is to its failure threshold
      required: [failed, allowed]
      properties:
        failed: {type: integer, description: Failures not yet acknowledged by an operator}
        allowed: {type: integer, description: Failures tolerated; one more stops the rollout}
    Waiting:
      type: object
      description: Why something is waiting, as decided by the engine
      required: [code, text, since, next]
      properties:
        code:
          type: string
          enum:
            [approval, window, freeze, offline, concurrency, site_limit, other_rollout, backlog, exporter, secret, applying, health_wait,
             running_proof, reconnect, artifact, executor, merge, updater_offline, no_updater, wave,
             check, operator, outdated, leader, read_only]
        text: {type: string, description: One human-readable sentence}
        since: {type: string, format: date-time}
        until:
          type: string
          format: date-time
          description: When the wait ends at the latest; absent when only an event ends it
        next: {type: string, description: "What ends the wait, or what happens then"}
    RolloutAction:
      type: object
      description: What an operator may do now, decided by the same code as the action itself
      required: [action, allowed, needsReason, permission]
      properties:
        action:
          type: string
          description: Last segment of the operation's path
          enum: [pause, resume, abort, approve, rollback, retry-failed, override-freeze, override-backlog, accept-volume-drop, accept-finding]
        allowed: {type: boolean, description: "Whether the state permits it; ignores the caller's role"}
        reason: {type: string, description: Why it is not allowed}
        needsReason: {type: boolean, description: Whether a reason is required}
        permission: {type: string, description: The permission that the action needs}
    RolloutActionRequest:
      type: object
      properties:
        reason: {type: string, maxLength: 1000, description: For the timeline and the audit log}
        expectedStatus:
          type: string
          description: The status that the operator saw; a mismatch is a conflict
          enum:
            [pending, running, waiting_approval, paused, completed, failed, aborted, rolling_back,
             rolled_back, superseded]
        allowUnmasked: {type: boolean, description: "For resume: also accepts the findings about lost or altered masking. For rollback: also returns the agents that succeeded with masking that the rollback removes"}
    RolloutApproval:
      type: object
      required: [wave]
      properties:
        wave: {type: integer, minimum: 0, description: "Index of the wave, from 0"}
        reason: {type: string, maxLength: 1000, description: For the timeline and the audit log}
        expectedStatus:
          type: string
          description: The status that the operator saw; a mismatch is a conflict
          enum:
            [pending, running, waiting_approval, paused, completed, failed, aborted, rolling_back,
             rolled_back, superseded]
    RolloutTargetPage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/RolloutTarget"}
        total: {type: integer, format: int64, description: Number of items on all pages}
        limit: {type: integer, description: The most items that one page has}
        offset: {type: integer, description: Number of items before this page}
    RolloutTarget:
      type: object
      required: [rolloutId, agentId, wave, status, toRef, attempts, updatedAt]
      properties:
        rolloutId: {type: string, format: uuid}
        agentId: {type: string, format: uuid}
        hostname: {type: string}
        wave: {type: integer, description: "Index of its wave, from 0"}
        status:
          type: string
          enum:
            [pending, waiting_window, in_progress, verifying, succeeded, failed, skipped, cancelled,
             rolled_back]
        fromRef: {type: string, description: Previous configuration hash or version}
        toRef: {type: string, description: Target configuration hash or version}
        attempts: {type: integer, description: How often the rollout has started this agent; 0 before the first start}
        startedAt: {type: string, format: date-time}
        verifiedAt: {type: string, format: date-time, description: When the bake time started}
        finishedAt: {type: string, format: date-time}
        reason: {type: string, description: "Reason code for the status, such as offline"}
        lastError: {type: string, description: What went wrong or is blocking it}
        executorRef: {type: string, description: The executor's job or delivery}
        updatedAt: {type: string, format: date-time}
        progress: {$ref: "#/components/schemas/RolloutProgress"}
        waiting: {$ref: "#/components/schemas/Waiting"}
    RolloutProgress:
      type: object
      description: An agent's progress
      required: [phase, source, attempt, updatedAt, steps]
      properties:
        phase:
          type: string
          enum:
            [offered, applying, downloading, verifying, installing, restarting, health_check,
             rolling_back, health_wait, succeeded, failed, rolled_back, cancelled]
        source:
          type: string
          description: Source of the progress report
          enum: [agent, updater, package_status, executor]
        fromVersion: {type: string}
        toVersion: {type: string}
        downloadPercent: {type: integer, description: From 0 to 100; present during a download}
        error: {type: string}
        attempt: {type: integer, description: The attempt that this progress belongs to}
        updatedAt: {type: string, format: date-time}
        steps:
          type: array
          items: {$ref: "#/components/schemas/RolloutStep"}
    RolloutStep:
      type: object
      required: [name, status]
      properties:
        name: {type: string}
        status: {type: string, enum: [pending, running, done, failed, skipped]}
        startedAt: {type: string, format: date-time}
        finishedAt: {type: string, format: date-time}
        detail: {type: string}
    RolloutPolicyList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/RolloutPolicy"}
    WindowCalendar:
      type: object
      required: [from, to, at, items]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time, description: Seven days later}
        at: {type: string, format: date-time, description: The time that start refers to}
        items:
          type: array
          items: {$ref: "#/components/schemas/ZoneWindows"}
    ZoneWindows:
      type: object
      required: [policy, fleets, timezone, agents, waiting, mayStart, days, spans]
      properties:
        policy: {type: string, description: Name of the rollout policy}
        fleets: {type: array, items: {type: string}, description: Fleets that follow the policy}
        timezone: {type: string, description: "IANA time zone, an offset such as +09:00, or unknown for zones that are not understood"}
        agents: {type: integer, format: int64, description: Agents of the fleets in this zone}
        waiting: {type: integer, description: Those that a rollout has not started yet}
        mayStart: {type: boolean, description: Whether they would start at that time}
        obstacle: {type: string, description: "Human-readable reason why not"}
        next: {type: string, format: date-time, description: When they may start instead}
        days:
          type: array
          description: Midnights in this time zone
          items: {type: string, format: date-time}
        spans:
          type: array
          description: Nothing starts between them
          items: {$ref: "#/components/schemas/WindowSpan"}
    WindowSpan:
      type: object
      required: [from, to]
      properties:
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        freeze: {type: string, description: Name of the freeze; absent while agents may start}
    RolloutPolicy:
      type: object
      description: |
        A configuration rollout policy, with every default filled in; the fields are the same as in the
        repository
      required:
        [name, fleets, waves, maxConcurrent, differentPerson, healthWait, applyTimeout,
         offlineGracePeriod, requireRunningProof, failureThreshold, onFailure, timezoneAttribute, defaultTimezone,
         maintenanceWindows, freezes]
      properties:
        name: {type: string}
        description: {type: string}
        labels:
          type: object
          description: metadata.labels of the object
          additionalProperties: {type: string}
        source:
          description: Absent for the built-in policy
          $ref: "#/components/schemas/SourceRef"
        fleets: {type: array, items: {type: string}, description: Fleets whose configurations follow it}
        waves: {type: array, items: {type: object, additionalProperties: true}, description: "The waves, in order"}
        maxConcurrent: {type: integer, description: 0 means unlimited}
        maxConcurrentPer:
          type: object
          additionalProperties: true
          description: The limit of agents that change at once for each value of an attribute; absent if there is none
        differentPerson: {type: boolean, description: People cannot approve their own changes}
        healthWait:
          type: string
          description: "Bake time: how long a changed agent must stay healthy, as a duration such as 5m"
        applyTimeout: {type: string, description: "How long one agent may take, as a duration such as 10m"}
        offlineGracePeriod:
          type: string
          description: How long an agent may be offline before it is skipped, as a duration such as 15m
        requireRunningProof:
          type: boolean
          description: Whether an agent fails if its effective configuration differs from the desired one
        failureThreshold:
          type: object
          additionalProperties: true
          description: "When a wave fails: maxFailed in agents, and maxFailedPercent from 0 to 100"
        onFailure: {type: string, description: "What happens when a wave fails: pause or rollback"}
        timezoneAttribute: {type: string, description: Attribute that holds an agent's time zone}
        defaultTimezone: {type: string, description: Time zone for agents without that attribute}
        maintenanceWindows:
          type: array
          items: {type: object, additionalProperties: true}
          description: When agents may start changing; any time if empty
        freezes:
          type: array
          items: {type: object, additionalProperties: true}
          description: Periods when no agent starts changing, even during a window
        rollbackFailedAgents: {type: boolean, description: Present if a failed agent gets its previous configuration at once}
        oneAtATime: {type: boolean, description: Present if an agent restarts only while no other agent of its fleet does}
        joining: {type: string, description: 'Present, as `waves`, if joining agents and a fleet that was offline change in waves'}
        dataFlow: {type: object, additionalProperties: true, description: The limits of the data flow check; absent if all have their defaults}
    RolloutChangePage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/RolloutChange"}
        total: {type: integer, format: int64, description: Number of items on all pages}
        limit: {type: integer, description: The most items that one page has}
        offset: {type: integer, description: Number of items before this page}
    RolloutChange:
      type: object
      description: A change and the number of agents it applies to
      required: [toRef, agents, exampleAgentId, diffLeftOut]
      properties:
        fromRef: {type: string, description: Hash of a configuration or a version; absent for none}
        toRef: {type: string, description: "Hash of the new configuration, or the new version"}
        agents: {type: integer, description: Number of agents}
        exampleAgentId: {type: string, format: uuid, description: One of the agents with this change}
        diff:
          type: string
          description: |
            Unified diff of the two configurations; secrets are replaced by markers that differ when the
            secrets do. Absent when a configuration is no longer stored
        diffLeftOut:
          type: boolean
          description: |
            Earlier changes in this response used up the diff budget; request this one alone with offset and
            limit 1
        steps:
          type: array
          description: The sources, steps and destinations that change; absent if none does, or if a configuration was stored without its steps
          items: {$ref: "#/components/schemas/StepChange"}
        foldedDiff:
          type: string
          description: "Present with steps: the diff without the components that those generate; empty if nothing else changes"
    StepChange:
      type: object
      description: A source, step or destination that a change adds, removes or edits
      required: [kind, pipeline, name, use, arguments]
      properties:
        kind: {type: string, enum: [added, removed, changed]}
        pipeline: {type: string, description: ID of the pipeline; those of a source or destination are joined by commas}
        name: {type: string, description: Unique in the pipeline}
        use: {type: string, description: "Catalogue entry, of a step with its version, such as mask@2"}
        previousUse: {type: string, description: Present if the step had another entry or version}
        role: {type: string, enum: [source, destination], description: Absent for a step}
        arguments:
          type: array
          description: Those that the blueprint sets; of a changed step only those that differ
          items: {$ref: "#/components/schemas/StepArgumentChange"}
    StepArgumentChange:
      type: object
      description: An argument of a step, with its values as redacted YAML on one line
      required: [name]
      properties:
        name: {type: string}
        from: {type: string, description: Absent if the step or the argument is new}
        to: {type: string, description: Absent if the step or the argument is removed}
    PipelineGraph:
      type: object
      description: The pipelines of one or more configurations; names only, no values of settings
      required: [source, pipelines, otherChanges, truncated]
      properties:
        source: {type: string, enum: [effective, desired, preview, change]}
        pipelines:
          type: array
          items: {$ref: "#/components/schemas/Pipeline"}
        reference: {type: string, description: "The ${…} that stands for all pipelines"}
        otherChanges:
          type: array
          description: "Sections outside the pipelines that a rollout changes, such as service::telemetry"
          items: {type: string}
        truncated:
          type: boolean
          description: Pipelines were left out; the limits are 100 pipelines and 1,000 components
        unavailable: {type: string, description: Why there is no graph}
    Pipeline:
      type: object
      required: [id, signal, receivers, processors, exporters, partial]
      properties:
        id: {type: string, description: Such as logs/audit}
        signal: {type: string, description: Such as logs}
        receivers:
          type: array
          items: {$ref: "#/components/schemas/PipelineComponent"}
        processors:
          type: array
          items: {$ref: "#/components/schemas/PipelineComponent"}
        exporters:
          type: array
          items: {$ref: "#/components/schemas/PipelineComponent"}
        change: {type: string, enum: [added, removed, changed]}
        partial: {type: boolean, description: Some of the merged configurations lack this pipeline}
    PipelineComponent:
      type: object
      description: A component as a member of one pipeline
      required: [id, kind, changedSettings, partial]
      properties:
        id: {type: string, description: "Such as otlp_http/gateway; for a reference, its text"}
        kind: {type: string, enum: [receiver, processor, exporter, connector, reference, redacted]}
        change: {type: string, enum: [added, removed, changed, moved]}
        changedSettings:
          type: array
          description: Names of the top-level settings that a rollout changes
          items: {type: string}
        partial: {type: boolean, description: Some of the merged configurations lack it in this pipeline}
    SignedStatement:
      type: object
      description: A DSSE envelope
      required: [payloadType, payload, signatures]
      properties:
        payloadType: {type: string, enum: [application/vnd.in-toto+json]}
        payload: {type: string, description: The statement in base64}
        signatures:
          type: array
          items: {$ref: "#/components/schemas/StatementSignature"}
    StatementSignature:
      type: object
      required: [keyid, sig]
      properties:
        keyid: {type: string, description: SHA-256 of the public key as DER}
        sig: {type: string, description: Ed25519 signature in base64}
    RolloutEvidence:
      type: object
      description: What a rollout did; the predicate of a signed statement
      required:
        [rolloutId, kind, fleetName, toRef, status, createdBy, origin, createdAt, policy, waves, changes,
         artifacts, decisions, hosts]
      properties:
        rolloutId: {type: string, format: uuid}
        kind: {type: string, enum: [config, version]}
        hostPackage:
          type: string
          enum: [supervisor, updater, connection, secrets]
          description: Present for a host rollout, whose kind is version and whose references are versions of this package
        description: {type: string, description: What the version of a host package contains}
        fleetName: {type: string}
        fromRef: {type: string, description: Previous revision or version}
        toRef: {type: string, description: Repository revision or collector version}
        gitCommit: {type: string, description: Revision that triggered it}
        sources:
          type: array
          description: "Present if that revision has hotfixes: the promoted revision, then each hotfix"
          items: {type: string}
        status: {type: string, description: "Final or current status"}
        statusReason: {type: string, description: Human-readable reason for the status}
        createdBy: {type: string, description: "Principal reference, or gitops"}
        createdByName: {type: string}
        origin:
          type: string
          enum: [gitops, ui]
          description: gitops for a commit; ui for an operator's version choice, revert or restart, also through the API
        requestReason: {type: string, description: The reason that the operator gave for starting it}
        createdAt: {type: string, format: date-time}
        startedAt: {type: string, format: date-time}
        finishedAt: {type: string, format: date-time}
        policy: {type: object, description: As it was when the rollout was created, additionalProperties: true}
        waves:
          type: array
          items: {$ref: "#/components/schemas/EvidenceWave"}
        changes:
          type: array
          items: {$ref: "#/components/schemas/EvidenceChange"}
        artifacts:
          type: array
          items: {$ref: "#/components/schemas/EvidenceArtifact"}
        decisions:
          type: array
          description: Operator decisions, oldest first
          items: {$ref: "#/components/schemas/EvidenceDecision"}
        hosts:
          type: array
          items: {$ref: "#/components/schemas/EvidenceHost"}
        analysis: {$ref: "#/components/schemas/RolloutAnalysis"}
    EvidenceWave:
      type: object
      required: [name, status, requireApproval]
      properties:
        name: {type: string}
        status: {type: string, description: "The wave's status, such as completed"}
        requireApproval: {type: boolean}
        approvedBy: {type: string, description: Principal reference}
        approvedByName: {type: string}
        approvedAt: {type: string, format: date-time}
        checks:
          type: array
          description: Check queries, results and outcomes; absent if there were no checks
          items: {$ref: "#/components/schemas/WaveCheck"}
        dataFlow: {$ref: "#/components/schemas/WaveDataFlow"}
    EvidenceChange:
      type: object
      description: The changes applied to agents
      required: [toRef, agents, layers]
      properties:
        fromRef: {type: string, description: "SHA-256 of the previous configuration, or the version"}
        toRef: {type: string, description: "SHA-256 of the configuration, or the version"}
        agents: {type: integer, description: Number of agents}
        layers:
          type: array
          description: Blueprints and fragments that the configuration was built from
          items: {type: string}
    EvidenceArtifact:
      type: object
      description: A file that hosts installed the version from, if this server has it
      required: [distribution, version, os, arch, sha256]
      properties:
        distribution: {type: string, description: "Collector distribution, such as otelcol-contrib"}
        version: {type: string}
        os: {type: string, description: "Operating system, such as linux"}
        arch: {type: string, description: "CPU architecture, such as amd64"}
        sha256: {type: string}
        signer: {type: string, description: Identity whose Sigstore signature was checked}
    EvidenceDecision:
      type: object
      required: [time, type, actor, message]
      properties:
        time: {type: string, format: date-time}
        type: {type: string, description: "approved, paused, freeze_overridden and so on"}
        actor: {type: string, description: Principal reference}
        actorName: {type: string}
        message: {type: string, description: "Human-readable text, with the reason that was given"}
    EvidenceHost:
      type: object
      required: [agentId, wave, change, status, attempts]
      properties:
        agentId: {type: string, format: uuid}
        hostname: {type: string}
        wave: {type: integer, description: "Index of its wave, from 0"}
        change: {type: integer, description: "Index in changes, from 0"}
        status: {type: string, description: "The agent's status in the rollout, such as succeeded"}
        reason: {type: string, description: "Reason code for the status, such as offline"}
        attempts: {type: integer, description: How often the rollout has started this agent; 0 before the first start}
        offeredAt: {type: string, format: date-time, description: When the rollout started this agent}
        appliedAt: {type: string, format: date-time, description: When the agent reported it as applied}
        finishedAt:
          type: string
          format: date-time
          description: When it passed or failed the bake time
    RolloutEventPage:
      type: object
      required: [items, nextBefore]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/RolloutEvent"}
        nextBefore:
          type: integer
          format: int64
          description: Pass as before to get the next page; 0 on the last page
    RolloutEvent:
      type: object
      required: [id, time, type, severity, message, actor]
      properties:
        id: {type: integer, format: int64}
        time: {type: string, format: date-time}
        type: {type: string, description: "created, started, paused, approved and so on"}
        severity: {type: string, enum: [info, warning, error]}
        message: {type: string}
        actor: {type: string, description: "Principal reference, gitops or system"}
        actorName: {type: string, description: Name of a person or token that still exists}
        wave: {type: integer, description: "Index of the wave, from 0"}
        agentId: {type: string, format: uuid}
        details:
          type: object
          description: Further values; the keys depend on the kind of event
          additionalProperties: true
    InstallPlanRequest:
      type: object
      required: [os, arch]
      properties:
        os: {type: string, description: linux or windows}
        arch: {type: string, description: "amd64 or arm64; x86_64 and aarch64 mean the same"}
        attributes:
          type: object
          description: |
            What the host would report: host.name, site.type, site.id, site.name, site.country,
            site.region, site.timezone and deployment.environment.name
          additionalProperties: {type: string}
        fleet: {type: string, description: The expected fleet; a mismatch is rejected}
        collectorVersion: {type: string, description: Such as 0.162.0}
    InstallPlan:
      type: object
      required: [format, fleet, version, opamp, collector, supervisor, updater]
      properties:
        format: {type: integer, description: "Version of the plan's format; always 1"}
        fleet: {type: string}
        version: {$ref: "#/components/schemas/InstallPlanVersion"}
        opamp: {$ref: "#/components/schemas/InstallPlanOpamp"}
        collector: {$ref: "#/components/schemas/InstallPlanFile"}
        supervisor: {$ref: "#/components/schemas/InstallPlanFile"}
        updater: {$ref: "#/components/schemas/InstallPlanUpdater"}
    InstallPlanVersion:
      type: object
      required: [source]
      properties:
        source:
          type: string
          enum: [git, ui, rollout, request]
          description: |
            Source of the version: Git, a choice in the UI, the fleet's version before the live rollout, or
            the request
    InstallPlanOpamp:
      type: object
      required: [endpoint]
      properties:
        endpoint: {type: string, description: "Such as wss://fleet.example.com/v1/opamp"}
    InstallPlanFile:
      type: object
      required: [version, url, grant]
      properties:
        version: {type: string}
        url: {type: string, description: "Append .sha256 or .sigstore.json for the checksum or signature"}
        grant: {type: string, format: password, description: Bearer token for these URLs}
    InstallPlanUpdater:
      type: object
      required: [install]
      properties:
        install: {type: boolean, description: Whether the host gets the updater as well}
    InstallBundleList:
      type: object
      required: [source, items]
      properties:
        source:
          type: string
          enum: [release, directory, none]
          description: Where they come from; directory is only used by development servers
        version: {type: string}
        reason: {type: string, description: "Why there are none: local_build or no_bundle"}
        items: {type: array, items: {$ref: "#/components/schemas/InstallBundle"}}
    InstallBundle:
      type: object
      required: [name, platform, status]
      properties:
        name: {type: string}
        platform: {type: string, description: "Such as linux/amd64"}
        status: {type: string, enum: [pending, preparing, ready, failed]}
        sha256: {type: string}
        size: {type: integer, format: int64, description: In bytes}
        error: {type: string, description: Why the last attempt failed}
    InstallCommandsRequest:
      type: object
      properties:
        variant:
          type: string
          description: |
            token_inline: the token is part of the command. token_file: the command reads it from a file on
            the host. token_prompt: it asks for the token. lab: over plain http, on a development server only
          default: token_inline
        platforms: {type: array, items: {type: string}, description: "Such as linux/amd64; defaults to all"}
        fleet: {type: string, description: The expected fleet; a mismatch is rejected}
        attributes:
          type: object
          description: |
            site.type and site.id, which every host has, and site.name, site.country, site.region,
            site.timezone, deployment.environment.name
          additionalProperties: {type: string}
        collectorVersion: {type: string}
        tokenFiles: {$ref: "#/components/schemas/InstallTokenFiles"}
        deleteTokenFile: {type: boolean, description: "The installer deletes the token's file, and fails if it cannot exchange the token for a host credential"}
        oneLine: {type: boolean, description: "The command for Linux is one line that downloads its script, for pasting. It fails after that script or install.caFile changes, so do not store it"}
        caFile: {type: string, description: Path of the server's CA file (PEM) on a Linux host}
        clientCertFile: {type: string, description: Path of a Linux host's client certificate (PEM)}
        clientKeyFile: {type: string, description: Path of that certificate's key (PEM)}
        proxyUrl: {type: string, description: "HTTP proxy through which a Linux host reaches the server, as http://HOST:PORT"}
        allow:
          type: array
          items: {type: string}
          description: |
            The host packages that a Linux host accepts from the server: connection, secrets, supervisor,
            updater. Without any, a new host accepts none, and an installed one keeps its list
    HelmCommand:
      type: object
      required: [command, variables, insecure]
      properties:
        command: {type: string, description: For Bash or Zsh}
        variables: {type: array, items: {type: string}, description: The environment variables from which the command reads secrets}
        valuesFile: {type: string, description: "The file of myrctl init --kubernetes that it reads, from the repository's root"}
        insecure: {type: boolean, description: "The server has no TLS, so the chart refuses its address"}
    InstallTokenFiles:
      type: object
      description: Paths on the hosts
      properties:
        linux: {type: string, description: Path of the token file on Linux hosts}
        windows: {type: string, description: Path of the token file on Windows hosts}
    InstallCommands:
      type: object
      required: [variant, server, version, insecure, commands]
      properties:
        variant: {type: string, enum: [token_inline, token_file, token_prompt, lab]}
        server: {type: string, description: Where the hosts reach this server}
        version: {type: string, description: Installer version}
        insecure: {type: boolean, description: Over plain http}
        tokenPlaceholder: {type: string, description: Placeholder for the enrollment token in the commands}
        commands: {type: array, items: {$ref: "#/components/schemas/InstallCommand"}}
    InstallCommand:
      type: object
      required: [platform, shell, command, bundle]
      properties:
        platform: {type: string, description: Such as linux/amd64}
        shell: {type: string, enum: [bash, powershell]}
        command: {type: string}
        bundle: {$ref: "#/components/schemas/InstallCommandBundle"}
        tokenFile:
          type: string
          description: Path on the host from which the command reads the token; absent in the other variants
    InstallCommandBundle:
      type: object
      description: The only archive that the command accepts
      required: [name, sha256, size]
      properties:
        name: {type: string}
        sha256: {type: string}
        size: {type: integer, format: int64, description: In bytes}
