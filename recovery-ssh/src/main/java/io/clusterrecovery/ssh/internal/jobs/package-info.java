/** Commands that go on when the connection is lost. */
@NullMarked
package io.clusterrecovery.ssh.internal.jobs;

import org.jspecify.annotations.NullMarked;
