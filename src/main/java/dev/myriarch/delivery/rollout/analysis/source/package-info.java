/**
 * What the analysis reads about a rollout: targets, baselines and reports. Start with {@link
 * AnalysisSource}.
 */
@NullMarked
package dev.myriarch.delivery.rollout.analysis.source;

import org.jspecify.annotations.NullMarked;
