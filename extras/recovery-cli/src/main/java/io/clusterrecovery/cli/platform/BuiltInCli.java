package io.clusterrecovery.cli.platform;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.cli.site.Section;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.PlatformType;
import io.clusterrecovery.site.SitePlatform;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A built-in platform by the older interface. */
@SuppressWarnings("deprecation")
abstract class BuiltInCli implements CliPlatform {
  private final PlatformType type;

  BuiltInCli(String name) {
    this.type =
        ClusterDescription.reader().platforms().stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow();
  }

  @Override
  public String name() {
    return type.name();
  }

  @Override
  public List<String> settings() {
    return type.settings();
  }

  @Override
  public SitePlatform onSite(Section settings, Master survivor) {
    return type.onSite(settings.delegate(), survivor);
  }

  @Override
  public Optional<SitePlatform> onSite(Section settings, Master survivor, Path second) {
    return type.onSite(settings.delegate(), survivor, second);
  }

  @Override
  public RestoreMethod method() {
    return type.method();
  }

  @Override
  public boolean runsOn(RemoteHost host) {
    return type.runsOn(host);
  }

  @Override
  public List<String> describe(RemoteHost host) {
    return type.describe(host);
  }

  @Override
  public Optional<EtcdCertificate> certificate() {
    return type.certificate().map(BuiltInCli::older);
  }

  @Override
  public Optional<EtcdCertificate> certificate(RemoteHost master) {
    return type.certificate(master).map(BuiltInCli::older);
  }

  private static EtcdCertificate older(PlatformType.ClientCertificate files) {
    return new EtcdCertificate(files.ca(), files.certificate(), files.key());
  }

  @Override
  public String kubeconfig() {
    return type.kubeconfig();
  }

  @Override
  public boolean hasMachines() {
    return type.hasMachines();
  }

  @Override
  public String masterName(String member) {
    return type.masterName(member);
  }

  @Override
  public String toString() {
    return name();
  }
}
