package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.etcd.internal.setup.ProgramSetting;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The way of a component to its server: the API server's to etcd, or a kubeconfig.
 *
 * @param address the setting with the server's URLs
 * @param settings the settings that have the credentials
 */
record ClientSettings(String program, ProgramSetting address, ProgramSettings settings) {
  static Optional<ClientSettings> of(Installation installed, ProgramSettings all) {
    ProgramSettings own =
        all.find("etcd-servers").isEmpty()
            ? all.find("kubeconfig").map(file -> all.in(file.value())).orElse(all)
            : all;
    return own.find("etcd-servers")
        .or(() -> own.find("server"))
        .map(address -> new ClientSettings(installed.name(), address, own));
  }

  List<URI> urls() {
    return AddressRules.urls(address);
  }

  Optional<ProgramSetting> authority() {
    return find("etcd-cafile", "certificate-authority", "certificate-authority-data");
  }

  Optional<ProgramSetting> certificate() {
    return find("etcd-certfile", "client-certificate", "client-certificate-data");
  }

  Optional<ProgramSetting> key() {
    return find("etcd-keyfile", "client-key", "client-key-data");
  }

  /** {@return the token that it sends beside any certificate} */
  Optional<ProgramSetting> token() {
    return isOfApi() ? settings.find("token") : Optional.empty();
  }

  boolean isOfApi() {
    return !address.is("etcd-servers");
  }

  /** A client of etcd may also have kubeconfigs, which lead to other servers. */
  private Optional<ProgramSetting> find(String forEtcd, String... inKubeconfig) {
    return isOfApi() ? settings.find(inKubeconfig) : settings.find(forEtcd);
  }

  String naming() {
    return program + "'s " + (address.file().isEmpty() ? address.name() : address.file());
  }
}
