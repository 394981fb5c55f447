<%-- Acknowledges these alerts as the page shows them. One that has worsened since keeps sounding. --%>
@import hotline.console.traffic.TrafficText
@import hotline.api.request.TodoRequest
@import hotline.api.view.traffic.TrafficViews
@import java.util.List
@param hotline.console.page.PageContext page
@param List<TrafficViews.Alert> alerts
!{var keys = TrafficText.unacknowledgedAlertKeys(alerts);}
@if(!keys.isEmpty())
  !{var form = page.form(TodoRequest.AcknowledgeItems.class);}
  @template.traffic.press(page, form, body = @`
    @template.part.hidden(form, "items", String.join(" ", keys))
    <button class="btn big">${page.text("traffic.accept", keys.size())}</button>
  `)
@endif
