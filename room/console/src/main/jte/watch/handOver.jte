<%-- Hands a watch over with its open items and a note. One statement names up to 64 items. --%>
@import hotline.console.todo.TodoList
@import hotline.api.query.TodoItem
@import hotline.api.view.MessagingViews
@import hotline.api.request.WatchRequest
@param hotline.console.page.PageContext page
@param MessagingViews.Watch post
!{var form = page.form(WatchRequest.HandOver.class, post.post());}
!{String pendingNote = post.handingTo() == null || post.note() == null ? "" : post.note();}
!{var items = TodoList.of(page).itemsToHandOver();}
@template.part.form(form, id = "hand-over-" + post.post(), body = @`
  <div class="stack tight" id="briefing-${post.post()}" data-live>
    @if(post.handingTo() == null)@template.watch.briefing(page, post, items)@endif
  </div>
  @template.part.field(form, "toOfficer", page.text("handover.to"), max = 40, required = true)
  @template.part.area(form, "note", page.text("handover.note.field"), max = WatchRequest.HandOver.NOTE_LENGTH_MAX,
      preset = pendingNote)
  <p class="note">${page.text("handover.keep")}</p>
  <button class="btn${post.handingTo() == null ? " go" : ""} big">${page.text("handover.send")}</button>
  <div class="stack tight" id="open-${post.post()}" data-live>
    @if(post.handingTo() == null)@template.watch.openItems(page, items)@endif
    @for(String id : items.stream().map(TodoItem::statementId).filter(each -> each != null).distinct().limit(64).toList())
      @template.part.hidden(form, "openItems", id)
    @endfor
  </div>
`)
