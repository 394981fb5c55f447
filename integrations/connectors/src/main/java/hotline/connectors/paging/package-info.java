/**
 * Notifies people who are away from the console about alarms, by signed webhook, mail, ntfy or
 * Alertmanager.
 *
 * <p>Each connector is a {@link hotline.connectors.paging.Pager}. Its {@link
 * hotline.connectors.paging.AlarmReader} finds the alarms that are sounding, its {@link
 * hotline.connectors.paging.PageSchedule} decides what to send and when, and its {@link
 * hotline.connectors.paging.PagerChannel} implements the receiver's protocol.
 *
 * <p>Paging only reads the node's state. Nothing that a receiver does can acknowledge an alarm.
 *
 * <p>A missing connection or answer, HTTP 404, 408, 409, 425 and 5xx, and SMTP 4xx are transient
 * failures. HTTP 401 and 407, and SMTP 5xx in reply to the login, concern the credentials, and HTTP
 * 429 the rate limit. A redirect, any other HTTP 4xx and SMTP 5xx refuse only the message.
 *
 * <p><b>A pager reads the node's state instead of receiving events.</b> A pager queries the alarms
 * as a screen does, so no code on a STOP's path knows about it. What it sends follows from what is
 * sounding now. There is no backlog of events to overflow, an acknowledged alarm is never paged
 * late, and a restart or a damaged state file cannot lose a page.
 *
 * <p><b>An escalation step is a connector.</b> Each connector has its own delays, queue and health.
 * A separate list of steps would add a second place to configure, and would make one receiver's
 * failure the concern of another. For the same reason, each member of an Alertmanager cluster is a
 * connector of its own.
 *
 * <p><b>An idle connector proves that its destination is reachable.</b> "Nothing to do" requires
 * recent evidence, and a pager may be idle for weeks. It therefore opens a connection every few
 * minutes. It sends no message, because a receiver might page somebody for it. A connection does
 * not prove that a message would be accepted, so it never clears a refusal.
 */
@NullMarked
package hotline.connectors.paging;

import org.jspecify.annotations.NullMarked;
