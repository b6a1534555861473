package io.clusterrecovery.temporal.internal.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.internal.shared.failure.Causes;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.temporal.api.workflowservice.v1.GetSystemInfoRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The options with which {@code bin/many} reaches Temporal: address, TLS and API key. */
public final class ServerOptions {
  /** The part of the usage about these options. */
  public static final String USAGE =
      """
      How to reach Temporal:
        --server HOST:PORT      127.0.0.1:7233 by default
        --namespace NAME        'default' by default
        --tls                   use TLS; each option below implies it
        --tls-ca FILE           trust this authority, in place of Java's own
        --tls-server-name NAME  expect this name in the server's certificate
        --tls-cert FILE --tls-key FILE
                                log in with this certificate and its key (PKCS #8)
        --api-key-file FILE     log in with the API key in this file, or else with
                                the one in the variable TEMPORAL_API_KEY
      """;

  static final Set<String> NAMES =
      Set.of(
          "--server",
          "--namespace",
          "--tls",
          "--tls-ca",
          "--tls-server-name",
          "--tls-cert",
          "--tls-key",
          "--api-key-file");

  private static final Logger LOG = LoggerFactory.getLogger(ServerOptions.class);
  private static final String API_KEY = "TEMPORAL_API_KEY";
  private static final int ANSWER_LIMIT_SECONDS = 20;

  private final Arguments arguments;
  private final Map<String, String> environment;

  public ServerOptions(Arguments arguments, Map<String, String> environment) {
    this.arguments = arguments;
    this.environment = environment;
  }

  /**
   * {@return a client of a server that has answered}
   *
   * @throws io.grpc.StatusRuntimeException if the server does not answer, or refuses the login
   */
  public WorkflowClient connect() {
    WorkflowServiceStubs stubs = WorkflowServiceStubs.newServiceStubs(stubOptions());
    try {
      // Temporal's client would repeat a failed handshake for a minute; this call does not.
      stubs
          .blockingStub()
          .withDeadlineAfter(ANSWER_LIMIT_SECONDS, TimeUnit.SECONDS)
          .getSystemInfo(GetSystemInfoRequest.getDefaultInstance());
    } catch (RuntimeException e) {
      if (Status.fromThrowable(e).getCode() != Status.Code.UNIMPLEMENTED) {
        stubs.shutdownNow();
        throw e;
      }
    }
    String namespace = arguments.value("--namespace").orElse("default");
    return WorkflowClient.newInstance(
        stubs, WorkflowClientOptions.newBuilder().setNamespace(namespace).build());
  }

  private WorkflowServiceStubsOptions stubOptions() {
    if (!server().matches("[^\\s@]+") || server().matches("https?:.*")) {
      throw new UsageException("--server takes HOST:PORT");
    }
    WorkflowServiceStubsOptions.Builder options =
        WorkflowServiceStubsOptions.newBuilder().setTarget(server());
    if (usesTls()) {
      options.setSslContext(tls());
    }
    arguments
        .value("--tls-server-name")
        .ifPresent(
            name -> options.setChannelInitializer(channel -> channel.overrideAuthority(name)));
    if (hasApiKey()) {
      AtomicReference<String> key = new AtomicReference<>(apiKey());
      options.addApiKey(() -> key.updateAndGet(this::newestApiKey));
    }
    return options.build();
  }

  private boolean hasApiKey() {
    return arguments.has("--api-key-file") || !environment.getOrDefault(API_KEY, "").isBlank();
  }

  /** An API key never travels in the clear. */
  private boolean usesTls() {
    return hasApiKey()
        || NAMES.stream().anyMatch(name -> name.startsWith("--tls") && arguments.has(name));
  }

  /** A worker outlives its key, so each call reads the file again. */
  private String newestApiKey(String last) {
    try {
      return apiKey();
    } catch (UsageException e) {
      LOG.debug("The last API key stays in use: {}", e.getMessage());
      return last;
    }
  }

  private String apiKey() {
    boolean inFile = arguments.has("--api-key-file");
    String key =
        (inFile ? new String(read("--api-key-file"), UTF_8) : environment.getOrDefault(API_KEY, ""))
            .strip();
    // gRPC would log a header with other characters.
    if (!key.matches("[!-~]+")) {
      throw new UsageException(
          (inFile ? "the file of --api-key-file" : API_KEY)
              + " must hold the API key alone, on one line");
    }
    return key;
  }

  private SslContext tls() {
    if (arguments.has("--tls-cert") != arguments.has("--tls-key")) {
      throw new UsageException("give --tls-cert and --tls-key together");
    }
    SslContextBuilder tls = GrpcSslContexts.forClient();
    String problem = "the file of --tls-ca holds no certificate in PEM";
    try {
      if (arguments.has("--tls-ca")) {
        tls.trustManager(open("--tls-ca"));
      }
      problem =
          "--tls-cert needs a certificate in PEM, and --tls-key its key in PKCS #8 without a password."
              + " 'openssl pkcs8 -topk8 -nocrypt -in FILE' converts a key";
      if (arguments.has("--tls-cert")) {
        tls.keyManager(open("--tls-cert"), open("--tls-key"));
      }
      return tls.build();
    } catch (IllegalArgumentException | SSLException e) {
      throw new UsageException(problem);
    }
  }

  private InputStream open(String option) {
    return new ByteArrayInputStream(read(option));
  }

  /** The message leaves the path out: somebody may have typed the key in its place. */
  private byte[] read(String option) {
    Path file = Path.of(arguments.value(option).orElseThrow());
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new UsageException(
          "the file of %s cannot be read: %s".formatted(option, FailureText.of(e, file)));
    }
  }

  /** {@return why a call has failed, and which options to check} */
  public String explain(Throwable failure) {
    Status status = Status.fromThrowable(failure);
    Throwable cause = Causes.root(failure);
    String advice =
        switch (status.getCode()) {
          case UNAUTHENTICATED, PERMISSION_DENIED ->
              "Check --namespace, and the login: --api-key-file, TEMPORAL_API_KEY or --tls-cert.";
          case UNAVAILABLE ->
              usesTls()
                  ? "Check --server, and that the server uses TLS. It may need --tls-ca, --tls-server-name or --tls-cert."
                  : "Check --server. If the server uses TLS, add --tls.";
          case DEADLINE_EXCEEDED, FAILED_PRECONDITION ->
              "Check --server, and that a worker runs: 'bin/many worker --help'.";
          case NOT_FOUND -> "Check --namespace.";
          default -> "";
        };
    return "Temporal at %s: %s\n%s".formatted(server(), FailureText.of(cause), advice).strip();
  }

  public String server() {
    return arguments.value("--server").orElse("127.0.0.1:7233");
  }

  @Override
  public String toString() {
    return server() + (usesTls() ? " over TLS" : "");
  }
}
