<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.statefulstack.servers</groupId>
    <artifactId>elasticsearch-9.5</artifactId>
    <version>1</version>
    <relativePath>../elasticsearch-9.5</relativePath>
  </parent>
  <artifactId>elasticsearch-8.19-secure</artifactId>

  <properties>
    <elasticsearch.version>8.19.21</elasticsearch.version>
  </properties>
</project>
