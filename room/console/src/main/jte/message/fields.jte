<%-- What a message says, as the fields of a card. Its own page has the coordinates. --%>
@import hotline.console.page.Format
@import hotline.console.present.PlaceName
@import hotline.console.present.LevelText
@import hotline.console.present.FlightText
@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
@param hotline.console.message.MessageText text
!{var message = text.message();}
!{var readBack = message.understood().readBack();}
@if(!text.cardText().isEmpty())<p><span lang="${message.language()}">${Format.userText(text.cardText())}</span></p>@endif
<dl class="facts whole">
  @if(message.place() != null)@template.part.fact(page.text("field.where"), PlaceName.of(page, message.place()))@endif
  @if(message.band() != null)@template.part.fact(page.text("field.level"), Format.isolateValue(LevelText.flyable(page, message.band(), message.place())))@endif
  @if(!message.notices().isEmpty())
    @template.part.fact(page.text("flights.title"), page.localise(message.notices().stream().map(each -> FlightText.link(page, each, each)).toList()))
  @endif
  @template.part.fact(page.text(text.isInEffect() ? "field.since" : "field.sent"), page.time(text.firstPassedAt()))
</dl>
@for(var note : message.understood().notes())<p>${page.localise(note)}</p>@endfor
@if(readBack != null)
  <p>@if(!readBack.same())${AlarmShapes.renderLabelledShape("p2", page.text("message.not-agreed"))}@endif ${page.localise(readBack.words())}</p>
@endif
