/**
 * Random input for what the SDK parses itself.
 *
 * <ol>
 *   <li>{@link Parser} lists the parsers, each with ordinary input to start from.
 *   <li>{@link Mutation} changes such input at random, by a seed.
 *   <li>{@link Trial} gives input to a parser, and judges what came of it.
 *   <li>{@link ParserTest} tries each parser for a moment.
 *   <li>{@link JazzerEntry} is where {@code bin/fuzz} begins, which goes on for as long as you
 *       like.
 * </ol>
 */
@NullMarked
package io.clusterrecovery.fuzz;

import org.jspecify.annotations.NullMarked;
