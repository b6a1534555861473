package io.clusterrecovery;

/**
 * The stable name of a reason to refuse or to fail. Automation may depend on these names: a
 * released name never changes.
 */
public enum Code {
  /** etcd still has quorum, so the cluster must not be replaced by a restore. */
  QUORUM_IS_THERE,
  /**
   * It is not proven that a majority of voters is lost: some members could not be asked, and the
   * caller has not declared them lost.
   */
  QUORUM_UNKNOWN,
  /** A member that was declared lost is still alive. */
  LOST_MEMBER_ALIVE,
  /** Nobody but the caller says that a lost member is off, and the caller requires a witness. */
  LOSS_UNCONFIRMED,
  /** The cluster has no member with the given name. */
  MEMBER_UNKNOWN,
  /** The member on the surviving host does not have the given name. */
  MEMBER_MISMATCH,
  /** The member on the surviving host has no vote, so a cluster cannot be made of its own data. */
  MEMBER_WITHOUT_VOTE,
  /** The snapshot file does not exist or cannot be read. */
  SNAPSHOT_UNREADABLE,
  /** The snapshot file is empty or ends too early. */
  SNAPSHOT_TRUNCATED,
  /** The snapshot's checksum does not match its content. */
  SNAPSHOT_CORRUPT,
  /** The file is not an etcd snapshot. */
  SNAPSHOT_NOT_ETCD,
  /** The file has no checksum at its end, like a copied database file. */
  SNAPSHOT_WITHOUT_CHECKSUM,
  /** The snapshot file was changed while it was read. */
  SNAPSHOT_CHANGED,
  /** The snapshot was taken from another cluster. */
  SNAPSHOT_OF_OTHER_CLUSTER,
  /** The snapshot is older than allowed. */
  SNAPSHOT_TOO_OLD,
  /** The backup is from another release than the host, or lacks a file that the restore needs. */
  BACKUP_UNFIT,
  /** The key that encrypts the snapshot's objects is missing. */
  ENCRYPTION_KEY_MISSING,
  /** The KMS plugin that decrypts the snapshot's objects does not answer. */
  KMS_SILENT,
  /** The host has no trace of the change that should be rolled back. */
  NOTHING_TO_ROLL_BACK,
  /** A rollback would lose later changes of others. */
  ROLLBACK_WOULD_LOSE,
  /** The host does not answer. */
  HOST_UNREACHABLE,
  /** The jump host of a host does not answer. */
  JUMP_HOST_UNREACHABLE,
  /** The host's key is not known. */
  HOST_KEY_UNKNOWN,
  /** The host has another key than the known one. */
  HOST_KEY_CHANGED,
  /** The host has a key that is marked as revoked. */
  HOST_KEY_REVOKED,
  /**
   * The host's certificate is for another host, is not valid now, or comes from an unknown
   * authority.
   */
  HOST_CERTIFICATE_REJECTED,
  /** The host does not accept the user or the key. */
  HOST_ACCESS_DENIED,
  /** The connection broke during an operation on the host. */
  CONNECTION_LOST,
  /** The host cannot connect a tunnel to its target. */
  TUNNEL_REFUSED,
  /** A command on the host failed. */
  COMMAND_FAILED,
  /** The host lacks a required program, or the program cannot run or lacks a required flag. */
  TOOL_MISSING,
  /** A host cannot download what it needs. */
  DOWNLOAD_UNREACHABLE,
  /** There is not enough free space on the host. */
  DISK_FULL,
  /** A required path is not writable. */
  READ_ONLY,
  /** The clocks of hosts are too far apart. */
  CLOCK_SKEW,
  /** A certificate has expired, or is not valid yet. */
  CERTIFICATE_EXPIRED,
  /** A transferred file differs from the original. */
  DIGEST_MISMATCH,
  /** A file does not exist, is not a regular file, or cannot be read. */
  FILE_UNREADABLE,
  /** A file already exists or cannot be written. */
  FILE_UNWRITABLE,
  /** A file, or the output of a command, is larger than the SDK's limit for it. */
  FILE_TOO_LARGE,
  /** A detached command is still running. */
  STILL_RUNNING,
  /** A required name does not resolve, or resolves to a wrong address. */
  NAME_RESOLUTION,
  /** The chosen method does not support etcd's configuration. */
  ETCD_CONFIG_UNSUPPORTED,
  /** etcd does not answer. */
  ETCD_UNREACHABLE,
  /** etcd refuses the client. */
  ETCD_ACCESS_DENIED,
  /** etcd has an active alarm, so it does not serve all requests. */
  ALARM_ACTIVE,
  /** etcd's database is as large as its quota allows, so etcd accepts no writes. */
  DATABASE_FULL,
  /** A member of the cluster is unhealthy or not started, so membership must not change. */
  MEMBERSHIP_UNHEALTHY,
  /** A new member makes no progress. */
  LEARNER_STALLED,
  /** The host to be added already holds data or is already a member. */
  MEMBER_ALREADY_THERE,
  /** A program that this SDK has not started signs etcd's certificates. */
  SIGNER_NOT_OURS,
  /** A process on a host still uses data from before the restore. */
  STALE_CACHE,
  /** After a change, the cluster is not in the expected state. */
  VERIFICATION_FAILED,
  /** The Kubernetes API does not answer. */
  API_UNREACHABLE,
  /** The Kubernetes API refuses the client. */
  API_ACCESS_DENIED,
  /** The kubeconfig has no context with that name, or the context is not complete. */
  CONTEXT_UNKNOWN,
  /** The API does not answer at the address that nodes and users have for the cluster. */
  ENDPOINT_UNREACHABLE,
  /** An operator of the cluster does not do what the recovery waits for. */
  OPERATOR_STALLED,
  /**
   * Several certificate requests of one node have different keys, and it is not known which one
   * comes from its kubelet.
   */
  CSR_AMBIGUOUS,
  /** A node waits for a certificate request that breaks a rule, so the SDK does not approve it. */
  CSR_HELD,
  /** Somebody else changed the same object or record in the meantime. */
  CONCURRENT_CHANGE,
  /** The hosted zone does not exist. */
  ZONE_UNKNOWN,
  /** More than one hosted zone has the given name, kind and VPC. */
  ZONE_AMBIGUOUS,
  /** A record is of a kind that is only changed if you allow it. */
  RECORD_UNSUPPORTED,
  /** A record may belong to somebody else, and you have not allowed its change. */
  RECORD_NOT_NAMED,
  /** The load balancer does not exist, or does not listen on that port. */
  LOAD_BALANCER_UNKNOWN,
  /** The target group does not exist. */
  TARGET_GROUP_UNKNOWN,
  /** The target group is of an unsupported kind. */
  TARGET_GROUP_UNSUPPORTED,
  /** The load balancer does not accept a new target. */
  TARGET_INVALID,
  /** A new target does not become healthy. */
  TARGET_UNHEALTHY,
  /** The next change would leave a target group with fewer healthy targets than its floor. */
  LAST_HEALTHY_TARGET,
  /** A target that is or may be healthy would be deregistered, and you have not named it. */
  TARGET_NOT_NAMED,
  /** The cloud's API does not answer or fails. */
  CLOUD_UNREACHABLE,
  /** The cloud's API refuses the client. */
  CLOUD_ACCESS_DENIED,
  /** The credentials for the cloud's API have expired. */
  CLOUD_CREDENTIALS_EXPIRED,
  /** The cloud's API accepts no more calls for now, or is still processing an earlier change. */
  CLOUD_BUSY,
  /** The cloud's API does not accept the request, whoever sends it. */
  CLOUD_REQUEST_INVALID,
  /** Something has changed since the accepted plan was made. */
  PLAN_DRIFTED,
  /** Another version of the SDK made the accepted plan, and the new plan differs from it. */
  PLAN_OF_OTHER_VERSION,
  /** A step would make a change outside its scope. */
  OUT_OF_SCOPE,
  /** A change was not confirmed. */
  NOT_CONFIRMED,
  /** Another run has locked a host. */
  HOST_LOCKED,
  /** The journal is in use by another process. */
  JOURNAL_LOCKED,
  /** The journal cannot be read, or belongs to another runbook. */
  JOURNAL_UNUSABLE,
  /** The run has finished or was rolled back, so its approval no longer counts. */
  RUN_ENDED,
  /** A wait reached its limit. */
  WAIT_TIMED_OUT,
  /** The thread was interrupted, and stopped at the next safe point. */
  INTERRUPTED,
  /** A step of the caller refused. */
  STEP_REFUSED,
  /** An error without its own code; see its cause. */
  UNEXPECTED,
  /** etcd cannot start with a member's data. */
  DATA_DAMAGED,
  /** The SDK has no remedy for this platform. */
  PLATFORM_UNSUPPORTED,
  /** The store has no such backup, or none of this cluster. */
  BACKUP_MISSING,
  /** The backup is cut short or changed, or holds something that no backup may hold. */
  BACKUP_DAMAGED,
  /**
   * Nothing proves who made the backup: it has no signature, or the site pins no signer or no
   * cluster.
   */
  BACKUP_UNSIGNED,
  /** The backup's signature is wrong, or comes from a key that the site does not pin. */
  BACKUP_SIGNATURE_REJECTED,
  /** The backup was encrypted to another key. */
  BACKUP_KEY_WRONG,
  /** The backup comes from a member that could not prove that its data was current. */
  BACKUP_STALE,
  /** etcd has no keys, lacks the pinned cluster, or is behind its newest backup. */
  ETCD_DATA_LOST,
  /** The hosts have the data of different clusters, and nobody has said which one to keep. */
  TWO_CLUSTERS,
  /** A host that is to join and a member do not reach or do not accept each other. */
  PEER_CONNECTION_FAILED,
  /** A value of the site file cannot be used. */
  SITE_INVALID,
  /** Libraries of the program do not work together, or one is missing. */
  LIBRARY_CONFLICT,
  /** The plan has a {@link Hazard} that neither an accepted plan nor a setter covers. */
  HAZARD_NOT_ACCEPTED
}
