package dev.myriarch.fleet.agent;

/**
 * The end of a connection that a replica closed after it had stored all of the agent's reports.
 *
 * @param sequence number of the last stored message
 * @param fingerprint of the rules by which the replica redacted and limited the reports
 */
public record ResumePoint(long sequence, String fingerprint) {}
