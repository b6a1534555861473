package io.clusterrecovery.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Random;
import java.util.StringJoiner;

/** Objects that look like those of Kubernetes, the same ones every time. */
final class BenchObjects {
  private static final int SECRETS_AT_A_TIME = 100;

  /** Small objects, so that 8 GiB have a million keys. etcd takes 128 changes at a time. */
  private static final int LEASES_AT_A_TIME = 20;

  private static final int SECRET_BYTES = 4_500;
  private static final int OWNERS = 40;
  private static final String LEASE =
      "{\"apiVersion\":\"coordination.k8s.io/v1\",\"kind\":\"Lease\",\"metadata\":{\"name\":\"%s\"}}";

  private final BenchEtcd etcd;
  private final Random random = new Random(1);
  private int made;

  BenchObjects(BenchEtcd etcd) {
    this.etcd = etcd;
  }

  /** Writes until the database is at least that large. */
  void fill(long size) throws IOException, InterruptedException {
    while (databaseSize() < size) {
      for (int batch = 0; batch < 5; batch++) {
        etcd.post("/v3/kv/txn", transaction());
      }
    }
  }

  private long databaseSize() throws IOException, InterruptedException {
    return new ObjectMapper()
        .readTree(etcd.post("/v3/maintenance/status", "{}"))
        .get("dbSize")
        .asLong();
  }

  private String transaction() {
    StringJoiner puts = new StringJoiner(",", "{\"success\":[", "]}");
    for (int i = 0; i < SECRETS_AT_A_TIME; i++) {
      made++;
      puts.add(put("secrets/team-%03d/secret-%07d".formatted(made % 500, made), secret()));
    }
    for (int i = 0; i < LEASES_AT_A_TIME; i++) {
      String name = "lease-%07d-%02d".formatted(made, i);
      puts.add(put("leases/kube-node-lease/" + name, LEASE.formatted(name)));
    }
    return puts.toString();
  }

  private static String put(String key, String object) {
    return "{\"requestPut\":{\"key\":\"%s\",\"value\":\"%s\"}}"
        .formatted(base64(("/registry/" + key).getBytes(UTF_8)), base64(object.getBytes(UTF_8)));
  }

  private String secret() {
    byte[] secret = new byte[SECRET_BYTES];
    random.nextBytes(secret);
    StringJoiner owners = new StringJoiner(",", "[", "]");
    for (int i = 0; i < OWNERS; i++) {
      byte[] uid = new byte[8];
      random.nextBytes(uid);
      owners.add(
          "{\"apiVersion\":\"apps/v1\",\"kind\":\"ReplicaSet\",\"controller\":true,\"uid\":\"%s\"}"
              .formatted(HexFormat.of().formatHex(uid)));
    }
    return """
    {"apiVersion":"v1","kind":"Secret","type":"Opaque",\
    "metadata":{"name":"secret-%07d","ownerReferences":%s},"data":{"token":"%s"}}
    """
        .formatted(made, owners, base64(secret));
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
