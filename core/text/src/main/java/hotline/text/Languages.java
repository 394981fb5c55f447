package hotline.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The languages that an officer can choose, one for each file named {@code CODE.properties}.
 *
 * @param all the available languages, with English first
 * @param problems the errors found in files that the party supplied
 */
public record Languages(List<Language> all, List<Sentence> problems) {
  /** A regular expression for a language code, such as {@code ru} or {@code pt-BR}. */
  public static final String LANGUAGE_CODE_REGEX = "[a-z]{2,3}(-[A-Za-z0-9]{2,4})?";

  private static final String FILE_EXTENSION = ".properties";
  private static final int LANGUAGE_FILES_MAX = 50;
  private static final int FILE_BYTES_MAX = 2 << 20;
  private static final int REPORTED_ERRORS_MAX = 20;

  /**
   * The languages that are shipped with the program. Their files are validated by tests, not at run
   * time.
   */
  public static final Languages BUILT_IN = loadBuiltIn();

  public Languages {
    all = List.copyOf(all);
    problems = List.copyOf(problems);
  }

  private static Languages loadBuiltIn() {
    try {
      Path code =
          Path.of(Languages.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      if (Files.isDirectory(code)) {
        return loadBuiltIn(code.resolve("hotline/text"));
      }
      try (FileSystem jar = FileSystems.newFileSystem(code)) {
        return loadBuiltIn(jar.getPath("hotline/text"));
      }
    } catch (IOException | URISyntaxException unreadable) {
      throw new IllegalStateException("cannot read the built-in language files", unreadable);
    }
  }

  private static Languages loadBuiltIn(Path folder) throws IOException {
    List<Language> all = new ArrayList<>(List.of(Language.ENGLISH));
    for (Path file : listLanguageFiles(folder)) {
      if (!languageCodeOf(file).equals("en")) {
        all.add(readLanguageFile(file));
      }
    }
    return new Languages(all, List.of());
  }

  /**
   * Returns these languages together with those in the given folder, which replace any with the
   * same code. An invalid file or text is skipped and reported in {@link #problems}, so that it
   * cannot prevent a node from starting.
   */
  public Languages withLanguagesFrom(Path folder) {
    List<Language> languages = new ArrayList<>(all);
    List<Sentence> foundProblems = new ArrayList<>(problems);
    try {
      for (Path file : Files.exists(folder) ? listLanguageFiles(folder) : List.<Path>of()) {
        try {
          Language language = withoutInvalidTexts(readLanguageFile(file), file, foundProblems);
          languages.removeIf(each -> each.code().equals(language.code()));
          languages.add(language);
        } catch (BadInput | IOException bad) {
          foundProblems.add(
              Sentence.of("translator.not-used", file.getFileName(), Sentence.from(bad)));
        }
      }
    } catch (IOException | UncheckedIOException unreadable) {
      foundProblems.add(Sentence.of("translator.no-folder", folder));
    }
    return new Languages(languages, foundProblems);
  }

  private static Language withoutInvalidTexts(
      Language language, Path file, List<Sentence> problems) {
    Path name = file.getFileName();
    Map<String, Sentence> faults = LanguageCheck.findInvalidTexts(language);
    faults.entrySet().stream()
        .limit(REPORTED_ERRORS_MAX)
        .forEach(fault ->
            problems.add(Sentence.join(": ", List.of(name, fault.getKey(), fault.getValue()))));
    Language usable = language.withoutKeys(faults.keySet());
    List<String> missing = LanguageCheck.findMissingKeys(usable);
    if (!missing.isEmpty()) {
      problems.add(Sentence.of("translator.missing", name, missing.size(), missing.getFirst()));
    }
    return usable;
  }

  private static List<Path> listLanguageFiles(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(FILE_EXTENSION))
          .sorted()
          .limit(LANGUAGE_FILES_MAX)
          .toList();
    }
  }

  private static String languageCodeOf(Path file) {
    return file.getFileName().toString().replace(FILE_EXTENSION, "");
  }

  private static Language readLanguageFile(Path file) throws IOException {
    if (!languageCodeOf(file).matches(LANGUAGE_CODE_REGEX) || languageCodeOf(file).equals("en")) {
      throw new BadInput("translator.file-name");
    }
    if (!Files.isRegularFile(file)
        || !Files.isReadable(file)
        || Files.size(file) > FILE_BYTES_MAX) {
      throw new BadInput("translator.file-size");
    }
    return Language.parse(
        languageCodeOf(file),
        TextDecoder.decodeStrictly(Files.readAllBytes(file), languageCodeOf(file)));
  }

  /** Returns the language with the given code, or English if there is none. */
  public Language get(String code) {
    return all.stream()
        .filter(each -> each.code().equals(code))
        .findFirst()
        .orElse(Language.ENGLISH);
  }

  public List<String> codes() {
    return all.stream().map(Language::code).toList();
  }
}
