openapi: 3.1.0
info:
  title: myriarch
  version: 0.1.0
  description: |
    REST API of myriarchd. Errors are problem documents (RFC 9457). Times are RFC 3339 in UTC
    with milliseconds, hashes lower-case hex, durations Go syntax. The routing table, the
    permission of each route (`x-permission`), the largest request body (`x-max-body`, in bytes),
    the records of the server and the types of the web UI are generated from this file.

    An answer with an `ETag` is not made again for who sends it as `If-None-Match`: 304. Lists that
    grow while one reads take `after`, the id of the last entry that one has. An operation that is
    `deprecated` answers with the header `Deprecation` (RFC 9745) and stays for a year at least.

    Callers can be limited to fleets. For them, operations with `x-fleet-scoped` tell and change
    nothing of other fleets, as if those were not there; all others answer 403, but those that only
    read are open to callers that may see all fleets.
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
      tags: [auth]
      summary: Ways to sign in
      responses:
        "200":
          description: The ways that this server offers
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AuthConfigInfo"}
        default: {$ref: "#/components/responses/Problem"}
  /auth/login:
    get:
      operationId: startOidcLogin
      x-permission: public
      tags: [auth]
      summary: Go to the identity provider to sign in
      description: |
        For browsers. Answers not_found where no identity provider is configured; one that cannot be
        reached leads back to the sign-in page.
      parameters:
        - name: redirect
          in: query
          description: Where to go afterwards, a path on this server; anything else leads to the overview
          schema: {type: string, maxLength: 1000}
        - name: anew
          in: query
          description: true lets the provider ask who it is, even if it knows somebody already
          schema: {type: boolean}
      responses:
        "302": {description: To the provider}
        default: {$ref: "#/components/responses/Problem"}
  /auth/callback:
    get:
      operationId: oidcCallback
      x-permission: public
      tags: [auth]
      summary: Come back from the identity provider
      description: |
        Leads to where the browser wanted to go, or to the sign-in page with `error=access_denied` or
        `error=oidc_error`. The provider may add parameters that are not listed here.
      parameters:
        - name: code
          in: query
          schema: {type: string, maxLength: 4096}
        - name: state
          in: query
          schema: {type: string, maxLength: 200}
        - name: iss
          in: query
          description: The provider that answers
          schema: {type: string, maxLength: 1000}
        - name: error
          in: query
          description: Why the provider did not sign anybody in
          schema: {type: string, maxLength: 200}
      responses:
        "302": {description: Into the application}
        default: {$ref: "#/components/responses/Problem"}
  /auth/dev-login:
    post:
      operationId: devLogin
      x-permission: public
      x-max-body: 8192
      tags: [auth]
      summary: Sign in with an account for development
      description: Answers not_found in production, where there are no such accounts.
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
      x-max-body: 8192
      tags: [auth]
      summary: Sign in as the administrator of the settings
      description: |
        With username and password, or with the token alone, which lets somebody in once. Answers
        not_found where the settings do not offer the way that was tried.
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
      summary: Let a program on one's own machine sign in
      description: For browsers. The code works once, within two minutes.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ProgramCodeRequest"}
      responses:
        "200":
          description: The code, which the browser takes to the program
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ProgramCode"}
        default: {$ref: "#/components/responses/Problem"}
  /auth/program-login:
    post:
      operationId: programLogin
      x-permission: public
      x-max-body: 1024
      tags: [auth]
      summary: Sign in a program with the code that the browser brought
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ProgramLoginRequest"}
      responses:
        "200":
          description: A session of the person who agreed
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
      summary: End the session
      responses:
        "204":
          description: Signed out
          headers:
            Location:
              description: >-
                Where the browser signs out at the identity provider too, if that offers it
              schema: {type: string}
        default: {$ref: "#/components/responses/Problem"}
  /auth/me:
    get:
      operationId: getMe
      x-permission: read
      x-fleet-scoped: true
      tags: [auth]
      summary: Who I am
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
      summary: People who signed in once, disabled ones last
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
      summary: Give a person another role, or keep a person out
      description: |
        Takes effect on every replica at once. A disabled person loses all sessions. Answers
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
          description: The person as changed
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
        "204": {description: No session is left}
        default: {$ref: "#/components/responses/Problem"}
  /sessions:
    get:
      operationId: listSessions
      x-permission: read
      x-fleet-scoped: true
      tags: [users]
      summary: Who is signed in from where
      description: All sessions for those who may manage people, else the caller's own.
      responses:
        "200":
          description: Up to 1000 sessions, the one used last first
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
      description: One's own, or that of anybody for those who may manage people.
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
      summary: Version, endpoints and replicas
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
      summary: Stop every change of agents, or allow changes again
      description: |
        While changes are stopped, no agent is offered a configuration or a package or is restarted,
        and no rollout moves; agents stay connected and everything can be read. What was held back
        follows when changes are allowed again.
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ReadOnlyRequest"}
      responses:
        "200":
          description: The switch afterwards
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
      summary: Filters of lists that the caller saved, and those that others share, by name
      parameters:
        - name: page
          in: query
          description: Only those of this list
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
      summary: Save the filter of a list under a name
      description: |
        Answers conflict when the caller has one of this name, and forbidden when somebody shares one
        who may not operate agents.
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
      summary: Delete a filter of one's own; who may share filters deletes shared ones, too
      parameters:
        - name: id
          in: path
          required: true
          schema: {type: string, format: uuid}
      responses:
        "204": {description: It is gone}
        default: {$ref: "#/components/responses/Problem"}
  /stats/overview:
    get:
      operationId: getOverviewStats
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: Counts for the overview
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
      summary: Agents, filtered, sorted and paged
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
        - {$ref: "#/components/parameters/cause"}
        - {$ref: "#/components/parameters/updater"}
        - {$ref: "#/components/parameters/os"}
        - {$ref: "#/components/parameters/attr"}
        - name: sort
          in: query
          description: A field, with a leading dash for descending; state puts the worst first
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
      summary: Counts per filter value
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
        - {$ref: "#/components/parameters/cause"}
        - {$ref: "#/components/parameters/updater"}
        - {$ref: "#/components/parameters/os"}
        - {$ref: "#/components/parameters/attr"}
      responses:
        "200":
          description: Counts; each dimension ignores the filter on itself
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
      summary: Every agent in one word, for a picture of all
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
        - {$ref: "#/components/parameters/cause"}
        - {$ref: "#/components/parameters/updater"}
        - {$ref: "#/components/parameters/os"}
        - {$ref: "#/components/parameters/attr"}
      responses:
        "200":
          description: The 2,000 worst agents, those of a fleet together
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentHeatmap"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}:
    get:
      operationId: getAgent
      x-permission: read
      x-fleet-scoped: true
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
    delete:
      operationId: deleteAgent
      x-permission: agents:delete
      x-fleet-scoped: true
      tags: [agents]
      summary: Forget an agent that is offline, with its history
      description: |
        For a host that does not come back; one that does is a new agent. Answers precondition_failed
        while the agent is connected. What it was offered in rollouts stays in their history.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
      responses:
        "204": {description: It is gone}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/events:
    get:
      operationId: listAgentEvents
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: What happened to the agent, newest first
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - name: before
          in: query
          description: Only events that follow the one with this id; 0 for the newest
          schema: {type: integer, format: int64, minimum: 0, default: 0}
      responses:
        "200":
          description: Events
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AgentEventList"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/effective-config:
    get:
      operationId: getAgentEffectiveConfig
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: The configuration that the agent reports, without its secrets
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
      summary: The configuration that the agent is offered, or the one that Git declares for it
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
      summary: What differs between two configurations of the agent
      description: Both are written in the same form, and without their secrets.
      parameters:
        - {$ref: "#/components/parameters/agentId"}
        - name: from
          in: query
          schema: {type: string, enum: [assigned, desired, effective], default: desired}
        - name: to
          in: query
          schema: {type: string, enum: [assigned, desired, effective], default: effective}
      responses:
        "200":
          description: The comparison
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ConfigDiff"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/components:
    get:
      operationId: getAgentComponents
      x-permission: read
      x-fleet-scoped: true
      tags: [agents]
      summary: What is built into the collector of the agent
      parameters:
        - {$ref: "#/components/parameters/agentId"}
      responses:
        "200":
          description: The components
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ComponentSet"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{id}/actions/restart:
    post:
      operationId: restartAgent
      x-permission: agents:operate
      x-fleet-scoped: true
      tags: [agents]
      summary: Restart the collector of the agent
      description: |
        The command is sent by the replica that holds the connection, and to an agent that polls
        with its next poll; it expires after five minutes. What came of it is an event of the
        agent. Refused with precondition_failed for an agent that is offline, does not accept the
        command, or is an OpAMP Bridge, and while an administrator has stopped all changes.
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
        Takes the mark of a failed configuration away, so that it is offered again. An agent that is
        offline is asked when it comes back.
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
  /agents/{id}/actions/reenroll:
    post:
      operationId: reenrollAgent
      x-permission: enrollment:manage
      x-fleet-scoped: true
      tags: [agents]
      summary: Let the agent come with another credential
      description: |
        An agent is bound to the credential of its first registration. After this it is bound to the
        next one that presents its instance UID.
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
  /agents/{id}/explain:
    get:
      operationId: explainAgent
      x-permission: read
      x-fleet-scoped: true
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
      x-fleet-scoped: true
      tags: [fleets]
      summary: All fleets, by name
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
      summary: Which fleet takes an agent, and why the others do not
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MatchFleetsRequest"}
      responses:
        "200":
          description: What becomes of each fleet
          content:
            application/json:
              schema: {$ref: "#/components/schemas/MatchFleetsResponse"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}:
    get:
      operationId: getFleet
      x-permission: read
      x-fleet-scoped: true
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
              schema: {$ref: "#/components/schemas/FleetDetail"}
        default: {$ref: "#/components/responses/Problem"}
  /fleets/{name}/version-options:
    get:
      operationId: getFleetVersionOptions
      x-permission: read
      x-fleet-scoped: true
      tags: [fleets]
      summary: The target version of a fleet, and what could be chosen instead
      description: |
        Answers for every fleet, also where Git does not let anybody choose; notAllowedCode says why
        then.
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
      responses:
        "200":
          description: The target and the versions, the newest first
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
      summary: Choose the collector version of a fleet, inside the frame that Git sets
      description: |
        The answer waits up to ten seconds for the leader to plan the fleet. What is refused:
        bad_request for a text that is no version, precondition_failed while nothing can be chosen,
        conflict when the target is not any more what the request expects, and validation_failed with
        the issues reason_required, version_not_allowed, prerelease_not_allowed, unknown_version and
        downgrade_not_allowed. All of that is in the audit log.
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
          description: The target afterwards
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
      summary: Take the chosen version back, so that the target in Git applies again
      parameters:
        - {$ref: "#/components/parameters/fleetName"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ClearVersionRequest"}
      responses:
        "200":
          description: The target afterwards
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FleetVersionTarget"}
        default: {$ref: "#/components/responses/Problem"}
  /tokens:
    get:
      operationId: listApiTokens
      x-permission: tokens:manage
      tags: [auth]
      summary: API tokens, those that are not revoked first, then the newest
      responses:
        "200":
          description: Up to 1000 tokens, without their texts
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ApiTokenList"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createApiToken
      x-permission: tokens:manage
      tags: [auth]
      summary: Make a token with which programs call this interface
      description: >-
        It ends after auth.apiTokenMaxTtl at the latest. A token that is made with another one ends
        with it, and never may do more than its maker.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ApiTokenRequest"}
      responses:
        "201":
          description: The token; its text is shown this one time only
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CreatedApiToken"}
        default: {$ref: "#/components/responses/Problem"}
  /tokens/{id}:
    delete:
      operationId: revokeApiToken
      x-permission: tokens:manage
      tags: [auth]
      summary: Revoke a token and those that were made with it, on every replica at once
      parameters:
        - name: id
          in: path
          required: true
          schema: {type: string, format: uuid}
      responses:
        "204": {description: It is revoked}
        default: {$ref: "#/components/responses/Problem"}
  /enrollment-tokens:
    get:
      operationId: listEnrollmentTokens
      x-permission: enrollment:manage
      tags: [enrollment]
      summary: Tokens of agents, valid ones first, then the newest
      responses:
        "200":
          description: Up to 1000 tokens, without their texts
          content:
            application/json:
              schema: {$ref: "#/components/schemas/EnrollmentTokenList"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createEnrollmentToken
      x-permission: enrollment:manage
      tags: [enrollment]
      summary: Make a token with which agents connect
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/EnrollmentTokenRequest"}
      responses:
        "201":
          description: The token; its text is shown this one time only
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CreatedEnrollmentToken"}
        default: {$ref: "#/components/responses/Problem"}
  /enrollment-tokens/{id}:
    delete:
      operationId: revokeEnrollmentToken
      x-permission: enrollment:manage
      tags: [enrollment]
      summary: Revoke a token and end the connections of its agents
      parameters:
        - name: id
          in: path
          required: true
          schema: {type: string, format: uuid}
      responses:
        "204": {description: It is revoked}
        default: {$ref: "#/components/responses/Problem"}
  /artifacts:
    get:
      operationId: listArtifacts
      x-permission: read
      x-fleet-scoped: true
      tags: [artifacts]
      summary: What the server fetched for its hosts, or tries to, the newest versions first
      parameters:
        - name: distribution
          in: query
          schema: {type: string, maxLength: 100}
        - name: version
          in: query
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
        Without platforms those of artifacts.prefetchPlatforms and of the fleets that are updated by
        their updaters. One that failed within the last minute is not tried again yet.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PrefetchRequest"}
      responses:
        "202":
          description: The artifacts as they are now
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ArtifactList"}
        default: {$ref: "#/components/responses/Problem"}
  /relays:
    get:
      operationId: listRelays
      x-permission: read
      tags: [artifacts]
      summary: Hosts that give packages to the others of their site, and what that spares
      parameters:
        - name: fleet
          in: query
          description: Only those of sites where this fleet has collectors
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
      summary: One artifact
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
      summary: Forget an artifact and the content that it has to have
      description: One that an updater is offered stays, and the answer is conflict.
      parameters:
        - {$ref: "#/components/parameters/artifactId"}
      responses:
        "204": {description: It is gone}
        default: {$ref: "#/components/responses/Problem"}
  /artifacts/{id}/content/{filename}:
    get:
      operationId: downloadArtifact
      x-permission: custom
      tags: [artifacts]
      summary: The file of an artifact, for the updater that is offered it
      description: >-
        Takes the download token of the offer as a bearer token. Ranges are served. When this replica
        does not have the file yet, the answer is unavailable with Retry-After.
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
          description: A part of it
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
      summary: Which revision rules, and what is wrong with a newer one
      parameters:
        - name: severity
          in: query
          description: Issues of at least this weight
          schema: {type: string, enum: [error, warning, info], default: warning}
      responses:
        "200":
          description: The status
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GitOpsSyncStatus"}
        default: {$ref: "#/components/responses/Problem"}
  /gitops/syncs:
    get:
      operationId: listGitOpsSyncs
      x-permission: read
      tags: [gitops]
      summary: Recent syncs, newest first
      parameters:
        - name: object
          in: query
          description: Only syncs that changed this object, such as `Blueprint/base`
          schema: {type: string, maxLength: 300}
        - name: after
          in: query
          description: >-
            Only syncs that follow the one with this id in the list, whatever came meanwhile; for
            reading page after page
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
      summary: The objects of the active revision, by kind and name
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
      summary: Read the repository now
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
      summary: Let a revision be applied that is held back, because it takes fleets from agents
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
  /gitops/actions/plan:
    post:
      operationId: planGitOpsRevision
      x-permission: gitops:sync
      x-fleet-scoped: true
      x-max-body: 16777216
      tags: [gitops]
      summary: What a revision would do to the agents that there are
      description: |
        Holds every agent against a revision that does not rule, and changes nothing. The revision is a
        branch of the configured repository, or files that come with the request. One that is not valid
        is answered with its issues. One plan at a time: others are refused with too_many_requests.
        The caller must be able to see all fleets, because a revision can match any agent.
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
      x-max-body: 5242880
      tags: [gitops]
      summary: A forge tells of a push
      description: |
        Proves itself with the secret of `gitops.webhookSecret`: GitHub, Gitea and Forgejo sign the body
        (`X-Hub-Signature-256`), GitLab signs it (`webhook-signature`) or sends the secret
        (`X-Gitlab-Token`). Without a secret in the settings the answer is not_found. Pushes to other
        branches are ignored.
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: true}
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /blueprints:
    get:
      operationId: listBlueprints
      x-permission: read
      x-fleet-scoped: true
      tags: [blueprints]
      summary: The blueprints of the active revision, by name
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
      summary: One blueprint with what it inherits, and who uses it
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
  /blueprints/{name}/render:
    post:
      operationId: renderBlueprint
      x-permission: read
      x-fleet-scoped: true
      x-max-body: 262144
      tags: [blueprints]
      summary: What an agent would be offered; nothing is stored
      description: |
        For an agent, for attributes that somebody gives, or for an agent with some attributes
        changed. Without a fleet, the one that takes the agent gives its parameters when it uses this
        blueprint; an empty fleet renders the blueprint alone. A replica renders a few at a time.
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
          description: The configuration, or the issues that keep it from being made
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RenderResponse"}
        default: {$ref: "#/components/responses/Problem"}
  /inventory:
    get:
      operationId: listInventory
      x-permission: read
      tags: [gitops]
      summary: What the active revision knows of hosts, in the order in which it applies
      responses:
        "200":
          description: Entries; a later one wins
          content:
            application/json:
              schema: {$ref: "#/components/schemas/InventoryEntryList"}
        default: {$ref: "#/components/responses/Problem"}
  /executors:
    get:
      operationId: listExecutors
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Who can change versions, as the active revision declares it, by name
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
      summary: The policies of the active revision, by name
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
      summary: One policy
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
      summary: When agents may start to change in the next seven days, and who would start at a time
      parameters:
        - name: at
          in: query
          description: A time of RFC 3339; now when missing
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
      summary: Rollouts, the newest first
      parameters:
        - {$ref: "#/components/parameters/fleet"}
        - name: kind
          in: query
          schema: {type: array, items: {type: string, enum: [config, version]}}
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
          description: Only those to which something can still happen, or only the others
          schema: {type: boolean}
        - name: after
          in: query
          description: >-
            Only rollouts that follow the one with this id in the list, whatever began meanwhile; for
            reading page after page
          schema: {type: string, maxLength: 36}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/offset"}
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutPage"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}:
    get:
      operationId: getRollout
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: One rollout with its waves, what it waits for and what can be done
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
      responses:
        "200":
          description: The rollout
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rollout"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/targets:
    get:
      operationId: listRolloutTargets
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: The agents of a rollout, and what each of them waits for
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - name: wave
          in: query
          description: Index of a wave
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
          description: Id of an agent
          schema: {type: string, maxLength: 36}
        - name: sort
          in: query
          description: By wave, or what moves first and what is over last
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
      summary: What happened in a rollout, the newest first
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - name: before
          in: query
          description: Only events that follow the one with this id; 0 for the newest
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
      summary: What a rollout changes, the most common change first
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
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/evidence:
    get:
      operationId: getRolloutEvidence
      x-permission: read
      x-fleet-scoped: true
      tags: [rollouts]
      summary: What a rollout did, signed, for somebody who trusts nobody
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
      summary: Start nothing new; what has started is still watched
      description: |
        All actions of rollouts are refused alike: conflict when the rollout is not any more what the
        request expects, or when somebody else was faster, and precondition_failed when the action is
        not allowed in the present state. Both are in the audit log.
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutActionRequest"}
      responses:
        "200":
          description: The rollout afterwards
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
      summary: Go on; failures so far do not count again
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutActionRequest"}
      responses:
        "200":
          description: The rollout afterwards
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
      summary: End the rollout; agents keep what they have
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutActionRequest"}
      responses:
        "200":
          description: The rollout afterwards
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
      summary: Let the wave begin that waits for it
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutApproval"}
      responses:
        "200":
          description: The rollout afterwards
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Rollout"}
        default: {$ref: "#/components/responses/Problem"}
  /rollouts/{id}/actions/rollback:
    post:
      operationId: rollbackRollout
      x-permission: rollouts:operate
      x-fleet-scoped: true
      tags: [rollouts]
      summary: Take every agent that was started back to what it had before
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutActionRequest"}
      responses:
        "200":
          description: The rollout afterwards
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
      summary: Give failed and skipped agents another attempt
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutActionRequest"}
      responses:
        "200":
          description: The rollout afterwards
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
      summary: Let this rollout start inside of freezes; needs a reason
      parameters:
        - {$ref: "#/components/parameters/rolloutId"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutActionRequest"}
      responses:
        "200":
          description: The rollout afterwards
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
      summary: Known releases of a distribution, the newest first, and how their source does
      parameters:
        - {$ref: "#/components/parameters/distribution"}
        - name: includePrerelease
          in: query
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
      summary: The newest stable release of a distribution that has files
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
      summary: What changes between two versions, and which fleets it concerns
      parameters:
        - {$ref: "#/components/parameters/distribution"}
        - name: from
          in: query
          required: true
          description: The version that runs, such as 0.150.0; its own changes are left out
          schema: {type: string, maxLength: 100}
        - name: to
          in: query
          required: true
          description: The version that is to run; its changes are included
          schema: {type: string, maxLength: 100}
      responses:
        "200":
          description: Changes, those of the newest version first
          content:
            application/json:
              schema: {$ref: "#/components/schemas/VersionComparison"}
        default: {$ref: "#/components/responses/Problem"}
  /releases/actions/refresh:
    post:
      operationId: refreshReleases
      x-permission: releases:acknowledge
      tags: [releases]
      summary: Look for new releases now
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
      summary: A release with what it breaks for the fleets, and which of them are behind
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
      summary: Say that somebody has read what a release changes
      description: Whoever was first stays; a second time changes nothing.
      parameters:
        - {$ref: "#/components/parameters/releaseDistribution"}
        - {$ref: "#/components/parameters/releaseVersion"}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200":
          description: The release afterwards
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Release"}
        default: {$ref: "#/components/responses/Problem"}
  /notifications/channels:
    get:
      operationId: listNotificationChannels
      x-permission: read
      tags: [notifications]
      summary: Who is told of events, and how sending went last
      responses:
        "200":
          description: The channels of the settings
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ChannelInfoList"}
        default: {$ref: "#/components/responses/Problem"}
  /notifications/channels/{name}/actions/test:
    post:
      operationId: testNotificationChannel
      x-permission: notifications:test
      tags: [notifications]
      summary: Send a message to a channel now, and say what the receiver answers
      description: The answer is unavailable when the receiver did not take the message.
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
      summary: Who did what, and who was refused what, the newest first
      description: |
        A text that ends with `*` means all that begin with the rest, such as `rollout.*`. With
        `Accept: text/csv` or `application/x-ndjson`, or with `format`, the answer has every event that
        the filters let through, without pages. In CSV a cell that a spreadsheet would run as a formula
        begins with an apostrophe.
      parameters:
        - name: actor
          in: query
          description: |
            Name of a person or an API token, or a reference such as `user:<id>`, `system` or `gitops`
          schema: {type: string, maxLength: 200}
        - name: action
          in: query
          schema: {type: string, maxLength: 100}
        - name: targetType
          in: query
          schema: {type: string, maxLength: 100}
        - name: targetId
          in: query
          schema: {type: string, maxLength: 255}
        - name: fleet
          in: query
          description: |
            Only what is about one of these fleets, their rollouts, or their agents; who is limited to
            fleets sees nothing else
          schema: {type: array, items: {type: string, maxLength: 255}}
        - name: result
          in: query
          schema: {type: string, enum: [success, failure]}
        - name: from
          in: query
          description: Not before this time
          schema: {type: string, maxLength: 40}
        - name: to
          in: query
          description: Before this time
          schema: {type: string, maxLength: 40}
        - name: after
          in: query
          description: |
            Only events that follow the one with this id in the list, which are older: for the next page
            of a list that grows at its head; 0 for the newest
          schema: {type: integer, format: int64, minimum: 0, default: 0}
        - name: newerThan
          in: query
          description: Only events that came since the one with this id
          schema: {type: integer, format: int64, minimum: 0, default: 0}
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
      summary: Server-sent events that say what changed
      description: |
        Event types are agent.updated {id}, agent.removed {id}, fleet.updated {}, gitops.synced
        {revision, applied}, rollout.updated {id}, release.new {distribution, version}, stats.changed {},
        system.changed {}, audit.recorded {} and resync {}. An event says
        that something can be read again, and nothing of it. Who comes again with the id of the last event
        in `Last-Event-ID` gets what came since, or resync when that is too much or too long ago; who comes
        without it reads again what it shows.
      parameters:
        - name: topics
          in: query
          description: Only events whose type begins with one of these; resync always comes
          schema:
            type: array
            items:
              type: string
              enum: [agent, fleet, rollout, gitops, release, stats, system, audit]
        - name: ids
          in: query
          description: |
            Of the events about an agent, a rollout or a fleet only those with one of these ids or names
          schema: {type: array, items: {type: string, maxLength: 63}}
        - name: Last-Event-ID
          in: header
          description: The id of the last event that arrived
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
      x-max-body: 16384
      tags: [install]
      summary: What a new host is to install, for the installer that runs on it
      description: |
        Takes an enrollment token as a bearer token, always. The answer is text that a shell can read,
        one `key=value` a line: format, fleet, version.source, opamp.endpoint, collector.version,
        collector.url, collector.grant, supervisor.version, supervisor.url, supervisor.grant,
        updater.install; with `Accept: application/json` it is an object. The grants are download tokens
        for their URL. The code of the first issue says why there is no plan: no_fleet, fleet_ambiguous,
        fleet_mismatch or rollout_blocking (409), no_target_version, unsupported_distribution,
        unknown_version, unknown_supervisor_version or server_settings (412), invalid_value,
        unknown_attribute, platform_not_supported or version_not_allowed (422), and preparing (503): then
        the same request succeeds later, after Retry-After.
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
      summary: The archives with the installer that this replica gives to new hosts
      responses:
        "200":
          description: One for each platform, or the reason why there is none
          content:
            application/json:
              schema: {$ref: "#/components/schemas/InstallBundleList"}
        default: {$ref: "#/components/responses/Problem"}
  /install/bundles/{filename}:
    get:
      operationId: downloadInstallBundle
      x-permission: custom
      tags: [install]
      summary: One of these archives, for the host that installs it
      description: |
        Takes an enrollment token as a bearer token. Ranges are served. While the archive is not there
        yet the answer is unavailable with Retry-After and the issue bundle_preparing or bundle_failed.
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
          description: A part of it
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
      summary: The commands that install a host, one for each platform
      description: |
        The server never sees the enrollment token: whoever copies a command puts it in the place of
        tokenPlaceholder. Codes of issues: invalid_value, unknown_attribute, platform_not_supported,
        variant_not_available (422), server_settings, local_build (412), bundle_preparing and
        bundle_failed (503, with Retry-After).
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
components:
  securitySchemes:
    session:
      type: apiKey
      in: cookie
      name: __Host-myriarch_session
      description: |
        Set by the sign-in; without https (`auth.cookieSecure: false`) its name is `myriarch_session`.
        The cookie `myriarch_csrf` holds the token that changing requests send as `X-CSRF-Token`.
    bearer: {type: http, scheme: bearer}
  responses:
    Accepted:
      description: It was asked for; the answer does not wait until it is done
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
        filters and ignore limit and offset.
      schema: {type: string, enum: [json, csv, ndjson]}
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
    fleetName:
      name: name
      in: path
      required: true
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
        What people type: words that are in the host name, the id, the version or the value of an
        attribute; `fleet=edge` or `status:offline`; `site.name="New York"` for an attribute; and each
        of them with a dash in front for agents that are not so
      schema: {type: string, maxLength: 200}
    state:
      name: state
      in: query
      description: The most important thing about an agent, in one word
      schema:
        type: array
        items:
          type: string
          enum:
            [config_failed, several_fleets, config_error, no_fleet, unhealthy, update_failed,
             config_differs, offline, waiting, applying, ok]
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
    unassigned:
      name: unassigned
      in: query
      description: True for agents without a fleet; false makes no difference
      schema: {type: boolean}
    distribution:
      name: distribution
      in: query
      description: Name of what is released, such as otelcol-contrib or opampsupervisor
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
        True for collectors older than the newest stable release of otelcol-contrib, false for the
        other collectors. None is outdated while no release is known.
      schema: {type: boolean}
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
    ActionAccepted:
      type: object
      required: [accepted]
      properties:
        accepted: {type: boolean, description: Always true; a refusal is a problem document}
        message: {type: string, description: "What happens now, for people"}
    AuthConfigInfo:
      type: object
      required: [oidcEnabled, devLoginEnabled, bootstrapPasswordEnabled, bootstrapTokenEnabled, ui]
      properties:
        oidcEnabled: {type: boolean, description: An identity provider signs people in}
        oidcDisplayName: {type: string, description: What its button says}
        oidcAvailable:
          type: boolean
          description: False while the identity provider does not answer this server
        devLoginEnabled: {type: boolean, description: There are accounts for development}
        bootstrapPasswordEnabled:
          type: boolean
          description: The administrator of the settings signs in with a password
        bootstrapTokenEnabled:
          type: boolean
          description: The token that lets the administrator in once was not used yet
        ui: {$ref: "#/components/schemas/UiInfo"}
    UiInfo:
      type: object
      description: What the pages need before anybody signs in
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
        code: {type: string}
    ProgramLoginRequest:
      type: object
      required: [code, verifier]
      properties:
        code: {type: string, format: password, maxLength: 100}
        verifier: {type: string, format: password, maxLength: 128}
    ProgramSession:
      type: object
      required: [token, expiresAt]
      properties:
        token: {type: string, description: Goes into the header Authorization as a bearer token}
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
        permissions: {type: array, items: {type: string}}
        csrfToken:
          type: string
          description: Goes into the header X-CSRF-Token of changing requests; only with a session
    AgentActionRequest:
      type: object
      properties:
        reason: {type: string, maxLength: 1000, description: For the events and the audit log}
    ReadOnlyRequest:
      type: object
      required: [enabled]
      properties:
        enabled: {type: boolean, description: True to stop all changes}
        reason: {type: string, maxLength: 1000, description: Everybody sees it; needed to stop}
    ReadOnly:
      type: object
      required: [enabled]
      properties:
        enabled: {type: boolean, description: True while no agent is changed}
        since: {type: string, format: date-time, description: Not there when it was never used}
        by: {type: string, description: Reference of the principal who used the switch last}
        byName: {type: string, description: Name of a person or token that still exists}
        reason: {type: string}
    User:
      type: object
      required: [id, subject, provider, role, roleSource, disabled, refused, createdAt, sessions]
      properties:
        id: {type: string}
        subject: {type: string, description: Who it is for the provider}
        provider: {type: string, enum: [oidc, dev, bootstrap]}
        email: {type: string}
        name: {type: string}
        role: {type: string, enum: [viewer, operator, admin]}
        fleets: {$ref: "#/components/schemas/FleetScope"}
        roleSource:
          type: string
          enum: [login, manual]
          description: Whether each sign-in sets the role anew, or somebody has set it by hand
        disabled: {type: boolean}
        refused:
          type: boolean
          description: |
            Nothing at the identity provider let the person in at the last try; it ends with the next
            sign-in that works
        createdAt: {type: string, format: date-time}
        lastLoginAt: {type: string, format: date-time}
        sessions: {type: integer, description: Browsers in which the person is signed in}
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
          description: Stays when the person signs in again
        fleets:
          $ref: "#/components/schemas/FleetScope"
          description: Stays like the role; an empty object for all fleets
        roleSource:
          type: string
          enum: [login]
          description: The next sign-in sets the role again; not together with role
        disabled: {type: boolean}
    Session:
      type: object
      required: [id, userId, userName, clientAddress, userAgent, createdAt, lastUsedAt, expiresAt, current]
      properties:
        id: {type: string}
        userId: {type: string}
        userName: {type: string}
        clientAddress: {type: string}
        userAgent: {type: string, description: What the browser calls itself}
        createdAt: {type: string, format: date-time}
        lastUsedAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
        current: {type: boolean, description: The session that asks}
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
        replicaId: {type: string, description: The replica that answers}
        leaderId: {type: string}
        replicas:
          type: array
          items: {$ref: "#/components/schemas/Replica"}
        publicUrl: {type: string}
        opampEndpoint: {type: string}
        database: {$ref: "#/components/schemas/DatabaseInfo"}
        startedAt: {type: string, format: date-time}
        readOnly: {$ref: "#/components/schemas/ReadOnly"}
    Replica:
      type: object
      required: [id, version, startedAt, lastHeartbeatAt, isLeader, connections]
      properties:
        id: {type: string}
        version: {type: string}
        startedAt: {type: string, format: date-time}
        lastHeartbeatAt: {type: string, format: date-time}
        isLeader: {type: boolean}
        connections: {type: integer, description: "Of agents; for callers with some fleets, of theirs only"}
    DatabaseInfo:
      type: object
      required: [ok, serverVersion, migrationVersion]
      properties:
        ok: {type: boolean, description: "Always true; without its database the server answers 503"}
        serverVersion: {type: string}
        migrationVersion: {type: integer, format: int64}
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
          description: Of collectors, the most common first
          items: {$ref: "#/components/schemas/VersionCount"}
        outdated: {$ref: "#/components/schemas/OutdatedSummary"}
        configSync: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        fleets:
          type: array
          description: With those that are gone but still have agents
          items: {$ref: "#/components/schemas/FleetCounts"}
        unassigned: {type: integer, format: int64, description: Collectors without a fleet}
        activeRollouts: {type: array, items: {$ref: "#/components/schemas/RolloutSummary"}}
        gitops: {$ref: "#/components/schemas/GitOpsBrief"}
        facets:
          description: Counts of collectors
          $ref: "#/components/schemas/AgentFacets"
        troubles:
          type: array
          description: What is wrong with collectors, the worst first; at most 20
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
    ExpiringToken:
      type: object
      required: [id, name, expiresAt]
      properties:
        id: {type: string, format: uuid}
        name: {type: string}
        expiresAt: {type: string, format: date-time}
    SharedTrouble:
      type: object
      description: Collectors that have the same trouble for the same reason
      required: [state, cause, count, fleets, agents]
      properties:
        state:
          type: string
          description: As in AgentSummary
          enum:
            [config_failed, several_fleets, config_error, no_fleet, unhealthy, update_failed,
             config_differs, offline, waiting, applying, ok]
        cause: {type: string, description: Empty when the state says it all}
        count: {type: integer, format: int64}
        fleets:
          type: array
          description: Of several_fleets, those that match
          items: {type: string}
        agents:
          type: array
          description: Up to three of them
          items: {$ref: "#/components/schemas/AgentName"}
    AgentName:
      type: object
      required: [id, hostname]
      properties:
        id: {type: string, format: uuid}
        hostname: {type: string}
    AgentCounts:
      type: object
      required:
        [total, collectors, updaters, online, offline, healthy, unhealthy, healthUnknown]
      properties:
        total: {type: integer, format: int64}
        collectors: {type: integer, format: int64}
        updaters: {type: integer, format: int64}
        online: {type: integer, format: int64}
        offline: {type: integer, format: int64}
        healthy: {type: integer, format: int64}
        unhealthy: {type: integer, format: int64}
        healthUnknown: {type: integer, format: int64}
    VersionCount:
      type: object
      required: [version, count, outdated]
      properties:
        version: {type: string, description: Empty when none was reported}
        count: {type: integer, format: int64}
        outdated: {type: boolean}
    OutdatedSummary:
      type: object
      description: Collectors that are older than the newest stable release
      required: [count, percent]
      properties:
        latestVersion: {type: string}
        count: {type: integer, format: int64}
        percent: {type: number}
    GitOpsBrief:
      type: object
      required: [state, issueCount]
      properties:
        state: {type: string}
        appliedCommit: {type: string}
        issueCount: {type: integer, description: Errors and warnings}
    AgentSummaryPage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/AgentSummary"}
        total: {type: integer, format: int64}
        limit: {type: integer}
        offset: {type: integer}
    AgentSummary:
      type: object
      required:
        [id, kind, hostname, serviceName, version, outdated, osType, arch, status, health,
         configSync, configProof, state, updater, site, labels, hasUpdater, firstSeenAt]
      properties:
        id: {type: string, format: uuid}
        kind: {type: string, enum: [collector, updater, bridge, unknown]}
        hostname: {type: string}
        serviceName: {type: string}
        version: {type: string}
        outdated: {type: boolean, description: A collector that is older than the newest release}
        osType: {type: string}
        arch: {type: string}
        status: {type: string, enum: [online, offline]}
        lastSeenAt: {type: string, format: date-time}
        firstSeenAt: {type: string, format: date-time}
        healthy: {type: boolean, description: Absent while nothing was reported}
        health: {type: string, enum: [healthy, unhealthy, unknown]}
        fleetName: {type: string}
        configSync: {type: string, enum: [none, in_sync, pending, failed, drift]}
        configProof:
          type: string
          enum: [unknown, verified, left_out, differs]
          description: The same as result of ConfigProof
        state:
          type: string
          description: |
            Of all that is true of the agent, what matters most, the worst first. waiting: a new
            configuration waits for its rollout; applying: the agent was offered it.
          enum:
            [config_failed, several_fleets, config_error, no_fleet, unhealthy, update_failed,
             config_differs, offline, waiting, applying, ok]
        updater:
          type: string
          description: Of a collector, whether it has an updater, and what that does or did last
          enum: [none, ready, updating, failed, rolled_back]
        targetVersion: {type: string}
        site:
          type: object
          description: The attributes that begin with site.
          additionalProperties: {type: string}
        labels:
          type: object
          additionalProperties: {type: string}
        hasUpdater:
          type: boolean
          description: Whether an updater looks after the agent; false for all that are no collectors
        cause: {type: string, description: "The most important thing to know, in one line"}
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
        outdated: {type: boolean}
        latestVersion: {type: string, description: "The newest stable release, when one is known"}
        capabilityNames: {type: array, items: {type: string}}
        activeRolloutTargets:
          type: array
          description: The agent in rollouts that are under way
          items: {$ref: "#/components/schemas/RolloutTarget"}
        linkedAgent:
          description: Of a collector, its updater; of an updater, its collector
          $ref: "#/components/schemas/AgentSummary"
        activeUpdater:
          type: boolean
          description: |
            Only of a linked updater: whether it is the one that is offered the packages of the
            collector; another one that is linked as well may be
        proof: {$ref: "#/components/schemas/ConfigProof"}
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
    Agent:
      type: object
      description: What the agent reported, and what Git wants of it
      required:
        [id, kind, serviceName, version, hostname, osType, osDescription, arch,
         identifyingAttributes, nonIdentifyingAttributes, labels, capabilities, connection,
         remoteConfig, assignment, firstSeenAt]
      properties:
        id: {type: string, format: uuid}
        kind: {type: string, enum: [collector, updater, bridge, unknown]}
        serviceName: {type: string}
        version: {type: string}
        hostname: {type: string}
        osType: {type: string}
        osDescription: {type: string}
        arch: {type: string}
        identifyingAttributes:
          type: object
          additionalProperties: {type: string}
        nonIdentifyingAttributes:
          type: object
          additionalProperties: {type: string}
        labels:
          type: object
          additionalProperties: {type: string}
        capabilities: {type: integer, format: int64, description: The bits of OpAMP}
        connection: {$ref: "#/components/schemas/AgentConnection"}
        health: {$ref: "#/components/schemas/AgentHealth"}
        remoteConfig: {$ref: "#/components/schemas/RemoteConfigState"}
        assignment: {$ref: "#/components/schemas/AgentAssignment"}
        updater: {$ref: "#/components/schemas/UpdaterLink"}
        packageStatus: {$ref: "#/components/schemas/PackageStatuses"}
        effectiveConfigHash: {type: string}
        effectiveConfigUpdatedAt: {type: string, format: date-time}
        availableComponentsHash: {type: string}
        firstSeenAt: {type: string, format: date-time}
    RemoteConfigState:
      type: object
      description: What the agent says of the configuration that it was offered
      required: [status]
      properties:
        status: {type: string, enum: [unset, applied, applying, failed]}
        lastHash: {type: string}
        errorMessage: {type: string}
        updatedAt: {type: string, format: date-time}
    AgentAssignment:
      type: object
      properties:
        fleetName: {type: string}
        assignedConfigHash: {type: string}
        desiredConfigHash: {type: string}
        failedConfigHash: {type: string}
        targetVersion: {type: string}
        error: {type: string}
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
      description: What a person may do, decided by the same code as the action itself
      required: [name, allowed, permission]
      properties:
        name: {type: string}
        allowed: {type: boolean, description: "Whether the state permits it; the role is not looked at"}
        reasonCode: {type: string}
        reason: {type: string}
        permission: {type: string}
    PackageStatuses:
      type: object
      description: What an agent says of its packages; an agent that has none says nothing
      required: [packages]
      properties:
        serverProvidedAllPackagesHash:
          {type: string, description: Hash of all packages that it was offered last}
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
        agentHasVersion: {type: string}
        agentHasHash: {type: string}
        serverOfferedVersion: {type: string}
        serverOfferedHash: {type: string}
        status:
          type: string
          enum: [installed, install_pending, installing, install_failed, downloading]
        errorMessage: {type: string}
        downloadPercent: {type: integer, minimum: 0, maximum: 100}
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
      required: [status]
      properties:
        status: {type: string, enum: [online, offline]}
        replicaId: {type: string}
        transport: {type: string, enum: [websocket, http]}
        remoteAddr: {type: string}
        connectedAt: {type: string, format: date-time}
        disconnectedAt: {type: string, format: date-time}
        cause: {type: string, enum: [agent, network, replica_stopped, replica_lost]}
        lastSeenAt: {type: string, format: date-time}
    AgentHealth:
      type: object
      required: [healthy, updatedAt]
      properties:
        healthy: {type: boolean}
        status: {type: string}
        lastError: {type: string}
        startTime: {type: string, description: As a time}
        statusTime: {type: string, description: As a time}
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
            Verified when every value of the offer is in the report, left_out when nothing differs
            but collectors left values out that are not known for it, differs when values or
            pipelines do; unknown while nothing was compared.
        differences: {type: array, items: {$ref: "#/components/schemas/ConfigDifference"}}
        leftOut: {type: array, items: {type: string}, description: Paths of the offer}
    ConfigDifference:
      type: object
      required: [path, offered, reported]
      properties:
        path: {type: string}
        offered: {type: string, description: Empty for a pipeline that was not offered}
        reported: {type: string, description: Empty for a pipeline or component that is missing}
    ConfigDocument:
      type: object
      required: [hash, contentType, body, source]
      properties:
        hash: {type: string}
        contentType: {type: string}
        body: {type: string}
        updatedAt: {type: string, format: date-time}
        source: {type: string, enum: [assigned, desired, effective]}
        redacted: {type: boolean, description: Markers stand for values that may be secret}
    ComponentSet:
      type: object
      required: [hash, components]
      properties:
        hash: {type: string}
        components:
          type: object
          description: By kind, such as receivers, and by type
          additionalProperties: {type: object, additionalProperties: true}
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
          items: {$ref: "#/components/schemas/GitOpsIssue"}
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
    AuditEventPage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/AuditEvent"}}
        total: {type: integer, format: int64}
        limit: {type: integer}
        offset: {type: integer}
    AuditEvent:
      type: object
      required: [id, time, actorType, actorId, actorName, action, result]
      properties:
        id: {type: integer, format: int64}
        time: {type: string, format: date-time}
        actorType:
          type: string
          description: user, token, system, gitops or anonymous
        actorId: {type: string, description: Of a user or token; else the same as its type}
        actorName: {type: string}
        action: {type: string}
        targetType: {type: string}
        targetId: {type: string}
        targetName:
          type: string
          description: |
            For people, where it differs from the id: the host of an agent, the fleet of a rollout, the
            name of a person or token
        result: {type: string, enum: [success, failure]}
        details:
          type: object
          additionalProperties: true
        sourceIp: {type: string}
        requestId: {type: string, description: The X-Request-Id of the answer}
        position:
          type: integer
          format: int64
          description: In the chain of hashes, which an event joins within seconds
        hash: {type: string}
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
          description: Value of before for the events that follow; 0 when these are the last
    AgentEvent:
      type: object
      required: [id, agentId, time, type, severity, message]
      properties:
        id: {type: integer, format: int64}
        agentId: {type: string, format: uuid}
        time: {type: string, format: date-time}
        type: {type: string}
        severity: {type: string, enum: [info, warning, error]}
        message: {type: string}
        details:
          type: object
          additionalProperties: true
    ConfigDiff:
      type: object
      required: [from, to, fromHash, toHash, diff]
      properties:
        from: {type: string}
        to: {type: string}
        fromHash: {type: string}
        toHash: {type: string}
        diff: {type: string, description: Hunks of a unified diff; empty when nothing differs}
    AgentHeatmap:
      type: object
      required: [total, fleets]
      properties:
        total: {type: integer, format: int64, description: "Agents that match, also those left out"}
        fleets:
          type: array
          items: {$ref: "#/components/schemas/AgentHeatmapFleet"}
          description: The one with the worst agent first
    AgentHeatmapFleet:
      type: object
      description: Three lists of the same length, the worst agent first
      required: [fleet, ids, hostnames, states]
      properties:
        fleet: {type: string, description: Empty for agents without one}
        ids: {type: array, items: {type: string, format: uuid}}
        hostnames: {type: array, items: {type: string}}
        states: {type: array, items: {type: string}}
    AgentFacets:
      type: object
      description: Values with their number of agents, the most common first
      required:
        [total, status, health, kinds, versions, fleets, osTypes, siteTypes, countries, configSync,
         configProof, states, causes, updaters]
      properties:
        total: {type: integer, format: int64}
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
        causes: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
        updaters: {type: array, items: {$ref: "#/components/schemas/FacetCount"}}
    FacetCount:
      type: object
      required: [value, count]
      properties:
        value: {type: string}
        count: {type: integer, format: int64}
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
          description: What is wrong with the fleet in the newest revision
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
          additionalProperties: {type: string}
        priority: {type: integer}
        selector:
          type: object
          description: As in the repository
          additionalProperties: true
        conditions:
          {type: array, items: {type: string}, description: "The selector in words, one condition each"}
        blueprint: {type: string}
        collector: {$ref: "#/components/schemas/CollectorSpec"}
        update: {$ref: "#/components/schemas/UpdateSpec"}
        rollout: {$ref: "#/components/schemas/FleetRolloutSpec"}
        source: {$ref: "#/components/schemas/SourceRef"}
    CollectorSpec:
      type: object
      properties:
        distribution: {type: string}
        version: {type: string, description: Absent when versions are not managed}
    UpdateSpec:
      type: object
      required: [executor]
      properties:
        executor: {type: string, enum: [none, updater, webhook, awx, gitops-pr, manual]}
        executorRef: {type: string}
    FleetRolloutSpec:
      type: object
      required: [configPolicy, versionPolicy]
      properties:
        configPolicy: {type: string}
        versionPolicy: {type: string}
    SourceRef:
      type: object
      description: Where an object is in Git
      required: [path, commit]
      properties:
        path: {type: string}
        line: {type: integer}
        commit: {type: string}
    FleetStatus:
      type: object
      required: [agents, versions, activeRollouts, behindLatest, versionTarget]
      properties:
        agents: {$ref: "#/components/schemas/FleetCounts"}
        versions: {type: array, items: {$ref: "#/components/schemas/VersionCount"}}
        activeRollouts: {type: array, items: {$ref: "#/components/schemas/RolloutSummary"}}
        behindLatest: {type: boolean, description: The target is older than the newest stable release}
        latestVersion: {type: string}
        versionTarget: {$ref: "#/components/schemas/FleetVersionTarget"}
    FleetCounts:
      type: object
      required: [fleet, total, online, healthy, inSync, pending, failed, onTarget, sync, states]
      properties:
        fleet: {type: string, description: Empty for the agents without a fleet}
        total: {type: integer, format: int64}
        online: {type: integer, format: int64}
        healthy: {type: integer, format: int64}
        inSync: {type: integer, format: int64}
        pending: {type: integer, format: int64}
        failed: {type: integer, format: int64}
        targetVersion: {type: string}
        onTarget: {type: integer, format: int64}
        sync:
          type: array
          description: Agents by every state of their configuration
          items: {$ref: "#/components/schemas/FacetCount"}
        states:
          type: array
          description: Agents by their state
          items: {$ref: "#/components/schemas/FacetCount"}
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
        query: {type: string, description: The part of the page's address behind the question mark}
        shared: {type: boolean, description: Everybody sees it}
        createdAt: {type: string, format: date-time}
    SavedFilterRequest:
      type: object
      required: [name, page, query]
      properties:
        name: {type: string, maxLength: 100}
        page: {type: string, enum: [agents, audit, rollouts]}
        query: {type: string, maxLength: 4000}
        shared: {type: boolean, description: Let everybody see it; false when missing}
    MatchFleetsRequest:
      type: object
      properties:
        agentId: {type: string, format: uuid}
        attributes:
          type: object
          description: >-
            Of an agent that need not exist, or in place of those that the agent reports;
            labels.KEY is a label of its enrollment token
          additionalProperties: {type: string, maxLength: 4096}
    MatchFleetsResponse:
      type: object
      required: [candidates, fleets]
      properties:
        fleet: {type: string, description: The one that takes the agent}
        candidates:
          type: array
          items: {type: string}
          description: Fleets whose selector matches
        fleets:
          type: array
          items: {$ref: "#/components/schemas/FleetVerdict"}
        error: {type: string, description: Why no fleet takes the agent}
        inventoryLabels:
          type: object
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
          additionalProperties: {type: string}
        parent: {type: string, description: The blueprint that it builds on}
        fragments: {type: integer, description: How many it has itself}
        usedBy: {type: array, items: {type: string}, description: Fleets that name it}
        extendedBy: {type: array, items: {type: string}, description: Blueprints that build on it}
        source: {$ref: "#/components/schemas/SourceRef"}
    BlueprintDetail:
      type: object
      required: [blueprint, chain, parameters, usedBy, issues]
      properties:
        blueprint: {$ref: "#/components/schemas/Blueprint"}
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
          description: Fleets that name it, or a blueprint that builds on it
        issues:
          type: array
          description: What is wrong with the blueprint in the newest revision
          items: {$ref: "#/components/schemas/GitOpsIssue"}
    BlueprintLayer:
      type: object
      required: [name, fragments, remove, source]
      properties:
        name: {type: string}
        fragments:
          type: array
          items: {$ref: "#/components/schemas/BlueprintFragment"}
        remove: {type: array, items: {type: string}, description: Paths that it deletes}
        source: {$ref: "#/components/schemas/SourceRef"}
    BlueprintFragment:
      type: object
      required: [name, when, remove, source]
      properties:
        name: {type: string}
        when: {type: string, description: The condition as it is written; empty means always}
        remove: {type: array, items: {type: string}}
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
        allowed: {type: array, items: {type: string}, description: Empty accepts all}
        pattern: {type: string}
        min: {type: string}
        max: {type: string}
        fromAttribute: {type: string}
        declaredBy: {type: string, description: The blueprint of the chain whose declaration counts}
        source: {$ref: "#/components/schemas/SourceRef"}
    RenderRequest:
      type: object
      properties:
        agentId: {type: string, format: uuid}
        attributes:
          type: object
          description: >-
            Of an agent that need not exist, or in place of those that the agent reports;
            labels.KEY is a label of its enrollment token
          additionalProperties: {type: string, maxLength: 4096}
        fleet: {type: string, description: Whose parameters count; empty for none}
        parameters:
          type: object
          description: Values that win over all others
          additionalProperties: true
        validate:
          type: boolean
          description: >-
            Whether components and their settings are checked against the collector of the agent;
            true when missing. The structure is always checked.
    RenderResponse:
      type: object
      required: [blueprint, layers, parameters, parameterSources, body, issues]
      properties:
        blueprint: {type: string}
        fleet: {type: string}
        layers:
          type: array
          items: {type: string}
          description: "What was merged: blueprints, and blueprint#fragment"
        parameters:
          type: object
          description: Values by name; those that are secrets, or look like one, are [REDACTED]
          additionalProperties: true
        parameterSources:
          type: object
          description: "Who gave each value: default, fleet, attribute, inventory or override"
          additionalProperties: {type: string}
        hash: {type: string, description: SHA-256 of the body; missing when there is no configuration}
        body: {type: string, description: YAML; empty when there is no configuration}
        issues:
          type: array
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
          additionalProperties: {type: string}
        parameters:
          type: array
          items: {type: string}
          description: Names of those that it sets; explainAgent has the values
        source: {$ref: "#/components/schemas/SourceRef"}
    ExecutorSummary:
      type: object
      required: [name, type, target, source, usedBy]
      properties:
        name: {type: string}
        type: {type: string, enum: [webhook, awx, gitops-pr]}
        description: {type: string}
        target: {type: string, description: "Where it is called, without path and parameters"}
        source: {$ref: "#/components/schemas/SourceRef"}
        usedBy: {type: array, items: {type: string}, description: Fleets}
    ReleaseSummaryPage:
      type: object
      required: [items, total, limit, offset, source]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/ReleaseSummary"}
        total: {type: integer, format: int64}
        limit: {type: integer}
        offset: {type: integer}
        source: {$ref: "#/components/schemas/ReleaseSource"}
    ReleaseSummary:
      type: object
      required:
        [distribution, version, prerelease, publishedAt, isLatest, breakingCount, deprecationCount,
         platforms, completePlatforms, detectedAt]
      properties:
        distribution: {type: string}
        version: {type: string}
        prerelease: {type: boolean}
        publishedAt: {type: string, format: date-time}
        isLatest: {type: boolean, description: The newest stable release that has files}
        breakingCount: {type: integer, format: int64}
        deprecationCount: {type: integer, format: int64}
        changelogProblem:
          type: string
          description: Why there may be more changes than are counted
        platforms: {type: integer, description: Platforms that there is a program for}
        completePlatforms:
          type: integer
          description: Those whose checksum and signature are published, so that hosts can get it
        detectedAt: {type: string, format: date-time}
        acknowledgedBy: {type: string, description: Reference of a principal}
        acknowledgedAt: {type: string, format: date-time}
    ReleaseSource:
      type: object
      description: Where releases are looked for, and how that goes
      required: [enabled, name]
      properties:
        enabled: {type: boolean, description: "False with `releases.enabled: false`"}
        name: {type: string, description: "A host with a repository, or a folder"}
        checkedAt: {type: string, format: date-time, description: The last look}
        succeededAt: {type: string, format: date-time, description: When the list was read last}
        failingSince: {type: string, format: date-time}
        problem: {type: string, description: "Why the last look failed, and what to do"}
        nextCheckAt: {type: string, format: date-time}
        rateLimit: {$ref: "#/components/schemas/ReleaseRateLimit"}
    ReleaseRateLimit:
      type: object
      description: How often the source may be asked in an hour, as it says itself
      required: [limit, remaining, resetAt]
      properties:
        limit: {type: integer, format: int64}
        remaining: {type: integer, format: int64}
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
        gitopsSnippet: {type: string, description: YAML for a fleet that is to have this version}
        updatableFleets:
          type: array
          description: For each fleet behind, whether the version can be chosen in the UI
          items: {$ref: "#/components/schemas/UpdatableFleet"}
    FleetBehind:
      type: object
      required: [fleet, agents, source, file]
      properties:
        fleet: {type: string}
        targetVersion: {type: string, description: Absent when versions are not managed or on hold}
        source: {type: string, enum: [git, ui, hold, none], description: Who says which version}
        agents: {type: integer, format: int64, description: Collectors that run an older version}
        file: {type: string, description: Where Git declares the fleet}
    UpdatableFleet:
      type: object
      required: [fleet, allowed]
      properties:
        fleet: {type: string}
        allowed: {type: boolean}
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
        distribution: {type: string}
        version: {type: string}
        tag: {type: string}
        publishedAt: {type: string, format: date-time}
        prerelease: {type: boolean}
        htmlUrl: {type: string, description: Page for people}
        breakingChanges:
          type: array
          items: {$ref: "#/components/schemas/ReleaseChange"}
        deprecations:
          type: array
          items: {$ref: "#/components/schemas/ReleaseChange"}
        changelogProblem:
          type: string
          description: Why there may be more changes than are listed
        assets:
          type: array
          items: {$ref: "#/components/schemas/ReleaseAsset"}
        detectedAt: {type: string, format: date-time}
        acknowledgedBy: {type: string, description: Reference of a principal}
        acknowledgedByName: {type: string, description: Name of a person or token that still exists}
        acknowledgedAt: {type: string, format: date-time}
    ReleaseChange:
      type: object
      required: [version, component, text, issues, scope, agents, usedBy]
      properties:
        version: {type: string, description: The release that it came with}
        component: {type: string, description: "As the changelog names it, such as receiver/filelog"}
        text: {type: string, description: "The first line says what changes; Markdown may follow"}
        issues:
          type: array
          items: {$ref: "#/components/schemas/ReleaseIssue"}
        scope:
          type: string
          enum: [component, general, tool]
          description: |
            component: about some components, usedBy says who has them; general: may concern every
            collector; tool: about another program than the collector
        agents: {type: integer, format: int64, description: Collectors that use what changes}
        usedBy:
          type: array
          items: {$ref: "#/components/schemas/ComponentUse"}
    ReleaseIssue:
      type: object
      required: [number, url]
      properties:
        number: {type: integer}
        url: {type: string}
    ComponentUse:
      type: object
      required: [fleet, component, agents]
      properties:
        fleet: {type: string}
        component: {type: string, description: "As the configurations name it, such as receiver/file_log"}
        agents: {type: integer, format: int64}
        file: {type: string, description: Where Git has its settings}
        line: {type: integer}
    ReleaseAsset:
      type: object
      required: [name, os, arch, format, url, size, hasChecksum, hasSignature]
      properties:
        name: {type: string}
        os: {type: string}
        arch: {type: string}
        format: {type: string, description: "Such as tar.gz; empty for a bare program"}
        url: {type: string}
        size: {type: integer, format: int64}
        hasChecksum: {type: boolean}
        hasSignature: {type: boolean, description: A Sigstore bundle is beside the file}
    VersionComparison:
      type: object
      required: [distribution, from, to, versions, breakingChanges, deprecations, problems]
      properties:
        distribution: {type: string}
        from: {type: string}
        to: {type: string}
        versions: {type: array, items: {type: string}, description: "Releases on the way, the newest first"}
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
        target: {type: string, description: Scheme and host of the address; the rest is a secret}
        events: {type: array, items: {type: string}, description: Names or patterns; empty for all}
        minSeverity: {type: string, enum: [info, warning, critical]}
        signed: {type: boolean, description: Messages carry a signature}
        lastEvent: {type: string, description: What was sent or tried last}
        lastAt: {type: string, format: date-time}
        succeededAt: {type: string, format: date-time, description: When the receiver took a message last}
        failingSince: {type: string, format: date-time}
        problem: {type: string, description: Why the last message was not taken}
    FleetVersionOptions:
      type: object
      required: [fleet, distribution, allowed, target, executor, versionPolicy, options, platforms]
      properties:
        fleet: {type: string}
        distribution: {type: string}
        allowed: {type: boolean, description: A version can be chosen now}
        notAllowedCode: {type: string, enum: [selection_disabled, no_executor, blocking_rollout]}
        notAllowedReason: {type: string, description: "The same for people, with what to do"}
        target: {$ref: "#/components/schemas/FleetVersionTarget"}
        executor: {type: string, enum: [none, updater, webhook, awx, gitops-pr, manual]}
        versionPolicy: {type: string, description: Rollout policy that a choice uses}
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
        selectable: {type: boolean}
        reasonCode:
          type: string
          enum:
            [current_target, outside_frame, prerelease_not_allowed, unknown_version,
             downgrade_not_allowed, artifact_unsigned, artifact_incomplete]
        reason: {type: string, description: Why it cannot be chosen}
        known: {type: boolean, description: The release was seen upstream}
        prerelease: {type: boolean}
        isLatest: {type: boolean}
        isCurrentTarget: {type: boolean}
        isGitVersion: {type: boolean, description: The target that Git declares}
        isDowngrade: {type: boolean}
        publishedAt: {type: string, format: date-time}
        agentsToUpdate: {type: integer, format: int64}
        breakingCount:
          type: integer
          format: int64
          description: Known breaking changes between the present target and this version
        breakingUsedCount:
          type: integer
          format: int64
          description: Those of them that are about components of this fleet
        deprecationCount: {type: integer, format: int64}
    ArtifactPage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/Artifact"}
        total: {type: integer, format: int64}
        limit: {type: integer}
        offset: {type: integer}
    ArtifactList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/Artifact"}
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
        site: {type: string, description: site.id of the hosts that it is for}
        url: {type: string, description: Where these hosts reach it}
        online: {type: boolean}
        used: {type: boolean, description: Whether the label relay of its enrollment token and artifacts.relays let the hosts of the site use it}
        heldBytes: {type: integer, format: int64}
        loadedBytes: {type: integer, format: int64, description: From the server since the relay started}
        servedBytes: {type: integer, format: int64, description: To hosts since the relay started}
        savedBytes: {type: integer, format: int64, description: What did not have to cross the line to the server}
        archives:
          type: array
          items: {$ref: "#/components/schemas/RelayedArchive"}
    RelayedArchive:
      type: object
      required: [sha256, bytes]
      properties:
        sha256: {type: string}
        bytes: {type: integer, format: int64}
        distribution: {type: string, description: Absent when the server does not know the archive any more}
        version: {type: string}
        platform: {type: string, description: As in linux/amd64}
    PrefetchRequest:
      type: object
      required: [distribution, version]
      properties:
        distribution: {type: string}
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
        distribution: {type: string}
        version: {type: string}
        os: {type: string}
        arch: {type: string}
        format: {type: string, description: "tar.gz, exe or binary"}
        filename: {type: string}
        size: {type: integer, format: int64, description: 0 until it is known}
        sha256: {type: string}
        signatureVerified: {type: boolean}
        signatureIdentity: {type: string, description: The workflow that signed it}
        verificationError: {type: string, description: Why what the source sent was refused}
        sourceUrl: {type: string}
        status: {type: string, enum: [pending, downloading, ready, failed]}
        error:
          type: string
          description: >-
            Why it failed. One that is ready has an error when a replica without the file cannot fetch
            it again.
        createdAt: {type: string, format: date-time}
        updatedAt: {type: string, format: date-time}
        lastUsedAt: {type: string, format: date-time}
        fleets:
          type: array
          items: {type: string}
          description: Fleets that are to have this version
    PlatformCount:
      type: object
      required: [os, arch, agents]
      properties:
        os: {type: string}
        arch: {type: string}
        agents: {type: integer, format: int64}
    FleetVersionTarget:
      type: object
      required: [source, selectionEnabled]
      properties:
        version: {type: string, description: Absent when versions are not managed or on hold}
        source: {type: string, enum: [git, ui, hold, none]}
        gitVersion: {type: string, description: The target that Git declares}
        selectionEnabled: {type: boolean, description: Git lets the UI choose}
        frame: {$ref: "#/components/schemas/VersionSelectionSpec"}
        selection: {$ref: "#/components/schemas/FleetVersionSelection"}
    VersionSelectionSpec:
      type: object
      required: [enabled, allowDowngrade, requireReason]
      properties:
        enabled: {type: boolean}
        versionRange: {type: string}
        versions: {type: array, items: {type: string}}
        allowDowngrade: {type: boolean}
        requireReason: {type: boolean}
        rolloutPolicy: {type: string}
    FleetVersionSelection:
      type: object
      required: [fleet, version, state, selectedBy, selectedAt]
      properties:
        fleet: {type: string}
        version: {type: string}
        state: {type: string, enum: [active, invalidated]}
        stateReason: {type: string, description: Why it does not count any more}
        gitVersion: {type: string, description: Target in Git when it was chosen}
        gitCommit: {type: string}
        selectedBy: {type: string, description: Reference of a principal}
        selectedByName: {type: string, description: 'Name of a person or token that still exists; only among the version options'}
        selectedAt: {type: string, format: date-time}
        reason: {type: string}
        rolloutId: {type: string, format: uuid}
        plannedAt: {type: string, format: date-time}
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
        targets: {type: integer, description: Agents of that rollout}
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
          description: syncing while a new revision is read and checked
          enum: [never, ok, syncing, error]
        source: {type: string, description: "Where the repository is, without credentials"}
        branch: {type: string, description: Absent for a folder}
        path: {type: string, description: Folder in the repository; absent for its root}
        fileUrl:
          type: string
          description: |
            Where people see a file on the web, with `{commit}` and `{path}`; absent when it is not
            known
        appliedCommit: {$ref: "#/components/schemas/GitOpsCommit"}
        appliedAt: {type: string, format: date-time}
        latestCommit: {$ref: "#/components/schemas/GitOpsCommit"}
        unconfirmedRevision:
          {type: string, description: The newest revision when it waits for a confirmation}
        lastSyncAt: {type: string, format: date-time}
        lastSuccessAt:
          type: string
          format: date-time
          description: When the newest revision was last found to be the applied one
        message: {type: string, description: Why the last sync failed; empty when it did not}
        issues:
          type: array
          items: {$ref: "#/components/schemas/GitOpsIssue"}
        objectCounts:
          type: object
          description: Kind to the number of its objects in the active revision
          additionalProperties: {type: integer}
    GitOpsCommit:
      type: object
      required: [sha, author, message, time]
      properties:
        sha: {type: string, description: Of a folder a hash of its files}
        author: {type: string, description: Empty for a folder}
        message: {type: string, description: Empty for a folder}
        time:
          type: string
          format: date-time
          description: When it was committed; of a folder when it was first read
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
        kind: {type: string}
        name: {type: string}
        file: {type: string}
        line: {type: integer}
    GitOpsConfirmation:
      type: object
      required: [revision]
      properties:
        revision: {type: string, description: As in unconfirmedRevision}
    GitOpsPlanRequest:
      type: object
      description: Either a branch or files
      properties:
        branch: {type: string, description: Of the repository that the server follows}
        files:
          type: array
          description: Every YAML file of the repository
          items: {$ref: "#/components/schemas/GitOpsPlanFile"}
    GitOpsPlanFile:
      type: object
      required: [path, content]
      properties:
        path: {type: string, description: "From the folder that the server reads, with forward slashes"}
        content: {type: string}
    GitOpsPlan:
      type: object
      required: [revision, valid, issues, removed, agents, changed, losses, fleets]
      properties:
        revision: {type: string}
        base: {type: string, description: The revision that rules now}
        valid: {type: boolean, description: "Whether the server would apply it; if not, only issues say more"}
        issues:
          type: array
          items: {$ref: "#/components/schemas/GitOpsIssue"}
        confirmation:
          type: string
          description: Why the revision would be held back until an administrator confirms it
        removed:
          type: array
          description: Objects that are gone, such as Fleet/edge
          items: {type: string}
        agents: {type: integer, description: Agents that were looked at}
        changed: {type: integer, description: Agents that get another configuration}
        losses:
          type: array
          description: Agents that lose their fleet or their configuration, the most first
          items: {$ref: "#/components/schemas/GitOpsPlanLoss"}
        fleets:
          type: array
          description: Fleets in which something changes, by name
          items: {$ref: "#/components/schemas/GitOpsPlanFleet"}
    GitOpsPlanLoss:
      type: object
      description: Agents that keep what they run and get nothing new
      required: [kind, reason, agents, examples]
      properties:
        kind: {type: string, enum: [no_fleet, ambiguous, not_rendered]}
        fleet: {type: string, description: The fleet that they are in now}
        reason: {type: string}
        agents: {type: integer}
        examples:
          type: array
          description: A few of their host names
          items: {type: string}
    GitOpsPlanFleet:
      type: object
      required: [name, agents, changed, atOnce, distinctChanges, changes]
      properties:
        name: {type: string}
        agents: {type: integer, description: Its agents afterwards}
        changed: {type: integer, description: Those that get another configuration}
        atOnce:
          type: integer
          description: |
            Those of them that get it without a rollout: they come from another fleet, have no
            configuration yet, or missed a change that is over
        distinctChanges: {type: integer}
        changes:
          type: array
          description: The most common changes first
          items: {$ref: "#/components/schemas/RolloutChange"}
        rollout: {$ref: "#/components/schemas/GitOpsPlanRollout"}
        version: {$ref: "#/components/schemas/GitOpsPlanVersion"}
    GitOpsPlanRollout:
      type: object
      description: How the change reaches the agents
      required: [policy, waves]
      properties:
        policy: {type: string}
        waves:
          type: array
          items: {$ref: "#/components/schemas/GitOpsPlanWave"}
        estimate: {$ref: "#/components/schemas/RolloutEstimate"}
        replaces: {type: string, format: uuid, description: A rollout that is under way and would end}
        follows: {type: string, format: uuid, description: A rollout that is under way and comes first}
    GitOpsPlanWave:
      type: object
      required: [name, agents, offline, requireApproval]
      properties:
        name: {type: string}
        agents: {type: integer}
        offline: {type: integer, description: Those of them that are not connected now}
        requireApproval: {type: boolean}
    GitOpsPlanVersion:
      type: object
      description: The collector version that the fleet is to have afterwards
      required: [to, agents, executor]
      properties:
        to: {type: string}
        agents: {type: integer, description: Collectors that run another one}
        executor: {type: string}
    GitOpsIssue:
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
    GitOpsSyncPage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/GitOpsSync"}
        total: {type: integer, format: int64}
        limit: {type: integer}
        offset: {type: integer}
    GitOpsSync:
      type: object
      required: [id, at, result, changedObjects, errors, warnings, message]
      properties:
        id: {type: integer, format: int64}
        at: {type: string, format: date-time}
        commit: {$ref: "#/components/schemas/GitOpsCommit"}
        result:
          type: string
          description: held_back waits for a confirmation
          enum: [applied, unchanged, invalid, held_back, error]
        changedObjects: {type: array, items: {type: string}}
        errors: {type: integer}
        warnings: {type: integer}
        message: {type: string}
    ApiTokenList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/ApiToken"}
    FleetScope:
      type: object
      description: The fleets that somebody is limited to
      properties:
        sees:
          type: array
          items: {type: string, maxLength: 63}
          description: Not there for all fleets
        changes:
          type: array
          items: {type: string, maxLength: 63}
          description: Those among them that may be changed; not there for all that are seen
    ApiToken:
      type: object
      required: [id, name, displayPrefix, role, createdBy, createdAt]
      properties:
        id: {type: string}
        name: {type: string}
        displayPrefix: {type: string, description: The beginning of the token}
        role: {type: string, enum: [viewer, operator, admin]}
        fleets: {$ref: "#/components/schemas/FleetScope"}
        createdBy: {type: string}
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
        expiresAt: {type: string, format: date-time, description: As late as possible without it}
    CreatedApiToken:
      type: object
      required: [token, secret]
      properties:
        token: {$ref: "#/components/schemas/ApiToken"}
        secret: {type: string, format: password}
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
        displayPrefix: {type: string, description: The beginning of the token}
        labels:
          type: object
          description: What agents get that enroll with it
          additionalProperties: {type: string}
        multiplex: {type: boolean, description: One connection may speak for many agents}
        createdBy: {type: string}
        createdAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
        lastUsedAt: {type: string, format: date-time}
        revokedAt: {type: string, format: date-time}
        useCount: {type: integer, format: int64, description: How often agents connected with it}
        agents:
          type: integer
          format: int64
          description: Agents that belong to it and cannot come with another one; their updaters do not count
    EnrollmentTokenRequest:
      type: object
      required: [name]
      properties:
        name: {type: string, maxLength: 100}
        labels:
          type: object
          additionalProperties: {type: string}
        multiplex: {type: boolean}
        expiresAt: {type: string, format: date-time}
    CreatedEnrollmentToken:
      type: object
      required: [token, secret]
      properties:
        token: {$ref: "#/components/schemas/EnrollmentToken"}
        secret: {type: string, format: password}
    RolloutPage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/RolloutSummary"}
        total: {type: integer, format: int64}
        limit: {type: integer}
        offset: {type: integer}
    RolloutSummary:
      type: object
      required:
        [id, kind, fleetName, policyName, status, toRef, currentWave, waveCount, counts, createdBy,
         origin, createdAt, updatedAt]
      properties:
        id: {type: string, format: uuid}
        kind: {type: string, enum: [config, version]}
        fleetName: {type: string}
        policyName: {type: string}
        status:
          type: string
          enum:
            [pending, running, waiting_approval, paused, completed, failed, aborted, rolling_back,
             rolled_back, superseded]
        statusReason: {type: string, description: "Why it has this status, for people"}
        fromRef:
          type: string
          description: Revision or version before; absent when the agents did not have the same
        toRef: {type: string, description: Revision of the repository or version of the collector}
        gitCommit: {type: string}
        currentWave: {type: integer, description: Index of the wave that runs or is next}
        waveCount: {type: integer}
        counts: {$ref: "#/components/schemas/RolloutCounts"}
        createdBy: {type: string, description: "Reference of a principal, or gitops"}
        origin: {type: string, enum: [gitops, ui]}
        requestReason: {type: string}
        createdAt: {type: string, format: date-time}
        startedAt: {type: string, format: date-time}
        updatedAt: {type: string, format: date-time}
        finishedAt: {type: string, format: date-time}
        waiting:
          description: Only what waits for a person; the rollout itself says the rest
          $ref: "#/components/schemas/Waiting"
    Rollout:
      type: object
      required:
        [id, kind, fleetName, policyName, policy, status, toRef, currentWave, waves, counts,
         createdBy, origin, createdAt, updatedAt, actions]
      properties:
        id: {type: string, format: uuid}
        kind: {type: string, enum: [config, version]}
        fleetName: {type: string}
        policyName: {type: string}
        policy:
          type: object
          description: |
            The policy as it was when the rollout was created, with every default filled in; path
            and commit are empty for the built-in one
          additionalProperties: true
        status:
          type: string
          enum:
            [pending, running, waiting_approval, paused, completed, failed, aborted, rolling_back,
             rolled_back, superseded]
        statusReason: {type: string, description: "Why it has this status, for people"}
        fromRef:
          type: string
          description: Revision or version before; absent when the agents did not have the same
        toRef: {type: string, description: Revision of the repository or version of the collector}
        gitCommit: {type: string}
        executor:
          type: string
          description: Who changes the version; absent for configurations
          enum: [updater, webhook, awx, gitops-pr, manual]
        currentWave: {type: integer, description: Index of the wave that runs or is next}
        waves:
          type: array
          items: {$ref: "#/components/schemas/RolloutWave"}
        counts: {$ref: "#/components/schemas/RolloutCounts"}
        createdBy: {type: string, description: "Reference of a principal, or gitops"}
        createdByName: {type: string, description: Name of a person or token that still exists}
        origin: {type: string, enum: [gitops, ui]}
        requestReason: {type: string}
        createdAt: {type: string, format: date-time}
        startedAt: {type: string, format: date-time}
        updatedAt: {type: string, format: date-time}
        finishedAt: {type: string, format: date-time}
        commit: {$ref: "#/components/schemas/RolloutCommit"}
        waiting: {$ref: "#/components/schemas/Waiting"}
        estimate: {$ref: "#/components/schemas/RolloutEstimate"}
        actions:
          type: array
          items: {$ref: "#/components/schemas/RolloutAction"}
    RolloutEstimate:
      type: object
      description: When the rollout is over if no agent fails; there while it is live
      required: [because]
      properties:
        earliestEnd:
          type: string
          format: date-time
          description: When every agent is quick and approvals come at once
        latestEnd:
          type: string
          format: date-time
          description: When every agent takes all its time; absent when people have to decide
        because: {type: string, description: "What the times follow from, for people"}
    RolloutCommit:
      type: object
      description: Where the change comes from in Git
      required: [sha]
      properties:
        sha: {type: string}
    RolloutCounts:
      type: object
      description: How many agents are where; inProgress counts those that are verifying as well
      required:
        [total, pending, waitingWindow, inProgress, verifying, succeeded, failed, skipped,
         cancelled, rolledBack]
      properties:
        total: {type: integer}
        pending: {type: integer}
        waitingWindow: {type: integer}
        inProgress: {type: integer}
        verifying: {type: integer}
        succeeded: {type: integer}
        failed: {type: integer}
        skipped: {type: integer}
        unhealthyBefore:
          type: integer
          description: |
            Of the skipped ones those that were unhealthy before the change already; absent for none
        cancelled: {type: integer}
        rolledBack: {type: integer}
    RolloutWave:
      type: object
      required: [index, name, requireApproval, status, counts, threshold]
      properties:
        index: {type: integer}
        name: {type: string}
        selector:
          type: object
          description: As in the repository
          additionalProperties: true
        percent: {type: integer, description: "Share of all agents that are changed after it"}
        count: {type: integer, description: The same as a number of agents}
        requireApproval: {type: boolean}
        status:
          type: string
          enum: [pending, waiting_approval, running, completed, failed, skipped]
        approvedBy: {type: string, description: Reference of a principal}
        approvedByName: {type: string, description: Name of a person or token that still exists}
        approvedAt: {type: string, format: date-time}
        startedAt: {type: string, format: date-time}
        finishedAt: {type: string, format: date-time}
        counts: {$ref: "#/components/schemas/RolloutCounts"}
        threshold: {$ref: "#/components/schemas/RolloutThreshold"}
        waiting: {$ref: "#/components/schemas/Waiting"}
        checks:
          type: array
          description: What has to hold before the next wave begins; absent without checks
          items: {$ref: "#/components/schemas/WaveCheck"}
    WaveCheck:
      type: object
      description: Whether the telemetry of a wave is still what it was
      required: [name, kind, state, condition, passes, passesNeeded, text, samples]
      properties:
        name: {type: string, description: Unique in the wave}
        kind: {type: string, enum: [prometheus, pipeline]}
        state:
          type: string
          description: Pending until the agents of the wave are ready; overridden when an operator went on without it
          enum: [pending, checking, passed, failed, overridden]
        condition: {type: string, description: "passWhen of the policy, such as value <= 0.1"}
        of:
          type: string
          description: What the condition compares; absent for pipeline, as are comparison and threshold
          enum: [value, before, ratio]
        comparison: {type: string, enum: ["<", "<=", ">", ">="]}
        threshold: {type: number}
        query: {type: string, description: "As it was asked, with the hosts, cut after 500 characters"}
        passes: {type: integer, description: Passes in a row}
        passesNeeded: {type: integer}
        before: {type: number, description: What the query said when the wave began; absent while unknown}
        nextAt: {type: string, format: date-time, description: When it is asked next}
        timeoutAt: {type: string, format: date-time, description: From then on an answer that does not pass fails it}
        text: {type: string, description: "One sentence, such as 2 of 3 passes"}
        samples:
          type: array
          description: The last 60 answers, the newest last
          items: {$ref: "#/components/schemas/CheckSample"}
    CheckSample:
      type: object
      required: [at, verdict]
      properties:
        at: {type: string, format: date-time}
        value: {type: number, description: "What the query said; for pipeline the agents with new errors"}
        ratio: {type: number, description: Value divided by before}
        verdict:
          type: string
          description: Only pass and fail are answers; error says that there was none
          enum: [pass, fail, no_data, error]
        text: {type: string, description: What there is to say about it}
    RolloutThreshold:
      type: object
      description: How near a wave is to the failures that stop the rollout
      required: [failed, allowed]
      properties:
        failed: {type: integer, description: Failures that no operator took note of}
        allowed: {type: integer, description: So many do not stop the rollout; one more does}
    Waiting:
      type: object
      description: Why something does not move, as decided by the engine
      required: [code, text, since, next]
      properties:
        code:
          type: string
          enum:
            [approval, window, freeze, offline, concurrency, site_limit, applying, health_wait,
             running_proof, reconnect, artifact, executor, merge, updater_offline, no_updater, wave,
             check, operator, outdated, leader, read_only]
        text: {type: string, description: One sentence for people}
        since: {type: string, format: date-time}
        until:
          type: string
          format: date-time
          description: When the wait ends in any case; absent when only an event ends it
        next: {type: string, description: "What ends the wait, or what happens then"}
    RolloutAction:
      type: object
      description: What an operator may do now, decided by the same code as the action itself
      required: [action, allowed, needsReason, permission]
      properties:
        action:
          type: string
          description: Last part of the path of the operation
          enum: [pause, resume, abort, approve, rollback, retry-failed, override-freeze]
        allowed: {type: boolean, description: "Whether the state permits it; the role is not looked at"}
        reason: {type: string, description: Why it is not allowed}
        needsReason: {type: boolean, description: Whether it is refused without a reason of the operator}
        permission: {type: string}
    RolloutActionRequest:
      type: object
      properties:
        reason: {type: string, maxLength: 1000, description: For the timeline and the audit log}
        expectedStatus:
          type: string
          description: The status that the operator saw; another one is a conflict
          enum:
            [pending, running, waiting_approval, paused, completed, failed, aborted, rolling_back,
             rolled_back, superseded]
    RolloutApproval:
      type: object
      required: [wave]
      properties:
        wave: {type: integer, minimum: 0, description: Index of the wave}
        reason: {type: string, maxLength: 1000, description: For the timeline and the audit log}
        expectedStatus:
          type: string
          description: The status that the operator saw; another one is a conflict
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
        total: {type: integer, format: int64}
        limit: {type: integer}
        offset: {type: integer}
    RolloutTarget:
      type: object
      required: [rolloutId, agentId, wave, status, toRef, attempts, updatedAt]
      properties:
        rolloutId: {type: string, format: uuid}
        agentId: {type: string, format: uuid}
        hostname: {type: string}
        wave: {type: integer, description: Index of its wave}
        status:
          type: string
          enum:
            [pending, waiting_window, in_progress, verifying, succeeded, failed, skipped, cancelled,
             rolled_back]
        fromRef: {type: string, description: Hash of the configuration or version before}
        toRef: {type: string, description: Hash of the configuration or version that it gets}
        attempts: {type: integer}
        startedAt: {type: string, format: date-time}
        verifiedAt: {type: string, format: date-time, description: When the health wait began}
        finishedAt: {type: string, format: date-time}
        reason: {type: string, description: "Code of why it has its status, such as offline"}
        lastError: {type: string, description: What went wrong or holds it up}
        executorRef: {type: string, description: Job or delivery of the executor}
        updatedAt: {type: string, format: date-time}
        progress: {$ref: "#/components/schemas/RolloutProgress"}
        waiting: {$ref: "#/components/schemas/Waiting"}
    RolloutProgress:
      type: object
      description: How far an agent got
      required: [phase, source, attempt, updatedAt, steps]
      properties:
        phase:
          type: string
          enum:
            [offered, applying, downloading, verifying, installing, restarting, health_check,
             rolling_back, health_wait, succeeded, failed, rolled_back, cancelled]
        source:
          type: string
          description: Who tells the progress
          enum: [agent, updater, package_status, executor]
        fromVersion: {type: string}
        toVersion: {type: string}
        downloadPercent: {type: integer}
        error: {type: string}
        attempt: {type: integer}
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
        at: {type: string, format: date-time, description: What start speaks of}
        items:
          type: array
          items: {$ref: "#/components/schemas/ZoneWindows"}
    ZoneWindows:
      type: object
      required: [policy, fleets, timezone, agents, waiting, mayStart, days, spans]
      properties:
        policy: {type: string}
        fleets: {type: array, items: {type: string}}
        timezone: {type: string, description: Name of the IANA database}
        agents: {type: integer, format: int64, description: Agents of the fleets in this zone}
        waiting: {type: integer, description: Those that a rollout has not started yet}
        mayStart: {type: boolean, description: Whether they would start at that time}
        obstacle: {type: string, description: "Why not, for people"}
        next: {type: string, format: date-time, description: When they may start instead}
        days:
          type: array
          description: The midnights of the zone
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
        A policy for rollouts of configurations, with every default filled in; the fields are those of
        the repository
      required:
        [name, fleets, waves, maxConcurrent, differentPerson, healthWait, applyTimeout,
         offlineGracePeriod, requireRunningProof, failureThreshold, onFailure, timezoneAttribute, defaultTimezone,
         maintenanceWindows, freezes]
      properties:
        name: {type: string}
        description: {type: string}
        labels:
          type: object
          additionalProperties: {type: string}
        source:
          description: Absent for the built-in policy
          $ref: "#/components/schemas/SourceRef"
        fleets: {type: array, items: {type: string}, description: Fleets whose configurations follow it}
        waves: {type: array, items: {type: object, additionalProperties: true}}
        maxConcurrent: {type: integer, description: 0 for any number}
        maxConcurrentPer: {type: object, additionalProperties: true}
        differentPerson: {type: boolean, description: Nobody may approve a change of their own}
        healthWait: {type: string}
        applyTimeout: {type: string}
        offlineGracePeriod: {type: string}
        requireRunningProof: {type: boolean}
        failureThreshold: {type: object, additionalProperties: true}
        onFailure: {type: string}
        timezoneAttribute: {type: string}
        defaultTimezone: {type: string}
        maintenanceWindows: {type: array, items: {type: object, additionalProperties: true}}
        freezes: {type: array, items: {type: object, additionalProperties: true}}
    RolloutChangePage:
      type: object
      required: [items, total, limit, offset]
      properties:
        items:
          type: array
          items: {$ref: "#/components/schemas/RolloutChange"}
        total: {type: integer, format: int64}
        limit: {type: integer}
        offset: {type: integer}
    RolloutChange:
      type: object
      description: What agents go from and to, with the number of them
      required: [toRef, agents, exampleAgentId, diffLeftOut]
      properties:
        fromRef: {type: string, description: Hash of a configuration or a version; absent for none}
        toRef: {type: string}
        agents: {type: integer}
        exampleAgentId: {type: string, format: uuid}
        diff:
          type: string
          description: |
            Both configurations compared line by line, as unified hunks; secrets are replaced by
            markers that differ when the secrets do. Absent when a text is not stored any more
        diffLeftOut:
          type: boolean
          description: |
            The changes before it in the answer were enough to compare; ask for this one alone with
            offset and limit 1
    SignedStatement:
      type: object
      description: An envelope as DSSE describes it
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
        fleetName: {type: string}
        fromRef: {type: string, description: Revision or version before}
        toRef: {type: string, description: Revision of the repository or version of the collector}
        gitCommit: {type: string, description: Revision that asked for it}
        status: {type: string, description: "How it ended, or where it stands"}
        statusReason: {type: string}
        createdBy: {type: string, description: "Reference of a principal, or gitops"}
        createdByName: {type: string}
        origin: {type: string, enum: [gitops, ui]}
        requestReason: {type: string}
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
          description: What people decided, the oldest first
          items: {$ref: "#/components/schemas/EvidenceDecision"}
        hosts:
          type: array
          items: {$ref: "#/components/schemas/EvidenceHost"}
    EvidenceWave:
      type: object
      required: [name, status, requireApproval]
      properties:
        name: {type: string}
        status: {type: string}
        requireApproval: {type: boolean}
        approvedBy: {type: string}
        approvedByName: {type: string}
        approvedAt: {type: string, format: date-time}
        checks:
          type: array
          description: What was asked, what came back and what followed; absent without checks
          items: {$ref: "#/components/schemas/WaveCheck"}
    EvidenceChange:
      type: object
      description: What agents went from and to
      required: [toRef, agents, layers]
      properties:
        fromRef: {type: string, description: "SHA-256 of the configuration before, or the version"}
        toRef: {type: string, description: "SHA-256 of the configuration, or the version"}
        agents: {type: integer}
        layers:
          type: array
          description: Blueprints and fragments that the configuration was made of
          items: {type: string}
    EvidenceArtifact:
      type: object
      description: A file that hosts installed the version from, as far as this server has it
      required: [distribution, version, os, arch, sha256]
      properties:
        distribution: {type: string}
        version: {type: string}
        os: {type: string}
        arch: {type: string}
        sha256: {type: string}
        signer: {type: string, description: Identity whose Sigstore signature was checked}
    EvidenceDecision:
      type: object
      required: [time, type, actor, message]
      properties:
        time: {type: string, format: date-time}
        type: {type: string, description: "approved, paused, freeze_overridden and so on"}
        actor: {type: string}
        actorName: {type: string}
        message: {type: string, description: "For people, with the reason that was given"}
    EvidenceHost:
      type: object
      required: [agentId, wave, change, status, attempts]
      properties:
        agentId: {type: string, format: uuid}
        hostname: {type: string}
        wave: {type: integer, description: Index of its wave}
        change: {type: integer, description: Index of what changed}
        status: {type: string}
        reason: {type: string}
        attempts: {type: integer}
        offeredAt: {type: string, format: date-time}
        appliedAt: {type: string, format: date-time, description: When the agent said that it has it}
        finishedAt:
          type: string
          format: date-time
          description: When it had proven healthy with it, or when it was clear that it would not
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
          description: Value of before for the events that follow; 0 when these are the last
    RolloutEvent:
      type: object
      required: [id, time, type, severity, message, actor]
      properties:
        id: {type: integer, format: int64}
        time: {type: string, format: date-time}
        type: {type: string, description: "created, started, paused, approved and so on"}
        severity: {type: string, enum: [info, warning, error]}
        message: {type: string}
        actor: {type: string, description: "Reference of a principal, gitops or system"}
        actorName: {type: string, description: Name of a person or token that still exists}
        wave: {type: integer}
        agentId: {type: string, format: uuid}
        details:
          type: object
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
        fleet: {type: string, description: The fleet that is expected; another one is refused}
        collectorVersion: {type: string, description: Such as 0.162.0}
    InstallPlan:
      type: object
      required: [format, fleet, version, opamp, collector, supervisor, updater]
      properties:
        format: {type: integer, description: 1}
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
            Who says so: Git, a choice in the UI, the version that the fleet has before the rollout that
            is under way, or the request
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
        url: {type: string, description: "Beside it are the same URL with .sha256 and .sigstore.json"}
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
          description: Where they come from; the folder is that of a development server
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
        size: {type: integer, format: int64}
        error: {type: string, description: Why the last attempt failed}
    InstallCommandsRequest:
      type: object
      properties:
        variant:
          type: string
          description: |
            token_inline: the token is part of the command. token_file: the command reads it from a file
            of the host. lab: over plain http, on a development server only
          default: token_inline
        platforms: {type: array, items: {type: string}, description: "Such as linux/amd64; all without it"}
        fleet: {type: string, description: The fleet that is expected; the host is refused elsewhere}
        attributes:
          type: object
          description: |
            site.type and site.id, which every host has, and site.name, site.country, site.region,
            site.timezone, deployment.environment.name
          additionalProperties: {type: string}
        collectorVersion: {type: string}
        tokenFiles: {$ref: "#/components/schemas/InstallTokenFiles"}
        caFile: {type: string, description: CA of the server in a PEM file of a Linux host}
    InstallTokenFiles:
      type: object
      description: Paths on the hosts
      properties:
        linux: {type: string}
        windows: {type: string}
    InstallCommands:
      type: object
      required: [variant, server, version, insecure, commands]
      properties:
        variant: {type: string, enum: [token_inline, token_file, lab]}
        server: {type: string, description: Where the hosts reach this server}
        version: {type: string, description: Of the installer}
        insecure: {type: boolean, description: Over plain http}
        tokenPlaceholder: {type: string, description: Stands in the commands for the enrollment token}
        commands: {type: array, items: {$ref: "#/components/schemas/InstallCommand"}}
    InstallCommand:
      type: object
      required: [platform, shell, command, bundle]
      properties:
        platform: {type: string}
        shell: {type: string, enum: [bash, powershell]}
        command: {type: string}
        bundle: {$ref: "#/components/schemas/InstallCommandBundle"}
        tokenFile: {type: string}
    InstallCommandBundle:
      type: object
      description: The archive that the command accepts, and no other
      required: [name, sha256, size]
      properties:
        name: {type: string}
        sha256: {type: string}
        size: {type: integer, format: int64}
