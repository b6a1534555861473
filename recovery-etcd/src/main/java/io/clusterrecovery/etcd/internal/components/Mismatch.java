package io.clusterrecovery.etcd.internal.components;

/**
 * A setting that does not agree with the host.
 *
 * @param found the setting beside the host's state, in sentences
 * @param cure a sentence
 * @param lack what the cure gives back to the component
 */
record Mismatch(String found, String cure, Verdict.Lack lack) {
  /** {@return the fault of a connection} Only a server that is absent hints at the settings. */
  static Mismatch of(String origin, AddressLadder.Fault fault) {
    boolean closed =
        fault.rung() == AddressLadder.Rung.OWN_HOST || fault.rung() == AddressLadder.Rung.CLIENT;
    return new Mismatch(
        origin + fault.found(), fault.cure(), closed ? Verdict.Lack.SERVER : Verdict.Lack.OTHER);
  }

  Mismatch(String found, String cure) {
    this(found, cure, Verdict.Lack.OTHER);
  }
}
