@import hotline.console.present.PlaceName
@import hotline.console.present.LevelText
@import hotline.api.view.FlightViews
@param hotline.console.page.PageContext page
@param FlightViews.Place place
@param FlightViews.Band band
@if(place != null)${PlaceName.withCoordinates(page, place)}@endif
@if(band != null)${LevelText.of(band)}@endif
@if(place == null && band == null)${page.text("file.no-place")}@endif
