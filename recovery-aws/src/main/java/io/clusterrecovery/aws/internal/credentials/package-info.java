/** Where a client's credentials come from, and what helps if they fail. */
@NullMarked
package io.clusterrecovery.aws.internal.credentials;

import org.jspecify.annotations.NullMarked;
