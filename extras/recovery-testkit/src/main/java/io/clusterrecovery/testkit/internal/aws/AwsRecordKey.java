package io.clusterrecovery.testkit.internal.aws;

/** The identity of a resource record set in its zone. The name ends with a dot. */
record AwsRecordKey(String name, String type, String setIdentifier) {
  /** As the messages of Route 53 name it. */
  String described() {
    String set = setIdentifier.isEmpty() ? "" : ", set-identifier='" + setIdentifier + "'";
    return "resource record set [name='" + name + "', type='" + type + "'" + set + "]";
  }
}
