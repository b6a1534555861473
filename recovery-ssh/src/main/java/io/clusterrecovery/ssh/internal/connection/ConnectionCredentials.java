package io.clusterrecovery.ssh.internal.connection;

import io.clusterrecovery.ssh.internal.login.LoginKeys;
import io.clusterrecovery.ssh.internal.trust.TrustedKeys;

/** By what both sides prove who they are, and what the server said about it. */
record ConnectionCredentials(TrustedKeys host, LoginKeys login, LoginMessage message) {}
