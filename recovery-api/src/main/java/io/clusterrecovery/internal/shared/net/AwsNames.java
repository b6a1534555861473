package io.clusterrecovery.internal.shared.net;

import static java.util.Objects.requireNonNull;

import java.util.regex.Pattern;

/** Checks the form of AWS's identifiers. A site file is read without AWS's libraries. */
public final class AwsNames {
  /** The beginning of an ARN of Elastic Load Balancing, as a regular expression. */
  public static final String BALANCING_ARN = "arn:[a-z-]+:elasticloadbalancing:[^:\\s]*:[0-9]*:";

  private static final Pattern GROUP = Pattern.compile(BALANCING_ARN + "targetgroup/\\S+");
  private static final Pattern INSTANCE = Pattern.compile("i-[0-9a-f]{8,17}");

  private AwsNames() {}

  public static String requireGroupArn(String arn) {
    if (!GROUP.matcher(requireNonNull(arn, "arn")).matches()) {
      throw new IllegalArgumentException("'" + arn + "' is not the ARN of a target group");
    }
    return arn;
  }

  public static void requireInstance(String id) {
    if (!isInstance(id)) {
      throw new IllegalArgumentException("'" + id + "' is not an instance id");
    }
  }

  public static boolean isInstance(String id) {
    return INSTANCE.matcher(id).matches();
  }

  /** {@return whether a text is the id of a hosted zone, and not its name} */
  public static boolean isZoneId(String text) {
    return text.matches("(/hostedzone/|(?=[A-Z0-9]))[A-Za-z0-9]{1,32}");
  }
}
