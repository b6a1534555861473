<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.clusterrecovery</groupId>
    <artifactId>recovery-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>recovery-site</artifactId>
  <name>Recovery SDK: site</name>
  <description>A whole recovery, put together from a description of the site.</description>

  <properties>
    <module.name>io.clusterrecovery.site</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-etcd</artifactId>
    </dependency>
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-k8s</artifactId>
    </dependency>
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-ssh</artifactId>
    </dependency>
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-aws</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <version>3.0.9</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
