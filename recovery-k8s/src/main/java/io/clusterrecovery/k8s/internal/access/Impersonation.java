package io.clusterrecovery.k8s.internal.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import okhttp3.Headers;
import okhttp3.Interceptor;
import okhttp3.Request;
import okhttp3.Response;

/**
 * Makes each call in the name of the user that the kubeconfig's field {@code as} names, with the
 * headers of client-go (transport/round_trippers.go).
 */
final class Impersonation implements Interceptor {
  private static final String USER = "Impersonate-User";

  /** The characters of a header's name, without the sign that escapes the rest. */
  private static final String PLAIN = "!#$&'*+-.^_`|~";

  private final Headers headers;

  private Impersonation(Headers headers) {
    this.headers = headers;
  }

  /**
   * {@return the impersonation that a user of a kubeconfig asks for; none if it has no such field}
   *
   * @throws IOException if fields need another one that is not there
   */
  static List<Interceptor> of(KubeFields user) throws IOException {
    Headers.Builder headers = new Headers.Builder();
    String uid = user.text("as-uid");
    if (!uid.isEmpty()) {
      headers.addUnsafeNonAscii("Impersonate-Uid", uid);
    }
    user.texts("as-groups").forEach(group -> headers.addUnsafeNonAscii("Impersonate-Group", group));
    KubeFields extra = user.inner("as-user-extra");
    for (String key : extra.names()) {
      String name = "Impersonate-Extra-" + escaped(key);
      extra.texts(key).forEach(value -> headers.addUnsafeNonAscii(name, value));
    }
    String name = user.text("as");
    if (!name.isEmpty()) {
      return List.of(new Impersonation(headers.addUnsafeNonAscii(USER, name).build()));
    }
    if (headers.build().size() > 0) {
      throw new IOException("as-uid, as-groups and as-user-extra need the field as");
    }
    return List.of();
  }

  @Override
  public Response intercept(Chain chain) throws IOException {
    Request request = chain.request();
    if (request.header(USER) != null) {
      return chain.proceed(request);
    }
    Request.Builder as = request.newBuilder();
    for (Map.Entry<String, List<String>> header : headers.toMultimap().entrySet()) {
      header.getValue().forEach(value -> as.addHeader(header.getKey(), value));
    }
    return chain.proceed(as.build());
  }

  private static String escaped(String key) {
    StringBuilder name = new StringBuilder();
    for (byte each : key.getBytes(UTF_8)) {
      boolean plain = each > 0 && (Character.isLetterOrDigit(each) || PLAIN.indexOf(each) >= 0);
      name.append(plain ? String.valueOf((char) each) : "%%%02X".formatted(each));
    }
    return name.toString();
  }
}
