package io.clusterrecovery.cli;

import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.Vocabulary;
import io.clusterrecovery.internal.shared.text.Quoting;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The options and site keys that one command of {@code recover} has for the SDK's settings. */
record RecoverVocabulary(CommandSpec command) implements Vocabulary {
  /** For a text that belongs to no single command. */
  static final Vocabulary GENERAL = new RecoverVocabulary(CommandSpec.create());

  @Override
  public String word(Setting setting, String value) {
    return switch (setting) {
      case REWIND, REWIND_OPERATION -> "'recover rewind'";
      case WITHOUT_CHECKSUM -> option("--accept-snapshot-without-checksum");
      case MEMBERS_OF_SNAPSHOT -> option("--accept-member-list-of-snapshot");
      case DISARM_NO_SPACE -> option("--disarm-no-space-alarm");
      case NEW_PEER_URL -> option("--accept-new-peer-url");
      case WITHOUT_SAFETY_SNAPSHOTS -> option("--without-safety-snapshots");
      case SNAPSHOT_AGE -> option("--accept-snapshot-age", time(value));
      case UNCHECKED_HOST -> option("--accept-unchecked-host", value);
      case USE_OWN_DATA -> "use " + option("--own-data");
      case USE_DATABASE_COPY -> "use " + option("--database-copy");
      case DATABASE_COPY -> option("--database-copy");
      case OWN_DATA -> option("--own-data");
      case SNAPSHOT -> option("--snapshot");
      case LOST -> lost(value);
      case FORMER -> option("--former", value);
      case LAST_KNOWN_VERSION -> option("--last-known-resource-version");
      case NAME_LOSS -> option("--name-loss");
      case HOLD_CONTROLLERS -> option("--hold-controllers");
      case RELEASE_CONTROLLERS, RISKS_OF_OLDER_STATE ->
          "'recover resume RUN --release-controllers'";
      case GIVE_WITNESS -> "set " + key("aws", "ec2Witness") + ", so that EC2 tells";
      case REQUIRE_WITNESS -> option("--require-witness");
      case INSTANCE -> key("instance") + " of " + value;
      case SURVIVOR -> option("--survivor");
      case STATIC_RESOURCES -> option("--static-resources");
      case SNAPSHOT_FOLDER -> key("snapshotFolder");
      case TOOLS ->
          has("--etcdutl")
              ? option("--etcdutl")
              : key("etcdutl") + " under 'systemd:' or 'kubeadm:'";
      case SERVER -> option("--etcd");
      case SAVE_AND_REWIND -> "this command: " + SaveAndRewind.word(command, value);
      case WITH_RESTORER -> "with 'recover run'";
      case TAKE_OVER -> option("--take-over", value);
      case DETAILS -> option(has("--details") && !has("--verbose") ? "--details" : "--verbose");
      case FETCH_JOURNAL ->
          "copy /var/lib/cluster-recovery/*/journal of this run into the run's folder,";
      case ACCEPT_REST -> "'recover resume RUN --accept FINGERPRINT'";
      case ACCEPT_NEW_RUN -> "'recover run'";
      case RESUME_OR_ROLL_BACK ->
          "Resume the run to continue from here. Or put the old data back with 'recover rollback', then restore again.";
      case HASH_LARGE_DATABASES -> option("--hash-large-databases");
      case KEEP_CLUSTER_OF -> option("--keep-cluster-of", value);
      case ADD -> "'recover add'";
      case REPLACE -> "'recover replace'";
      case WITH_REPLACEMENT -> "with 'recover replace'";
      case WITH_EXPANDER -> "with 'recover add'";
      case EXPANDER_STARTS_IT -> "'recover resume RUN' starts it";
      case START_SIGNER_AND_ALLOW -> "Allow";
      case NEW_MASTERS -> option("--new");
      case REPLACE_MACHINES -> option("--replace-machines");
      case MEMBER, MEMBER_HOST, HOST_OF_MEMBER, LOOKOUT -> key("masters");
      case UNIT -> key("systemd", "unit");
      case RESTARTING_OR_NONE -> key("systemd", "restarting") + ", or leave it out";
      case JOIN_LIKE -> "with " + option("--survivor");
      case TO_JOIN_CONFIGURATION -> "in " + key("kubeadm", "join");
      case CORRECT_PROXY -> "Correct the cluster's proxy";
      case SIGNER_LOGIN -> key("openshift41", "kubeconfig");
      case SYSTEM_SSH -> option("--system-ssh");
      case NO_FORWARDING -> option("--no-forwarding");
      case SUDO_PASSWORD -> option("--ask-sudo-password") + ", or in RECOVER_SUDO_PASSWORD";
      case ETCD_PASSWORD ->
          option("--ask-etcd-password") + ", or in the variable RECOVER_ETCD_PASSWORD";
      case KEY_PASSWORD -> option("--ask-key-password");
      case ETCD, TLS, TLS_FROM, ANY_TLS -> key("etcd");
      case ETCD_USER -> "the key 'user:' under 'etcd:' in a site file";
      case SSH_USER -> "the key 'user:' under 'ssh:' in a site file";
      case IDENTITY -> "IdentityFile in the SSH configuration";
      case IDENTITY_OR_FILE -> "IdentityFile";
      case GIVE_PASSPHRASE -> "Add the key to an ssh-agent with ssh-add";
      case ACCEPT_REBUILT_KEY ->
          "remove the old key with 'ssh-keygen -R HOST', and log in once with ssh";
      case HOST_KEYS -> key("ssh", "knownHosts");
      case AND_USE_AGENT, OR_DESCRIBE_HOST, OR_ACCEPT_HOST_KEY, OR_NAME_INSTANCES -> "";
      case NODE_ADDRESSES -> "'recover resume RUN --new NAME=ADDRESS+MORE'";
      case SELECT_REQUEST -> "approve the kubelet's own with 'kubectl certificate approve NAME'";
      case SET_AWAIT_SERVING -> "approve them with 'kubectl certificate approve NAME'";
      case AWAIT_SERVING -> "the wait for serving certificates";
      case PUBLIC_ZONE, FORCED_PUBLIC_ZONE -> key("aws", "publicZone");
      case DNS_ALIAS -> option("--accept-dns-alias", value);
      case DNS_SEVERAL_VALUES -> option("--accept-dns-several-values", value);
      case DNS_FOREIGN -> option("--accept-dns-foreign", value);
      case DNS_ROUTED ->
          option("--accept-dns-routed", value.replaceFirst(", ", "=").replace("…", "SET"));
      case ADD_LOST_ADDRESS -> "name its master in " + option("--lost");
      case REPLACE_ADDRESSES -> "leave out " + key("dns") + " for all masters";
      case ALL_ZONES -> key("aws", "targetZone") + " to all";
      case SET_REGION -> "set " + key("aws", "region");
      case WITH_QUORUM_GUARD -> "with " + UNAVAILABLE;
      case TARGET_PORT -> key("aws", "targetPort");
      case NAME_TARGETS ->
          "Name the master of each such target in %s or %s, or deregister the target by hand"
              .formatted(option("--lost"), option("--new"));
      case OWN_HOST -> option("--own-host", value);
      case FOREIGN_HOST -> option("--foreign-host", value);
      case UNSIGNED_BACKUP -> option("--accept-unsigned-backup");
      case BACKUP_KEY, AGE_KEY -> option("--age-key");
      case LOWER_REVISION -> option("--accept-lower-revision");
      case AT -> option("--at", value);
      case MAX_AGE -> option("--max-age");
      case SERVED_ON -> option("--served-on");
      case WITHOUT_SCRATCH_ETCD -> option("--without-scratch-etcd");
      case KEEP -> option("--keep");
      case KEEP_WITHIN -> option("--keep-within");
      case SECRETS -> option("--secrets");
      case OVERWRITE -> option("--overwrite");
      case EVERYTHING -> option("--everything");
      case SINCE -> option("--since");
      case ENCRYPTION_CONFIGURATION -> option("--encryption-config");
      case ALL_PROBLEMS, ALL_NOTES -> option("--json");
      case AVOIDABLE_LOSS, OTHER_HISTORY -> option("--accept");
      case JOURNAL,
          SHARE_JOURNAL,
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
          MANAGED_BY_CLUSTER ->
          UNAVAILABLE;
    };
  }

  private String lost(String member) {
    if (has("--former") && !has("--lost")) {
      return option("--former", member);
    }
    return member.isEmpty()
        ? option("--lost")
        : "%s, or with %s if it is a master of the site"
            .formatted(option("--former", member), option("--lost", member));
  }

  private boolean has(String option) {
    return command.findOption(option) != null;
  }

  private String option(String name) {
    return option(name, "");
  }

  /** Says where an option belongs that this command would reject. */
  private String option(String name, String value) {
    String typed = value.isEmpty() ? name : name + " " + Quoting.ifNeeded(value);
    if (has(name) || command.parent() == null) {
      return typed;
    }
    return below(command.root())
        .filter(other -> other.findOption(name) != null)
        .min(Comparator.comparing(other -> !(other.userObject() instanceof RunCommand)))
        .map(other -> "%s (an option of '%s')".formatted(typed, other.qualifiedName()))
        .orElse(typed);
  }

  /** {@return the subcommands of all levels} */
  static Stream<CommandSpec> below(CommandSpec parent) {
    return parent.subcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .flatMap(child -> Stream.concat(Stream.of(child), below(child)));
  }

  private static String key(String section, String name) {
    return key(name) + " under '%s:'".formatted(section);
  }

  private static String key(String name) {
    return "the site file's key '%s:'".formatted(name);
  }

  /** Turns PT72H into 72h. */
  private static String time(String value) {
    if (!value.matches("PT(\\d{1,12}H)?(\\d\\d?M)?(\\d\\d?S)?(?<!T)")) {
      return value;
    }
    Duration time = Duration.parse(value);
    if (time.toSecondsPart() > 0) {
      return time.toSeconds() + "s";
    }
    return time.toMinutesPart() > 0 ? time.toMinutes() + "m" : time.toHours() + "h";
  }
}
