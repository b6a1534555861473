package io.clusterrecovery.k8s.internal.access;

import java.io.IOException;

/** Gives the bearer token of a call; the token may change from call to call. */
interface TokenSource {
  /**
   * {@return the token, or "" for a call without one}
   *
   * @throws IOException if there is none now; the message is for people and holds no secret
   */
  String token() throws IOException;

  /** Takes note that the server does not accept a token. */
  default void refused(String token) {}

  /**
   * {@return the token without white space around it}
   *
   * @param where names the place of the token for people
   * @throws IOException if no header can carry the token
   */
  static String checked(String raw, String where) throws IOException {
    String token = raw.strip();
    if (token.isEmpty() || !token.chars().allMatch(each -> each > ' ' && each <= '~')) {
      throw new IOException(
          where
              + (token.isEmpty()
                  ? " is empty"
                  : " is not a token: it has a blank, a line break or a special character"));
    }
    return token;
  }
}
