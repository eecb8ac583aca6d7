/**
 * The three actions on a commit: {@link CommitUndo}, {@link CommitAcceptance} and {@link
 * CommitPromotion}. Each chooses a {@link FleetAction} for every fleet, which an existing mechanism
 * then carries out.
 */
@NullMarked
package dev.myriarch.delivery.recovery.commit;

import org.jspecify.annotations.NullMarked;
