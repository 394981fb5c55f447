package hotline.node.wiring;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.jul.LevelChangePropagator;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import hotline.node.base.DiskThread;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;
import org.slf4j.Logger;

/**
 * Configures Logback, which loads this class as a service. The configuration is in code because
 * parsing an XML file would slow down every start.
 */
public final class LogConfig extends ContextAwareBase implements Configurator {
  /** The system property that limits the log to errors. It must be set before the first message. */
  public static final String ERRORS_ONLY_PROPERTY = "hotline.log.errors-only";

  @Override
  public ExecutionStatus configure(LoggerContext loggerContext) {
    if (System.getProperty("logback.configurationFile") != null) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    LevelChangePropagator levelPropagator = new LevelChangePropagator();
    levelPropagator.setContext(loggerContext);
    loggerContext.addListener(levelPropagator);
    loggerContext.getLogger("org.apache.ratis").setLevel(Level.WARN);
    loggerContext.getLogger("org.apache.ratis.server.raftlog").setLevel(Level.ERROR);
    loggerContext.getLogger("org.apache.ratis.util.JmxRegister").setLevel(Level.ERROR);
    // Any client could fill the log with Jetty's warnings, some of which quote the request. Only a
    // failure to accept connections concerns the administrator.
    loggerContext.getLogger("org.eclipse.jetty").setLevel(Level.ERROR);
    loggerContext.getLogger("org.eclipse.jetty.server.AbstractConnector").setLevel(Level.WARN);
    loggerContext.getLogger("org.sqlite.SQLiteJDBCLoader").setLevel(Level.OFF);

    String format = System.getenv().getOrDefault("HOTLINE_LOG_FORMAT", "text");
    var root = loggerContext.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Boolean.getBoolean(ERRORS_ONLY_PROPERTY) ? Level.ERROR : Level.INFO);
    root.addAppender(
        createStandardErrorAppender(loggerContext, new LogLayout(format.equals("json"))));
    if (!format.matches("json|text|")) {
      root.warn("HOTLINE_LOG_FORMAT={} is ignored. Set it to text or json.", format);
    }
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  private static OutputStreamAppender<ILoggingEvent> createStandardErrorAppender(
      LoggerContext loggerContext, LogLayout layout) {
    var encoder = new LayoutWrappingEncoder<ILoggingEvent>();
    encoder.setContext(loggerContext);
    encoder.setLayout(layout);
    encoder.start();
    var appender = new OutputStreamAppender<ILoggingEvent>();
    appender.setContext(loggerContext);
    appender.setName("STDERR");
    appender.setEncoder(encoder);
    appender.setOutputStream(new StandardError());
    appender.start();
    return appender;
  }

  /**
   * Writes to standard error, but does not wait for it once it hangs. It usually leads to a file or
   * to the journal, and nearly every thread logs, including those that handle a STOP.
   */
  private static final class StandardError extends OutputStream {
    private final DiskThread writer = new DiskThread("log", Duration.ofSeconds(1));

    @Override
    public void write(int oneByte) {
      write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      byte[] copy = Arrays.copyOfRange(bytes, offset, offset + length);
      PrintStream target = System.err;
      writer.run(() -> {
        target.write(copy, 0, copy.length);
        target.flush();
      });
    }
  }
}
