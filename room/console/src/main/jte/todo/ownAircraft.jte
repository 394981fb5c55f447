<%-- A danger of one of this party's aircraft, with the report that the other parties need. --%>
@import hotline.api.view.NoticeStatus
@import hotline.api.view.StripViews
@param hotline.console.page.PageContext page
@param StripViews.AircraftDanger danger
<p>${page.localise(hotline.console.traffic.TrafficText.withoutQuestion(danger.words(), danger.proposal()))}</p>
@if(danger.concern() == StripViews.Concern.DEVIATION && danger.flight() != null)@template.takeoff.asFlown(page, danger.flight(), "btn go")@endif
@if(danger.proposal() != null && danger.proposal() != NoticeStatus.ACTIVATED && !page.isReadOnly())
  @if(page.hasUrgentProfile())<p>${page.text("profile.deviation", page.line().urgentProfile().displayName())}</p>@endif
  @template.traffic.report(page, danger.flight(), danger.proposal())
@endif
@if(danger.concern() == StripViews.Concern.LOSS)@template.traffic.release(page, danger.aircraft(), "btn big")@endif
<a href="${danger.concern() == StripViews.Concern.DEVIATION && danger.flight() != null ? page.noticeUrl(danger.flight()) : "/traffic#tsh"}">${page.text("todo.details")}</a>
