/**
 * The configuration of Jackson, the library that parses JSON and TOML. {@code ArchitectureTest}
 * ensures that every parser of outside text is derived from it. A module that uses this package
 * must depend on Jackson itself.
 */
@NullMarked
package hotline.text.json;

import org.jspecify.annotations.NullMarked;
