<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.clusterrecovery</groupId>
  <artifactId>recovery-modules-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Recovery SDK: BOM of the modules</name>
  <description>The versions of the SDK's own modules, and of no other library.</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.clusterrecovery</groupId>
        <artifactId>recovery-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterrecovery</groupId>
        <artifactId>recovery-ssh</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterrecovery</groupId>
        <artifactId>recovery-etcd</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterrecovery</groupId>
        <artifactId>recovery-k8s</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterrecovery</groupId>
        <artifactId>recovery-aws</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterrecovery</groupId>
        <artifactId>recovery-site</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterrecovery</groupId>
        <artifactId>recovery-backup</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterrecovery</groupId>
        <artifactId>recovery-otel</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterrecovery</groupId>
        <artifactId>recovery-temporal</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterrecovery</groupId>
        <artifactId>recovery-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.clusterrecovery</groupId>
        <artifactId>recovery-testkit-memory</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- This module has no parent: the parent takes its versions from here. -->
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-deploy-plugin</artifactId>
        <version>3.2.0</version>
      </plugin>
      <!-- "mvn spotless:apply" looks for the plugin in each module, and this one has no parent. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
      </plugin>
    </plugins>
  </build>
</project>
