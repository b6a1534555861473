/**
 * Growth by new members, one at a time. {@link io.clusterrecovery.etcd.MemberExpander} begins here.
 * The classes, in the order in which they work:
 *
 * <ol>
 *   <li>{@link GrowthSettings} holds what the caller said.
 *   <li>{@link MemberToAdd} is one member that the caller wants.
 *   <li>{@link GrowthPlanner} looks at voters and new hosts, and makes the plan.
 *   <li>{@link MembershipObserver} asks every voter what it knows.
 *   <li>{@link MembershipAgreement} tells whether all voters speak of the same cluster.
 *   <li>{@link MembershipRules} decides whether anything speaks against a change.
 *   <li>{@link MemberListingRules} decides whether the list is right about each member.
 *   <li>{@link MembershipRefusals} puts reasons against a change into words.
 *   <li>{@link HostIdentityRules} decides whether new hosts are machines of their own.
 *   <li>{@link ResetGuard} keeps a join from resetting another cluster's member.
 *   <li>{@link NewEtcdRules} decides whether version and quota of a new host's etcd fit.
 *   <li>{@link JoinConnection} tries the ports and certificates that a new host needs.
 *   <li>{@link Alarms} are etcd's active alarms.
 *   <li>{@link ReplacedMembers} finds out whether members that are to be replaced are dead.
 *   <li>{@link ReplacedMember} is noted on the new host until the new member is listed.
 *   <li>{@link MembershipForecast} plans all moves.
 *   <li>{@link MembershipDecision} decides the next one.
 *   <li>{@link MembershipAction} is one move.
 *   <li>{@link EtcdVersion} tells whether etcd knows learners.
 *   <li>{@link GrowthExecution} carries the plan out, member by member.
 *   <li>{@link DeadMember} takes a failed member off the list.
 *   <li>{@link MemberRemoval} does only that, for whoever adds members in another way.
 *   <li>{@link MemberGrowth} is the growth by one member.
 *   <li>{@link LearnerCalls} adds the learner, and turns it into a voter.
 *   <li>{@link NewMemberListingRules} decides whether the list is right about the new member.
 *   <li>{@link GrowthWatch} follows the new member from its start to its vote.
 *   <li>{@link LearnerMonitor} looks at the new member and its host.
 *   <li>{@link LearnerProgress} tells since when the member has made no progress.
 *   <li>{@link LearnerCheck} checks the learner before its vote.
 *   <li>{@link PeerProbe} tries peer ports from the hosts of members.
 *   <li>{@link SecondVoterRestart} starts a second voter again that did not come up.
 *   <li>{@link GrowthUndo} takes a learner off the list that will not come.
 *   <li>{@link GrowthRetryObserver} looks once more, for a second try.
 *   <li>{@link GrowthVerification} verifies the goal.
 *   <li>{@link MemberRetirement} removes members and fences their hosts, for {@code MemberRetirer}.
 *   <li>{@link RetirementRules} decides whether they may go, and in which order.
 *   <li>{@link MembershipChanges} tells the result which members were added and removed.
 * </ol>
 */
@NullMarked
package io.clusterrecovery.etcd.internal.growth;

import org.jspecify.annotations.NullMarked;
