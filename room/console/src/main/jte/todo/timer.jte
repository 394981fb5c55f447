<%-- An item's timer and its label. node-clock.js changes the label when the instant passes. --%>
@import hotline.console.todo.TimerLabel
@param hotline.console.page.PageContext page
@param hotline.api.query.TodoItem item
!{var label = TimerLabel.of(page, item);}
!{var time = hotline.console.traffic.PredictedPass.of(item).map(pass -> pass.timeOn(item)).orElse(item.time());}
@template.message.timer(page, time, saysIn = label.keyBefore == null)
<small data-after="${page.text(label.keyAfter).toPlainText()}">@if(!time.isAfter(page.now()))${page.text(label.keyAfter)}@elseif(label.keyBefore != null)${page.text(label.keyBefore)}@endif</small>
