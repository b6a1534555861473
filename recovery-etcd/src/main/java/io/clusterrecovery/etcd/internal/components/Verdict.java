package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.Link;
import java.util.List;

/**
 * A link, and the way to mend it.
 *
 * @param cure empty if the link needs none, or only follows from another
 * @param command the cure as one command on the host; may be empty
 * @param lack what the cure gives back to the component
 * @param recent whether nothing shows that the fault has lasted, so that it may yet pass
 */
public record Verdict(
    Link link, Basis basis, String cure, List<String> command, Lack lack, boolean recent) {
  public Verdict(Link link, Basis basis, String cure, List<String> command, Lack lack) {
    this(link, basis, cure, command, lack, false);
  }

  public Verdict(Link link, Basis basis, String cure, List<String> command) {
    this(link, basis, cure, command, basis == Basis.ABSENT ? Lack.FILE : Lack.OTHER);
  }

  /** What a component lacks, as far as that decides which other ways there are. */
  public enum Lack {
    /** Another program has its port, and would keep it from a new set-up too. */
    PORT,
    /** The way to its server is closed, and its own settings may be right. */
    SERVER,
    /** A file is gone or empty. */
    FILE,
    OTHER
  }

  /** The certainty of the cause. */
  public enum Basis {
    /** Only the failure and its words. */
    SYMPTOM,
    /** Also the state of a thing that those words name. The cure is likely, but decides nothing. */
    CLUE,
    /** Somebody has stopped the unit, and nothing is known against its start. */
    STOPPED,
    /** A definition, a setting or the supervisor shows the fault. */
    SETUP,
    /** The host has no unit or manifest of it. */
    ABSENT,
    /** The kubelet refuses to run with swap. */
    SWAP
  }

  /** {@return the link's evidence as one text} */
  public String evidence() {
    return String.join(" ", link.evidence());
  }

  public static Verdict of(Link link) {
    return new Verdict(link, Basis.SYMPTOM, "", List.of());
  }
}
