<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.clusterrecovery</groupId>
    <artifactId>recovery-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>recovery-dev</artifactId>
  <packaging>pom</packaging>
  <name>Recovery SDK: development</name>
  <description>Drills, benchmarks and checks of this project. None is published.</description>

  <modules>
    <module>recovery-drill</module>
    <module>recovery-bench</module>
    <module>recovery-chaos</module>
    <module>recovery-fuzz</module>
    <module>recovery-compatibility</module>
  </modules>

  <!-- The parent of these modules is the POM at the top. -->
  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <!-- Maven builds this POM last, so "mvn verify" ends with this warning and its summary. -->
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>name-tests-left-out</id>
            <phase>verify</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireProperty>
                  <level>WARN</level>
                  <property>skipITs</property>
                  <regex>false</regex>
                  <regexMessage>Maven has left out the lab tests (classes named *IT). As root, run all with bin/test, or one with bin/test --only CLASS.</regexMessage>
                </requireProperty>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
