<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.clusterrecovery</groupId>
    <artifactId>recovery-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>recovery-testkit-memory</artifactId>
  <name>Recovery SDK: cluster in memory</name>
  <description>A cluster in memory, on which operations, diagnoses and remedies run in unit tests.</description>

  <properties>
    <module.name>io.clusterrecovery.testkit.memory</module.name>
    <!-- The build waits for these tests, while the second core is often idle. -->
    <forkCount>2</forkCount>
    <test.compiler.level>4</test.compiler.level>
  </properties>

  <dependencies>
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
      <artifactId>recovery-aws</artifactId>
    </dependency>
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-site</artifactId>
    </dependency>
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
