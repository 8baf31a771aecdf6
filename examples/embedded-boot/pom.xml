<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.0</version>
    <relativePath/>
  </parent>

  <groupId>com.example</groupId>
  <artifactId>visits</artifactId>
  <version>1</version>

  <properties>
    <java.version>25</java.version>
    <rqlite.version>0.1.0-SNAPSHOT</rqlite.version>
    <!-- Spring Boot would choose its own version, and a node runs only on the one that it was built with. -->
    <sqlite-jdbc.version>3.54.1.0</sqlite-jdbc.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-jdbc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-embedded</artifactId>
      <version>${rqlite.version}</version>
    </dependency>
    <dependency>
      <!-- only for -disco-mode dns -->
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-disco-dns</artifactId>
      <version>${rqlite.version}</version>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
