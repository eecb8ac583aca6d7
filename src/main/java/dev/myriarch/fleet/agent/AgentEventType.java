package dev.myriarch.fleet.agent;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * What can happen to an agent, as its page tells it. The texts are stored and others match on them,
 * so a type keeps its name.
 */
public enum AgentEventType implements LowerCaseEnum {
    REGISTERED("The agent connected for the first time.", Severity.INFO),
    CONNECTED("The agent connected.", Severity.INFO),
    DISCONNECTED(
            "The connection ended; a warning unless the agent or rebalancing ended it.",
            Severity.INFO,
            Severity.WARNING),
    ID_CHANGED(
            "A read-only collector restarted with a new instance ID, and its earlier entry was merged into this one.",
            Severity.INFO),
    VERSION_CHANGED("The agent's version changed.", Severity.INFO),
    DESCRIPTION_CHANGED("The agent's description changed.", Severity.INFO),
    ATTRIBUTES_CUT(
            "The agent reported too many attributes, or ones that are too long; they were truncated.",
            Severity.WARNING),
    HEALTH_CHANGED(
            "The agent became unhealthy, or healthy again.", Severity.INFO, Severity.WARNING),
    FLEET_CHANGED("The agent joined a fleet or left it.", Severity.INFO),
    ASSIGNMENT_FAILED(
            "No configuration could be rendered for the agent; it keeps the one that it has.",
            Severity.ERROR),
    CONFIG_WITHHELD(
            "The agent entered a fleet and does not receive the active revision's configuration yet; the message says why, and what it gets instead.",
            Severity.WARNING),
    CONFIG_OFFERED(
            "The server offered a configuration; a warning if it is a repeat offer because the agent never finished applying it.",
            Severity.INFO,
            Severity.WARNING),
    QUEUE_UNCHECKED(
            "The agent catches up outside a rollout without a current report of its exporter queues, so the restart may drop data.",
            Severity.WARNING),
    CONFIG_APPLIED("The agent applied the configuration.", Severity.INFO),
    CONFIG_FAILED("The agent could not apply the configuration.", Severity.ERROR),
    CONFIG_RECOVERED(
            "The agent is running a configuration that had failed; it is no longer marked as failed.",
            Severity.INFO),
    CONFIG_DIFFERS(
            "The configuration that the agent runs is not the one that it reports as applied.",
            Severity.WARNING),
    CONFIG_REPORT_TOO_LARGE(
            "The effective configuration that the agent reported is above the size limit; it is not stored or compared.",
            Severity.WARNING),
    BRIDGE_LOCKED(
            "A configuration or restart was not sent, because the agent is an OpAMP Bridge that its fleet does not"
                    + " manage.",
            Severity.WARNING),
    PACKAGE_OFFERED("The server offered a package to the updater.", Severity.INFO),
    PACKAGE_STATUS_CHANGED(
            "The agent reports a new package status; an error when its installation failed.",
            Severity.INFO,
            Severity.ERROR),
    UPDATER_LINKED("An updater and a collector were linked.", Severity.INFO),
    UPDATER_UNLINKED("An updater and a collector were unlinked.", Severity.INFO),
    UPDATER_LINK_REFUSED("An updater names a collector that it does not match.", Severity.WARNING),
    IDENTITY_CONFLICT(
            "Another client presented the agent's instance UID and was rejected.",
            Severity.WARNING),
    CREDENTIAL_BOUND("The agent was bound to the credential that it presents.", Severity.INFO),
    CREDENTIAL_REBOUND(
            "The agent moved to another enrollment token or host credential without a re-enroll.",
            Severity.INFO),
    CREDENTIAL_REVOKED(
            "An administrator revoked the access of the agent's host, or its idle credential expired.",
            Severity.WARNING),
    CREDENTIAL_RELEASED("An operator lets another credential enroll as this agent.", Severity.INFO),
    TEMPORARY_CHANGE_STARTED("A user started a tap or a debug log.", Severity.INFO),
    TEMPORARY_CHANGE_FINISHED(
            "A tap or a debug log stopped collecting; a warning if it failed.",
            Severity.INFO,
            Severity.WARNING),
    RESYNC_REQUESTED("An operator asked for the full state.", Severity.INFO),
    RESTART_REQUESTED("An operator asked for a restart.", Severity.INFO),
    RESTART_SENT("The restart command was sent.", Severity.INFO),
    RESTARTED("The collector is healthy again after the restart command.", Severity.INFO),
    RESTART_FAILED(
            "The restart was not sent, or the collector is unhealthy after it."
                    + " A busy supervisor reports the stop as an unexpected exit with code 0, which the server ignores.",
            Severity.WARNING),
    RESTART_UNCONFIRMED("The collector did not report that it was restarted.", Severity.WARNING),
    RESTART_EXPIRED("The restart could not be sent in time and was dropped.", Severity.WARNING);

    private final String meaning;
    private final List<Severity> severities;

    AgentEventType(String meaning, Severity... severities) {
        this.meaning = meaning;
        this.severities = List.of(severities);
    }

    /** One sentence for the reference. */
    public String meaning() {
        return meaning;
    }

    /** Severities that events of this type may have. */
    public List<Severity> severities() {
        return severities;
    }

    /** An event of a type that has one severity. */
    public AgentEvent event(AgentId agent, Instant at, String text, Map<String, String> details) {
        if (severities.size() > 1) {
            throw new IllegalArgumentException("say which severity " + text() + " has");
        }
        return event(agent, at, severities.getFirst(), text, details);
    }

    /**
     * @param severity one of {@link #severities}
     * @param text one line for people
     */
    public AgentEvent event(
            AgentId agent,
            Instant at,
            Severity severity,
            String text,
            Map<String, String> details) {
        if (!severities.contains(severity)) {
            throw new IllegalArgumentException(text() + " cannot be " + severity.text());
        }
        return new AgentEvent(agent, at, text(), severity.text(), text, Value.ofTexts(details));
    }
}
