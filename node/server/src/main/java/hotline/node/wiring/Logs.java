package hotline.node.wiring;

import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Routes all logging to Logback. Jetty and Ratis use SLF4J, and the pages use {@code
 * System.Logger}, which {@code slf4j-jdk-platform-logging} adapts. Only gRPC's {@code
 * java.util.logging} needs a bridge.
 */
final class Logs {
  private Logs() {}

  static void installJavaLoggingBridge() {
    if (!SLF4JBridgeHandler.isInstalled()) {
      SLF4JBridgeHandler.removeHandlersForRootLogger();
      SLF4JBridgeHandler.install();
    }
  }
}
