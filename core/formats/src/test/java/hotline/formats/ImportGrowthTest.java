package hotline.formats;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import hotline.testkit.LongTest;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that importing ten times as many items allocates about ten times as much memory. Also
 * prints the CPU time.
 */
@LongTest
class ImportGrowthTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"properties\":{\"name\":\"A\",\"floor\":\"GND\",\"ceiling\":\"FL95\"},\"geometry\":{\"type\":\"Polygon\",\"coordinates\":[[[8,47],[8.1,47],[8.1,47.1],[8,47]]]}}\n",
        "<Placemark><name>A &amp; B</name><Polygon><outerBoundaryIs><LinearRing><coordinates>8,47"
            + " 8.1,47 8.1,47.1"
            + " 8,47</coordinates></LinearRing></outerBoundaryIs></Polygon></Placemark>\n",
        "AC R\nAN A\nAL GND\nAH FL95\nV X=47:00:00 N 008:00:00 E\nDC 5\n",
        """
        W0001/90 NOTAMN
        Q) LSAS/QWPLW/IV/M/W/050/100/4700N00800E003
        A) LSAS B) 9001011000 C) 9001011100
        E) PJE
        """
      })
  void allocationGrowsLinearlyWithFileSize(String item) {
    int count = Integer.getInteger("items", 2_000);
    long baseline = measureAllocatedBytes(item, count);
    assertThat(measureAllocatedBytes(item, 10 * count)).isLessThan(12 * baseline);
  }

  private static long measureAllocatedBytes(String item, int count) {
    String text =
        item.startsWith("<") ? "<kml>" + item.repeat(count) + "</kml>" : item.repeat(count);
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    var thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = thread.getCurrentThreadAllocatedBytes();
    long startNs = thread.getCurrentThreadCpuTime();
    AirspaceFile file = AirspaceFile.read(bytes, Long.MAX_VALUE);
    long allocatedBytes = thread.getCurrentThreadAllocatedBytes() - before;
    System.out.printf(
        "%s, %d items, %d KiB: %d ms, %d MiB allocated, about %d MiB kept%n",
        file.formatName(),
        count,
        bytes.length >> 10,
        (thread.getCurrentThreadCpuTime() - startNs) / 1_000_000,
        allocatedBytes >> 20,
        file.estimatedHeapBytes() >> 20);
    assertThat(file.items().stream().filter(each -> each.error == null).count()).isEqualTo(count);
    return allocatedBytes;
  }
}
