package hotline.node.tls;

import hotline.text.Sentence;
import java.io.IOException;
import java.util.Locale;
import javax.net.ssl.SSLException;

/** Explains a failed TLS call to the operator. */
final class TlsFailureExplainer {
  private static final int CAUSE_CHAIN_DEPTH_MAX = 16;
  private static final String FATAL_ALERT_PREFIX = "Received fatal alert: ";

  private TlsFailureExplainer() {}

  /** Returns an explanation of the failure, or an empty message if TLS was not the cause. */
  static Sentence explain(String party, IOException failure) {
    Sentence found = Sentence.EMPTY;
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < CAUSE_CHAIN_DEPTH_MAX; depth++) {
      if (cause instanceof UntrustedException untrusted) {
        return untrusted.sentence();
      }
      if (cause instanceof NoAuthorityException) {
        return Sentence.of("tls.no-authority", party);
      }
      if (cause instanceof SSLException sslFailure && found.isEmpty()) {
        found = explain(party, String.valueOf(sslFailure.getMessage()));
      }
      cause = cause.getCause();
    }
    return found;
  }

  /** Classifies a failure by the JDK's message, which is the only way to tell the causes apart. */
  private static Sentence explain(String party, String message) {
    String lower = message.toLowerCase(Locale.ROOT);
    if (lower.contains("protocol_version") || lower.contains("protocol version")) {
      return Sentence.of("tls.old-version", party);
    }
    if (lower.contains("unrecognized ssl message") || lower.contains("plaintext")) {
      return Sentence.of("tls.none", party);
    }
    int alert = message.indexOf(FATAL_ALERT_PREFIX);
    if (alert >= 0 && lower.contains("certificate")) {
      return Sentence.of(
          "tls.own-refused", party, message.substring(alert + FATAL_ALERT_PREFIX.length()));
    }
    return Sentence.of("tls.failed", party, message);
  }
}
