/**
 * Validation results in the formats that users and CI systems read: text, JSON, Markdown, JUnit,
 * SARIF, GitHub and GitLab. Start with {@link Report} and {@link ReportFormat}.
 */
@NullMarked
package dev.myriarch.myrctl.report;

import org.jspecify.annotations.NullMarked;
