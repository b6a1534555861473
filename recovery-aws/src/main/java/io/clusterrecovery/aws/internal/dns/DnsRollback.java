package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides how a zone gets back to what it was before an update: by the inverse of each edit. */
public final class DnsRollback {
  private static final String CUTS_OFF =
      "These names will no longer lead to the new hosts. If members of etcd have joined under them, etcd can lose quorum.";

  private DnsRollback() {}

  /**
   * Decides the undo: nothing about a record that is as it was, nor about one that others edited.
   */
  public static DnsDecision decide(List<DnsEdit> done, ZoneSeen zone) {
    List<Refusal> refusals = new ArrayList<>();
    List<DnsEdit> edits = new ArrayList<>();
    List<DnsDecision.Held> held = new ArrayList<>();
    for (DnsEdit edit : done) {
      Optional<RecordSeen> now = zone.find(edit.id());
      held.add(new DnsDecision.Held(edit.id(), edit.before()));
      if (RecordSeen.same(now, edit.after())) {
        edits.add(edit.inverse());
      } else if (!RecordSeen.same(now, edit.before())) {
        refusals.add(edited(edit, now));
      }
    }
    return new DnsDecision(
        refusals,
        edits,
        held,
        List.of(),
        edits.isEmpty() ? List.of() : List.of(CUTS_OFF),
        List.of());
  }

  private static Refusal edited(DnsEdit edit, Optional<RecordSeen> now) {
    return new Refusal(
        Code.CONCURRENT_CHANGE,
        "The record %s was set to %s and is %s now."
            .formatted(edit.id(), DnsEdit.shown(edit.after()), DnsEdit.shown(now)),
        "Somebody else has changed this record since then. Correct the record by hand.");
  }
}
