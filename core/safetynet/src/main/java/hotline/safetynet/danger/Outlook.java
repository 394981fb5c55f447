package hotline.safetynet.danger;

import hotline.traffic.watch.Approach;
import hotline.traffic.watch.Course;
import hotline.traffic.watch.Course.Threat;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the course of a pair was when its aircraft were last compared.
 *
 * @param threat the worst threat that lies ahead, if there is one
 * @param miss the closest point of that threat, with its time in UTC
 * @param isStrangerLeaving whether the aircraft that is not this party's was landing or moving away
 */
public record Outlook(@Nullable Threat threat, @Nullable Approach miss, boolean isStrangerLeaving) {
  static Outlook of(Course course, boolean isStrangerLeaving) {
    Threat worst =
        Stream.of(Threat.IMMINENT_COLLISION, Threat.COLLISION_COURSE, Threat.CLOSE_PASS)
            .filter(each -> course.miss() != null && course.has(each, Course.Stage.UNCONFIRMED))
            .findFirst()
            .orElse(null);
    return new Outlook(worst, course.miss(), isStrangerLeaving);
  }
}
