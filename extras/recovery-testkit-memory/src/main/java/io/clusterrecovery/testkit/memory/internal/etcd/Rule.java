package io.clusterrecovery.testkit.memory.internal.etcd;

/**
 * A rule of the SDK that can be taken out of a history, by a model that deceives it. Histories must
 * fail then, or they would find nothing.
 */
enum Rule {
  /** Members that live are seen: at their client endpoints, and at their peer ports. */
  SIGNS_OF_LIFE,
  /** A witness outweighs the operator's word. */
  WITNESS,
  /** Right before the first destructive change, the proof is made again and others are fenced. */
  GATE,
  /** That proof is made after the upload and the restore tool, and no earlier one counts. */
  FRESH_PROOF,
  /** After the fences, the survivor is asked whether it has a leader. */
  LAST_QUESTION,
  /** A fenced host does not start etcd after a reboot. */
  FENCE,
  /** A new member learns before it votes. */
  LEARNERS,
  /** The peer port of a learner is tried before its vote. */
  PEER_PORT
}
