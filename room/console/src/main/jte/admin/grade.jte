@import hotline.api.admin.AdminViews
@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
@param AdminViews.Grade grade
!{var word = page.word("admin.grade", grade);}
@if(grade == AdminViews.Grade.FINE)${word}@else${AlarmShapes.renderLabelledShape(grade == AdminViews.Grade.FAIL ? "p2" : "p3", word)}@endif
