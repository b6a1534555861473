/** The helpers that all packages below need: names, URLs, limits, looks side by side. */
@NullMarked
package io.clusterrecovery.etcd.internal;

import org.jspecify.annotations.NullMarked;
