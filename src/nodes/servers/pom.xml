<?xml version="1.0" encoding="UTF-8"?>
<!-- The Java servers of the test images, each with a class path of its own below the outer build's target/servers, and
     the small programs that speak to them. src/nodes/cluster.sh runs this build; nothing of it is in the library.
     A server's module pins the release under test, with the libraries that this release is built for, not the latest ones. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.statefulstack.servers</groupId>
  <artifactId>servers</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <modules>
    <module>kafka-4.4</module>
    <module>kafka-4.3</module>
    <module>kafka-3.9</module>
    <module>kafka-admin</module>
    <module>kafka-connect</module>
    <module>cassandra-5.0</module>
    <module>cassandra-4.1</module>
    <module>clients</module>
    <module>load</module>
    <module>elasticsearch-8.19</module>
    <module>elasticsearch-8.19-secure</module>
    <module>elasticsearch-9.5</module>
    <module>opensearch-2.19</module>
    <module>zookeeper-3.9</module>
    <module>zookeeper-3.9.4</module>
    <module>zookeeper-3.8</module>
  </modules>

  <properties>
    <!-- These classes run in the images, whose oldest Java is 17. So do the Jobs' programs, which two modules compile from templates. -->
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <servers.folder>${project.basedir}/../../../../target/servers</servers.folder>
  </properties>

  <build>
    <directory>${servers.folder}/${project.artifactId}</directory>
    <sourceDirectory>${project.basedir}</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <phase>process-classes</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
