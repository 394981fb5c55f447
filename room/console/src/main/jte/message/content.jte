<%-- What a message says: words, place, heights, flights, and how a read-back compares. --%>
@import hotline.api.view.ConflictName
@import hotline.api.view.MessageKind
@import hotline.console.present.PlaceName
@import hotline.console.present.LevelText
@import hotline.console.present.FlightText
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.api.view.MessagingViews
@param hotline.console.page.PageContext page
@param MessagingViews.Message message
@param String words
@if(message.understood().keepOut() != null)
  ${page.localise(hotline.console.present.KeepOutPhrases.inOneLine(message.understood(), page.now()))}
@elseif(!words.isEmpty())
  <span lang="${message.language()}">${Format.userText(words)}</span>
@endif
<%-- On one line, the numbers of the words and of the place run together, most of all right to left. --%>
@if(!words.isEmpty() && message.place() != null)<br>@endif
@if(message.place() != null)${page.text("message.place", PlaceName.withCoordinates(page, message.place()))}@endif
@if(message.band() != null)${LevelText.of(message.band())}@endif
@if(message.kind() == MessageKind.CONFLICT && message.notices().size() == 2)
  <b>${Format.isolateValue(ConflictName.of(message.notices().getFirst(), message.notices().getLast()))}</b>
@endif
@for(String name : message.notices())
  ${FlightText.link(page, name, Format.abbreviateDigest(name))}
@endfor
@for(var note : message.understood().notes()) ${page.localise(note)} @endfor
!{var readBack = message.understood().readBack();}
@if(readBack != null)
  @if(!readBack.same())${AlarmShapes.renderLabelledShape("p2", page.text("message.not-agreed"))}@endif
  ${page.localise(readBack.words())}
@endif
