<!-- The program prints each error once. A library would log it for each of 1,000 connections. -->
<configuration>
  <root level="OFF"/>
</configuration>
