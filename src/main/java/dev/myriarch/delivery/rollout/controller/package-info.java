/**
 * Drives planner and engine: loads views, writes decisions by compare-and-set, dispatches their
 * effects, and splits large rollouts into batches. It also estimates when rollouts finish. Start
 * with {@link RolloutRunner}.
 */
@NullMarked
package dev.myriarch.delivery.rollout.controller;

import org.jspecify.annotations.NullMarked;
