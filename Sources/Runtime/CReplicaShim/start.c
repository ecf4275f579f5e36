#define _GNU_SOURCE 1

#include "CReplicaShim.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/vfs.h>
#include <unistd.h>

int32_t creplica_pipe(int32_t ends[2]) { return pipe2(ends, O_CLOEXEC); }

int32_t creplica_is_memory(const char *path)
{
    struct statfs status;
    if (statfs(path, &status) != 0) return 0;
    return status.f_type == TMPFS_MAGIC || status.f_type == RAMFS_MAGIC;
}

static int write_all(int file, const char *bytes, size_t length)
{
    while (length > 0) {
        ssize_t count = write(file, bytes, length);
        if (count < 0 && errno == EINTR) continue;
        if (count <= 0) return -1;
        bytes += count;
        length -= (size_t)count;
    }
    return 0;
}

static int spawn(const char *program, int order, int output, pid_t *pid)
{
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_adddup2(&files, order, STDIN_FILENO);
    posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
    posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    sigset_t none;
    sigemptyset(&none);
    posix_spawnattr_setsigmask(&attributes, &none);
    /* Start in a new session, so that a terminal interrupt reaches the caller but not the shim. */
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGMASK);
    /* The shim needs only the variable that locates the program's shared libraries. */
    const char *libraries = getenv("LD_LIBRARY_PATH");
    char *variable = NULL;
    if (libraries && asprintf(&variable, "LD_LIBRARY_PATH=%s", libraries) < 0) variable = NULL;
    char *const environment[] = {variable, NULL};
    char *const arguments[] = {"skep", CREPLICA_SHIM, NULL};
    int error = posix_spawn(pid, program, &files, &attributes, arguments, environment);
    free(variable);
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&files);
    return error;
}

int32_t creplica_shim_start(const char *program, const void *order, size_t length, int32_t output)
{
    int file = memfd_create("order", MFD_CLOEXEC);
    if (file < 0) return -errno;
    pid_t pid = 0;
    int error = write_all(file, order, length) == 0 ? spawn(program, file, output, &pid) : errno;
    close(file);
    return error ? -error : pid;
}
