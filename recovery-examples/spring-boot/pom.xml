<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- Versions of everything that both need (Netty, Jackson, SLF4J) are Spring Boot's. -->
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>
  <groupId>example</groupId>
  <artifactId>recovery-service</artifactId>
  <version>1</version>
  <name>A Spring Boot service that embeds the recovery SDK</name>

  <properties>
    <java.version>25</java.version>
    <aws.version>2.59.7</aws.version>
    <recovery.version>0.1.0-SNAPSHOT</recovery.version>
    <!-- Where the SDK was deployed to. -->
    <recovery.repository>file://${user.home}/.m2/repository</recovery.repository>
    <!-- The JVM of tests that boot a lab: in a network namespace of its own. -->
    <lab.jvm>${project.basedir}/../../extras/recovery-testkit/jvm/bin/java</lab.jvm>
  </properties>

  <repositories>
    <repository>
      <id>recovery</id>
      <url>${recovery.repository}</url>
      <snapshots>
        <updatePolicy>always</updatePolicy>
      </snapshots>
    </repository>
  </repositories>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>bom</artifactId>
        <version>${aws.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.clusterrecovery</groupId>
        <artifactId>recovery-modules-bom</artifactId>
        <version>${recovery.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-web</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
    </dependency>
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-site</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.clusterrecovery</groupId>
      <artifactId>recovery-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <jvm>${lab.jvm}</jvm>
          <environmentVariables>
            <!-- The lab's S3 would store the checksum as a part of the object. -->
            <AWS_REQUEST_CHECKSUM_CALCULATION>when_required</AWS_REQUEST_CHECKSUM_CALCULATION>
            <AWS_REGION>us-east-1</AWS_REGION>
            <AWS_ACCESS_KEY_ID>lab</AWS_ACCESS_KEY_ID>
            <AWS_SECRET_ACCESS_KEY>lab</AWS_SECRET_ACCESS_KEY>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
