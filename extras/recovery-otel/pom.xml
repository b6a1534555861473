<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.clusterrecovery</groupId>
    <artifactId>recovery-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>recovery-otel</artifactId>
  <name>Recovery SDK: OpenTelemetry</name>
  <description>A recovery as OpenTelemetry spans.</description>

  <properties>
    <module.name>io.clusterrecovery.otel</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-sdk-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>no-client-of-another-module</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <excludes>
                    <exclude>io.etcd:*:*:*:compile</exclude>
                    <exclude>io.etcd:*:*:*:runtime</exclude>
                    <exclude>io.kubernetes:*:*:*:compile</exclude>
                    <exclude>io.kubernetes:*:*:*:runtime</exclude>
                    <exclude>software.amazon.awssdk:*:*:*:compile</exclude>
                    <exclude>software.amazon.awssdk:*:*:*:runtime</exclude>
                    <exclude>com.github.mwiede:*:*:*:compile</exclude>
                    <exclude>com.github.mwiede:*:*:*:runtime</exclude>
                  </excludes>
                  <message>A module brings its own client library along, and no other's.</message>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
