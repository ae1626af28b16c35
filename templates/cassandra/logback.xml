<!-- The server's log goes to the console only: the files of the image take up to 10 GB. -->
<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%-5level [%thread] %date{ISO8601} %F:%L - %msg%n</pattern>
    </encoder>
  </appender>
  <!-- The start script reads this file, to restart a server that has stopped after a write error. -->
  <appender name="ERRORS" class="ch.qos.logback.core.FileAppender">
    <file>@{logs}/storage-errors.log</file>
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>ERROR</level>
    </filter>
    <encoder>
      <pattern>%.-40msg%nopex%n</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.cassandra.service.StorageService">
    <appender-ref ref="ERRORS"/>
  </logger>
  <root level="INFO">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
