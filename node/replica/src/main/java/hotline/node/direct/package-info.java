/**
 * Delivers routine statements directly between nodes, so that the host cannot silence a party by
 * not recording its statements.
 *
 * <p>A status change, question or answer that is not recorded promptly is also sent to the other
 * parties, as the same signed bytes. The receiver verifies and stores it, and tracks its result in
 * the record. Nothing here changes the state of the line. An unrecorded statement may raise a
 * warning, but it never restores a status, gives consent or closes an item on an officer's list.
 *
 * <p><b>An answer that is ordered before its question is signed again.</b> A question that was
 * delivered directly can be answered before it is recorded, and the host may then record the answer
 * first. Under the released rules, such an answer has no effect. The answering node therefore
 * stores it, and signs the same content again once the question is recorded. Holding the answer in
 * the outbox would block the party's whole chain, and a new rule would not help existing lines.
 */
@NullMarked
package hotline.node.direct;

import org.jspecify.annotations.NullMarked;
