#define _GNU_SOURCE 1

#include "CPortable.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#if defined(__GLIBC__)

#include <gnu/libc-version.h>
#include <nss.h>
#include <sys/auxv.h>

/* A dynamically linked program has the address of its loader in AT_BASE (getauxval(3)). */
bool cportable_is_static(void) { return getauxval(AT_BASE) == 0; }

const char *cportable_libc_version(void) { return gnu_get_libc_version(); }

/* Run as a constructor, because Swift's runtime reads /proc before `main`. */
__attribute__((constructor)) static void prepare(void)
{
    if (access("/proc/self/cmdline", R_OK) != 0) {
        dprintf(STDERR_FILENO, "Error: skep needs /proc, which is not mounted. "
                               "Mount it with: mount -t proc proc /proc\n");
        _exit(EXIT_FAILURE);
    }
    if (!cportable_is_static()) return;
    /*
     * Any other source in nsswitch.conf would load one of the system's modules, which works only
     * with the system's own glibc. These two are built in since glibc 2.34.
     */
    __nss_configure_lookup("hosts", "files dns");
    const char *const databases[] = {"passwd", "group", "initgroups", "services"};
    for (size_t index = 0; index < sizeof databases / sizeof *databases; index++)
        __nss_configure_lookup(databases[index], "files");
}

/*
 * A static program registers its unwind tables with libgcc (crtstuff.c), which sorts them when the
 * first thread exits. That takes 100 ms in every command. Without the registration, libgcc uses
 * the sorted table that the linker has written (unwind-dw2-fde-dip.c).
 */
void __wrap___register_frame_info(const void *tables, void *object) {}
void *__wrap___deregister_frame_info(const void *tables) { return NULL; }

#else

bool cportable_is_static(void) { return false; }
const char *cportable_libc_version(void) { return ""; }

#endif
