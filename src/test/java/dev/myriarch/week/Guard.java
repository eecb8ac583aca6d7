package dev.myriarch.week;

/** A column of the table in docs/reference/guards.md. */
enum Guard {
    PAUSE,
    FREEZE,
    WINDOW,
    APPROVAL,
    WAVE_CHECK,
    BACKLOG,
    STOP_CHANGES
}
