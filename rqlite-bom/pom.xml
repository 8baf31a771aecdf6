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

  <artifactId>rqlite-bom</artifactId>
  <packaging>pom</packaging>
  <name>rqlite versions</name>
  <description>The versions of all that others may use: the API, and the discovery modes, each of which works alone.</description>

  <properties>
    <flatten.mode>bom</flatten.mode>
    <updatePomFile>true</updatePomFile>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.rqlite</groupId>
        <artifactId>rqlite-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rqlite</groupId>
        <artifactId>rqlite-disco-config</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rqlite</groupId>
        <artifactId>rqlite-disco-consul</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rqlite</groupId>
        <artifactId>rqlite-disco-dns</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rqlite</groupId>
        <artifactId>rqlite-disco-dnssrv</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rqlite</groupId>
        <artifactId>rqlite-disco-etcd</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rqlite</groupId>
        <artifactId>rqlite-jdbc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rqlite</groupId>
        <artifactId>rqlite-flyway</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rqlite</groupId>
        <artifactId>rqlite-thirdparty-jetcd</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>
