<%-- The latest messages, and the way to write one. --%>
@import hotline.console.message.MessageList
@import hotline.api.view.CallViews.CallPart
@import hotline.api.view.MessageKind
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
@param MessageList list
@template.part.pane("hg", page.text("messages.latest"), aside = @`
  ${page.text("messages.order")} ·
  @if(MessageList.showsReports(page))
    <a href="${page.urlFor("/messages")}">${page.text("messages.reports.hide")}</a>
  @else
    <a href="/messages?show=all${page.isReplay() ? "&at=" + page.now() : ""}">${page.text("messages.reports.show")}</a>
  @endif
`, flush = true, body = @`
  @if(page.offers(Right.SPEAK))
    <form class="foot row" method="get" action="/messages/new" id="write" data-live>
      <span class="soft">${page.text("messages.write")}</span>
      @for(var kind : MessageKind.values())
        @if(page.permissions().allows(kind))
          <button class="btn" data-key="${kind.word()}" name="kind" value="${kind.word()}">${page.word("message.kind", kind)} …</button>
        @endif
      @endfor
    </form>
  @endif
  !{long requests = page.api().urgentOnly().isPresent() ? 0 : page.activeConflicts().filter(each -> each.asksThisPartyToMove()).count();}
  <ol id="thread" data-live>
    @if(requests > 0 && !MessageList.showsReports(page))
      <li class="msg" data-key="requests"><a href="${page.urlFor("/flights")}">${page.text("messages.requests", requests)}</a></li>
    @endif
    @for(var message : list.messages())
      @if(!message.understood().isCallSignal())
        @template.message.item(page, message)
      @elseif(message.understood().call().part() == CallPart.RING)
        @template.message.callSignal(page, message)
      @endif
    @else
      @if(requests == 0)<li class="msg soft">${page.text("messages.none")}</li>@endif
    @endfor
  </ol>
`)
