package io.clusterrecovery.etcd.internal.ranking;

/** A source of a restore that needs no file. */
public enum AdvisedSource {
  OWN_DATA,
  DATABASE_COPY,
  FRESH_SNAPSHOT
}
