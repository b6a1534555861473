package io.clusterrecovery.internal.shared;

import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A setting that advice or a list of forced checks can name, with its words for Java. A front end
 * has its own words for each one in a {@link Vocabulary}. If the words around a call differ there
 * too, they are part of the constant.
 *
 * <p>Stored runs and fingerprints contain these texts, so do not change them.
 */
public enum Setting {
  // A restore's overrides. A plan lists them in this order, which counts for its fingerprint.
  REWIND("rewind()"),
  WITHOUT_CHECKSUM("acceptSnapshotWithoutChecksum()"),
  MEMBERS_OF_SNAPSHOT("acceptMemberListOfSnapshot()"),
  DISARM_NO_SPACE("disarmNoSpaceAlarm()"),
  NEW_PEER_URL("acceptNewPeerUrl()"),
  WITHOUT_SAFETY_SNAPSHOTS("withoutSafetySnapshots()"),
  AVOIDABLE_LOSS("acceptLossOfNewerData()"),
  RISKS_OF_OLDER_STATE("acceptRisksOfOlderState()"),
  SNAPSHOT_AGE("acceptSnapshotAge(%s)"),
  UNCHECKED_HOST("acceptUncheckedHost(%s)"),

  // The restore
  USE_OWN_DATA("call fromOwnData()"),
  USE_DATABASE_COPY("call fromDatabaseCopy()"),
  DATABASE_COPY("fromDatabaseCopy()"),
  OWN_DATA("fromOwnData()"),
  SNAPSHOT("fromSnapshot(%s)"),
  LOST("lost(%s)"),
  FORMER("former(%s)"),
  LAST_KNOWN_VERSION("lastKnownResourceVersion(…)"),
  NAME_LOSS("namingLoss()"),
  HOLD_CONTROLLERS("holdControllers()"),
  RELEASE_CONTROLLERS("releaseControllers()"),
  GIVE_WITNESS("give a witness(…) that can see"),
  REQUIRE_WITNESS("requireWitness()"),
  INSTANCE("instance(%s, \"i-…\")"),
  SURVIVOR("survivor(…)"),
  STATIC_RESOURCES("staticResources(…)"),
  SNAPSHOT_FOLDER("safetySnapshotsIn(…)"),
  TOOLS("tools(…)"),
  SERVER("server(…)"),
  REWIND_OPERATION("rewind() or 'recover rewind'"),
  SAVE_AND_REWIND("Snapshot.save(etcd of %s, file), and a rewind() to that file."),
  WITH_RESTORER("with QuorumRestorer"),

  // Runs
  TAKE_OVER("takeOver(%s)"),
  DETAILS("details()"),
  JOURNAL("journal(file)"),
  SHARE_JOURNAL("Keep the journal in a database"),
  FETCH_JOURNAL("fetch the copy with JournalCopy.fetch(…)"),
  ACCEPT_REST(
      "planResume() and resume(plan) in Java, or 'recover resume RUN --accept FINGERPRINT'"),
  ACCEPT_NEW_RUN("planResume() and resume(plan) in Java, or 'recover run'"),
  RESUME_OR_ROLL_BACK(
      "Resume the runbook to continue from here. Without a runbook, put the old data back with rollback(), then restore again."),

  // The diagnosis
  HASH_LARGE_DATABASES("hashLargeDatabases()"),

  // Members
  KEEP_CLUSTER_OF("keepClusterOf(%s)"),
  LOOKOUT("lookForOldClusterFrom(…)"),
  ADD("add(…)"),
  REPLACE("replace(…)"),
  WITH_REPLACEMENT("with MemberExpander or 'recover replace'"),
  WITH_EXPANDER("with MemberExpander"),
  EXPANDER_STARTS_IT("MemberExpander starts it"),
  START_SIGNER_AND_ALLOW(
      "Run MemberExpander inside EtcdSigner.during(…), which starts the signer, and allow"),
  NEW_MASTERS("masters(…)"),
  REPLACE_MACHINES("replacingMachines()"),
  MEMBER("member(…)"),
  MEMBER_HOST("memberHost(…)"),
  HOST_OF_MEMBER("memberHost(%s, …)"),

  // Platforms
  UNIT("SystemdEtcd.unit(…)"),
  RESTARTING_OR_NONE("restarting(…), or do not call restarting(…)"),
  JOIN_LIKE("with KubeadmJoin.like(…)"),
  TO_JOIN_CONFIGURATION("to KubeadmJoin.configuredBy(…)"),
  CORRECT_PROXY("Give the right proxy with proxy(…)"),
  PROXY("proxy(…)"),
  SIGNER_LOGIN("kubeconfig(…), or give a cluster-admin's login(…)"),
  WITHOUT_OVN_ACTION("without(%s)"),
  WITH_QUORUM_GUARD("with QuorumGuard"),
  CLEANER_STORE("store(…)"),
  RESTORED_AT("restoredAt(…)"),
  MAKING_STEP("the step newMasters()"),

  // Connections
  SYSTEM_SSH("systemSsh()"),
  NO_FORWARDING("withoutForwarding()"),
  SUDO_PASSWORD("sudoPassword(secret); the prompt has askSudoPassword"),
  ETCD_PASSWORD("etcdPassword(secret)"),
  KEY_PASSWORD("keyPassword(secret)"),
  ETCD("etcd(…)"),
  TLS("tls(ca, cert, key)"),
  TLS_FROM("tlsFrom(…)"),
  ANY_TLS("tls(…) or tlsFrom(…)"),
  ETCD_USER("user(name, password)"),
  SSH_USER("user(…)"),
  IDENTITY("identity(…)"),
  IDENTITY_OR_FILE("identity(…), or with IdentityFile"),
  GIVE_PASSPHRASE(
      "Pass the passphrase with identity(file, passphrase), or add the key to an ssh-agent and use agent()"),
  ACCEPT_REBUILT_KEY("accept the key with rebuilt(\"SHA256:…\")"),
  REBUILT("rebuilt(%s)"),
  HOST_KEYS("knownHosts(…), hostKey(…) or consoleHostKeys(…)"),
  AND_USE_AGENT(", and use agent()"),
  OR_DESCRIBE_HOST(", or describe the host with SshHost.at(…)"),
  OR_ACCEPT_HOST_KEY(", or accept the key with hostKey(\"SHA256:…\")"),
  DOWNLOAD("download(…)"),

  // Certificate requests
  NODE_ADDRESSES(
      "expectNode(…) or Master.alsoAt(…), or with 'recover resume RUN --new NAME=ADDRESS+MORE'"),
  SELECT_REQUEST(
      "give the node's host, so that its kubelet can be checked; or select a request with approveRequest(name)"),
  SET_AWAIT_SERVING("set awaitServing()"),
  AWAIT_SERVING("awaitServing()"),
  APPROVE_REQUEST("approveRequest(%s)"),
  ALLOW_NEWEST("allowNewest()"),
  NODE_HOST("expectNode(…)"),
  WITHOUT_NODE_HOST("acceptRequestsWithoutHost()"),
  RIVAL_WAIT("rivalWait(%s)"),

  // DNS and load balancers
  PUBLIC_ZONE("acceptPublicZone()"),
  FORCED_PUBLIC_ZONE("acceptPublicZone"),
  DNS_ALIAS("acceptAlias(%s)"),
  DNS_SEVERAL_VALUES("acceptSeveralValues(%s)"),
  DNS_FOREIGN("acceptForeign(%s)"),
  DNS_ROUTED("acceptRouted(%s)"),
  ADD_LOST_ADDRESS("add its address to lost(…)"),
  REPLACE_ADDRESSES("give replace(lostAddress, newAddress) in place of this record"),
  ALL_ZONES("availabilityZone(\"all\")"),
  SET_REGION("call region(…)"),
  TARGET_PORT("port(…)"),
  NAME_TARGETS(
      "Use leaving(…) for the targets to deregister, and targets(…) or instances(…) for the targets to keep"),
  TARGETS("targets(…)"),
  INSTANCES_FROM("instancesFrom(…)"),
  OR_NAME_INSTANCES(" Without asPort(), you can also name them with instances(…)."),
  MANAGED_BY_CLUSTER("acceptManagedByCluster"),

  // The scope
  OWN_HOST("ownHost(%s)"),
  FOREIGN_HOST("foreignHost(%s)"),

  // Backups
  UNSIGNED_BACKUP("acceptUnsignedBackup()"),
  OTHER_HISTORY("acceptOtherHistory()"),
  BACKUP_KEY("key(…)"),
  AT("at(%s)"),
  LOWER_REVISION("acceptLowerRevision()"),
  MAX_AGE("maxAge(…)"),
  SERVED_ON("servedOn(…)"),
  WITHOUT_SCRATCH_ETCD("withoutScratchEtcd()"),
  KEEP("keep(…)"),
  KEEP_WITHIN("keepWithin(…)"),

  // Extraction
  SECRETS("includeSecrets()"),
  OVERWRITE("overwriteExisting()"),
  EVERYTHING("keepEverything()"),
  SINCE("since(…)"),
  ENCRYPTION_CONFIGURATION("encryptionConfiguration(…)"),
  AGE_KEY("ageKey(…)"),
  ALL_PROBLEMS("problems()"),
  ALL_NOTES("notes()");

  /** Stands for a value that the reader has to choose. */
  private static final String ANY = "…";

  private static final String VALUE = "((?:\"[^\"]*+\"|\\([^()]*+\\)|[^()\"]){1,300}?)";

  private final String java;

  Setting(String java) {
    this.java = java;
  }

  /** {@return the call with this argument} */
  public String with(Object value) {
    return java.replace("%s", value.toString());
  }

  /** {@return the call with this text as its argument} */
  public String quoting(String value) {
    return with('"' + value + '"');
  }

  /** {@return whether the advice names this setting} */
  public boolean isIn(String advice) {
    return advice.contains(toString());
  }

  @Override
  public String toString() {
    return with(ANY);
  }

  /**
   * Refusals, facts and causes are stored as texts, so a setting travels in them as its words for
   * Java. Only this class finds it there again.
   */
  static final class Scanner {
    /** A call can be the beginning of a longer constant. */
    private static final List<Setting> LONGEST_FIRST =
        Stream.of(values())
            .sorted(Comparator.comparingInt(setting -> -setting.java.length()))
            .toList();

    /** Has two groups for each setting: its words, and its value. */
    private static final Pattern ALL =
        Pattern.compile(
            LONGEST_FIRST.stream()
                .map(Scanner::pattern)
                .collect(Collectors.joining("|", "(?:(?<![\\w./-])|(?=[, ]))(?:", ")(?!\\w)")));

    private Scanner() {}

    /** The stored report of an earlier release can have a line break at any blank. */
    private static String pattern(Setting setting) {
      String words = Pattern.quote(setting.java).replace(" ", "\\E\\s+\\Q");
      return "("
          + (words.contains("%s") ? words.replace("%s", "\\E" + VALUE + "\\Q") : words + "()")
          + ")";
    }

    static String replace(String text, Vocabulary words) {
      return ALL.matcher(text).replaceAll(found -> Matcher.quoteReplacement(word(found, words)));
    }

    private static String word(MatchResult found, Vocabulary words) {
      int index = 0;
      while (found.group(2 * index + 1) == null) {
        index++;
      }
      String value = found.group(2 * index + 2).replace("\"", "").replaceAll("\n\\s*", " ");
      return words.word(LONGEST_FIRST.get(index), value.equals(ANY) ? "" : value);
    }
  }
}
