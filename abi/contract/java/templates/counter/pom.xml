<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>contracts</groupId>
  <artifactId>counter</artifactId>
  <version>1.0</version>

  <properties>
    <!-- Write 17 or 21 here to fix the version of Java. -->
    <maven.compiler.release>${java.specification.version}</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <surefire.version>3.2.5</surefire.version>
  </properties>

  <dependencies>
    <!-- `vtchain contract build` writes this jar. Run it once before you open the project. -->
    <dependency>
      <groupId>vtchain</groupId>
      <artifactId>vtchain-contract-sdk</artifactId>
      <version>1</version>
      <scope>system</scope>
      <systemPath>${project.basedir}/build/vtchain-sdk.jar</systemPath>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>5.9.2</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The default version of Maven 3.8 does not know the release property. -->
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.10.1</version>
      </plugin>
      <!-- Nor does this one's default version find the tests of JUnit 5. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>${surefire.version}</version>
      </plugin>
    </plugins>
  </build>
</project>
