openapi: 3.1.0
info:
  title: myriarch
  version: 0.1.0
  description: |
    REST API of myriarchd. Errors are problem documents (RFC 9457). Times are RFC 3339 in UTC
    with milliseconds, hashes lower-case hex, durations Go syntax. The routing table, the
    permission of each route (`x-permission`), the records of the server and the types of the
    web UI are generated from this file.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: /api/v1
security:
  - session: []
  - bearer: []
paths:
  /auth/options:
    get:
      operationId: getLoginOptions
      x-permission: public
      tags: [auth]
      summary: Ways to sign in
      responses:
        "200":
          description: The ways that this server offers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/LoginOptions"}
        default: {$ref: "#/components/responses/Problem"}
  /auth/login:
    post:
      operationId: passwordLogin
      x-permission: public
      tags: [auth]
      summary: Sign in with a user name and a password
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/LoginRequest"}
      responses:
        "200":
          description: Signed in; the session cookie is set
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Me"}
        default: {$ref: "#/components/responses/Problem"}
  /auth/logout:
    post:
      operationId: logout
      x-permission: read
      tags: [auth]
      summary: End the session
      responses:
        "204": {description: Signed out}
        default: {$ref: "#/components/responses/Problem"}
  /me:
    get:
      operationId: getMe
      x-permission: read
      tags: [auth]
      summary: Who I am
      responses:
        "200":
          description: The caller
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Me"}
        default: {$ref: "#/components/responses/Problem"}
  /system/info:
    get:
      operationId: getSystemInfo
      x-permission: read
      tags: [system]
      summary: Version, endpoints and replicas
      responses:
        "200":
          description: The server
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SystemInfo"}
        default: {$ref: "#/components/responses/Problem"}
  /stats:
    get:
      operationId: getStats
      x-permission: read
      tags: [agents]
      summary: Counts for the overview
      responses:
        "200":
          description: Counts
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Stats"}
        default: {$ref: "#/components/responses/Problem"}
  /agents:
    get:
      operationId: listAgents
      x-permission: read
      tags: [agents]
      summary: Agents, filtered, sorted and paged
      parameters:
        - {$ref: "#/components/parameters/q"}
        - {$ref: "#/components/parameters/status"}
        - {$ref: "#/components/parameters/health"}
        - {$ref: "#/components/parameters/kind"}
        - {$ref: "#/components/parameters/version"}
        - {$ref: "#/components/parameters/fleet"}
        - {$ref: "#/components/parameters/configSync"}
        - {$ref: "#/components/parameters/configProof"}
        - {$ref: "#/components/parameters/osType"}
        - {$ref: "#/components/parameters/attr"}
        - name: sort
          in: query
          description: A field, with a leading dash for descending
          schema: {type: string, default: hostName}
        - {$ref: "#/components/parameters/page"}
        - {$ref: "#/components/parameters/pageSize"}
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentPage"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/facets:
    get:
      operationId: getAgentFacets
      x-permission: read
      tags: [agents]
      summary: Counts per filter value
      parameters:
        - {$ref: "#/components/parameters/q"}
        - {$ref: "#/components/parameters/status"}
        - {$ref: "#/components/parameters/health"}
        - {$ref: "#/components/parameters/kind"}
        - {$ref: "#/components/parameters/version"}
        - {$ref: "#/components/parameters/fleet"}
        - {$ref: "#/components/parameters/configSync"}
        - {$ref: "#/components/parameters/configProof"}
        - {$ref: "#/components/parameters/osType"}
        - {$ref: "#/components/parameters/attr"}
      responses:
        "200":
          description: Counts; each dimension ignores the filter on itself
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentFacets"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}:
    get:
      operationId: getAgent
      x-permission: read
      tags: [agents]
      summary: One agent
      parameters:
        - {$ref: "#/components/parameters/agentId"}
      responses:
        "200":
          description: The agent
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentDetail"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/events:
    get:
      operationId: listAgentEvents
      x-permission: read
      tags: [agents]
      summary: What happened to the agent, newest first
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      responses:
        "200":
          description: Events
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentEventList"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/config/{which}:
    get:
      operationId: getAgentConfig
      x-permission: read
      tags: [agents]
      summary: A configuration of the agent
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - name: which
          in: path
          required: true
          schema: {type: string, enum: [assigned, desired, effective]}
      responses:
        "200":
          description: The configuration
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentConfig"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/actions/restart:
    post:
      operationId: restartAgent
      x-permission: agents:restart
      tags: [agents]
      summary: Restart the collector of the agent
      description: |
        The command is sent by the replica that holds the connection, and to an agent that polls
        with its next poll; it expires after five minutes. What came of it is an event of the
        agent. Refused with precondition_failed for an agent that is offline, does not accept the
        command, or is an OpAMP Bridge.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: The restart was asked for}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/actions/resync:
    post:
      operationId: resyncAgent
      x-permission: agents:resync
      tags: [agents]
      summary: Ask the agent for its full state
      description: |
        Takes the mark of a failed configuration away, so that it is offered again. An agent that is
        offline is asked when it comes back.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: The full state was asked for}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/actions/re-enroll:
    post:
      operationId: reEnrollAgent
      x-permission: agents:re_enroll
      tags: [agents]
      summary: Let the agent come with another credential
      description: |
        An agent is bound to the credential of its first registration. After this it is bound to the
        next one that presents its instance UID.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: The agent waits for its new credential}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/explain:
    get:
      operationId: explainAgent
      x-permission: read
      tags: [agents]
      summary: Why the agent gets the configuration that it gets, value by value
      description: >-
        What the active revision renders for the agent now; nothing is stored. Values that are
        secrets, or look like one, are [REDACTED].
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
      tags: [fleets]
      summary: All fleets, by name
      responses:
        "200":
          description: Fleets
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetList"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}:
    get:
      operationId: getFleet
      x-permission: read
      tags: [fleets]
      summary: One fleet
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
              schema: {$ref: "#/components/schemas/Fleet"}
        default: {$ref: "#/components/responses/Problem"}
  /gitops/status:
    get:
      operationId: getGitopsStatus
      x-permission: read
      tags: [gitops]
      summary: Which revision rules, and what is wrong with a newer one
      responses:
        "200":
          description: The status
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GitopsStatus"}
        default: {$ref: "#/components/responses/Problem"}
  /gitops/syncs:
    get:
      operationId: listGitopsSyncs
      x-permission: read
      tags: [gitops]
      summary: Recent syncs, newest first
      responses:
        "200":
          description: Syncs
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GitopsSyncList"}
        default: {$ref: "#/components/responses/Problem"}
  /gitops/actions/sync:
    post:
      operationId: syncGitops
      x-permission: gitops:sync
      tags: [gitops]
      summary: Read the repository now
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: A sync was asked for}
        default: {$ref: "#/components/responses/Problem"}
  /events/stream:
    get:
      operationId: streamEvents
      x-permission: read
      tags: [live]
      summary: Server-sent events that say what changed
      description: |
        Event types are agent.updated {id}, agent.removed {id}, fleet.updated {}, gitops.synced
        {revision, applied}, stats.changed {} and resync {}. There is no replay: after a
        reconnect the client reads again what it shows.
      responses:
        "200":
          description: The stream
          content:
            text/event-stream:
              schema: {type: string}
        default: {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    session: {type: apiKey, in: cookie, name: myriarch_session}
    bearer: {type: http, scheme: bearer}
  responses:
    Problem:
      description: An error
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
  parameters:
    idempotencyKey:
      name: Idempotency-Key
      in: header
      description: |
        A request that is made again with the same key within 24 hours is not done again: its answer
        is that of the first one, with the header Idempotency-Replayed. Only what succeeded is
        remembered. Another request with the key is validation_failed, and conflict is the answer
        while the first one runs. Keys belong to their caller, who has 50,000 of them at most.
      schema: {type: string, minLength: 1, maxLength: 255}
    agentId:
      name: id
      in: path
      required: true
      schema: {type: string, format: uuid}
    q:
      name: q
      in: query
      description: Host name, id, version or attribute value contains this text
      schema: {type: string, maxLength: 200}
    status:
      name: status
      in: query
      schema: {type: array, items: {type: string, enum: [online, offline]}}
    health:
      name: health
      in: query
      schema: {type: array, items: {type: string, enum: [healthy, unhealthy, unknown]}}
    kind:
      name: kind
      in: query
      schema: {type: array, items: {type: string, enum: [collector, updater, bridge, unknown]}}
    version:
      name: version
      in: query
      schema: {type: array, items: {type: string}}
    fleet:
      name: fleet
      in: query
      description: Fleet names; the empty text stands for unassigned
      schema: {type: array, items: {type: string}}
    configSync:
      name: configSync
      in: query
      schema: {type: array, items: {type: string, enum: [none, in_sync, pending, failed, drift]}}
    configProof:
      name: configProof
      in: query
      description: |
        What the comparison of the reported effective configuration with the offered one came to;
        unknown while there is none of the two that count now
      schema: {type: array, items: {type: string, enum: [unknown, verified, left_out, differs]}}
    osType:
      name: osType
      in: query
      schema: {type: array, items: {type: string}}
    attr:
      name: attr
      in: query
      description: key=value; OR inside one key, AND between keys
      schema: {type: array, items: {type: string}}
    page:
      name: page
      in: query
      schema: {type: integer, minimum: 1, maximum: 1000000, default: 1}
    pageSize:
      name: pageSize
      in: query
      schema: {type: integer, minimum: 1, maximum: 200, default: 50}
  schemas:
    Problem:
      type: object
      required: [type, title, status, code]
      properties:
        type: {type: string}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        code: {type: string}
        requestId: {type: string}
        issues:
          type: array
          items: {$ref: "#/components/schemas/ProblemIssue"}
    ProblemIssue:
      type: object
      required: [code, path, message]
      properties:
        code: {type: string}
        path: {type: string}
        message: {type: string}
    LoginOptions:
      type: object
      required: [password, oidc]
      properties:
        password: {type: boolean, description: User name and password are accepted}
        oidc: {type: boolean, description: A sign-in page of an identity provider is there}
    LoginRequest:
      type: object
      required: [username, password]
      properties:
        username: {type: string, maxLength: 200}
        password: {type: string, format: password, maxLength: 1000}
    Me:
      type: object
      required: [name, role, permissions]
      properties:
        name: {type: string}
        role: {type: string, enum: [viewer, operator, admin]}
        permissions: {type: array, items: {type: string}}
        csrfToken:
          type: string
          description: Goes into the header X-CSRF-Token of changing requests; only with a session
    SystemInfo:
      type: object
      required: [version, publicUrl, opampUrl, replicas, startedAt]
      properties:
        version: {type: string}
        publicUrl: {type: string}
        opampUrl: {type: string}
        startedAt: {type: string, format: date-time}
        replicas:
          type: array
          items: {$ref: "#/components/schemas/Replica"}
    Replica:
      type: object
      required: [id, version, leader, connections, heartbeatAt]
      properties:
        id: {type: string}
        version: {type: string}
        leader: {type: boolean}
        connections: {type: integer}
        heartbeatAt: {type: string, format: date-time}
    Stats:
      type: object
      required: [agents, facets, fleets, gitops]
      properties:
        agents: {type: integer, format: int64}
        facets: {$ref: "#/components/schemas/AgentFacets"}
        fleets:
          type: array
          items: {$ref: "#/components/schemas/FleetStats"}
        gitops: {$ref: "#/components/schemas/GitopsStatus"}
    FleetStats:
      type: object
      required: [name, members, sync]
      properties:
        name: {type: string, description: Empty for the agents without a fleet}
        members: {type: integer, format: int64}
        sync:
          type: array
          items: {$ref: "#/components/schemas/FacetCount"}
    AgentPage:
      type: object
      required: [items, page, pageSize, total]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/AgentSummary"}
        page: {type: integer}
        pageSize: {type: integer}
        total: {type: integer, format: int64}
    AgentSummary:
      type: object
      required:
        [id, kind, hostName, serviceName, version, osType, status, health, configSync, configProof,
         updaterLinked]
      properties:
        id: {type: string, format: uuid}
        kind: {type: string, enum: [collector, updater, bridge, unknown]}
        hostName: {type: string}
        serviceName: {type: string}
        version: {type: string}
        osType: {type: string}
        status: {type: string, enum: [online, offline]}
        health: {type: string, enum: [healthy, unhealthy, unknown]}
        fleet: {type: string}
        configSync: {type: string, enum: [none, in_sync, pending, failed, drift]}
        configProof:
          type: string
          enum: [unknown, verified, left_out, differs]
          description: The same as proof of AgentConfigState
        updaterLinked:
          type: boolean
          description: Whether an updater looks after the agent; false for all that are no collectors
        cause: {type: string, description: "The most important thing to know, in one line"}
        lastSeenAt: {type: string, format: date-time}
    AgentDetail:
      type: object
      required:
        [summary, identifyingAttributes, nonIdentifyingAttributes, labels, capabilities,
         connection, config, actions, createdAt]
      properties:
        summary: {$ref: "#/components/schemas/AgentSummary"}
        identifyingAttributes:
          type: object
          additionalProperties: {type: string}
        nonIdentifyingAttributes:
          type: object
          additionalProperties: {type: string}
        labels:
          type: object
          additionalProperties: {type: string}
        capabilities: {type: array, items: {type: string}}
        connection: {$ref: "#/components/schemas/AgentConnection"}
        health: {$ref: "#/components/schemas/AgentHealth"}
        config: {$ref: "#/components/schemas/AgentConfigState"}
        components:
          type: object
          description: Component kind to the types that the collector contains
          additionalProperties: {type: array, items: {type: string}}
        packages: {$ref: "#/components/schemas/AgentPackages"}
        updater:
          description: Of a collector, the updater that is offered its packages
          $ref: "#/components/schemas/AgentLink"
        collector:
          description: Of an updater, the collector that it is linked to
          $ref: "#/components/schemas/AgentLink"
        linkRefusal:
          type: string
          description: Why an updater is not linked to the collector that it names
        update:
          description: The latest attempt to update, of an updater or of the one of the collector
          $ref: "#/components/schemas/UpdateAttempt"
        restartRequestedAt:
          type: string
          format: date-time
          description: A restart that was asked for and not sent yet
        resyncRequestedAt:
          type: string
          format: date-time
          description: A full state that was asked for, while the agent was not told yet
        identityConflict: {$ref: "#/components/schemas/IdentityConflict"}
        actions: {type: array, items: {$ref: "#/components/schemas/Action"}}
        createdAt: {type: string, format: date-time}
    Action:
      type: object
      description: What a person may do, decided by the same code as the action itself
      required: [name, allowed, permission]
      properties:
        name: {type: string}
        allowed: {type: boolean, description: "Whether the state permits it; the role is not looked at"}
        reasonCode: {type: string}
        reason: {type: string}
        permission: {type: string}
    AgentPackages:
      type: object
      description: What an agent says of its packages; an agent that has none says nothing
      required: [error, packages]
      properties:
        offeredHash: {type: string, description: Hash of all packages that it was offered last}
        error: {type: string, description: "About the offer as a whole, empty when there is none"}
        packages: {type: array, items: {$ref: "#/components/schemas/AgentPackage"}}
    AgentPackage:
      type: object
      required: [name, version, offeredVersion, status, error]
      properties:
        name: {type: string, description: Empty for the agent itself}
        version: {type: string, description: "What it has, empty when that is nothing"}
        hash: {type: string}
        offeredVersion: {type: string}
        offeredHash: {type: string}
        status:
          type: string
          enum: [installed, install_pending, installing, install_failed, downloading]
        error: {type: string}
        downloadPercent: {type: integer, minimum: 0, maximum: 100}
    AgentLink:
      type: object
      description: The other one of a collector and its updater
      required: [id, hostName, version, status, active]
      properties:
        id: {type: string, format: uuid}
        hostName: {type: string}
        version: {type: string}
        status: {type: string, enum: [online, offline]}
        active:
          type: boolean
          description: |
            Whether the updater is the one that is offered the packages of the collector; another one
            that is linked as well may be
    UpdateAttempt:
      type: object
      description: What an updater tells of its latest attempt to update the collector
      required: [phase, version, from, broken, error, steps]
      properties:
        phase:
          type: string
          enum:
            [downloading, verifying, installing, restarting, health_check, rolling_back, succeeded,
             failed, rolled_back]
        version: {type: string, description: "Without v, empty when it is not told"}
        from: {type: string, description: "Version before, empty when there was none"}
        broken: {type: boolean, description: The update failed and so did the way back}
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
      description: Somebody else claims the instance UID of the agent
      required: [at, count, reason, quarantined]
      properties:
        at: {type: string, format: date-time, description: The last claim}
        count: {type: integer}
        reason: {type: string}
        quarantined:
          type: boolean
          description: Claims come again and again, so somebody has to look at the machines
    AgentConnection:
      type: object
      required: [online]
      properties:
        online: {type: boolean}
        replica: {type: string}
        transport: {type: string, enum: [websocket, http]}
        remoteAddress: {type: string}
        connectedAt: {type: string, format: date-time}
        disconnectedAt: {type: string, format: date-time}
        cause: {type: string, enum: [agent, network, replica_stopped, replica_lost]}
        lastSeenAt: {type: string, format: date-time}
    AgentHealth:
      type: object
      required: [healthy, at, tree]
      properties:
        healthy: {type: boolean}
        at: {type: string, format: date-time}
        tree:
          type: object
          description: healthy, status, lastError, startTime, statusTime, components
          additionalProperties: true
    AgentConfigState:
      type: object
      required: [sync, proof, error]
      properties:
        sync: {type: string, enum: [none, in_sync, pending, failed, drift]}
        assignedHash: {type: string}
        desiredHash: {type: string}
        failedHash: {type: string}
        effectiveHash: {type: string}
        effectiveAt: {type: string, format: date-time}
        reportedHash: {type: string}
        reportedStatus: {type: string, enum: [unset, applied, applying, failed]}
        reportedError: {type: string}
        reportedAt: {type: string, format: date-time}
        assignedAt: {type: string, format: date-time}
        proof:
          type: string
          enum: [unknown, verified, left_out, differs]
          description: |
            Whether the reported effective configuration is what is offered: verified when every
            value of the offer is in the report, left_out when nothing differs but collectors left
            values out that are not known for it, differs when values or pipelines do.
        proofDifferences: {type: array, items: {$ref: "#/components/schemas/ConfigDifference"}}
        proofLeftOut: {type: array, items: {type: string}, description: Paths of the offer}
        error: {type: string, description: "Why nothing, or an older configuration, is assigned"}
    ConfigDifference:
      type: object
      required: [path, offered, reported]
      properties:
        path: {type: string}
        offered: {type: string, description: Empty for a pipeline that was not offered}
        reported: {type: string, description: Empty for a pipeline or component that is missing}
    AgentConfig:
      type: object
      required: [which, hash, contentType, body]
      properties:
        which: {type: string, enum: [assigned, desired, effective]}
        hash: {type: string}
        contentType: {type: string}
        body: {type: string}
    AgentExplanation:
      type: object
      required:
        [revision, fleets, labels, reason, cause, layers, parameters, values, removals, unchecked,
         issues, truncated]
      properties:
        revision: {type: string, description: The active revision}
        fleet: {type: string}
        blueprint: {type: string}
        hash: {type: string, description: Of the configuration that is rendered now}
        reason:
          type: string
          description: Why nothing is rendered; empty when there is a configuration
        cause:
          type: string
          description: Why the agent does not have what is rendered; empty when it does
        labels:
          type: object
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
            Components whose settings are not checked, because they are not described for the
            release of the collector
        issues:
          type: array
          items: {$ref: "#/components/schemas/GitopsIssue"}
          description: Errors, or warnings, of the rendering
        truncated: {type: boolean, description: There are more values than shown; give a path}
    FleetVerdict:
      type: object
      required: [name, priority, result, reasons]
      properties:
        name: {type: string}
        priority: {type: integer}
        result: {type: string, enum: [wins, ambiguous, outranked, no match]}
        reasons: {type: array, items: {type: string}}
    ConfigLayer:
      type: object
      required: [name, file, line, parameters]
      properties:
        name: {type: string, description: "A blueprint, or blueprint#fragment"}
        file: {type: string}
        line: {type: integer}
        parameters:
          type: array
          items: {type: string}
          description: What the condition of a fragment reads
    ConfigParameter:
      type: object
      required: [name, type, value, file, line]
      properties:
        name: {type: string}
        type: {type: string}
        value: {type: string}
        source: {type: string, enum: [default, fleet, attribute, inventory, override]}
        attribute: {type: string, description: The attribute that gave the value}
        file: {type: string}
        line: {type: integer}
    ConfigValue:
      type: object
      required: [path, value, layer, file, line, column, parameters, attributes, replaced]
      properties:
        path: {type: string, description: "Such as service::pipelines::logs::receivers[0]"}
        value: {type: string}
        layer: {type: string}
        file: {type: string}
        line: {type: integer}
        column: {type: integer}
        parameters: {type: array, items: {type: string}, description: What its template reads}
        attributes: {type: array, items: {type: string}}
        replaced:
          type: array
          items: {$ref: "#/components/schemas/ConfigReplaced"}
          description: "What earlier layers had, the latest first"
    ConfigReplaced:
      type: object
      required: [layer, file, line]
      properties:
        layer: {type: string}
        file: {type: string}
        line: {type: integer}
    ConfigRemoval:
      type: object
      required: [path, layer, file, line]
      properties:
        path: {type: string}
        layer: {type: string, description: The layer that deleted it}
        file: {type: string, description: Where what it deleted is written}
        line: {type: integer}
    AgentEventList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/AgentEvent"}
    AgentEvent:
      type: object
      required: [at, type, severity, text]
      properties:
        at: {type: string, format: date-time}
        type: {type: string}
        severity: {type: string, enum: [info, warning, error]}
        text: {type: string}
        details:
          type: object
          additionalProperties: true
    AgentFacets:
      type: object
      required: [total, dimensions]
      properties:
        total: {type: integer, format: int64}
        dimensions:
          type: array
          items: {$ref: "#/components/schemas/Facet"}
    Facet:
      type: object
      required: [name, values]
      properties:
        name:
          type: string
          enum:
            [status, health, kind, version, fleet, configSync, configProof, osType, site.type,
             site.country]
        values:
          type: array
          items: {$ref: "#/components/schemas/FacetCount"}
    FacetCount:
      type: object
      required: [value, count]
      properties:
        value: {type: string}
        count: {type: integer, format: int64}
    FleetList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/Fleet"}
    Fleet:
      type: object
      required:
        [name, displayName, description, priority, blueprint, members, sync, selector, file, line]
      properties:
        name: {type: string}
        displayName: {type: string}
        description: {type: string}
        priority: {type: integer}
        blueprint: {type: string}
        distribution: {type: string}
        version: {type: string, description: Target version from Git; absent when not managed}
        selector: {type: array, items: {type: string}, description: "One condition a line, in words"}
        members: {type: integer, format: int64}
        sync:
          type: array
          items: {$ref: "#/components/schemas/FacetCount"}
        file: {type: string}
        line: {type: integer}
    GitopsStatus:
      type: object
      required: [state, source, issues, message]
      properties:
        state: {type: string, enum: [never, ok, error]}
        source: {type: string, description: "Where the repository is, without credentials"}
        appliedRevision: {type: string}
        appliedAt: {type: string, format: date-time}
        latestRevision: {type: string}
        checkedAt: {type: string, format: date-time}
        message: {type: string, description: Why the source could not be read; empty when it could}
        issues:
          type: array
          items: {$ref: "#/components/schemas/GitopsIssue"}
    GitopsIssue:
      type: object
      required: [code, severity, message, file, line, column, object, path]
      properties:
        code: {type: string}
        severity: {type: string, enum: [error, warning, info]}
        message: {type: string}
        file: {type: string}
        line: {type: integer}
        column: {type: integer}
        object: {type: string}
        path: {type: string}
    GitopsSyncList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/GitopsSync"}
    GitopsSync:
      type: object
      required: [at, revision, result, changedObjects, errors, warnings, message]
      properties:
        at: {type: string, format: date-time}
        revision: {type: string}
        result: {type: string, enum: [applied, unchanged, invalid, failed]}
        changedObjects: {type: array, items: {type: string}}
        errors: {type: integer}
        warnings: {type: integer}
        message: {type: string}
