<%-- Two sheets for when the line is down. The first: one message and its voice script. --%>
@import hotline.console.present.PlaceName
@import hotline.console.message.MessageText
@import hotline.console.page.Format
@import hotline.console.page.Texts
@import hotline.console.record.SpokenCode
@import hotline.api.view.LineMode
@import hotline.api.view.FlightViews
@import hotline.api.view.MessagingViews
@import java.util.List
@import java.util.Optional
@param hotline.console.page.PageContext page
@param Optional<MessagingViews.Message> message
!{var line = page.line();}
!{var us = Format.party(line.party());}
!{var code = SpokenCode.encodeRootHash(line.record().root());}
!{String lifting = page.text("message.lifting").toPlainText();}
!{var kind = message.filter(each -> !each.understood().isCallSignal())
    .map(each -> new MessageText(page, each).isLifting() ? lifting : each.understood().keepOut() != null ? "KEEP OUT" : each.kind().word()).orElse("…");}
!{var passed = message.map(MessagingViews.Message::passed);}
!{var sent = passed.or(() -> message.map(MessagingViews.Message::signed));}
!{var from = message.map(MessagingViews.Message::from).map(Format::party);}
!{var to = message.map(MessagingViews.Message::to).map(all -> all.isEmpty() ? page.text("paper.everyone") : page.localise(all));}
!{var replyBy = message.map(MessagingViews.Message::replyBy).map(Format::clockTime);}
!{var levels = message.map(MessagingViews.Message::band).map(FlightViews.Band::text);}
<main class="paper" id="main">
  <p class="noprint row paper-top">
    <span>${page.text("paper.print")}</span>
    @if(!page.hasUrgentProfile())<a class="btn" href="/stick">${page.text("stick.take")}</a>@endif
  </p>
  <section class="sheet" aria-labelledby="ph">
    <div class="top2">
      <div>
        <h1 id="ph">${page.text("paper.heading")}</h1>
        @if(line.mode() != LineMode.LIVE)<h2>${page.word("paper.mode", line.mode())}</h2>@endif
        <p>${Format.userText(line.name())} · ${page.text("paper.printed", Texts.localise(page.now()), us)}</p>
        <p>${page.text("paper.use")}</p>
      </div>
      @if(!page.hasUrgentProfile())
        <div class="digest">
          <div>${page.text("paper.code")}</div>
          <div class="code">${Format.isolateValue(code)}</div>
          <div>${page.text("record.size", line.record().size(), line.record().confirmedSize())}</div>
        </div>
      @endif
    </div>
    <h2>${page.text("paper.message")}</h2>
    <div class="boxes">
      <div class="w12 kinds">
        <b>${page.text("paper.circle")}</b>
        @for(String each : List.of("STOP", "KEEP OUT", "DISTRESS", "WARNING", "QUERY", "NOTICE", "LINE-CHECK", "TEXT", "ANSWER", lifting))
          @if(each.equals(kind))<b>☒ ${each}</b>@else<span>${each}</span>@endif
        @endfor
      </div>
      @template.record.box(page.text("paper.from"), from, us)
      @template.record.box(page.text("paper.to"), to)
      @template.record.box(page.text("paper.number"), message.map(MessagingViews.Message::id).map(Format::abbreviateDigest))
      @template.record.box(page.text("paper.language"), message.map(MessagingViews.Message::language))
      @template.record.box(page.text("paper.time"), sent.map(Format::clockTime), "__ : __ : __ Z")
      @template.record.box(page.text("paper.date"), sent.map(Format::date), "____ / ____ / ____")
      @template.record.box(page.text("paper.reply-by"), replyBy, "__ : __ Z")
      @template.record.box(page.text("paper.levels"), levels, "FL ___ – FL ___")
      @template.record.box(page.text("paper.position"), message.map(MessagingViews.Message::place).map(place -> PlaceName.withCoordinates(page, place)),
        blank = "N / S __ ° __ . _ ′   E / W ___ ° __ . _ ′", css = "w12")
      !{var words = message.map(each -> each.textWithoutDetailsNote());}
      !{gg.jte.Content marked = @`<span lang="${message.orElseThrow().language()}">${Format.userText(words.orElseThrow())}</span>`;}
      @template.record.box(page.text("paper.text"), words.map(_ -> marked),
        css = "w12 tall")
    </div>
    <h2>${page.text("paper.answer")}</h2>
    <div class="boxes">
      <div class="w12 kinds">
        <b>${page.text("paper.circle")}</b>
        @for(String answer : page.textColumns("paper.answers"))<span>${answer}</span>@endfor
      </div>
      @template.record.box(page.text("paper.read-back"), css = "w6")
      @template.record.box(page.text("paper.same"))
      @template.record.box(page.text("paper.action"), blank = "__ : __ Z")
      @template.record.box(page.text("paper.sender"), css = "w4")
      @template.record.box(page.text("paper.receiver"), css = "w4")
      @template.record.box(page.text("paper.received"), css = "w4")
    </div>
    <h2>${page.text("paper.script")}</h2>
    <ol class="script">
      <li><q>${page.text("paper.say.call", us)}</q></li>
      @if(!page.hasUrgentProfile())
        <li><span>
          <q>${page.text("paper.say.code", line.record().size(), SpokenCode.spellOut(code))}</q>
          ${page.text("paper.do.code")}
        </span></li>
      @endif
      <li><span>
        <q>${page.word("paper.mode", line.mode())} ${page.text("paper.say.kind", kind)}</q>
        @if(passed.isPresent())
          <q>${page.text("paper.say.later", Format.clockTime(passed.get()), Texts.localise(message.get().signed()))}</q>
        @endif
        ${page.text("paper.do.read")}
      </span></li>
      <li><span><q>${page.text("paper.say.read-back")}</q> ${page.text("paper.do.match")}</span></li>
      <li><q>${page.text("paper.say.answer")}</q></li>
    </ol>
  </section>
  <section class="sheet" aria-labelledby="pn">
    <h2 id="pn">${page.text("paper.situation", page.now())}</h2>
    @template.profile.note(page)
    !{var keepOuts = page.keepOuts().stream().filter(each -> each.period() != hotline.api.view.KeepOutViews.KeepOutPeriod.OVER).toList();}
    @if(!keepOuts.isEmpty())
      @template.record.printed(page, page.textColumns("paper.keep-outs.columns"), keepOuts.size() - 12, rows = @`
        @for(var keepOut : keepOuts.stream().limit(12).toList())
          <tr>
            <th scope="row">${page.localise(hotline.alarms.KeepOutTitles.of(keepOut.from(), false, keepOut.area().label()))}</th>
            <td>${page.localise(hotline.api.input.FamiliarNotation.of(keepOut.area().words()))}@if(!keepOut.area().band().atStandardPressure()) (${Format.isolateValue(keepOut.area().label().levels())})@endif</td>
            <td>${page.localise(keepOut.summary())}</td>
          </tr>
        @endfor
      `)
    @endif
    @if(page.api().urgentOnly().isPresent())
      <p>${page.text("paper.no-record")}</p>
    @else
      @template.record.situation(page)
    @endif
  </section>
</main>
