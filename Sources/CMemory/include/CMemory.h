#ifndef CMEMORY_H
#define CMEMORY_H

#include <stdint.h>

/* Keeps what is freed in few pools. To be called before there are other threads. */
void cmem_use_few_pools(void);
/* Bytes of this process that lie in memory now; 0 where nobody says. */
int64_t cmem_resident(void);
/* Nanoseconds of processor time that this process has used. */
int64_t cmem_processor_time(void);
/*
 * Gives back to the system what is free, and lets go of the program's own code: the part that is still
 * in use is there again at once, from the system's cache of files.
 */
void cmem_release(void);

#endif
