/**
 * The client of the REST API, and the file with the servers that the user has signed in to. Start
 * with {@link RestClient}.
 */
@NullMarked
package dev.myriarch.myrctl.remote;

import org.jspecify.annotations.NullMarked;
