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

  <artifactId>rqlite-server</artifactId>
  <name>rqlite server</name>

  <properties>
    <!-- not a release: sun.misc.Signal gives a warning that nothing suppresses, unless classes come from the JDK itself -->
    <maven.compiler.release/>
    <maven.compiler.source>25</maven.compiler.source>
    <maven.compiler.target>25</maven.compiler.target>
    <test.native>org.xerial.sqlitejdbc,org.rqlite.engine,org.rqlite.thirdparty.ratis</test.native>
    <test.jvm>--add-modules=java.net.http --add-reads=org.rqlite.server=java.net.http</test.jvm>
    <!-- these tests wait for nodes -->
    <test.forks>2</test.forks>
  </properties>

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
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-security</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-store</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-http</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-formation</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-backup</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <scope>runtime</scope>
      <optional>true</optional> <!-- an application that embeds a node chooses its own logging -->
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
      <artifactId>rqlite-storage-file</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- the commit that -version names: told by the environment, or asked of git, or unknown -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>commit</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>-c</argument>
                <argument><![CDATA[echo "${RQLITE_COMMIT:-$(git rev-parse HEAD 2>/dev/null || echo unknown)}"]]></argument>
              </arguments>
              <outputFile>${project.build.outputDirectory}/org/rqlite/server/commit</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- the API of javax.tools drops the next argument -->
          <forceJavacCompilerUse>true</forceJavacCompilerUse>
          <compilerArgs combine.children="append">
            <arg>-XDignore.symbol.file</arg>
          </compilerArgs>
        </configuration>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <!-- the tests' client; the module itself does not need it -->
                <arg>--add-modules=java.net.http</arg>
                <arg>--add-reads=org.rqlite.server=java.net.http</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
