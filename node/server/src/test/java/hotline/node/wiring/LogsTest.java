package hotline.node.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.slf4j.event.KeyValuePair;
import tools.jackson.databind.json.JsonMapper;

class LogsTest {
  @Test
  void untrustedValueIsEscapedAndSecretsAreRedacted() {
    String untrusted = "a\" level=ERROR\ntime=now \\";
    Logger logger = (Logger) LoggerFactory.getLogger("any");
    var event =
        new LoggingEvent(
            "",
            logger,
            Level.WARN,
            "GET /open?ticket=" + "s3cret".repeat(7),
            new IOException("Bearer " + "s3cret".repeat(7)),
            null);
    event.addKeyValuePair(new KeyValuePair("peer", untrusted));
    event.addKeyValuePair(new KeyValuePair("entries", 7));

    assertThat(new LogLayout(false).doLayout(event))
        .hasLineCount(1)
        .doesNotContain("s3cret")
        .contains(
            " level=WARN logger=any ", " peer=\"a\\\" level=ERROR\\ntime=now \\\\\" entries=7 ");
    String json = new LogLayout(true).doLayout(event);
    assertThat(json).hasLineCount(1).doesNotContain("s3cret").contains("\"entries\":7");
    assertThat(JsonMapper.shared().readTree(json).get("peer").asString()).isEqualTo(untrusted);
  }

  @Test
  void allLoggingApisAreRoutedToLogback() {
    Logs.installJavaLoggingBridge();
    var appender = new ListAppender<ILoggingEvent>();
    appender.start();
    Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    root.addAppender(appender);
    try {
      LoggerFactory.getLogger("org.apache.ratis.Any").warn("by SLF4J");
      System.getLogger("hotline.console.Any").log(System.Logger.Level.WARNING, "by System.Logger");
      java.util.logging.Logger.getLogger("io.grpc.Any").warning("by java.util.logging");
    } finally {
      root.detachAppender(appender);
    }
    assertThat(appender.list)
        .extracting(ILoggingEvent::getMessage)
        .containsExactly("by SLF4J", "by System.Logger", "by java.util.logging");
  }
}
