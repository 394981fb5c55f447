<%-- The messages that are in effect or unanswered, which may be older than the latest ones. --%>
@import hotline.console.message.MessageList
@import hotline.console.message.MessageText
@import hotline.console.page.AlarmShapes
@import java.util.Comparator
@param hotline.console.page.PageContext page
!{var items = page.api().messages().openItems();}
!{var open = java.util.stream.Stream.concat(items.messages().stream(), items.floods().stream().map(flood -> flood.newest()))
    .filter(each -> each.kind().isInEffectUntilLifted() || page.awaitsReply(each))
    .filter(each -> MessageList.showsReports(page) || !MessageList.isReport(each))
    .sorted(Comparator.comparing(each -> !each.kind().isInEffectUntilLifted())).toList();}
<div id="open-messages" data-live>
  @if(!open.isEmpty())
    @template.part.pane("mo", page.text("messages.open"), body = @`
      <ul class="list">
        @for(var message : open.stream().limit(8).toList())
          !{var text = new MessageText(page, message);}
          !{String priority = AlarmShapes.priorityOf(text.kind());}
          <li>
            <span class="pri ${priority}">${AlarmShapes.renderShape(priority)}</span>
            <div><a class="strong" href="${page.messageUrl(message.id())}">${text.headlineWithSubject()}</a></div>
            ${page.time(message.signed())}
          </li>
        @endfor
      </ul>
      @if(open.size() > 8 || !items.floods().isEmpty())<p><a href="/todo">${page.text("messages.open.all")}</a></p>@endif
    `)
  @endif
</div>
