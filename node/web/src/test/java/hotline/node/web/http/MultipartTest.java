package hotline.node.web.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.Chance;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that multipart forms in the format that browsers send are parsed, and that all other
 * multipart bodies are refused.
 */
class MultipartTest {
  private static final String CONTENT_TYPE = "multipart/form-data; boundary=xYz";

  @Test
  void browserFormIsParsed() {
    Chance.seeds()
        .forEach(seed -> {
          byte[] file = Chance.of(seed).bytes((int) Chance.of(seed).between(0, 3_000));
          Multipart read = Multipart.read(CONTENT_TYPE, buildFormBody(file, "a b\r\nü"));
          assertThat(read.fields().get("csrf")).containsExactly("a b\r\nü");
          assertThat(read.file()).isEqualTo(file);
        });
    assertThat(
            Multipart.read("multipart/form-data; boundary=\"xYz\"", buildFormBody(new byte[1], "t"))
                .file())
        .isNotNull();
  }

  @Test
  void emptyFileInputMeansNoFile() {
    String body =
        String.join(
            "\r\n",
            "--xYz",
            "Content-Disposition: form-data; name=\"file\"; filename=\"\"",
            "Content-Type: application/octet-stream",
            "",
            "",
            "--xYz--",
            "");
    assertThat(parseForm(CONTENT_TYPE, body).file()).isNull();
  }

  @Test
  void truncatedOrExtendedBodyIsRefused() {
    byte[] complete = buildFormBody(new byte[] {1, 2, '\r', '\n', '-', '-', 3}, "token");
    for (int i = 0; i < complete.length - 2; i++) {
      byte[] truncated = java.util.Arrays.copyOf(complete, i);
      assertThatThrownBy(() -> Multipart.read(CONTENT_TYPE, truncated))
          .as("%d bytes", i)
          .isInstanceOf(Problem.ProblemException.class);
    }
    byte[] longer = java.util.Arrays.copyOf(complete, complete.length + 1);
    assertThatThrownBy(() -> Multipart.read(CONTENT_TYPE, longer))
        .isInstanceOf(Problem.ProblemException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "--xYz--",
        "--xYz\r\n\r\n\r\nno name\r\n--xYz--",
        "--xYz\r\nContent-Disposition: form-data; name=\"a b\"\r\n\r\nx\r\n--xYz--",
        "--xYz\r\nContent-Disposition: attachment; name=\"a\"\r\n\r\nx\r\n--xYz--",
        "--other\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\nx\r\n--other--",
        "\r\n--xYz\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\nx\r\n--xYz--"
      })
  void malformedFormIsRefused(String body) {
    List<String> valid = List.of("--xYz--");
    if (valid.contains(body)) {
      assertThat(parseForm(CONTENT_TYPE, body).fields()).isEmpty();
    } else {
      assertThatThrownBy(() -> parseForm(CONTENT_TYPE, body))
          .isInstanceOf(Problem.ProblemException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "multipart/form-data",
        "multipart/form-data; boundary=",
        "multipart/form-data; boundary=x y",
        "multipart/form-data; boundary=x; boundary"
      })
  void missingOrInvalidBoundaryIsRefused(String contentType) {
    assertThatThrownBy(() -> parseForm(contentType, "--x--"))
        .isInstanceOf(Problem.ProblemException.class);
  }

  @Test
  void formWithTwoFilesOrTooManyPartsOrOverlongTextIsRefused() {
    String file =
        "--xYz\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a\"\r\n\r\nx\r\n";
    assertThatThrownBy(() -> parseForm(CONTENT_TYPE, file + file + "--xYz--"))
        .isInstanceOf(Problem.ProblemException.class);
    String text = "--xYz\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\nx\r\n";
    assertThat(parseForm(CONTENT_TYPE, text.repeat(16) + "--xYz--").fields().get("a")).hasSize(16);
    assertThatThrownBy(() -> parseForm(CONTENT_TYPE, text.repeat(17) + "--xYz--"))
        .isInstanceOf(Problem.ProblemException.class);
    assertThatThrownBy(
            () -> Multipart.read(CONTENT_TYPE, buildFormBody(new byte[0], "x".repeat(9_000))))
        .isInstanceOf(Problem.ProblemException.class);
  }

  private static Multipart parseForm(String contentType, String body) {
    return Multipart.read(contentType, body.getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] buildFormBody(byte[] file, String csrf) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    body.writeBytes(
        ("--xYz\r\nContent-Disposition: form-data; name=\"csrf\"\r\n\r\n" + csrf + "\r\n")
            .getBytes(StandardCharsets.UTF_8));
    body.writeBytes(
        String.join(
                "\r\n",
                "--xYz",
                "Content-Disposition: form-data; name=\"file\"; filename=\"tape.csv\"",
                "Content-Type: text/csv",
                "",
                "")
            .getBytes(StandardCharsets.UTF_8));
    body.writeBytes(file);
    body.writeBytes("\r\n--xYz--\r\n".getBytes(StandardCharsets.UTF_8));
    return body.toByteArray();
  }
}
