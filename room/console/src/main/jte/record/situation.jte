<%-- The second sheet of the paper form. --%>
@import hotline.console.present.FlightText
@import hotline.console.page.Format
@import hotline.api.view.AllocatedLevels
@import hotline.api.view.TermsState
@import java.util.List
@param hotline.console.page.PageContext page
!{var blank = Format.isolateValue("__ : __ Z");}
@template.record.printed(page, page.textColumns("paper.flights.columns"), page.upcomingNotices().count() - 20, rows = @`
  @for(var notice : page.upcomingNotices().limit(20).toList())
    !{var flight = FlightText.of(page, notice);}
    <tr>
      <th scope="row">@if(flight.hasCallSign())${Format.userText(flight.name())} · @endif${Format.isolateValue(notice.reference())}</th>
      <td>${Format.party(notice.party())}</td>
      <td>${notice.category()}</td>
      <td>${Format.isolateWrappableValue(flight.levelsText())}</td>
      <%-- The form may be read out to another party, so it has only the period of a broad flight's blocks. --%>
      !{boolean isBroad = notice.broad() != null;}
      <td>${Format.isolateWrappableValue(Format.periodText(isBroad ? notice.start() : flight.start(), isBroad ? notice.end() : flight.end(), page.now()))}</td>
    </tr>
  @endfor
`)
@for(var levels : page.fromCurrentTerms(terms -> terms.state() == TermsState.IN_FORCE && terms.levels() != null ? List.of(terms.levels()) : List.<AllocatedLevels>of()))
  <h2>${page.text("levels.title")}</h2>
  @template.terms.levels(page, levels)
@endfor
<h2>${page.text("paper.unsent")}</h2>
@template.record.printed(page, page.textColumns("paper.unsent.columns"), page.line().outbox().waiting() - 12, rows = @`
  @for(var waiting : page.line().outbox().statements().stream().limit(12).toList())
    <tr>
      <th scope="row">${Format.abbreviateDigest(waiting.id())}</th>
      <td>${waiting.kind()}</td>
      <td>${page.time(waiting.signed())}</td>
      <td>${page.localise(waiting.why())}</td>
      <td>${blank}</td>
    </tr>
  @endfor
`)
<h2>${page.text("paper.unanswered")}</h2>
!{var open = page.view().messages().messages(60).stream().filter(page::awaitsReply).toList();}
@template.record.printed(page, page.textColumns("paper.unanswered.columns"), open.size() - 12, rows = @`
  @for(var message : open.stream().limit(12).toList())
    <tr>
      <th scope="row">${Format.abbreviateDigest(message.id())}</th>
      <td>${Format.party(message.from())}</td>
      <td>${new hotline.console.message.MessageText(page, message).kindName()}</td>
      <td>${page.time(message.replyBy())}</td>
      <td>${blank}</td>
    </tr>
  @endfor
`)
<h2>${page.text("paper.always")}</h2>
<p>${page.text("paper.always.text")}</p>
<h2>${page.text("paper.log")}</h2>
<div class="log-wide">
  @template.record.printed(page, page.textColumns("paper.log.columns"), 0, rows = @`
    @for(int row = 0; row < 8; row++)<tr><th scope="row">${blank}</th><td></td><td></td><td></td><td></td></tr>@endfor
  `)
</div>
