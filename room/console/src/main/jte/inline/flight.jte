@param String url
@param String name
<a href="${url}">${hotline.console.page.Format.isolateValue(name)}</a>
