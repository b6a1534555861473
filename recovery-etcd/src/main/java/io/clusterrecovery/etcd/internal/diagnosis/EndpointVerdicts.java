package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.etcd.internal.components.AddressLadder;
import io.clusterrecovery.etcd.internal.components.AddressTrial;
import io.clusterrecovery.etcd.internal.components.Verdict;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out why the cluster's endpoint has not answered a master. Changes nothing. */
record EndpointVerdicts(List<Verdict> verdicts) {
  /** {@return the verdicts, with the first "no" of the ladder for each such master} */
  List<Verdict> explain(AddressTrial network) {
    List<String> reachedBy = of(Part.ENDPOINT).filter(Link::isProven).map(Link::host).toList();
    return Concurrently.map(
        verdicts,
        verdict ->
            verdict
                .link()
                .address()
                .flatMap(url ->
                    Reading.find(() -> network.climb(verdict.link().host(), url, reachedBy))
                        .orNote("why the cluster's endpoint does not answer"))
                .flatMap(fault -> judge(verdict.link(), fault))
                .orElse(verdict));
  }

  /**
   * {@return the verdict; empty if the silence may be a load balancer's towards its only target}
   */
  Optional<Verdict> judge(Link tried, AddressLadder.Fault fault) {
    boolean mayBeHairpin =
        tried.state() == State.UNKNOWN
            && fault.rung() == AddressLadder.Rung.OWNER
            && of(Part.ENDPOINT).count() == 1
            && of(Part.NODE).anyMatch(node -> node.host().equals(tried.host()) && node.isProven());
    Link failed =
        Link.of(
            tried.host(),
            Part.ENDPOINT,
            State.NOT_READY,
            "The API server answers, but not at the cluster's endpoint, which nodes and users have.",
            fault.found());
    return mayBeHairpin ? Optional.empty() : Optional.of(Verdict.of(failed.withCure(fault.cure())));
  }

  private Stream<Link> of(Part part) {
    return verdicts.stream().map(Verdict::link).filter(link -> link.part() == part);
  }
}
