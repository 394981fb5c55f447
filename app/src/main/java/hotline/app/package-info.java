/**
 * Assembles the program from the other modules, and contains no code of its own.
 *
 * <p>This file must remain. Without a source file, Maven does not create the module's folder of
 * classes, and the compiler then refuses the tests because their class path names a missing folder.
 */
package hotline.app;
