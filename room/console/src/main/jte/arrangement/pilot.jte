<%-- What a pilot has to be told about an arrangement. --%>
@param hotline.console.page.PageContext page
@param hotline.api.view.ArrangementViews.PilotReminder reminder
!{boolean words = reminder.arrangement().form() == hotline.api.view.ArrangementViews.ArrangementForm.WORDS;}
@template.part.say(page, page.text(words ? "arrangement.pilot.label.words" : "arrangement.pilot.label"), java.util.List.of(), hotline.console.conflict.ArrangementPhrases.forPilot(page, reminder))
<a href="${page.noticeUrl(reminder.entity())}">${page.text("todo.details")}</a>
