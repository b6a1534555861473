package io.clusterrecovery.drill;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks a simulated AWS for healthy targets by plain HTTP, not by the SDK. */
public final class TargetHealth {
  private static final Pattern HEALTHY_TARGET =
      Pattern.compile("<Id>([^<]+)</Id>(?:(?!<Id>).)*?<State>healthy</State>", Pattern.DOTALL);

  private TargetHealth() {}

  /** {@return the addresses of the healthy targets in that target group} */
  public static Set<String> healthy(URI endpoint, String arn) {
    Set<String> found = new TreeSet<>();
    Matcher matcher = HEALTHY_TARGET.matcher(describeTargetHealth(endpoint, arn));
    while (matcher.find()) {
      found.add(matcher.group(1));
    }
    return found;
  }

  private static String describeTargetHealth(URI endpoint, String arn) {
    String form =
        "Action=DescribeTargetHealth&Version=2015-12-01&TargetGroupArn="
            + URLEncoder.encode(arn, StandardCharsets.UTF_8);
    HttpRequest request =
        HttpRequest.newBuilder(endpoint)
            .timeout(Duration.ofSeconds(20))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .header(
                "Authorization",
                "AWS4-HMAC-SHA256"
                    + " Credential=lab/20260101/us-east-1/elasticloadbalancing/aws4_request,"
                    + " SignedHeaders=host, Signature=0")
            .POST(HttpRequest.BodyPublishers.ofString(form))
            .build();
    try {
      return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
