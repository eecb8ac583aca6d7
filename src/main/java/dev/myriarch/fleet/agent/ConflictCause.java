package dev.myriarch.fleet.agent;

/** Why the server rejected a claim on an agent's instance UID. */
public sealed interface ConflictCause {
    /**
     * One line for users. The database derives {@code agents.conflict_cause} from it, and replicas
     * of 0.7.0 compare it.
     */
    String text();

    record AnotherCredential() implements ConflictCause {
        @Override
        public String text() {
            return "another credential claims this agent";
        }
    }

    /** Also a reinstalled host, while its old connection has not timed out. */
    record SecondAgent() implements ConflictCause {
        @Override
        public String text() {
            return "a second agent uses this host's credential";
        }
    }

    /** Two machines have run with the agent's identity at the same time. */
    record Copy(String text) implements ConflictCause {}
}
