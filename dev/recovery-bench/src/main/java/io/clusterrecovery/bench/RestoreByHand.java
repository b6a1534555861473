package io.clusterrecovery.bench;

/** A way to restore by hand that the SDK is compared with. */
enum RestoreByHand {
  PLAIN(
      "quorum restore on the host, until the first linearizable read, against etcdutl by hand", ""),
  /** As the SDK does, so that clients which watch notice the restore. */
  RAISING_REVISIONS(
      "quorum restore likewise, where etcdutl raises the revisions too",
      "raise='--bump-revision 1000000000 --mark-compacted'\n"),
  WITHOUT_SHA(
      "quorum restore likewise, where etcdutl finds no SHA instructions",
      "export GODEBUG=cpu.sha=off\n");

  private final String figure;
  private final String begin;

  RestoreByHand(String figure, String begin) {
    this.figure = figure;
    this.begin = begin;
  }

  String figure() {
    return figure;
  }

  /** {@return how the script begins} */
  String begin() {
    return begin;
  }
}
