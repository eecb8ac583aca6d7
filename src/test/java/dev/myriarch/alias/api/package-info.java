@NullMarked
package dev.myriarch.alias.api;

import org.jspecify.annotations.NullMarked;
