package health.countersign.member.submit;

import health.countersign.domain.Confidentiality;
import health.countersign.domain.Organization;
import java.util.List;

/**
 * The level and the readers of a restricted change that is about to be signed.
 *
 * @param members the readers, in ascending order
 */
record ChangeAudience(Confidentiality level, List<Organization> members) {}
