/**
 * Certificate requests: looked at, judged by rules, approved. {@link
 * io.clusterrecovery.k8s.CsrApprover} begins here. The classes, in the order in which they work:
 *
 * <ol>
 *   <li>{@link CsrSettings} holds what the caller said.
 *   <li>{@link ExpectedNode} is a node that the caller expects.
 *   <li>{@link ExpectedNodes} checks them against each other.
 *   <li>{@link RequesterRule} recognizes who may ask.
 *   <li>{@link ClusterRequester} finds out who asks in this kind of cluster.
 *   <li>{@link CsrPlanner} makes the plan.
 *   <li>{@link Permissions} finds out what this client may do.
 *   <li>{@link CsrExecution} looks, judges and approves until each node has what it needs.
 *   <li>{@link CsrObserver} looks at the requests.
 *   <li>{@link KnownCsrs} keeps those that are known.
 *   <li>{@link CsrDocuments} reads the API's documents.
 *   <li>{@link CertificateRequest} is a request that was read.
 *   <li>{@link Condition} is what somebody has decided about it.
 *   <li>{@link KubeletSigners} tells from the signer what is asked for.
 *   <li>{@link RequestContent} is what is inside a request.
 *   <li>{@link Pkcs10Reader} reads it.
 *   <li>{@link RequestedNames} are the names that it asks for.
 *   <li>{@link AltName} is one of them.
 *   <li>{@link PublicKeyInfo} is its key.
 *   <li>{@link PublicKeys} tells strong keys.
 *   <li>{@link OldObjects} finds objects that go by the names of expected nodes.
 *   <li>{@link OldObject} is one of them.
 *   <li>{@link LivingNode} is a Node whose kubelet reports.
 *   <li>{@link KubeletHosts} looks at kubelets on their hosts.
 *   <li>{@link KubeletScript} is that look.
 *   <li>{@link KubeletObservation} is what it says.
 *   <li>{@link CsrObservation} is all that was seen in one look.
 *   <li>{@link CsrJudge} judges what was seen.
 *   <li>{@link ServingSigns} are what tells whether a kubelet asks for its serving certificate.
 *   <li>{@link ServingNeed} is what they tell.
 *   <li>{@link Evidence} is what a request is judged against.
 *   <li>{@link CsrRule} is one rule.
 *   <li>{@link Finding} is what a rule found.
 *   <li>{@link OriginRules} are about where a request comes from.
 *   <li>{@link ContentRules} are about what is inside.
 *   <li>{@link KubeletRule} wants the request of the kubelet that runs now.
 *   <li>{@link RivalRule} wants one key for each node.
 *   <li>{@link JudgedCsr} is a request with what every rule says.
 *   <li>{@link NodeProgress} tells how far a node has come.
 *   <li>{@link Judgement} is what was judged of one look.
 *   <li>{@link CsrApprovals} approves what was judged.
 *   <li>{@link HostCertificates} gives kubelets a certificate whose key is made on their host.
 *   <li>{@link IdleKubelets} restarts kubelets that pause before they ask.
 *   <li>{@link Approval} marks an approval as this run's.
 *   <li>{@link IssuedCertificates} compares what was issued with what was asked for.
 *   <li>{@link CsrHistory} tells each change once.
 *   <li>{@link Readmission} begins the work for existing Nodes.
 *   <li>{@link ExistingNodes} reads them, and watches their leases.
 *   <li>{@link ExistingNode} is one of them.
 *   <li>{@link NameOwners} decides which names it may have.
 *   <li>{@link ApiNames} are those of the API.
 *   <li>{@link ReadmissionJudge} judges their requests.
 *   <li>{@link ReadmissionRules} want a stale lease, and a key that the host confirms.
 *   <li>{@link ReturningNode} tells how far such a node has come.
 *   <li>{@link ReadmissionPlanner} lists the nodes in the plan.
 *   <li>{@link ReadmissionRun} approves until they are Ready.
 *   <li>{@link KubeletPorts} finds out on which Nodes a kubelet runs.
 *   <li>{@link WaitingRequests} tells others which requests kubelets wait for.
 *   <li>{@link HeldNodes} tells others about which nodes a person must decide.
 *   <li>{@link AskingNodes} tells others which nodes have asked.
 * </ol>
 */
@NullMarked
package io.clusterrecovery.k8s.internal.csr;

import org.jspecify.annotations.NullMarked;
