package io.clusterrecovery.testkit.internal.aws;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.clusterrecovery.testkit.AwsCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** The front of the simulator: faults first, then the service a request was signed for. */
public final class AwsProxy implements HttpHandler {
  private static final Set<String> READING = Set.of("Describe", "List", "Get");

  private final MotoClient moto;
  private final AwsRoute53 route53;
  private final AwsElb elb;
  private final AwsFaultState faults;
  private final AwsCallLog calls;

  public AwsProxy(
      MotoClient moto, AwsRoute53 route53, AwsElb elb, AwsFaultState faults, AwsCallLog calls) {
    this.moto = moto;
    this.route53 = route53;
    this.elb = elb;
    this.faults = faults;
    this.calls = calls;
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    AwsRequest request = AwsRequest.read(exchange);
    if (faults.silent()) {
      return;
    }
    if (faults.loseRequest()) {
      cut(exchange, request);
      return;
    }
    AwsReply reply = answer(request);
    if (changes(request) && faults.loseAnswer()) {
      cut(exchange, request);
      return;
    }
    log(request, reply.status(), reply.error());
    send(exchange, reply);
  }

  private void cut(HttpExchange exchange, AwsRequest request) throws IOException {
    log(request, 0, "");
    exchange.close();
  }

  private AwsReply answer(AwsRequest request) {
    boolean dns = request.service().equals("route53");
    try {
      if (request.service().isEmpty()) {
        throw new AwsError(403, "MissingAuthenticationToken", "Missing Authentication Token");
      }
      if (faults.credentialsExpired()) {
        throw new AwsError(
            403, "ExpiredToken", "The security token included in the request is expired");
      }
      String permission = call(request, 0, "").permission();
      if (faults.denies(permission)) {
        throw new AwsError(403, "AccessDenied", "User is not authorized to perform: " + permission);
      }
      if (faults.throttle()) {
        throw AwsError.throttled();
      }
      return dns ? route53.handle(request) : other(request);
    } catch (AwsError e) {
      return request.service().equals("ec2")
          ? AwsEc2.reply(e)
          : e.reply(dns ? AwsRoute53.NAMESPACE : AwsElb.NAMESPACE);
    } catch (RuntimeException e) {
      return new AwsError(500, "InternalFailure", e.toString()).reply(AwsElb.NAMESPACE);
    }
  }

  private AwsReply other(AwsRequest request) {
    return switch (request.service()) {
      case "elasticloadbalancing" -> elb.handle(request);
      case "ec2" -> new AwsEc2(moto).handle(request);
      default -> moto.forward(request);
    };
  }

  private static boolean changes(AwsRequest request) {
    String action = request.form().getOrDefault("Action", "");
    return request.method().equals("POST") && READING.stream().noneMatch(action::startsWith);
  }

  private static void send(HttpExchange exchange, AwsReply reply) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", reply.contentType());
    exchange.getResponseHeaders().set("x-amzn-RequestId", AwsReply.requestId());
    byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
    if (body.length > 0) {
      exchange.getResponseBody().write(body);
    }
    exchange.close();
  }

  private void log(AwsRequest request, int answer, String error) throws IOException {
    calls.add(call(request, answer, error), request.form().getOrDefault("TargetGroupArn", ""));
  }

  private static AwsCall call(AwsRequest request, int answer, String error) {
    String action = request.form().getOrDefault("Action", "");
    String call = action.isEmpty() ? request.method() + " " + request.uri().getPath() : action;
    return new AwsCall(request.service(), call, changes(request), answer, error);
  }
}
