<%-- The mark of a flight that conflicts with other flights of this party. --%>
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param String entity
@param java.util.List<hotline.console.notice.FlightMeetings.Met> meetings
@if(!meetings.isEmpty())
  <a class="conflict-link" href="${page.noticeUrl(entity)}#nm">${AlarmShapes.renderLabelledShape("p3", page.text("meeting.mark", Format.isolateValue(meetings.getFirst().name() + (meetings.size() > 1 ? " +" + (meetings.size() - 1) : ""))))}</a>
@endif
