<%-- What would come of the flight in the form. draw.js draws the outline. --%>
@import hotline.console.present.PlaceName
@import hotline.console.present.LevelText
@import hotline.console.present.FlightText
@import hotline.console.map.DraftMap
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.api.view.NoticePreview
@import java.time.Duration
@import hotline.api.view.Certainty
@import hotline.alarms.TitleNames
@param hotline.console.page.PageContext page
@param NoticePreview checked = null
@param hotline.api.Reply refused = null
@param String outline = null
@param Boolean isRoute = false
@param hotline.api.view.EnteredSortie sortie = null
@param hotline.api.query.FlightCheck result = null
@param hotline.api.page.Pages.Request typed = null
@param java.util.List<hotline.api.view.FlightObstacle> obstacles = java.util.List.of()
@param hotline.api.view.LevelFinding levels = null
@param hotline.text.Sentence terrain = null
@param hotline.text.Sentence tolerances = null
!{var crossed = checked == null ? obstacles : checked.obstacles();}
!{long keepOuts = crossed.stream().filter(each -> each.keepOut()).count();}
!{var ownFlights = result == null || result.ownFlights() == null ? java.util.List.<String>of() : result.ownFlights();}
!{var map = checked == null ? null : new DraftMap(page, checked);}
<section class="pane verdict${checked == null && refused == null ? " unchecked" : ""}" id="check" data-outline="${outline}" data-route="${isRoute ? "true" : null}"
         data-figure="${map == null ? null : map.toJson()}" data-stays="${sortie == null ? null : hotline.console.map.Outlines.of(sortie.stays()).toString()}"
         data-obstacles="${crossed.isEmpty() ? null : hotline.console.notice.ObstacleForm.outlinesOf(crossed)}">
  @if(checked != null || refused != null)<p class="old">${page.text("notice.check.old")}</p>@endif
  @if(checked != null)
    !{var seen = checked.seen();}
    !{long exact = checked.conflicts().stream().filter(each -> each.certainty() == Certainty.EXACT).count();}
    !{long possible = checked.conflicts().size() - exact + checked.more();}
    <h2 id="check-said">
      @if(exact > 0)${AlarmShapes.renderLabelledShape("p2", page.text("notice.check.exact", exact))}@endif
      @if(possible > 0)${AlarmShapes.renderLabelledShape("p2", page.text("notice.check.possible", possible))}@endif
      @if(keepOuts > 0)${AlarmShapes.renderLabelledShape("p2", page.text("obstacle.keep-outs", keepOuts))}@endif
      @if(exact + possible + keepOuts == 0)
        ${page.hasUrgentProfile()
            ? page.text("profile.not-checked", page.line().urgentProfile().displayName())
            : checked.gaps().isEmpty()
                ? page.text("notice.check.clear", Format.clockTime(page.now()))
                : page.text("notice.check.not-known")}
      @endif
      @if(!ownFlights.isEmpty())${AlarmShapes.renderLabelledShape("p3", page.text("notice.check.own", ownFlights.size()))}@endif
    </h2>
    @for(var gap : checked.gaps())<p>${AlarmShapes.renderLabelledShape("p2", page.localise(gap))}</p>@endfor
    @if(checked.terrain() != null)<p id="terrain">${AlarmShapes.renderLabelledShape("p2", page.localise(checked.terrain()))}</p>@endif
    @if(sortie != null)@template.notice.profile(page, sortie, map.conflicts())@endif
    @for(var conflict : map.conflicts())
      <p>
        ${page.word("notice.conflict", conflict.certainty())} · ${page.partyBadge(conflict.otherParty(), false)}
        <a href="${page.noticeUrl(conflict.otherEntity())}">${Format.isolateValue(TitleNames.flightOf(conflict.otherParty(), conflict.otherReference()))}</a>
        · ${new hotline.console.conflict.ConflictText(page, conflict).levelsOfDraft()}
        · ${Format.periodHtml(conflict.overlapStart(), conflict.overlapEnd(), page.now())}
        @if(conflict.place() != null)· ${PlaceName.of(page, conflict.place())}@endif
      </p>
    @endfor
    @if(checked.levels() != null)@template.notice.draftLevels(page, checked.levels(), typed, result)@endif
    @if(result != null)
      <p id="advice">${page.localise(hotline.console.notice.ObstacleForm.summaryWithoutObstacles(result))}</p>
      @if(result.alternative() != null)@template.notice.alternative(page, typed, result.alternative())@endif
      @if(!page.hasUrgentProfile())<p class="soft">${page.text("notice.check.enquired")}</p>@endif
    @endif
    @template.notice.obstacles(page, crossed, typed = typed)
    @template.notice.tolerances(page, tolerances)
    @if(possible > 0 && result == null)<p class="soft">${page.text("notice.check.possible-means")}</p>@endif
    @if(checked.route() != null && !isRoute)<p id="corridor">${page.localise(checked.route())}</p>@endif
    @if(seen.late())
      <p>${AlarmShapes.renderLabelledShape("p3", page.text("notice.check.late", Duration.ofSeconds(checked.leadSeconds())))}</p>
    @endif
    @for(var crossing : checked.crossings())<p>${page.text("notice.crossing", crossing.words())}</p>@endfor
    @for(var covered : seen.covered())
      <p>${page.text("notice.condition-of", Format.party(covered.party()))}: ${page.localise(hotline.api.input.FamiliarNotation.of(covered.why()))}</p>
    @endfor
    <div class="stack tight" id="seen">
      @if(checked.broad() != null)
        @if(sortie != null && !new hotline.console.notice.SortieRows(typed.form()).isPresent())
          <p>${page.text("sortie.broad.cost")} ${page.text("sortie.broad.notation")}</p>
        @endif
        @template.notice.blocks(page, checked.broad())
      @else
        !{var times = Format.periodHtml(seen.start(), seen.end(), page.now());}
        @if(!page.hasUrgentProfile())
          <p>${page.text("notice.check.seen", seen.category(), FlightText.of(page, seen).where(), Format.isolateValue(LevelText.flyable(seen.band())), times)}
            <b>${page.localise(checked.disclosure())}</b></p>
        @endif
        @for(var opens : checked.opens())<p>${page.text("notice.check.opens", Format.party(opens.party()))}</p>@endfor
      @endif
      <div class="still">${map.renderDrawing()}</div>
    </div>
    @if(checked.route() != null && isRoute && sortie == null)
      @template.part.details(page, body = @`<p id="corridor">${page.localise(checked.route())}</p>`)
    @endif
  @elseif(refused != null)
    <h2 id="check-said">${AlarmShapes.renderLabelledShape("p2", page.localise(refused.sentence()))}</h2>
    @if(sortie != null)@template.notice.profile(page, sortie)@endif
    @template.notice.obstacles(page, crossed, typed = typed)
    @if(terrain != null)<p id="terrain">${AlarmShapes.renderLabelledShape("p2", page.localise(terrain))}</p>@endif
    @if(levels != null)@template.notice.draftLevels(page, levels, typed, null)@endif
    @template.notice.tolerances(page, tolerances)
  @else
    <h2 id="check-said">${page.text("notice.check.none")}</h2>
    @if(sortie != null)@template.notice.profile(page, sortie)@endif
    @template.notice.tolerances(page, tolerances)
  @endif
</section>
