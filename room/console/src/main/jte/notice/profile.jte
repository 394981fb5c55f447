<%-- The profile of a sortie, with the given conflicts. --%>
@import hotline.console.sideview.SortieProfile
@param hotline.console.page.PageContext page
@param hotline.api.view.EnteredSortie sortie
@param java.util.List<hotline.api.view.FlightViews.Conflict> conflicts = java.util.List.of()
<div class="side-figure sortie-profile">
  @template.part.sideChart(SortieProfile.of(page, sortie, conflicts), description = page.text("sortie.profile"))
</div>
