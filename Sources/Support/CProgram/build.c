#include "CBuild.h"

/* The executable links CCommit, which overrides these defaults. */
__attribute__((weak)) const char *cb_commit(void) { return ""; }
__attribute__((weak)) const char *cb_date(void) { return ""; }
