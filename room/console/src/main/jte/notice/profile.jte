<%-- The profile of a sortie. --%>
@param hotline.console.page.PageContext page
@param hotline.api.view.EnteredSortie sortie
!{var label = page.text("sortie.profile");}
<div class="side-figure sortie-profile">
  @template.part.sideChart(hotline.console.sideview.SortieProfile.of(sortie), description = label)
  <p class="note">${label}</p>
</div>
