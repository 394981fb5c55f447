@import gg.jte.Content
@param Content text
@param String dir
@param String css = null
@param String lang = null
<bdi dir="${dir}" class="${css}" lang="${lang}">${text}</bdi>
