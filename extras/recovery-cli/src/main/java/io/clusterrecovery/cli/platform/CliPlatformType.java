package io.clusterrecovery.cli.platform;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.cli.site.Section;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.site.PlatformType;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.site.SiteSection;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A platform of the older interface, as site files and discovery need it. */
@SuppressWarnings("deprecation")
record CliPlatformType(CliPlatform platform) implements PlatformType {
  @Override
  public String name() {
    return platform.name();
  }

  @Override
  public List<String> settings() {
    return platform.settings();
  }

  @Override
  public SitePlatform onSite(SiteSection settings, Master survivor) {
    return platform.onSite(Section.of(settings), survivor);
  }

  @Override
  public Optional<SitePlatform> onSite(SiteSection settings, Master survivor, Path second) {
    return platform.onSite(Section.of(settings), survivor, second);
  }

  @Override
  public RestoreMethod method() {
    return platform.method();
  }

  @Override
  public boolean runsOn(RemoteHost host) {
    return platform.runsOn(host);
  }

  @Override
  public List<String> describe(RemoteHost host) {
    return platform.describe(host);
  }

  @Override
  public Optional<ClientCertificate> certificate(RemoteHost master) {
    return platform
        .certificate(master)
        .map(files -> new ClientCertificate(files.ca(), files.certificate(), files.key()));
  }

  @Override
  public String kubeconfig() {
    return platform.kubeconfig();
  }

  @Override
  public boolean hasMachines() {
    return platform.hasMachines();
  }

  @Override
  public String masterName(String member) {
    return platform.masterName(member);
  }
}
