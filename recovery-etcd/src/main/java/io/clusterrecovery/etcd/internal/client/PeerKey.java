package io.clusterrecovery.etcd.internal.client;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.X509KeyManager;

/**
 * Shows one certificate, whichever authorities the server asks for. etcd does the same ({@code
 * GetClientCertificate}, client/pkg/transport/listener.go).
 */
public record PeerKey(List<X509Certificate> chain, PrivateKey key) implements X509KeyManager {
  private static final String ALIAS = "peer";

  /** Refuses a file without a certificate, or without a key that needs no password. */
  public static PeerKey of(PemFile certificate, PemFile key) {
    return new PeerKey(certificate.certificates(), key.key(null));
  }

  /** {@return whether the key is the certificate's} */
  public boolean isPair() {
    return PrivateKeys.fit(key, chain.get(0).getPublicKey());
  }

  @Override
  public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
    return ALIAS;
  }

  @Override
  public String[] getClientAliases(String type, Principal[] issuers) {
    return new String[] {ALIAS};
  }

  @Override
  public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    return ALIAS;
  }

  @Override
  public String[] getServerAliases(String type, Principal[] issuers) {
    return new String[] {ALIAS};
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return chain.toArray(X509Certificate[]::new);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return key;
  }

  @Override
  public String toString() {
    return "the key of " + chain.get(0).getSubjectX500Principal();
  }
}
