<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>platform</artifactId>
  <version>1.0.0</version>

  <properties>
    <statefulstack.version>0.4.0</statefulstack.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.statefulstack</groupId>
      <artifactId>statefulstack</artifactId>
      <version>${statefulstack.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>dev.statefulstack</groupId>
        <artifactId>statefulstack</artifactId>
        <version>${statefulstack.version}</version>
        <configuration>
          <outputDirectory>${project.basedir}/manifests</outputDirectory>
          <layout>split</layout>
        </configuration>
        <executions>
          <execution>
            <id>manifests</id>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
