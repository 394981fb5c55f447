<%-- The line in numbers. Each count stands with its total. --%>
@import hotline.console.page.Format
@import hotline.api.view.casefile.StatisticViews
@import java.time.Duration
@param hotline.console.page.PageContext page
@param StatisticViews.Statistics statistics
!{var none = page.text("statistics.none");}
@template.part.table("sw", page.text("statistics.weeks"), page.textColumns("statistics.weeks.columns"), rows = @`
  @for(var week : statistics.weeks())
    <tr>
      <th scope="row">${Format.isolateValue(week.week())}</th>
      <td>${page.partyBadge(week.party(), true)}</td>
      <td>${week.notices()}</td>
      <td>${page.text("statistics.of", week.lateNotices(), week.notices())}</td>
      <td>${page.text("statistics.of", week.lateCrossings(), week.crossings())}</td>
      <td>${week.missedChecks()}</td>
      <td class="full">
        <p>${page.text("statistics.claims", week.breachesClaimed(), week.notices())}</p>
        @if(week.breachesClaimed() > 0)
          ${page.text("statistics.results", week.breachesAccepted(), week.breachesDisputed(), week.breachesWithdrawn())}
        @endif
      </td>
    </tr>
  @endfor
`, none, aside = page.text("statistics.source", statistics.entries()))
@template.part.table("sc", page.text("statistics.conflicts"), page.textColumns("statistics.conflicts.columns"), rows = @`
  @for(var week : statistics.weeks())
    !{var flown = week.flown();}
    <tr>
      <th scope="row">${Format.isolateValue(week.week())}</th>
      <td>${page.partyBadge(week.party(), true)}</td>
      <td>${page.text("statistics.of", flown.activated(), week.notices())}</td>
      <td>${flown.wilco()}</td>
      <td>${flown.unable()}</td>
      <td>${flown.arranged()}</td>
      <td>${flown.overtaken()}</td>
      <td>${flown.disputes()}</td>
    </tr>
  @endfor
`, none, aside = page.text("statistics.conflicts.note"))
<details>
  <summary>${page.text("statistics.more")}</summary>
  <div class="stack gap1">
    @template.part.table("sp", page.text("statistics.places"), page.textColumns("statistics.places.columns"), rows = @`
      @for(var place : statistics.places())
        <tr>
          <th scope="row">${page.localise(place.place())}</th>
          <td>${page.partyBadge(place.party(), true)}</td>
          <td>${page.text("statistics.claims", place.breachesClaimed(), place.notices())}</td>
        </tr>
      @endfor
    `, none)
    @template.part.table("sa", page.text("statistics.answers"), page.textColumns("statistics.answers.columns"), rows = @`
      @for(var times : statistics.answers())
        <tr>
          <th scope="row">${times.kind()}</th>
          <td>${page.partyBadge(times.party(), true)}</td>
          <td>${page.text("statistics.of", times.unanswered(), times.count() + times.unanswered())}</td>
          @for(Long ms : new Long[] {times.medianMs(), times.p90Ms()})
            <td>
              ${ms == null ? page.text("statistics.no-answer") : page.localise(Duration.ofSeconds(Math.ceilDiv(ms, 1000)))}
            </td>
          @endfor
        </tr>
      @endfor
    `, none)
  </div>
</details>
