<%-- An item's timer and its label. node-clock.js changes the label when the instant passes. --%>
@import hotline.console.todo.TimerLabel
@param hotline.console.page.PageContext page
@param hotline.api.query.TodoItem item
!{var label = TimerLabel.of(page, item);}
@template.message.timer(page, item.time())
<small data-after="${page.text(label.keyAfter).toPlainText()}">${page.text(item.time().isAfter(page.now()) ? label.keyBefore : label.keyAfter)}</small>
