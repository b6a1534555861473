/** The contracts that the tests of all modules apply to the SDK's own steps. */
@NullMarked
package io.clusterrecovery.testkit.internal.contract;

import org.jspecify.annotations.NullMarked;
