/**
 * Feeds the lines of a pipeline test or a preview to a collector's {@code syslog} receiver. Start
 * with {@link SyslogReceiver}.
 */
@NullMarked
package dev.myriarch.myrctl.syslog;

import org.jspecify.annotations.NullMarked;
