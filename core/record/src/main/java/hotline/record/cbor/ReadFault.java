package hotline.record.cbor;

import java.io.Serial;
import java.util.function.Supplier;

/**
 * Aborts decoding at the first error. {@link #decodeCatchingFault} converts it into a result, so it
 * never escapes from this package.
 */
final class ReadFault extends RuntimeException {
  @Serial private static final long serialVersionUID = 1;

  private final String faultMessage;
  private final transient Defect defect;

  ReadFault(String faultMessage) {
    this(faultMessage, new Defect.Other(faultMessage));
  }

  /** Creates a fault whose message is the location prefix followed by the description. */
  ReadFault(String locationPrefix, String description) {
    this(locationPrefix + description, new Defect.Other(description));
  }

  ReadFault(String faultMessage, Defect defect) {
    super(faultMessage, null, false, false);
    this.faultMessage = faultMessage;
    this.defect = defect;
  }

  Defect defect() {
    return defect;
  }

  String faultMessage() {
    return faultMessage;
  }

  /** Runs a decoder, and returns its value or its first error. */
  static <T> Decoded<T> decodeCatchingFault(Supplier<T> decoder) {
    try {
      return new Decoded.Value<>(decoder.get());
    } catch (ReadFault fault) {
      return new Decoded.Fault<>(fault.faultMessage());
    }
  }
}
