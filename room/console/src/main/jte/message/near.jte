<%-- What this node knows about the place of a question. None of it is sent. --%>
@import hotline.api.query.IfRecordOpen
@param hotline.console.page.PageContext page
@param String id
!{var known = IfRecordOpen.queryOrEmpty(() -> page.api().boundaries().questionContext(id)).orElse(null);}
@if(known == null || !known.recorded())
  <p>${page.text("question.unrecorded")}</p>
@else
  @for(var each : known.near())<p><b>${page.localise(each)}</b></p>@else<p>${page.text("question.nobody")}</p>@endfor
@endif
@if(known != null && !known.unseen().isEmpty())<p>${page.text("question.unseen", known.unseen())}</p>@endif
<p class="note">${page.text("question.private")}</p>
