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

  <artifactId>rqlite-packaging</artifactId>
  <packaging>pom</packaging>
  <name>rqlite packaging</name>
  <description>The server distribution for an installed JDK, and the image that brings its own.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>

    <server.dir>${project.build.directory}/server/rqlited-${project.version}</server.dir>
    <image.dir>${project.build.directory}/image</image.dir>
    <image.main>org.rqlite.server/org.rqlite.server.Main</image.main>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-shell</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- nothing names the discovery modes: each is found as a service, and none is needed -->
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-disco-consul</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-disco-dns</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-disco-dnssrv</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-disco-etcd</artifactId>
    </dependency>
    <!-- nor the kinds of storage for backups -->
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-storage-file</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-storage-gcs</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-storage-s3</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-otlp</artifactId>
    </dependency>
    <!-- nor the console -->
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-console</artifactId>
    </dependency>
    <!-- for applications and tools; a node does not load it -->
    <dependency>
      <groupId>org.rqlite</groupId>
      <artifactId>rqlite-jdbc</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- prepare-package, in this order: legal texts, folder and tar.gz, old image away, jlink, the rest of the image -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>legal</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>org.rqlite</excludeGroupIds>
              <includes>${legal.files}</includes>
              <fileMappers>
                <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  <pattern>^META-INF/(maven/.*/)?(.*)$</pattern>
                  <replacement>$2</replacement>
                </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
              </fileMappers>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <stripVersion>true</stripVersion>
              <outputDirectory>${project.build.directory}/legal</outputDirectory>
              <markersDirectory>${project.build.directory}/legal-markers</markersDirectory>
            </configuration>
          </execution>
          <execution>
            <id>legal-of-merged-jars</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>rqlite-console,rqlite-thirdparty-bcrypt,rqlite-thirdparty-ratis,rqlite-thirdparty-jetcd,rqlite-thirdparty-aws,rqlite-thirdparty-otlp</includeArtifactIds>
              <includes>META-INF/legal/**</includes>
              <fileMappers>
                <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  <pattern>^META-INF/legal/(.*)$</pattern>
                  <replacement>$1</replacement>
                </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
              </fileMappers>
              <outputDirectory>${project.build.directory}/legal</outputDirectory>
              <markersDirectory>${project.build.directory}/legal-markers</markersDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>server</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/assembly/server.xml</descriptor>
              </descriptors>
              <finalName>server</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
            </configuration>
          </execution>
          <execution>
            <id>server-archive</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/assembly/server-archive.xml</descriptor>
              </descriptors>
              <finalName>rqlited-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
            </configuration>
          </execution>
          <execution>
            <id>image</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/assembly/image.xml</descriptor>
              </descriptors>
              <finalName>rqlited-${project.version}-${platform}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <executions>
          <execution>
            <id>deb</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>jdeb</goal>
            </goals>
            <configuration>
              <controlDir>${project.basedir}/deb</controlDir>
              <deb>${project.build.directory}/rqlited_${project.version}_${deb.arch}.deb</deb>
              <attach>false</attach>
              <changesEnabled>false</changesEnabled>
              <skipPOMs>false</skipPOMs>
              <dataSet>
                <data>
                  <!-- with the rights that the files have there -->
                  <type>archive</type>
                  <src>${project.build.directory}/rqlited-${project.version}-${platform}.tar.gz</src>
                  <mapper>
                    <type>perm</type>
                    <strip>1</strip>
                    <prefix>/opt/rqlited</prefix>
                  </mapper>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/bin/rqlited</linkName>
                  <linkTarget>/opt/rqlited/bin/rqlited</linkTarget>
                  <symlink>true</symlink>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/bin/rqlite</linkName>
                  <linkTarget>/opt/rqlited/bin/rqlite</linkTarget>
                  <symlink>true</symlink>
                </data>
                <data>
                  <type>directory</type>
                  <src>${project.build.directory}/systemd</src>
                  <includes>*.service</includes>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/lib/systemd/system</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/systemd/rqlited.env</src>
                  <dst>/etc/rqlited/rqlited.env</dst>
                  <conffile>true</conffile>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/bash-completion/rqlited</src>
                  <dst>/usr/share/bash-completion/completions/rqlited</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/../NOTICE</src>
                  <dst>/usr/share/doc/rqlited/copyright</dst>
                </data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- jlink refuses an output folder that exists -->
            <id>old-image</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${image.dir}</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>jlink</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/jlink</executable>
              <arguments>
                <argument>--module-path=${server.dir}/lib</argument>
                <!-- every jar of the distribution, and what an operator looks into a running node with -->
                <argument>--add-modules=ALL-MODULE-PATH,jdk.jfr,jdk.jcmd</argument>
                <!-- SQLite's library stands in lib/, where it need not be unpacked at every start -->
                <argument>--exclude-resources=/org.xerial.sqlitejdbc/org/sqlite/native/**,**/META-INF/maven/**,**/META-INF/legal/**</argument>
                <!-- debug information stays: a stack trace without line numbers is worth little -->
                <argument>--compress=zip-6</argument>
                <argument>--no-header-files</argument>
                <argument>--no-man-pages</argument>
                <argument>--output=${image.dir}</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>train</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <!-- it leaves the machine to the node in training -->
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>${project.basedir}/src/training/Training.java</argument>
                <argument>${image.dir}</argument>
                <argument>${project.build.directory}/training</argument>
                <argument>${project.basedir}/src/training/plugin</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>legal-of-bare-jars</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- jars under the Apache License 2.0 that carry no text of it -->
                <macrodef name="apache">
                  <attribute name="jar"/>
                  <sequential>
                    <copy file="../LICENSE" tofile="${project.build.directory}/legal/@{jar}-jar/LICENSE"/>
                  </sequential>
                </macrodef>
                <apache jar="error_prone_annotations"/>
                <apache jar="failsafe"/>
                <apache jar="j2objc-annotations"/>
                <apache jar="netty-buffer"/>
                <apache jar="netty-codec-base"/>
                <apache jar="netty-codec-classes-quic"/>
                <apache jar="netty-codec-compression"/>
                <apache jar="netty-codec-dns"/>
                <apache jar="netty-codec-http"/>
                <apache jar="netty-codec-http2"/>
                <apache jar="netty-codec-http3"/>
                <apache jar="netty-codec-socks"/>
                <apache jar="netty-common"/>
                <apache jar="netty-handler"/>
                <apache jar="netty-handler-proxy"/>
                <apache jar="netty-resolver"/>
                <apache jar="netty-resolver-dns"/>
                <apache jar="netty-tcnative-classes"/>
                <apache jar="netty-transport"/>
                <apache jar="netty-transport-native-unix-common"/>
                <apache jar="picocli"/>
                <apache jar="vertx-auth-common"/>
                <apache jar="vertx-consul-client"/>
                <apache jar="vertx-core"/>
                <apache jar="vertx-core-logging"/>
                <apache jar="vertx-uri-template"/>
                <apache jar="vertx-web-client"/>
                <apache jar="vertx-web-common"/>
                <!-- nor do JLine's jars carry theirs -->
                <copy todir="${project.build.directory}/legal" enablemultiplemappings="true">
                  <fileset file="src/legal/jline.txt"/>
                  <compositemapper>
                    <mergemapper to="jline-native-jar/LICENSE"/>
                    <mergemapper to="jline-reader-jar/LICENSE"/>
                    <mergemapper to="jline-terminal-jar/LICENSE"/>
                    <mergemapper to="jline-terminal-ffm-jar/LICENSE"/>
                  </compositemapper>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>services</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${project.build.directory}/systemd">
                  <fileset dir="systemd"/>
                </copy>
                <!-- the same for several nodes of one machine -->
                <copy file="systemd/rqlited.service" tofile="${project.build.directory}/systemd/rqlited@.service">
                  <filterchain>
                    <tokenfilter>
                      <replacestring from="Description=rqlite node" to="Description=rqlite node %i"/>
                      <replacestring from="File=-/etc/rqlited/rqlited.env" to="File=-/etc/rqlited/%i.env"/>
                      <replacestring from="StateDirectory=rqlited" to="StateDirectory=rqlited-%i"/>
                      <replacestring from="FLAGS /var/lib/rqlited" to="FLAGS /var/lib/rqlited-%i"/>
                    </tokenfilter>
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>rest-of-the-image</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <!-- as sqlite-jdbc names them -->
                <condition property="platform.os" value="Mac" else="Linux">
                  <os family="mac"/>
                </condition>
                <condition property="platform.arch" value="x86_64" else="${os.arch}">
                  <os arch="amd64"/>
                </condition>
                <property name="platform" value="${platform.os}-${platform.arch}"/>
                <!-- as Debian names them -->
                <condition property="deb.arch" value="arm64" else="amd64">
                  <os arch="aarch64"/>
                </condition>
                <unzip src="${org.xerial:sqlite-jdbc:jar}" dest="${image.dir}/lib" failOnEmptyArchive="true">
                  <patternset includes="org/sqlite/native/${platform.os}/${platform.arch}/*"/>
                  <mapper type="flatten"/>
                </unzip>
                <!-- a node trusts the authorities of the machine on which it runs, not those of the builder -->
                <delete file="${image.dir}/lib/security/cacerts"/>
                <!-- the newest version of the C library that a program or a library of the image asks for -->
                <exec executable="sh" dir="${image.dir}" outputproperty="deb.libc" failonerror="true">
                  <arg value="-c"/>
                  <arg value="find bin lib -type f ! -name modules -exec grep -aoh 'GLIBC_2\.[0-9][0-9]*' {} + | cut -c 7- | sort -t . -k 2n | tail -n 1"/>
                </exec>
                <copy todir="${image.dir}">
                  <fileset dir="${server.dir}" excludes="bin/rqlited,lib/*.jar"/>
                </copy>
                <copy file="src/image/bin/rqlited" todir="${image.dir}/bin" overwrite="true"/>
                <chmod dir="${image.dir}" includes="bin/rqlite,bin/rqlited,examples/three-nodes" perm="755"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
