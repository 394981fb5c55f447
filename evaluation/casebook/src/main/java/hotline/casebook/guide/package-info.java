/**
 * The guide page of the demo and of drills. It shows one or two duty rooms in frames, beside a
 * caption that explains what is happening in them. Like the terminal output, it is in English only.
 *
 * <p><b>Only the demo's nodes can be framed.</b> A page that frames a duty room could trick an
 * officer into pressing its buttons, so a node forbids framing, and no setting changes that. The
 * demo and the drills need frames for their guide page. They wrap the console in {@code
 * FramedPages}, which allows one port on 127.0.0.1, and the demo's nodes have a main class of their
 * own for this purpose. The guide page signs its visitor in to the rooms, so its address contains a
 * secret, and it accepts commands only from its own origin.
 */
@NullMarked
package hotline.casebook.guide;

import org.jspecify.annotations.NullMarked;
