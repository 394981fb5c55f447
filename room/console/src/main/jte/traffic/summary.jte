<%--
  Four counts that summarise the current traffic. Without a running feed, they are shown as unknown
  instead of zero.
--%>
@import hotline.api.view.traffic.AlertState
@import hotline.api.view.traffic.FeedState
@import hotline.console.traffic.TrafficText
@param hotline.console.page.PageContext page
!{var sky = page.api().traffic().trafficSummary();}
!{boolean known = page.api().traffic().feeds().stream().anyMatch(feed -> feed.state() == FeedState.RUNNING);}
!{long alerts = page.api().alerts().alerts(false).stream().filter(alert -> alert.state() != AlertState.PAST).count()
    + hotline.console.traffic.UnnumberedAlerts.of(page).size();}
!{long warnings = page.api().proximity().proximityWarnings(false).stream().filter(each -> each.state() != AlertState.PAST).count();}
!{long deviating = page.api().ownAircraft().conformance().stream().filter(TrafficText::needsAttention).count();}
<ul class="figures" id="traffic-figures" data-live>
  @template.part.figure("tah", page.text("traffic.figure.alerts"), known || alerts > 0 ? Long.toString(alerts) : "–", needsAttention = alerts > 0)
  @template.part.figure("tph", page.text("proximity.title"), known || warnings > 0 ? Long.toString(warnings) : "–", needsAttention = warnings > 0)
  @template.part.figure("tsh", page.text("traffic.figure.flights"), known || deviating > 0 ? Long.toString(deviating) : "–", needsAttention = deviating > 0)
  @template.part.figure(known ? "tsh" : "tfh", page.text("traffic.figure.aircraft"), known ? Long.toString(sky.watched()) : "–",
      note = !known ? page.text(page.api().traffic().feeds().isEmpty() ? "todo.no-feed" : "todo.no-feed-running") : sky.whole() ? null : page.text("traffic.overload"), needsAttention = !known || !sky.whole())
</ul>
