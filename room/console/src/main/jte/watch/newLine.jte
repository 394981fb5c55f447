<%-- Above the map of a new line: its next step. The empty element lets an open page remove the reminder. --%>
@import hotline.console.start.FirstSteps
@param hotline.console.page.PageContext page
!{var steps = new FirstSteps(page);}
!{var step = steps.reminder().orElse(null);}
<div class="${step == null ? null : "pane told"}" id="new-line" data-live>@if(step != null)
  <p class="row">
    <b>${page.text("start.reminder", steps.numberOf(step), steps.all().size(), page.word("start.step", step))}</b>
    <a class="btn go" href="/start">${page.text("start.title")}</a>
  </p>
@endif</div>
