#define _GNU_SOURCE 1

#include "CReplicaShim.h"
#include "parts.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* Reads a process's parent and start time. Returns 0 if the process does not exist. */
static int read_stat(int32_t pid, int32_t *parent, uint64_t *start)
{
    char path[64], text[2048];
    snprintf(path, sizeof path, "/proc/%d/stat", pid);
    int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0) return 0;
    ssize_t count = read(file, text, sizeof text - 1);
    close(file);
    if (count <= 0) return 0;
    text[count] = 0;
    /* The second field is the name, which may contain parentheses and spaces. */
    char *rest = strrchr(text, ')');
    if (rest == NULL) return 0;
    unsigned long long began = 0;
    int fields = sscanf(
        rest + 1,
        " %*c %d %*d %*d %*d %*d %*u %*u %*u %*u %*u %*u %*u %*d %*d %*d %*d %*d %*d %llu",
        parent, &began);
    *start = began;
    return fields == 2;
}

uint64_t creplica_start(int32_t pid)
{
    int32_t parent = 0;
    uint64_t start = 0;
    return read_stat(pid, &parent, &start) ? start : 0;
}

/* Calls `visit` for every process. Returns the number of nonzero results. */
static int each_process(int (*visit)(int32_t pid, const void *context), const void *context)
{
    DIR *processes = opendir("/proc");
    if (processes == NULL) return 0;
    int count = 0;
    for (struct dirent *entry; (entry = readdir(processes));) {
        int32_t pid = (int32_t)atol(entry->d_name);
        if (pid > 0) count += visit(pid, context) != 0;
    }
    closedir(processes);
    return count;
}

static int kill_child(int32_t pid, const void *parent)
{
    int32_t of = 0;
    uint64_t start = 0;
    /* A child keeps its PID until it is reaped, so this cannot kill an unrelated process. */
    if (!read_stat(pid, &of, &start) || of != *(const pid_t *)parent) return 0;
    kill(pid, SIGKILL);
    return 1;
}

void creplica_end_group(const char *cgroup)
{
    char path[4096];
    if (snprintf(path, sizeof path, "%s/cgroup.kill", cgroup) >= (int)sizeof path) return;
    int file = open(path, O_WRONLY | O_CLOEXEC);
    if (file < 0) return;
    (void)!write(file, "1", 1);
    close(file);
}

void end_descendants(const struct order *order)
{
    pid_t self = getpid();
    /* A probe shares its replica's cgroup and must not kill it. */
    const char *cgroup = order->records ? order->cgroup : NULL;
    /* An orphan is reparented to this process before its parent's exit is reported. */
    for (;;) {
        pid_t ended = waitpid(-1, NULL, WNOHANG);
        if (ended > 0) continue;
        if (ended < 0 && errno == ECHILD) break;
        if (cgroup) creplica_end_group(cgroup);
        each_process(kill_child, &self);
        waitpid(-1, NULL, 0);
    }
    /* The cgroup may also contain processes that are not descendants of this one. */
    if (cgroup) {
        creplica_end_group(cgroup);
        for (int round = 0; round < 100 && rmdir(cgroup) != 0 && errno == EBUSY; round++)
            nanosleep(&(struct timespec){0, 5000000}, NULL);
    }
}

void creplica_remove(const char *path) { remove_tree(AT_FDCWD, path); }

void remove_tree(int parent, const char *name)
{
    int directory = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    DIR *entries = directory < 0 ? NULL : fdopendir(directory);
    if (entries == NULL) {
        if (directory >= 0) close(directory);
        unlinkat(parent, name, 0);
        return;
    }
    for (struct dirent *entry; (entry = readdir(entries));) {
        if (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0) continue;
        remove_tree(directory, entry->d_name);
    }
    closedir(entries);
    unlinkat(parent, name, AT_REMOVEDIR);
}

struct target {
    const char *mark;
    int32_t pid;
    uint64_t start;
};

/* Returns whether a process was started with this entry in its environment. */
static int has_mark(int32_t pid, const char *mark)
{
    char path[64];
    snprintf(path, sizeof path, "/proc/%d/environ", pid);
    FILE *file = fopen(path, "re");
    if (file == NULL) return 0;
    char *variable = NULL;
    size_t size = 0;
    int is_found = 0;
    while (!is_found && getdelim(&variable, &size, 0, file) > 0)
        is_found = strcmp(variable, mark) == 0;
    free(variable);
    fclose(file);
    return is_found;
}

static int kill_marked(int32_t pid, const void *context)
{
    const struct target *target = context;
    if (pid == getpid()) return 0;
    /* Open a pidfd before inspecting the process, so that PID reuse cannot redirect the signal. */
    int process = (int)syscall(SYS_pidfd_open, pid, 0);
    if (process < 0) return 0;
    int is_main = pid == target->pid && target->start != 0 && creplica_start(pid) == target->start;
    int is_ours = is_main || has_mark(pid, target->mark);
    int is_hit = is_ours && syscall(SYS_pidfd_send_signal, process, SIGKILL, NULL, 0) == 0;
    close(process);
    return is_hit;
}

void creplica_sweep(const char *mark, int32_t pid, uint64_t start)
{
    struct target target = {mark, pid, start};
    /* A killed process lingers briefly. The limit handles processes stuck in the kernel. */
    for (int round = 0; round < 1000 && each_process(kill_marked, &target) > 0; round++)
        nanosleep(&(struct timespec){0, 5000000}, NULL);
}
