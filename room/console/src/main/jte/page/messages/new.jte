<%-- A new message. Only its kind is required. --%>
@import hotline.api.request.Right
@import hotline.console.page.Option
@import hotline.api.request.MessageField
@import hotline.api.view.MessageKind
@import hotline.api.request.MessageRequest
@import java.util.List
@import hotline.api.view.LineAction
@param hotline.console.page.PageContext page
!{var form = page.form(MessageRequest.Send.class);}
!{var offered = java.util.Arrays.stream(MessageKind.values()).filter(page.permissions()::allows).toList();}
!{var kinds = Option.of(offered, MessageKind::word, kind -> page.word("message.kind", kind));}
<main class="page side" id="main">
  @template.part.pane("nm", page.text("message.form.heading"), body = @`
    @template.part.form(form, kind = MessageKind.STOP.word(), body = @`
      @if(!page.may(Right.SPEAK) && page.may(Right.URGENT))
        <p class="note"><a href="/sign-in">${page.text(page.may(Right.RESPOND) ? "message.form.idle" : "message.form.expired")}</a></p>
      @endif
      @template.part.refused(page, LineAction.TEXT, page.permissions())
      @template.part.select(form, "kind", page.text("message.form.kind"), kinds, preset = MessageKind.TEXT.word())
      <fieldset class="row">
        <legend class="soft xs">${page.text("message.form.to")}</legend>
        @for(var party : page.otherParties())
          !{boolean chosen = page.request().form().getOrDefault("to", List.of()).contains(party.party());}
          <label class="field">
            <input type="checkbox" name="${form.checkedFieldName("to")}" value="${party.party()}" checked="${chosen}">
            ${page.partyBadge(party.party(), true)}
          </label>
        @endfor
      </fieldset>
      @template.part.area(form, "text", page.text("message.form.text"), max = 1000)
      @template.message.where(form)
      @template.part.field(form, "notices", page.text("message.form.notices"), max = 200)
      @template.part.field(form, "replyWithinSeconds", page.text("message.form.reply"), max = 6)
      @for(var field : MessageField.ALL)
        @template.part.field(form, field.name(), page.word("message.form", field.name()), max = field.offered().max())
      @endfor
      <div class="send-bar"><button class="btn go big">${page.text("message.form.send")}</button></div>
    `)
  `)
  @template.part.pane("nl", page.text("message.about"), body = @`
    @if(!page.hasUrgentProfile())<p>${page.text("message.about.ways")}</p>@endif
    <p>${page.text("message.about.later")}</p>
    <p>${page.text("message.about.silence")}</p>
  `)
</main>
