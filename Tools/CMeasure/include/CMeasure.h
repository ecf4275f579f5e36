#ifndef C_MEASURE_H
#define C_MEASURE_H

#include <stdint.h>

/// The bytes currently allocated, or 0 if the C library cannot report them.
int64_t cm_live_bytes(void);

/// Returns freed memory to the system, if the C library supports it.
void cm_trim(void);

/// CPU nanoseconds of all threads of this process.
int64_t cm_process_cpu(void);

/// CPU nanoseconds of the calling thread.
int64_t cm_thread_cpu(void);

/// Replaces stdin and stdout with a pseudo-terminal.
///
/// Returns the leader side, or -1 on failure. `output` receives the original stdout.
int cm_take_terminal(int columns, int rows, int *output);

#endif
