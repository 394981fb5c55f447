<%-- Two of this party's flights that will meet. The page of either offers a move, and the mark "intended". --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.query.FlightAttentionApi.OwnMeeting meeting
<p>${page.text("todo.own-meeting.why")}</p>
<a class="btn" href="${page.noticeUrl(meeting.firstEntity())}">${Format.userText(meeting.firstName())}</a>
<a class="btn" href="${page.noticeUrl(meeting.secondEntity())}">${Format.userText(meeting.secondName())}</a>
