@param String css
@param String path
@param gg.jte.Content meaning
<li><svg aria-hidden="true" viewBox="-9 -9 18 18"><path class="${css}" d="${path}"/></svg>${meaning}</li>
