package io.clusterrecovery.drill;

import io.clusterrecovery.Master;
import io.clusterrecovery.drill.outages.LatentLab;
import io.clusterrecovery.drill.outages.Outage;
import io.clusterrecovery.drill.outages.TotalLoss;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.kubernetes.client.openapi.ApiClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A platform's part of the drill: its lab, its recovery and its checks. A new platform is a class
 * of this kind, a line in {@code platforms.txt}, and a list of points to kill at in {@code
 * kill-points-NAME.txt}.
 */
interface DrillPlatform {

  /** Lets the hosts of a lab run this platform. */
  void setUp(LabBuilder lab);

  /** {@return the options with which {@code bin/lab-install} adds the parts of this platform} */
  default List<String> installOptions() {
    return List.of();
  }

  /** Starts an application that must serve throughout the recovery, if the lab can run one. */
  default Optional<LiveApplication> startApplication(Lab lab, Consumer<String> tell) {
    return Optional.empty();
  }

  /** {@return the lines that a site file needs in this platform's lab} */
  default String siteLines(Lab lab) {
    return "";
  }

  /** {@return what etcd can be restored from} */
  default Set<DrillOptions.Source> sources() {
    return Set.of(DrillOptions.Source.SNAPSHOT);
  }

  /**
   * Saves a backup of etcd, as people with this platform do.
   *
   * @param folder gets the backup
   * @return the snapshot in it
   */
  default Path backUp(Lab lab, Path folder) {
    return new LabTools(lab).saveSnapshot(folder);
  }

  /**
   * {@return a file or folder that is there among the scripts of a real release} None if these
   * cannot take the place of the lab's.
   */
  default Optional<String> amongScripts() {
    return Optional.empty();
  }

  /** {@return what etcd on that host is called} */
  default String memberName(String host) {
    return host;
  }

  /** {@return what the SDK has to know of the platform in that lab} */
  SitePlatform onSite(DrillSite lab);

  /**
   * {@return whether a drill without kills types {@code recover}, and does not call the Java API}
   */
  default boolean typesCommands() {
    return false;
  }

  /**
   * {@return whether a script restores etcd that takes only snapshots, and holds no controllers}
   */
  default boolean isScripted() {
    return false;
  }

  /**
   * {@return whether the typed drill restores first, and adds the new masters by a later command}
   */
  default boolean addsMastersLater() {
    return false;
  }

  /** {@return the manual's page that shows a recovery of this platform at the prompt} */
  default String promptPage() {
    return "docs/jshell.md";
  }

  /** {@return a remark if the lab lacks a version that the platform usually has} */
  default Optional<String> remarkOn(Lab lab) {
    return Optional.empty();
  }

  /** {@return the name of its list of kill points; by default its own} */
  default String killPoints(String name) {
    return name;
  }

  /** {@return a new master with all that its certificate may contain} */
  default Master described(Master host) {
    return host;
  }

  /** {@return a client as a kubelet has it that asks for its first certificate} */
  default ApiClient bootstrapping(ApiClient administrator) {
    return KubeletRequests.bootstrapping(administrator);
  }

  /** {@return whether members of etcd reach each other by names in DNS, which then change} */
  default boolean namesMembers() {
    return true;
  }

  /**
   * {@return how it loses all masters, for {@code --lose all}; empty if the SDK cannot recover
   * that}
   */
  default Optional<TotalLoss> totalLoss() {
    return Optional.empty();
  }

  /** {@return the beginnings of the tasks that a recovery leaves, besides wiping the lost hosts} */
  default List<String> tasks(DrillOptions.Source source) {
    return List.of();
  }

  /** {@return the further tasks that are left by a recovery through {@link #onSite}} */
  default List<String> tasksOnSite() {
    return List.of();
  }

  /**
   * {@return whether a restore has bumped the revisions, if etcd has this one afterwards} No drill
   * writes that often.
   */
  default boolean hasBumped(long revision) {
    return revision > 100_000_000;
  }

  /** {@return its lab with so many masters for {@code --faults}} */
  default Optional<Outage.Kind> faultLab(int masters) {
    return Optional.empty();
  }

  /** {@return its lab for {@code --latent}} */
  default Optional<LatentLab> latentLab() {
    return Optional.empty();
  }

  /** {@return its outages for {@code --outage}} */
  default List<Outage> outages() {
    return List.of();
  }

  /** {@return what is checked after a recovery besides what every platform has} */
  default List<Check> checks(DrillLab drill, LabTools tools) {
    return List.of();
  }

  /**
   * {@return whether programs of the platform write to a new host} Then what the SDK leaves there
   * cannot be told from what they leave.
   */
  default boolean writesToNewHosts() {
    return true;
  }

  /** {@return where programs of the platform write on a host, as {@code find -path} takes it} */
  default List<String> writtenPaths() {
    return List.of();
  }
}
