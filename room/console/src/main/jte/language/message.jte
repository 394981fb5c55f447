<%-- The meaning of a message and its answers, beside the original. Free text is never translated by the program. --%>
@import hotline.console.present.PlaceName
@import hotline.console.present.LevelText
@import hotline.console.page.Format
@import hotline.console.page.Html
@import hotline.console.page.Phrases
@import hotline.api.view.FlightViews
@import hotline.api.view.MessagingViews
@import java.util.Map
@param hotline.console.page.PageContext page
@param MessagingViews.Message message
!{var phrases = Phrases.current();}
@if(phrases.hasTranslation("message." + message.kind()))
  !{boolean words = message.text() != null && !message.text().isEmpty();}
  !{boolean interpreted = message.understood().translations().stream()
    .anyMatch(each -> phrases.language().code().equals(each.language()));}
  !{var notices = message.notices().stream()
    .map(id -> Format.isolateValue(page.findNotice(id).map(FlightViews.Notice::reference).orElse(Format.abbreviateDigest(id))))
    .toList();}
  <div class="translation">
    <p>
      ${phrases.render("message." + message.kind(), "party", Html.of(@`<b>${Format.party(message.from())}</b>`))}
      @if(message.place() != null)${phrases.render("part.place", "place", PlaceName.withCoordinates(page, message.place()))} @endif
      @if(message.band() != null)${phrases.render("part.levels", "levels", LevelText.of(message.band()))} @endif
      @if(!notices.isEmpty())${phrases.render("part.notices", "notices", page.localise(notices))} @endif
      @if(message.replyBy() != null)
        ${phrases.render("part.reply", "time", page.time(message.replyBy()))}
      @else
        ${phrases.render("part.sent", "time", page.time(message.signed()))}
      @endif
      @if(words && !interpreted)
        ${phrases.render("freetext", "language", Format.isolateValue(message.language() == null ? "?" : message.language()))}
      @elseif(!words && message.place() == null && message.band() == null && notices.isEmpty())
        ${phrases.render("part.nothing")}
      @endif
      @for(var answer : message.answers())
        ${phrases.render("answer", Map.of(
          "party", Html.of(Format.party(answer.party())),
          "word", Html.of(answer.word()),
          "meaning", phrases.render("answer." + answer.word())))}
      @endfor
    </p>
    <p class="xs soft">${phrases.render("original")}</p>
  </div>
@endif
