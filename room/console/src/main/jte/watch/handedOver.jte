<%-- The note of the latest handover and, until the watch is taken, the items that are open now. --%>
@import hotline.console.page.Format
@import hotline.console.todo.TodoList
@import hotline.api.view.MessagingViews
@param hotline.console.page.PageContext page
@param MessagingViews.Watch post
<div class="contents" id="handed-${post.post()}" data-live>
  @if(post.note() != null)
    <p class="note">${page.text("handover.note")}</p>
    <blockquote>${Format.userText(post.note())}</blockquote>
  @endif
  @if(post.handingTo() != null)
    !{var items = TodoList.of(page).itemsToHandOver();}
    <fieldset class="stack tight" data-key="${post.handingTo()}">
      <div class="stack tight">
        @template.watch.briefing(page, post, items)
        @template.watch.openItems(page, items)
        @for(String id : post.open())
          @if(items.stream().noneMatch(item -> id.equals(item.statementId())) && page.view().messages().message(id).isPresent())
            <p><a href="${page.messageUrl(id)}">${page.text("handover.closed")}</a></p>
          @endif
        @endfor
      </div>
      <label><input type="checkbox" name="read" value="yes" required> ${page.text("handover.read")}</label>
    </fieldset>
  @endif
</div>
