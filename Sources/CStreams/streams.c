#include "CStreams.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static void mind_output(void)
{
    /* A terminal that was closed takes nothing any more, and nobody is there to be told. */
    if (isatty(STDOUT_FILENO)) return;
    int was_refused = ferror(stdout);
    errno = 0;
    if (fflush(stdout) == 0 && !was_refused) return;
    if (errno == EPIPE) return;
    /* A refusal of earlier has left no number. */
    dprintf(STDERR_FILENO, "Error: cannot write: %s\n", errno ? strerror(errno) : "some of it was refused");
    _exit(EXIT_FAILURE);
}

/* Swift's own libraries open files before `main` runs. */
__attribute__((constructor)) static void begin(void)
{
    for (int stream = STDIN_FILENO; stream <= STDERR_FILENO; stream++) {
        if (fcntl(stream, F_GETFD) < 0) (void)!open("/dev/null", O_RDONLY);
    }
    atexit(mind_output);
}
