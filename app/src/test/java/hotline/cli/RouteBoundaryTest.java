package hotline.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/**
 * Checks that the packages which talk to other parties about flights cannot name a type that holds
 * a route. It reads only those packages, so that the quick suite can run it. {@link
 * ArchitectureTest} also follows the calls of every other handler.
 */
class RouteBoundaryTest {
  @Test
  void exchangeWithOtherPartiesCannotNameARoute() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("hotline.flight..", "hotline.node.own")
        .check(
            new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages(
                    "hotline.node.details", "hotline.node.peer", "hotline.node.direct"));
  }
}
