<%-- The time bar, which time-bar.js fills. Time runs from left to right in every language. --%>
@import java.util.List
@param hotline.console.page.PageContext page
<div class="time-bar" id="time-bar" dir="ltr" role="group" aria-label="${page.text("map.time.bar")}" hidden data-needs-map>
  <button class="btn" type="button" data-time="play" aria-pressed="false" aria-label="${page.text("map.time.play")}" title="${page.text("map.time.play")}">
    <svg aria-hidden="true" viewBox="0 0 18 18"><path class="play" d="M4 2l12 7-12 7z"/><path class="pause" d="M3 2h4v14H3zm8 0h4v14h-4z"/></svg>
  </button>
  <div class="time-track">
    <div class="time-soon"></div>
    <div class="time-load"></div>
    <div class="time-period" hidden></div>
    <div class="time-scale" aria-hidden="true"></div>
    <div class="time-now" aria-hidden="true"><b>${page.text("map.time.now")}</b></div>
    <input type="range" step="1" value="0" aria-label="${page.text("map.time.slider")}">
    <div class="time-cursor" aria-hidden="true" hidden><b></b></div>
    <div class="time-marks"></div>
  </div>
  <select aria-label="${page.text("map.time.span")}">
    @for(int hours : List.of(1, 4, 16))<option value="${hours * 60}">${page.text("map.time.hours", hours)}</option>@endfor
  </select>
</div>
