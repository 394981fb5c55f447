package hotline.record.cbor;

import java.util.List;

/** Enforces the nesting limit on construction, so that every value can be decoded again. */
final class NestingDepth {
  private NestingDepth() {}

  /** Returns the depth of an array or map that contains the given values. */
  static int ofContainer(List<? extends CborValue> items) {
    int depth = 1;
    for (CborValue value : items) {
      depth = Math.max(depth, 1 + value.depth());
    }
    if (depth > CborValue.DEPTH_MAX) {
      throw new IllegalArgumentException(
          "arrays or maps may be nested at most " + CborValue.DEPTH_MAX + " deep");
    }
    return depth;
  }
}
