package hotline.node.wiring;

import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Routes all logging to Logback. Ratis uses SLF4J, and Helidon uses {@code System.Logger}, which
 * {@code slf4j-jdk-platform-logging} adapts. Only gRPC's {@code java.util.logging} needs a bridge.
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
