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

  <artifactId>rqlite-storage-gcs</artifactId>
  <name>rqlite storage gcs</name>
  <description>Backups in a bucket of Google Cloud Storage.</description>

  <dependencies>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-disco-config</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
