<%-- One flight, its conflicts, and what can be done about it. --%>
@import hotline.console.map.LocationText
@import hotline.console.present.FlightText
@import hotline.console.map.MapDrawing
@import hotline.console.notice.NoticePage
@import hotline.console.page.DeliveryProgress
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.api.view.FlightViews
@import java.util.List
@import hotline.api.view.ConflictState
@import hotline.api.view.NoticeStatus
@param hotline.console.page.PageContext page
@param FlightViews.Notice notice
!{var conflicts = NoticePage.conflictsOf(page, notice);}
!{var flight = FlightText.of(page, notice);}
<main class="page side" id="main">
  <div class="stack gap1">
    @template.part.pane("nf", @`${page.partyBadge(notice.party(), true)} · ${flight.state()}`, live = "facts",
        aside = @`
      @template.notice.mode(page, notice.mode())
      @if(!NoticePage.isOver(page, notice) && !page.isReplay())<a class="btn" href="${FlightText.mapUrl(notice.entity())}">${page.text("search.on-map")}</a>@endif
    `, body = @`
      @if(page.line().parties().stream().noneMatch(each -> each.party().equals(notice.party())))
        <p>${page.text("notice.party-left")}</p>
      @endif
      <dl class="kv">
        @if(notice.seen() != null)
          <dt>${AlarmShapes.renderLabelledShape("p2", page.text("notice.seen"))}</dt>
          <dd>${page.localise(notice.seen().words())} · ${Format.timeToTheSecond(notice.seen().at(), page.now())}</dd>
        @endif
        @template.notice.facts(page, flight)
        @if(flight.hasCallSign() && !page.hasUrgentProfile())@template.part.fact(page.text("flight.reference"), Format.isolateValue(notice.reference()))@endif
        @if(notice.own() && notice.delivery().confirmed() == null && !page.hasUrgentProfile())
          @template.part.fact(page.text("notice.progress"), page.text("flights.remark.unconfirmed"))
        @endif
        @for(var covered : notice.covered())
          @template.part.fact(page.text("notice.condition-of", Format.party(covered.party())), page.localise(hotline.api.input.FamiliarNotation.of(covered.why())))
        @endfor
        @for(var crossing : notice.crossings())
          <dt>${page.word("map.sort", crossing.sort())}</dt>
          <dd>${crossing.late() ? AlarmShapes.renderLabelledShape("p3", page.localise(crossing.words())) : page.localise(crossing.words())}</dd>
        @endfor
        @if(!notice.release().isEmpty())@template.part.fact(page.text("notice.released"), page.localise(notice.release()))@endif
        @for(var message : NoticePage.latestReadBacks(page, notice))
          !{var answer = NoticePage.ownersAnswer(notice, message);}
          <dt>
            <a href="${page.messageUrl(message.id())}">${page.text("read-back.by", Format.party(message.from()))}</a>
          </dt>
          <dd>
            @if(!message.understood().readBack().same())
              ${AlarmShapes.renderLabelledShape("p2", page.text("read-back.not-agreed", message.understood().readBack().words()))}
            @elseif(answer.isPositive())
              ${page.text("read-back.agreed", answer)}
            @elseif(answer.isNegative())
              ${AlarmShapes.renderLabelledShape("p2", page.text("read-back.not-agreed", answer))}
            @else
              ${page.text("read-back.waits")}
            @endif
          </dd>
        @endfor
      </dl>
      @template.notice.levels(page, notice, conflicts.stream().anyMatch(each -> NoticePage.isOpen(page, each)))
      @if(flight.sortie().isPresent())
        @template.notice.legs(page, flight.sortie().get())
        @template.notice.profile(page, flight.sortie().get(), conflicts.stream().filter(each -> NoticePage.isOpen(page, each)).limit(10).toList())
      @endif
      !{var open = conflicts.stream().filter(each -> each.state() != ConflictState.CLEARED).toList();}
      !{boolean isPast = notice.state() == NoticeStatus.ENDED || (notice.state() == NoticeStatus.ACCEPTED && notice.end().isBefore(page.now()));}
      @if(notice.broad() != null)@template.notice.broad(page, notice.broad(), flight.summary(), isPast)@endif
      ${MapDrawing.createSmall(page, List.of(notice), open).pane()}
      @if(!notice.own() && !notice.volumes().isEmpty())<p class="soft">${page.text("notice.partly-known")}</p>@endif
      @template.part.details(page, body = @`
        <dl class="kv">
          @template.part.fact(page.text("notice.progress"), page.text("notice.version", flight.state(), notice.version()))
          @template.part.fact(page.text("flight.position"), page.localise(LocationText.describeLocation(page, notice)))
          @if(notice.broad() != null)@template.part.fact(page.text("broad.squares"), Format.isolateWrappableValue(String.join(" ", notice.broad().squares())))@endif
          <dt>${page.text("flight.recorded")}</dt>
          <dd>${Format.isolateValue(hotline.console.present.LevelText.flyable(notice.band()))} · ${Format.periodHtml(notice.start(), notice.end(), page.now())}</dd>
          @if(notice.release().isEmpty())@template.part.fact(page.text("notice.released"), page.text("notice.nobody"))@endif
        </dl>
        @template.language.notice(page, notice, conflicts)
        ${DeliveryProgress.renderForNotice(notice.delivery(), page.now(), !page.hasUrgentProfile())}
        <p>${Format.isolateWrappableValue(notice.entity())}</p>
      `)
    `)
    @template.part.pane("nm", page.text("notice.conflicts"), live = "meets", body = @`
      !{var obstacles = hotline.console.notice.ObstacleForm.obstaclesOf(page, notice.entity());}
      @template.notice.obstacles(page, obstacles, entity = notice.entity())
      @if(conflicts.isEmpty() && page.hasUrgentProfile())
        @template.profile.note(page)
      @elseif(conflicts.isEmpty())
        @if(hotline.console.notice.FlightMeetings.unintendedOf(page, notice.entity()).isEmpty())<p class="soft">${page.text("notice.no-conflict")}</p>@endif
      @else
        <div class="scroll">@template.notice.conflicts(page, notice, conflicts.stream().limit(60).toList())</div>
      @endif
      @template.notice.meetings(page, notice.entity())
      @for(var dispute : notice.disputes())
        <p>
          ${AlarmShapes.renderLabelledShape("p2", page.text("notice.disputed-by", Format.party(dispute.party())))}
          · ${page.word("notice.ground", dispute.ground())} · ${Format.userText(dispute.reason())}
          · ${page.time(dispute.said())}
        </p>
      @endfor
    `)
    @if(notice.own() && !page.isReplay() && !page.hasUrgentProfile())@template.notice.given(page, notice)@endif
  </div>
  @if(!page.isReadOnly())
    <div class="stack gap1">
      @if(notice.own())
        @template.notice.own(page, flight, conflicts)
      @else
        @template.notice.other(page, notice)
      @endif
    </div>
  @endif
</main>
