package io.clusterrecovery.compatibility;

/**
 * A use of the API that worked with the released version, and does not work with today's.
 *
 * @param member the type, method, constructor or field, as a caller knows it
 * @param change what happened to it
 * @param advice how the same is reached without breaking a caller
 */
record Broken(String member, String change, String advice) {

  @Override
  public String toString() {
    return "  %s%n      %s. %s%n".formatted(member, change, advice);
  }
}
