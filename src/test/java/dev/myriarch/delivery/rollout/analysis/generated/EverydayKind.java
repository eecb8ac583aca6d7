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
    SENDERS_LOST(Group.BAD),
    /**
     * A filter also drops three quarters of the rest on two kinds of host, but not on the canary's.
     */
    CANARY_SPARED(Group.BAD),
    /**
     * An edited tail sampler loses a third to a half on the busiest host, and counts that itself.
     */
    SAMPLER_OVERFLOWS(Group.BAD),
    /** A receiver reads 50 to 150% more, and the author does not run {@code add change}. */
    UNDECLARED_RISE(Group.BAD),
    /** A filter keeps 80% on the sampled host, and 40% on the first, where it drops a service. */
    SERVICE_LOST_ON_ONE_HOST(Group.BAD);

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
            case SERVICE_LOST_ON_ONE_HOST -> !hidesHarmOn(host);
            default -> true;
        };
    }

    /**
     * Whether the host loses a service, which only a sample of that host would show for certain.
     */
    boolean hidesHarmOn(int host) {
        return (this == SERVICE_LOST_ELSEWHERE && DataMix.hasRareService(host))
                || (this == SERVICE_LOST_ON_ONE_HOST && host == 0);
    }

    boolean lacksSample() {
        return this == SERVICE_LOST_ELSEWHERE || this == SERVICE_LOST_ON_ONE_HOST;
    }
}
