/**
 * The command {@code recover}, a thin layer over the SDK's public API, and the prompt.
 *
 * <p>Each command is a class named after it. {@code RecoveryOptions} are the options that a person
 * gives anew for each recovery. {@code RecoveryAssembler} puts site file and options together.
 */
@NullMarked
package io.clusterrecovery.cli;

import org.jspecify.annotations.NullMarked;
