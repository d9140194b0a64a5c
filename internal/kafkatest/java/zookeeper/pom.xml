<?xml version="1.0" encoding="UTF-8"?>
<!--
Copyright (c) The terraform-provider-kafkastorage Authors
SPDX-License-Identifier: MPL-2.0

The jars of a ZooKeeper-mode cluster; ZooKeeper is a dependency of Kafka. real_java.go sets kafka.version
and selects the profile.
-->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>kafkastorage.fixture</groupId>
  <artifactId>real-kafka</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <scala.version>2.13</scala.version>
  </properties>
  <profiles>
    <!-- These versions have no build for Scala 2.13, and their ZooKeeper client does not work on current Java. -->
    <profile>
      <id>before-2.4</id>
      <properties>
        <scala.version>2.12</scala.version>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.apache.zookeeper</groupId>
          <artifactId>zookeeper</artifactId>
          <version>3.5.7</version>
          <exclusions>
            <exclusion>
              <groupId>org.slf4j</groupId>
              <artifactId>slf4j-log4j12</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_${scala.version}</artifactId>
      <version>${kafka.version}</version>
      <exclusions>
        <exclusion>
          <groupId>ch.qos.logback</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The broker logs through slf4j; this binding writes to stderr and needs no file. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>1.7.36</version>
    </dependency>
  </dependencies>
</project>
