<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.clusterrecovery</groupId>
    <artifactId>recovery-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>recovery-many</artifactId>
  <name>Recovery SDK: worker for many clusters</name>
  <description>The program behind bin/many: a worker of Temporal over site files.</description>

  <properties>
    <module.name>io.clusterrecovery.many</module.name>
    <!-- People run it from a checkout, see bin/many. -->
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
    <!-- It brings the modules of the SDK, and the options of "recover run". -->
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-cli</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
    </dependency>
    <!-- The driver's annotations. The compiler warns if it cannot read them. -->
    <dependency>
      <groupId>org.checkerframework</groupId>
      <artifactId>checker-qual</artifactId>
      <version>4.5.0</version>
    </dependency>
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-testkit-memory</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.temporal</groupId>
      <artifactId>temporal-testing</artifactId>
      <version>${temporal.version}</version>
      <scope>test</scope>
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
