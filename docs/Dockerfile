# An image for the manifests: a program with its libraries in target/lib, on a runtime with only the modules that a node needs. The tests start pods with these modules only.
FROM eclipse-temurin:25-jdk AS jdk
# jdk.jcmd is for thread dumps: kubectl exec shop-0 -- /jre/bin/jstack 1
RUN jlink --strip-debug --no-header-files --no-man-pages --output /jre \
    --add-modules java.base,java.logging,java.management,java.naming,jdk.httpserver,jdk.jcmd,jdk.naming.dns,jdk.net,jdk.unsupported
# Creates the JVM's base class data archive, which speeds up the start and is required for an application archive.
RUN /jre/bin/java -Xshare:dump

FROM debian:stable-slim
COPY --from=jdk /jre /jre
COPY target/shop.jar target/lib/ /app/
USER 1000
# The exec form makes java process 1, so that it receives SIGTERM.
ENTRYPOINT ["/jre/bin/java", "-cp", "/app/*", "shop.Main"]
