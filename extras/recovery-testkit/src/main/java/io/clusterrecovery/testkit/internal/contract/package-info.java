/** What the tests of all modules require of the SDK's own steps. */
@NullMarked
package io.clusterrecovery.testkit.internal.contract;

import org.jspecify.annotations.NullMarked;
