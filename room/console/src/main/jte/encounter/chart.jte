<%-- The alarms over time, against the limit of a trial. Each bar selects its period. --%>
@import hotline.console.encounter.EncounterPage
@import hotline.console.encounter.SoundChart
@import hotline.console.page.Format
@import java.util.Map
@param hotline.console.page.PageContext page
@param EncounterPage view
!{var chart = new SoundChart(view.log().periods());}
!{int limitPx = chart.topPx(SoundChart.LIMIT_PER_HOUR);}
@template.part.pane("ens", page.text("encounters.rate"), body = @`
  <svg width="100%" height="${SoundChart.BASELINE_PX + 22}" direction="ltr" font-size="13" fill="var(--soft)" role="group" aria-labelledby="ens">
    <line x2="100%" y1="${SoundChart.BASELINE_PX}" y2="${SoundChart.BASELINE_PX}" stroke="var(--rule)"/>
    @for(int i = 0; i < chart.periods().size(); i++)
      !{var period = chart.periods().get(i);}
      !{int topPx = chart.topPx(SoundChart.rateOf(period));}
      !{String time = Format.timeToTheMinute(period.from(), page.now());}
      @if(SoundChart.hasRate(period))
        <a href="${view.url(EncounterPage.PATH, Map.of("from", period.from().toString(), "to", period.to().toString()))}">
          <title>${page.text("encounters.chart.bar", time, SoundChart.formatRate(period)).toPlainText()}</title>
          <rect x="${chart.percent(i)}" y="${topPx}" width="${chart.percent(0.9)}" height="${SoundChart.BASELINE_PX - topPx}"
                fill="${SoundChart.isAboveLimit(period) ? "var(--p2)" : "var(--edge)"}"/>
        </a>
        @if(chart.showsRate(period))
          <text x="${chart.percent(i + 0.45)}" y="${topPx - 5}" text-anchor="middle" fill="var(--text)">${SoundChart.formatRate(period)}</text>
        @endif
      @endif
      @if(chart.showsTime(i))<text x="${chart.percent(i)}" y="${SoundChart.BASELINE_PX + 17}">${time}</text>@endif
    @endfor
    <line x2="100%" y1="${limitPx}" y2="${limitPx}" stroke="var(--text)" stroke-dasharray="6 4"/>
    <text x="100%" y="${limitPx - 5}" text-anchor="end" fill="var(--text)">${SoundChart.LIMIT_PER_HOUR}</text>
  </svg>
  <p class="note">${page.text("encounters.chart.note", SoundChart.LIMIT_PER_HOUR, chart.countAboveLimit(), chart.countRated())}</p>
`)
