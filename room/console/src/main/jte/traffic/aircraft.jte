@import hotline.console.page.Format
@import hotline.console.present.LevelText
@import hotline.console.traffic.TrafficText
@import hotline.api.view.traffic.TrafficViews
@param hotline.console.page.PageContext page
@param TrafficViews.Aircraft aircraft
!{var name = Format.isolateValue(TrafficText.displayName(aircraft));}
<b>${aircraft.own() ? page.text("traffic.ours", name) : name}</b>@if(aircraft.pressureFt() != null) ${Format.isolateValue(LevelText.nearestLevel(aircraft.pressureFt()))}@endif
