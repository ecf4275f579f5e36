#include "CCommit.h"

#ifdef SKEP_COMMIT
const char *cb_commit(void) { return SKEP_COMMIT; }
#endif
#ifdef SKEP_DATE
const char *cb_date(void) { return SKEP_DATE; }
#endif
