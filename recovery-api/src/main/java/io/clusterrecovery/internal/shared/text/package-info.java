/** Lays text out for a terminal or a shell: line breaks, tables, lists, ages and quotes. */
@NullMarked
package io.clusterrecovery.internal.shared.text;

import org.jspecify.annotations.NullMarked;
