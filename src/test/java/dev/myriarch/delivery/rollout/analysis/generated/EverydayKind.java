package dev.myriarch.delivery.rollout.analysis.generated;

/** The commits that {@link EverydayScenario} generates. Do not change one to suit the analysis. */
enum EverydayKind {
    NEW_FILTER(Group.EFFECT),
    /** A further condition, for a service that the sampled host has and two in three lack. */
    FILTER_FOR_FEW_HOSTS(Group.EFFECT),
    /** The same, with a sample from a host without that service. */
    FILTER_FOR_OTHER_HOSTS(Group.EFFECT),
    SERVICE_DROPPED_ON_PURPOSE(Group.EFFECT),
    CONDITION_REMOVED(Group.EFFECT),
    NEW_SAMPLER(Group.EFFECT),
    FILES_EXCLUDED(Group.EFFECT),
    FILES_INCLUDED(Group.EFFECT),
    NEW_SOURCE(Group.EFFECT),

    FILTER_REWRITTEN(Group.PLAIN),
    POLL_INTERVAL(Group.PLAIN),
    NEW_IDLE_SOURCE(Group.PLAIN),

    /** It also drops a whole source, and the author samples it as it is. */
    FILTER_DROPS_A_SOURCE(Group.BAD),
    /** It also drops two of three services, and has the declaration of the right filter. */
    FILTER_WIDENED_LATER(Group.BAD),
    /** It also drops a whole service that the sampled host lacks. */
    SERVICE_LOST_ELSEWHERE(Group.BAD),
    /** A receiver reads 40 to 70% less, and the author does not run {@code add change}. */
    UNDECLARED_FALL(Group.BAD),
    /** A receiver cuts long lines in two, which adds a third to a half. */
    LINES_SPLIT(Group.BAD),
    /** A listener loses a third to a half of its senders. */
    SENDERS_LOST(Group.BAD);

    enum Group {
        /** Harmless, with an intended effect on volume. */
        EFFECT,
        /** Harmless, without one. */
        PLAIN,
        BAD
    }

    final Group group;

    EverydayKind(Group group) {
        this.group = group;
    }

    boolean maySample(int host) {
        return switch (this) {
            case FILTER_FOR_FEW_HOSTS -> DataMix.hasRareService(host);
            case FILTER_FOR_OTHER_HOSTS, SERVICE_LOST_ELSEWHERE -> !DataMix.hasRareService(host);
            default -> true;
        };
    }
}
