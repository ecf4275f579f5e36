#define _GNU_SOURCE 1

#include "parts.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

/* An empty staging directory, in which directories are built before they are moved into place. */
static char stage[PATH_MAX];
/* The rebuilt directories and their device numbers. */
static struct {
    char *path;
    dev_t device;
} built[64];
static int built_count;

static int put(const char *path, const char *text)
{
    int file = open(path, O_WRONLY | O_CLOEXEC);
    if (file < 0) return -1;
    ssize_t count = write(file, text, strlen(text));
    close(file);
    return count < 0 ? -1 : 0;
}

/*
 * Creates a mount namespace. A non-root user also needs a user namespace, and keeps the same IDs.
 */
static int part_ways(void)
{
    uid_t user = geteuid();
    gid_t group = getegid();
    if (unshare(user == 0 ? CLONE_NEWNS : CLONE_NEWUSER | CLONE_NEWNS) != 0) return -1;
    if (user != 0) {
        char map[64];
        (void)put("/proc/self/setgroups", "deny");
        snprintf(map, sizeof map, "%u %u 1", user, user);
        if (put("/proc/self/uid_map", map) != 0) return -1;
        snprintf(map, sizeof map, "%u %u 1", group, group);
        if (put("/proc/self/gid_map", map) != 0) return -1;
    }
    /* Later mounts on the host propagate into the namespace, but not the other way around. */
    return mount(NULL, "/", NULL, MS_REC | MS_SLAVE, NULL);
}

int mounts_are_possible(const char *directory)
{
    pid_t child = fork();
    if (child == 0) _exit(part_ways() != 0 || mount("tmpfs", directory, "tmpfs", 0, NULL) != 0);
    int status = 1;
    while (child > 0 && waitpid(child, &status, 0) < 0 && errno == EINTR) {}
    return child > 0 && status == 0;
}

static int make_file(const char *path)
{
    int file = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0644);
    return file < 0 ? -1 : close(file);
}

/* Mirrors one entry of a directory into the staging directory. */
static void show(const char *directory, const char *name)
{
    char from[PATH_MAX], to[PATH_MAX], link[PATH_MAX];
    struct stat status;
    if (snprintf(from, sizeof from, "%s/%s", directory, name) >= (int)sizeof from) return;
    if (snprintf(to, sizeof to, "%s/%s", stage, name) >= (int)sizeof to) return;
    if (lstat(from, &status) != 0) return;
    if (S_ISLNK(status.st_mode)) {
        ssize_t length = readlink(from, link, sizeof link - 1);
        if (length < 0) return;
        link[length] = 0;
        (void)!symlink(link, to);
        return;
    }
    if (S_ISDIR(status.st_mode)) mkdir(to, 0755);
    else make_file(to);
    mount(from, to, NULL, MS_BIND | MS_REC, NULL);
}

/* Replaces a directory with a tmpfs that mirrors its entries and can hold new ones. */
static int rebuild(const char *directory)
{
    struct stat status, copy;
    if (built_count == (int)(sizeof built / sizeof built[0])) return -1;
    if (stat(directory, &status) != 0 || mount("tmpfs", stage, "tmpfs", 0, "mode=755") != 0)
        return -1;
    DIR *entries = opendir(directory);
    if (entries == NULL) return -1;
    for (struct dirent *entry; (entry = readdir(entries));) {
        if (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0) continue;
        show(directory, entry->d_name);
    }
    closedir(entries);
    (void)!chown(stage, status.st_uid, status.st_gid);
    chmod(stage, status.st_mode & 07777);
    if (stat(stage, &copy) != 0) return -1;
    built[built_count].path = strdup(directory);
    built[built_count++].device = copy.st_dev;
    if (strcmp(directory, "/") != 0) return mount(stage, directory, NULL, MS_MOVE, NULL);
    /* The old root is now stacked on top of the new one, so unmount it. */
    if (chdir(stage) != 0 || syscall(SYS_pivot_root, ".", ".") != 0) return -1;
    return umount2(".", MNT_DETACH) != 0 ? -1 : chdir("/");
}

/*
 * Returns whether a missing mount point can be created directly in a directory. This is true for
 * rebuilt directories and for the user's own, where a tmpfs copy would lose the replica's writes.
 */
static int is_ours(const char *directory)
{
    static const char *const own[] = {"/home/", "/root/", "/srv/", "/tmp/", "/var/tmp/"};
    struct stat status;
    if (stat(directory, &status) != 0) return 0;
    for (int index = 0; index < built_count; index++)
        if (built[index].device == status.st_dev) return 1;
    if (geteuid() != 0) return access(directory, W_OK) == 0;
    char path[PATH_MAX];
    if (snprintf(path, sizeof path, "%s/", directory) >= (int)sizeof path) return 0;
    for (size_t index = 0; index < sizeof own / sizeof own[0]; index++)
        if (strncmp(path, own[index], strlen(own[index])) == 0) return 1;
    return 0;
}

/* Creates the mount point if it does not exist. */
static int make_point(const char *target, int is_directory)
{
    char path[PATH_MAX], directory[PATH_MAX];
    if (snprintf(path, sizeof path, "%s", target) >= (int)sizeof path) return -1;
    for (char *slash = path; *slash;) {
        char *next = strchr(slash + 1, '/');
        if (next) *next = 0;
        if (access(path, F_OK) != 0) {
            *slash = 0;
            if (realpath(*path ? path : "/", directory) == NULL) return -1;
            *slash = '/';
            if (!is_ours(directory) && rebuild(directory) != 0) return -1;
            int is_made = next || is_directory ? mkdir(path, 0755) == 0 : make_file(path) == 0;
            if (!is_made) return -1;
        }
        if (next == NULL) return 0;
        *next = '/';
        slash = next;
    }
    return 0;
}

static int forbid_writing(const char *target)
{
    /* A non-root user may add restrictions to a mount but not remove them. */
    struct statvfs flags;
    if (statvfs(target, &flags) != 0) return -1;
    unsigned long kept = flags.f_flag & (ST_NOSUID | ST_NODEV | ST_NOEXEC);
    return mount(NULL, target, NULL, MS_REMOUNT | MS_BIND | MS_RDONLY | kept, NULL);
}

/* Bind-mounts a file or directory. `from` is "r FROM" for read-only or "w FROM" for writable. */
static int bind_mount(const char *from, const char *target)
{
    struct stat status;
    if (stat(from + 2, &status) != 0 || make_point(target, S_ISDIR(status.st_mode)) != 0) return -1;
    if (mount(from + 2, target, NULL, MS_BIND | MS_REC, NULL) != 0) return -1;
    return from[0] == 'r' ? forbid_writing(target) : 0;
}

int mounts_make(const struct order *order)
{
    if (snprintf(stage, sizeof stage, "%s/root", order->records) >= (int)sizeof stage) return -1;
    if (part_ways() != 0) return -1;
    for (char **pair = order->mounts; pair[0] && pair[1]; pair += 2) {
        if (bind_mount(pair[0], pair[1]) != 0) return -1;
    }
    /* The user owns the copies but not the original directories, so make the copies read-only. */
    for (int index = 0; geteuid() != 0 && index < built_count; index++) {
        if (forbid_writing(built[index].path) != 0) return -1;
    }
    return 0;
}

static int enter(long pid, const char *kind, int type)
{
    char path[64];
    struct stat own, other;
    snprintf(path, sizeof path, "/proc/self/ns/%s", kind);
    if (stat(path, &own) != 0) return -1;
    snprintf(path, sizeof path, "/proc/%ld/ns/%s", pid, kind);
    if (stat(path, &other) != 0) return -1;
    if (own.st_ino == other.st_ino) return 0;
    int file = open(path, O_RDONLY | O_CLOEXEC);
    int result = setns(file, type);
    close(file);
    return result;
}

int mounts_share(long pid)
{
    /* Join the user namespace first, because it grants the right to join the mount namespace. */
    return enter(pid, "user", CLONE_NEWUSER) == 0 ? enter(pid, "mnt", CLONE_NEWNS) : -1;
}
