/** Whether an etcd that starts with a database serves clients: its alarms, its size, its users. */
@NullMarked
package io.clusterrecovery.etcd.internal.serving;

import org.jspecify.annotations.NullMarked;
