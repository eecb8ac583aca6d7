/** The declarations and values of rollout policy settings. Start with {@link PolicySetting}. */
@NullMarked
package dev.myriarch.fleet.gitops.setting;

import org.jspecify.annotations.NullMarked;
