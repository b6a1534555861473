/** Words and tables for people. */
@NullMarked
package io.clusterrecovery.internal.text;

import org.jspecify.annotations.NullMarked;
