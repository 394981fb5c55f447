/**
 * Incidents: each party's account, evidence and claims, and the other parties' assessments. The
 * rules turn statements into effects. Accounts are never merged or removed, and silence is never
 * treated as acceptance. Disclosed evidence is verified by readers of the record, not by these
 * rules.
 */
@NullMarked
package hotline.line.casefile.incident;

import org.jspecify.annotations.NullMarked;
