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
 */
@NullMarked
package hotline.connectors.paging;

import org.jspecify.annotations.NullMarked;
