<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.statefulstack.servers</groupId>
    <artifactId>zookeeper-3.9</artifactId>
    <version>1</version>
    <relativePath>../zookeeper-3.9</relativePath>
  </parent>
  <artifactId>zookeeper-3.9.4</artifactId>

  <properties>
    <zookeeper.version>3.9.4</zookeeper.version>
  </properties>
</project>
