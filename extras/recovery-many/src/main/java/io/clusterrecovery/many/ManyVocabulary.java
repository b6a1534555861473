package io.clusterrecovery.many;

import io.clusterrecovery.cli.RunArguments;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.Vocabulary;

/** The words of {@code bin/many}, whose clusters take most options of {@code recover run}. */
final class ManyVocabulary implements Vocabulary {
  @Override
  public String word(Setting setting, String value) {
    return switch (setting) {
      case HOLD_CONTROLLERS -> "'recover run --hold-controllers'";
      case RELEASE_CONTROLLERS,
          ACCEPT_REST,
          ACCEPT_NEW_RUN,
          AVOIDABLE_LOSS,
          RISKS_OF_OLDER_STATE,
          OTHER_HISTORY ->
          "'bin/many ID start FILE'";
      case DETAILS -> "'bin/many ID plan CLUSTER'";
      case SHARE_JOURNAL -> "Give the workers --journal";
      case FETCH_JOURNAL ->
          "copy /var/lib/cluster-recovery/*/journal of this run into the worker's journal,";
      case RESUME_OR_ROLL_BACK -> "Start the cluster again to continue from here.";
      case EXPANDER_STARTS_IT -> "'bin/many ID start FILE' starts it";
      case SYSTEM_SSH -> "'ssh: {system: true}' in the site file";
      case NO_FORWARDING -> "'ssh: {forwarding: false}' in the site file";
      case SUDO_PASSWORD -> "the worker's variable RECOVER_SUDO_PASSWORD";
      case ETCD_PASSWORD -> "the worker's variable RECOVER_ETCD_PASSWORD";
      case KEY_PASSWORD -> "the worker's variable RECOVER_ETCD_KEY_PASSWORD";
      case NODE_ADDRESSES -> "--new NAME=ADDRESS+MORE at the cluster's next start";
      case LOWER_REVISION -> "'recover backup take --accept-lower-revision'";
      case REWIND,
          WITHOUT_CHECKSUM,
          MEMBERS_OF_SNAPSHOT,
          DISARM_NO_SPACE,
          NEW_PEER_URL,
          WITHOUT_SAFETY_SNAPSHOTS,
          SNAPSHOT_AGE,
          UNCHECKED_HOST,
          OWN_DATA,
          USE_OWN_DATA,
          USE_DATABASE_COPY,
          DATABASE_COPY,
          SNAPSHOT,
          LOST,
          FORMER,
          LAST_KNOWN_VERSION,
          NAME_LOSS,
          GIVE_WITNESS,
          REQUIRE_WITNESS,
          INSTANCE,
          SURVIVOR,
          STATIC_RESOURCES,
          SNAPSHOT_FOLDER,
          TOOLS,
          REWIND_OPERATION,
          SAVE_AND_REWIND,
          WITH_RESTORER,
          TAKE_OVER,
          KEEP_CLUSTER_OF,
          ADD,
          REPLACE,
          WITH_REPLACEMENT,
          WITH_EXPANDER,
          START_SIGNER_AND_ALLOW,
          NEW_MASTERS,
          REPLACE_MACHINES,
          MEMBER,
          MEMBER_HOST,
          HOST_OF_MEMBER,
          LOOKOUT,
          UNIT,
          RESTARTING_OR_NONE,
          JOIN_LIKE,
          TO_JOIN_CONFIGURATION,
          CORRECT_PROXY,
          SIGNER_LOGIN,
          ETCD,
          TLS,
          TLS_FROM,
          ANY_TLS,
          ETCD_USER,
          SSH_USER,
          IDENTITY,
          IDENTITY_OR_FILE,
          GIVE_PASSPHRASE,
          ACCEPT_REBUILT_KEY,
          HOST_KEYS,
          AND_USE_AGENT,
          OR_DESCRIBE_HOST,
          OR_ACCEPT_HOST_KEY,
          SELECT_REQUEST,
          SET_AWAIT_SERVING,
          AWAIT_SERVING,
          PUBLIC_ZONE,
          FORCED_PUBLIC_ZONE,
          DNS_ALIAS,
          DNS_SEVERAL_VALUES,
          DNS_FOREIGN,
          DNS_ROUTED,
          ADD_LOST_ADDRESS,
          REPLACE_ADDRESSES,
          ALL_ZONES,
          SET_REGION,
          WITH_QUORUM_GUARD,
          TARGET_PORT,
          NAME_TARGETS,
          OR_NAME_INSTANCES,
          OWN_HOST,
          FOREIGN_HOST,
          UNSIGNED_BACKUP,
          AT,
          BACKUP_KEY ->
          RunArguments.word(setting, value);
      case SERVER,
          JOURNAL,
          HASH_LARGE_DATABASES,
          PROXY,
          WITHOUT_OVN_ACTION,
          CLEANER_STORE,
          RESTORED_AT,
          MAKING_STEP,
          REBUILT,
          DOWNLOAD,
          APPROVE_REQUEST,
          ALLOW_NEWEST,
          NODE_HOST,
          WITHOUT_NODE_HOST,
          RIVAL_WAIT,
          TARGETS,
          INSTANCES_FROM,
          MANAGED_BY_CLUSTER,
          MAX_AGE,
          SERVED_ON,
          WITHOUT_SCRATCH_ETCD,
          KEEP,
          KEEP_WITHIN,
          SECRETS,
          OVERWRITE,
          EVERYTHING,
          SINCE,
          ENCRYPTION_CONFIGURATION,
          AGE_KEY,
          ALL_PROBLEMS,
          ALL_NOTES ->
          UNAVAILABLE;
    };
  }
}
