/** Keys and passwords that a login offers. */
@NullMarked
package io.clusterrecovery.ssh.internal.login;

import org.jspecify.annotations.NullMarked;
