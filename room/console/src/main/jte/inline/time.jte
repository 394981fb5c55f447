@import gg.jte.Content
@import java.time.Instant
@param Instant at
@param String dir
@param Content text
<time datetime="${at.toString()}" dir="${dir}">${text}</time>
