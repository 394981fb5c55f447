<%-- A keep-out on its first card. The alarm stream does not wait for the affected flights ("deferred"),
     which the next update of the page brings. --%>
@param hotline.console.page.PageContext page
@param hotline.api.view.MessagingViews.Message message
@param boolean deferred
!{var keepOut = deferred ? null : page.findKeepOut(message.id()).orElse(null);}
!{var area = keepOut == null ? message.understood().keepOut() : keepOut.area();}
@template.keepout.fields(page, area, message, ours = @`
  <div data-advice="${message.id()}" data-kept="${deferred}">
    @if(keepOut != null)
      @template.keepout.effect(page, keepOut.affected(), keepOut.summary(), 5)
    @else
      <span class="note">${page.text("keep-out.card.unknown")}</span>
    @endif
  </div>
`)
