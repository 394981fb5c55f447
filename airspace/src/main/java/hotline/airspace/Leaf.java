package hotline.airspace;

import org.jspecify.annotations.Nullable;

/**
 * A leaf of a {@link Shelf}'s tree. Items are stored in parallel arrays to avoid an object per
 * item.
 */
final class Leaf extends Shelf.Node {
  static final int ITEMS_MAX = 32;

  private final int lengthBits;
  private final Boxes boxes = new Boxes(ITEMS_MAX);
  private final int[] middles = new int[ITEMS_MAX];
  private final int[] numbers = new int[ITEMS_MAX];
  private int count;

  Leaf(int lengthBits) {
    this.lengthBits = lengthBits;
  }

  @Override
  int count() {
    return count;
  }

  @Override
  @Nullable Leaf add(Shelf.Item item) {
    Shelf.Mark mark = Shelf.Mark.of(item, lengthBits);
    if (count < ITEMS_MAX) {
      insert(item, mark);
      return null;
    }
    Leaf right = new Leaf(lengthBits);
    int half = ITEMS_MAX / 2;
    move(this, half, right, 0, ITEMS_MAX - half);
    right.count = ITEMS_MAX - half;
    count = half;
    (right.compare(mark, 0) < 0 ? this : right).insert(item, mark);
    return right;
  }

  private void insert(Shelf.Item item, Shelf.Mark mark) {
    int index = search(mark);
    move(this, index, this, index + 1, count - index);
    middles[index] = item.middle();
    numbers[index] = item.number();
    boxes.set(index, item);
    count++;
  }

  @Override
  boolean remove(Shelf.Item item) {
    Shelf.Mark mark = Shelf.Mark.of(item, lengthBits);
    int index = search(mark);
    if (index == count || compare(mark, index) != 0) {
      return false;
    }
    move(this, index + 1, this, index, count - index - 1);
    count--;
    return true;
  }

  /** Appends all items of the following leaf, which must fit. */
  void absorb(Leaf next) {
    move(next, 0, this, count, next.count);
    count += next.count;
  }

  @Override
  void collect(Probe probe, VolumeIndex.Hits hits) {
    for (int i = 0; i < count; i++) {
      if (boxes.mayMatch(i, probe)) {
        hits.add(numbers[i]);
      }
    }
  }

  @Override
  Shelf.Mark mark() {
    return new Shelf.Mark(middles[0], boxes.startUs(0) >> lengthBits, numbers[0]);
  }

  @Override
  void writeBounds(Boxes into, int index) {
    into.enclose(index, boxes, count);
  }

  /** Returns the index of the first item that does not sort before {@code mark}. */
  private int search(Shelf.Mark mark) {
    int low = 0;
    int high = count;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compare(mark, middle) > 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private int compare(Shelf.Mark mark, int index) {
    return mark.compare(middles[index], boxes.startUs(index) >> lengthBits, numbers[index]);
  }

  private static void move(Leaf from, int index, Leaf to, int targetIndex, int length) {
    Boxes.move(from.boxes, index, to.boxes, targetIndex, length);
    System.arraycopy(from.middles, index, to.middles, targetIndex, length);
    System.arraycopy(from.numbers, index, to.numbers, targetIndex, length);
  }
}
