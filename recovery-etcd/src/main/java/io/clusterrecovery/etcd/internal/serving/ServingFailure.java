package io.clusterrecovery.etcd.internal.serving;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Poll;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdDenial;

/** Interprets the answer of a freshly started etcd: it may still come up, or waiting is no use. */
public final class ServingFailure {
  private ServingFailure() {}

  public static <T> Poll<T> of(EtcdCallException failure) {
    if (failure.kind() == EtcdCallException.Kind.ACCESS_DENIED) {
      return Poll.never(
          Code.ETCD_ACCESS_DENIED,
          FailureText.of(failure) + ".",
          EtcdDenial.cure(FailureText.of(failure), "Check the certificates."));
    }
    if (failure.says("database space exceeded")) {
      return Poll.never(
          Code.DATABASE_FULL,
          "etcd accepts no writes: " + FailureText.of(failure) + ".",
          "Run 'etcdctl alarm disarm'. If the alarm NOSPACE comes back, set a larger --quota-backend-bytes for etcd on the host and restart it first.");
    }
    if (failure.says("corrupt cluster")) {
      return Poll.never(
          Code.ALARM_ACTIVE,
          "etcd has the alarm CORRUPT, so it serves nothing: " + FailureText.of(failure) + ".",
          "Check the data, then run 'etcdctl alarm disarm'.");
    }
    return Poll.notYet(FailureText.of(failure));
  }
}
