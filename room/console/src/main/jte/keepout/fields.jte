<%-- The facts of a keep-out. "ours" states what it means for this party; a preview has no message. --%>
@import hotline.console.page.Format
@import hotline.console.present.KeepOutPhrases
@param hotline.console.page.PageContext page
@param hotline.api.view.KeepOutViews.KeepOutArea area
@param hotline.api.view.MessagingViews.Message message
@param gg.jte.Content ours
!{var label = area.label();}
!{var change = label.change();}
!{var earlierWhere = change == null ? null : change.where();}
!{var earlierLevels = change == null ? null : change.levels();}
!{var start = KeepOutPhrases.start(area.start(), area.end(), page.now());}
!{var earlierStart = change == null ? start : KeepOutPhrases.start(change.start(), area.end(), page.now());}
!{boolean sameEnd = change == null || java.util.Objects.equals(change.end(), area.end());}
<dl class="facts whole">
  @if(message != null && !message.own())@template.part.fact(page.text("field.from"), Format.party(message.from()))@endif
  @if(message != null && page.otherParties().size() > 1)
    @template.part.fact(page.text("field.to"), String.join(", ", message.understood().addressees().stream().map(Format::party).toList()))
  @endif
  @template.part.fact(page.text("field.where"), value = @`@template.keepout.changed(page, earlierWhere, label.where())`)
  !{var aboveGround = message == null ? null : hotline.api.input.CeilingEstimate.of(message).orElse(null);}
  @template.part.fact(page.text("field.level"), value = @`@template.keepout.changed(page, earlierLevels, label.levels())@if(aboveGround != null) ${page.text("keep-out.card.estimated", Format.userText(aboveGround))}@endif`)
  !{var ending = message == null ? null : KeepOutPhrases.ending(message.understood());}
  @template.part.fact(page.text("field.when"), value = ending != null ? page.localise(ending) : @`
    @template.keepout.changed(page, earlierStart.equals(start) ? null : earlierStart, start)
    @template.keepout.changed(page, sameEnd ? null : KeepOutPhrases.end(change.end(), page.now()), KeepOutPhrases.end(area.end(), page.now()))
  `)
  @template.part.fact(page.text("field.ours"), ours)
</dl>
<%-- Two descriptions of a place do not show whether one area contains the other. --%>
@if(earlierWhere != null && change.loss() != null)<p>${page.localise(change.loss())}</p>@endif
<details class="codes whole">
  <summary>${page.text("keep-out.card.exact")}</summary>
  <p lang="en" dir="ltr">${hotline.api.input.FamiliarNotation.of(label.exactWhere())}<br>${label.exactLevels()}<br>${KeepOutPhrases.exactPeriod(area)}</p>
</details>
