<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.clusterrecovery</groupId>
    <artifactId>recovery-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>recovery-chaos</artifactId>
  <name>Recovery SDK: drill of many clusters</name>

  <properties>
    <module.name>io.clusterrecovery.chaos</module.name>
    <!-- This module is a tool of this project and is not published. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.source.skip>true</maven.source.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-temporal</artifactId>
    </dependency>
    <!-- It brings the modules of the SDK, the test kit and the other drills. -->
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-bench</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
