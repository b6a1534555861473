<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.clusterrecovery</groupId>
    <artifactId>recovery-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>recovery-extras</artifactId>
  <packaging>pom</packaging>
  <name>Recovery SDK: extras</name>
  <description>Modules that build on the five operations.</description>

  <modules>
    <module>recovery-modules-bom</module>
    <module>recovery-bom</module>
    <module>recovery-site</module>
    <module>recovery-backup</module>
    <module>recovery-cli</module>
    <module>recovery-otel</module>
    <module>recovery-temporal</module>
    <module>recovery-many</module>
    <module>recovery-testkit</module>
    <module>recovery-testkit-memory</module>
  </modules>

  <!-- This file only lists modules. Their parent is the POM at the top. -->
  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>
</project>
