<%-- The box that selects an item, with the flights that it adds to the counts beside the button. --%>
@param String name
@param String value
@param boolean checked
@param hotline.api.view.BroadViews.FlightCounts counts
<input type="checkbox" name="${name}" value="${value}" checked="${checked}" data-exact="${counts.exact()}" data-broad="${counts.broad()}">
