<%-- The banner of an incoming STOP or DISTRESS. The alarm stream delivers it with the to-do list.
     Each alarm has its own key, so a press that began on one alarm cannot acknowledge the next. --%>
@import hotline.api.request.Right
@import hotline.api.view.MessagingViews
@import hotline.console.message.MessageText
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Form
@import hotline.console.page.Format
@import hotline.api.query.TodoItem
@import hotline.console.todo.ItemCard
@import java.util.List
@param hotline.console.page.PageContext page
@param List<TodoItem> items
<div id="alarm-banner" data-live>
  @if(!items.isEmpty())
    !{var item = items.getFirst();}
    !{var message = item.subjectAs(MessagingViews.Message.class);}
    !{var text = new MessageText(page, message);}
    !{var shortTitle = hotline.alarms.KeepOutTitles.onCard(item);}
    <section class="alarm-banner" data-key="${item.key()}" aria-labelledby="alarm-title">
      ${AlarmShapes.renderShape("p1")}
      <div class="what">
        <h2><span id="alarm-title" role="alert">${shortTitle.map(each -> page.text("message.from", each, Format.party(message.from()))).orElseGet(() -> ItemCard.title(page, item))}</span></h2>
        <p>
          @if(items.size() > 1)<b>${page.text("frame.banner.more", items.size() - 1)}</b> ·@endif
          @if(message.late())<b>${page.text("message.late")}</b> ·@endif
          ${page.text("frame.banner.sent", message.signed())}
          <%-- The end of a text can reverse its beginning, so it is shown in full or not at all. --%>
          @if(message.understood().keepOut() != null)
            · ${page.localise(hotline.console.present.KeepOutPhrases.inOneLine(message.understood(), page.now()))}
          @elseif(!text.fitsBanner())
            · <b>${page.text("frame.banner.long")}</b>
          @elseif(!text.cardText().isEmpty())
            · <span lang="${message.language()}">${Format.userText(text.cardText())}</span>
          @endif
        </p>
      </div>
      @if(item.time() != null)<span class="elapsed">@template.todo.timer(page, item)</span>@endif
      <div class="actions">
        <a class="btn big" href="${page.messageUrl(message.id())}">${page.text("frame.banner.open")}</a>
        @if(item.isAlarm())
          @template.todo.acceptAlarm(page, item)
        @elseif(page.may(Right.URGENT))
          !{var form = Form.forAction(page, "/act/todo/accept").withFields("item");}
          @template.part.form(form, css = "accept", body = @`
            @template.part.button(form, "item", item.key(), label = @`${page.text("todo.flood.accept")} <kbd>F2</kbd>`)
          `)
        @endif
      </div>
    </section>
  @endif
</div>
