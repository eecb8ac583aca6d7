@NullMarked
package dev.myriarch.alias.settings;

import org.jspecify.annotations.NullMarked;
