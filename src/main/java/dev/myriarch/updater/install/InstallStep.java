package dev.myriarch.updater.install;

import dev.myriarch.lib.base.names.LowerCaseEnum;

/** What an attempt does on the host, in this order; the last one only after a failure. */
public enum InstallStep implements LowerCaseEnum {
    /** Judging the offer, and loading the archive. */
    DOWNLOADING,
    /** Hash, signature, unpacking, and a first run of the new program. */
    VERIFYING,
    /** Stopping the service and putting the new version in place. */
    INSTALLING,
    /** Starting the service. */
    RESTARTING,
    /** Waiting until the service and its collector are healthy. */
    HEALTH_CHECK,
    /** Putting the version before in place again. */
    ROLLING_BACK
}
