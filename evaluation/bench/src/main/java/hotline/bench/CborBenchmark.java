package hotline.bench;

import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Measures encoding and decoding of about one kilobyte of canonical CBOR. */
@State(Scope.Thread)
public class CborBenchmark {
  private final byte[] payload = new byte[1024];
  private final byte[] encodedValue = write();

  /** Encodes a CBOR array that holds a timestamp and a payload of one kilobyte. */
  @Benchmark
  public final byte[] write() {
    return CborArray.of(CborValue.of(1_700_000_000_000_000L), CborValue.of(payload)).encode();
  }

  /** Decodes a CBOR array that holds a timestamp and a payload of one kilobyte. */
  @Benchmark
  public Decoded<CborValue> read() {
    return CborReader.read(encodedValue, 16_384);
  }
}
