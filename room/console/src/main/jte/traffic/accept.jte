<%-- Accepts these alerts, and none that came after the page was made. --%>
@import hotline.console.traffic.TrafficText
@import hotline.api.request.AlertRequest
@import hotline.api.view.traffic.TrafficViews
@import java.util.List
@param hotline.console.page.PageContext page
@param List<TrafficViews.Alert> alerts
!{var numbers = TrafficText.unacknowledgedAlertNumbers(alerts);}
@if(!numbers.isEmpty())
  !{var form = page.form(AlertRequest.Accept.class);}
  @template.traffic.press(page, form, body = @`
    @template.part.hidden(form, "numbers", String.join(" ", numbers))
    <button class="btn big">${page.text("traffic.accept", numbers.size())}</button>
  `)
@endif
