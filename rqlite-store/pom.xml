<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.rqlite</groupId>
    <artifactId>rqlite-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>rqlite-store</artifactId>
  <name>rqlite store</name>

  <properties>
    <test.native>org.xerial.sqlitejdbc,org.rqlite.engine,org.rqlite.thirdparty.ratis</test.native>
    <test.jvm>--add-modules=jdk.compiler --add-reads=org.rqlite.store=java.sql,java.logging,java.compiler,org.xerial.sqlitejdbc,org.rqlite.engine</test.jvm>
    <!-- these tests wait for elections and for disks -->
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-security</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-thirdparty-ratis</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <!-- tests look into databases, take the log, and compile what a rule would be without a clause -->
                <arg>--add-modules=java.compiler</arg>
                <arg>--add-reads=org.rqlite.store=java.sql,java.logging,java.compiler,org.xerial.sqlitejdbc,org.rqlite.engine</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
