<%-- An item's timer and its label. node-clock.js changes the label when the instant passes. --%>
@import hotline.console.todo.TimerLabel
@param hotline.console.page.PageContext page
@param hotline.api.query.TodoItem item
!{var label = TimerLabel.of(page, item);}
!{var time = hotline.console.traffic.PredictedPass.of(item).map(pass -> pass.timeOn(item)).orElse(item.time());}
@template.message.timer(page, time)
<small data-after="${page.text(label.keyAfter).toPlainText()}">${page.text(time.isAfter(page.now()) ? label.keyBefore : label.keyAfter)}</small>
