package dev.myriarch.platform.domain;

import dev.myriarch.lib.base.names.LowerCaseEnum;

/** How much something that happened matters to an operator. */
public enum Severity implements LowerCaseEnum {
    /** As it should be. */
    INFO,
    /** Worth a look. */
    WARNING,
    /** Somebody has to do something. */
    ERROR
}
