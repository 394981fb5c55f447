<%-- One row of the banner. It has its own key, so a press that began on one alarm cannot reach the next.
     The answers come last, so that they stay in their place when "Acknowledge" goes. --%>
@import hotline.api.request.Right
@import hotline.api.view.MessagingViews
@import hotline.console.message.MessageText
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Form
@import hotline.console.page.Format
@import hotline.console.todo.AlarmBanner
@import hotline.console.todo.ItemCard
@param hotline.console.page.PageContext page
@param AlarmBanner banner
@param hotline.api.query.TodoItem item
!{var message = item.subjectAs(MessagingViews.Message.class);}
!{var text = new MessageText(page, message);}
!{var shortTitle = hotline.alarms.KeepOutTitles.onCard(item);}
!{boolean fits = AlarmBanner.fits(page, item);}
!{String address = item.flood() == null ? page.messageUrl(message.id()) : "/messages/flood?key=" + item.flood().key();}
<li class="item p1${item.sounds() ? " alarm-banner" : ""}" data-state="${item.state().name().toLowerCase(java.util.Locale.ROOT)}"
    data-key="${item.key()}" data-late="${item.isAlarm() && text.isOverdue()}" data-select="${ItemCard.selectionKey(item)}" data-id="${item.id()}">
  <span class="shape">${AlarmShapes.renderShape("p1")}</span>
  <div class="what">
    <h3><span id="${banner.isNext(item) ? "alarm-title" : null}" role="alert">${shortTitle.map(each -> page.text("message.from", each, Format.party(message.from()))).orElseGet(() -> ItemCard.title(page, item))}</span></h3>
    <div class="content-of">
      @if(banner.isNext(item) && banner.furtherAlarms() > 0)<b>${page.text("frame.banner.more", banner.furtherAlarms())}</b> ·@endif
      @if(!fits)
        <p>@if(message.late())<b>${page.text("message.late")}</b> · @endif${page.text("frame.banner.sent", message.signed())} · <b>${page.text("frame.banner.long")}</b></p>
      @elseif(item.flood() != null)
        ${banner.list().renderBody(page, item)}
      @else
        @template.todo.messageFacts(page, text, banner.list().adviceMode())
      @endif
      @if(fits && item.flood() == null)<a href="${address}">${page.text("todo.details")}</a>@endif
    </div>
  </div>
  @if(item.time() != null)<span class="left" aria-live="off">@template.todo.timer(page, item)</span>@endif
  <div class="actions">
    @if(item.isAlarm())
      <div data-key="accept">@template.todo.acceptAlarm(page, item)</div>
    @elseif(item.sounds() && page.may(Right.URGENT))
      !{var form = Form.forAction(page, "/act/todo/accept").withFields("item");}
      @template.part.form(form, css = "accept", body = @`
        @template.part.button(form, "item", item.key(), label = @`${page.text("todo.flood.accept")} <kbd>F2</kbd>`)
      `)
    @endif
    @if(!fits)
      <a class="btn big" href="${address}">${page.text("frame.banner.open")}</a>
    @elseif(item.flood() == null)
      <div class="answers" data-key="answers">@template.todo.answers(page, text)</div>
    @endif
  </div>
</li>
