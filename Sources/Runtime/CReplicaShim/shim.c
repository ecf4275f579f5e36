#define _GNU_SOURCE 1

#include "CReplicaShim.h"
#include "parts.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* The supervised process. */
struct replica {
    struct order order;
    struct launch launch;
    int records;
    int life;
    int orders;
    struct log log;
    struct stream output;
    struct stream errors;
    /* The stop signal that was sent, and the deadline for killing the process (0 for none). */
    int asked;
    int64_t deadline;
    int is_timed_out;
    char pending[256];
    size_t pending_length;
};

static struct replica replica = {
    .records = -1, .life = -1, .orders = -1, .output = {.kind = 'o'}, .errors = {.kind = 'e'}};

/* Returns the monotonic time in milliseconds. */
static int64_t ticks(void)
{
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (int64_t)time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

static void close_inherited(void)
{
#ifdef SYS_close_range
    if (syscall(SYS_close_range, 3U, ~0U, 0U) == 0) return;
#endif
    for (int file = 3; file < 65536; file++) close(file);
}

/* Writes the draft of a record over its old contents, so that reserved space is reused. */
static int write_draft(const char *draft, const char *text)
{
    int file = openat(replica.records, draft, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    if (file < 0) return 0;
    size_t length = strlen(text);
    int is_written =
        write(file, text, length) == (ssize_t)length && ftruncate(file, (off_t)length) == 0;
    close(file);
    return is_written;
}

/* Writes a record atomically. */
static void record(const char *name, const char *text)
{
    char draft[32];
    snprintf(draft, sizeof draft, "%s.new", name);
    if (write_draft(draft, text)) renameat(replica.records, draft, replica.records, name);
}

/* Reserves a block for each record, so that the exit code survives a disk that fills up later. */
static int reserve_records(void)
{
    return write_draft("ended.new", "\n") && write_draft("started.new", "\n");
}

static void record_end(int code, const char *message)
{
    char text[1024];
    snprintf(text, sizeof text, "%d %lld %s\n", code, (long long)wall_time(), message);
    record("ended", text);
}

/*
 * Claims the replica for this shim. The pipe is opened first, so a claim without a reader means
 * that its shim has died.
 */
static int claim(void)
{
    replica.records = open(replica.order.records, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (replica.records < 0) return -1;
    replica.orders = openat(replica.records, "orders", O_RDWR | O_NONBLOCK | O_CLOEXEC);
    if (replica.orders < 0) return -1;
    int file = openat(replica.records, "claim", O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (file < 0) return -1;
    close(file);
    return 0;
}

/* Sends the stop signal. A repeated request does not resend it but can shorten the deadline. */
static void stop(int number, int64_t grace)
{
    if (replica.asked != number) kill(replica.launch.pid, number);
    replica.asked = number;
    int64_t deadline = ticks() + grace;
    if (replica.deadline == 0 || deadline < replica.deadline) replica.deadline = deadline;
}

static void take_orders(void)
{
    char *pending = replica.pending;
    for (;;) {
        size_t room = sizeof replica.pending - 1 - replica.pending_length;
        ssize_t count = read(replica.orders, pending + replica.pending_length, room);
        if (count <= 0) return;
        replica.pending_length += (size_t)count;
        pending[replica.pending_length] = 0;
        for (char *end; (end = strchr(pending, '\n'));) {
            int number = 0;
            long long grace = 0;
            if (sscanf(pending, "stop %d %lld", &number, &grace) == 2) stop(number, grace);
            replica.pending_length -= (size_t)(end + 1 - pending);
            memmove(pending, end + 1, replica.pending_length + 1);
        }
        if (replica.pending_length == sizeof replica.pending - 1) replica.pending_length = 0;
    }
}

/* Reaps exited children. Returns whether the main process was among them. */
static int has_ended(int *status)
{
    for (;;) {
        int found = 0;
        pid_t ended = waitpid(-1, &found, WNOHANG);
        if (ended == replica.launch.pid) {
            *status = found;
            return 1;
        }
        if (ended <= 0) return 0;
    }
}

static void copy(struct stream *stream, int *source)
{
    if (log_copy(&replica.log, stream, *source)) return;
    close(*source);
    *source = -1;
}

/* Runs the event loop until the process exits. */
static int look_after(int signals)
{
    for (;;) {
        struct pollfd files[] = {
            {signals, POLLIN, 0},
            {replica.orders, POLLIN, 0},
            {replica.launch.output, POLLIN, 0},
            {replica.launch.errors, POLLIN, 0},
        };
        int64_t left = replica.deadline ? replica.deadline - ticks() : -1;
        if (replica.deadline && left <= 0) {
            /* The descendants are killed after this process exits. */
            replica.is_timed_out = 1;
            kill(replica.launch.pid, SIGKILL);
            replica.deadline = 0;
            left = -1;
        }
        poll(files, 4, left > 1000000000 ? 1000000000 : (int)left);
        if (files[2].revents) copy(&replica.output, &replica.launch.output);
        if (files[3].revents) copy(&replica.errors, &replica.launch.errors);
        if (files[1].revents) take_orders();
        struct signalfd_siginfo signal;
        while (read(signals, &signal, sizeof signal) > 0) {}
        int status = 0;
        if (!has_ended(&status)) continue;
        return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
    }
}

/* Without a mount namespace, a replica finds its files through environment variables. */
static void check_mounts(void)
{
    char stage[4096];
    if (*replica.order.mounts == NULL) return;
    if (snprintf(stage, sizeof stage, "%s/root", replica.order.records) >= (int)sizeof stage)
        return;
    if (mkdir(stage, 0700) != 0 && errno != EEXIST) return;
    if (mounts_are_possible(stage)) return;
    *replica.order.mounts = NULL;
    log_note(&replica.log, "skep: cannot create mounts: use $SKEP_FILES and $SKEP_MOUNT_…");
}

/* Reads the rest of a pipe without waiting for other processes that hold it open. */
static void drain(struct stream *stream, int *source)
{
    int left = 0;
    while (*source >= 0 && ioctl(*source, FIONREAD, &left) == 0 && left > 0) copy(stream, source);
    log_finish(&replica.log, stream);
}

static int probe(int signals)
{
    if (replica.launch.pid == 0) {
        dprintf(STDOUT_FILENO, "%s", replica.launch.message);
        return replica.launch.code;
    }
    int code = look_after(signals);
    end_descendants(&replica.order);
    return replica.is_timed_out ? CREPLICA_TIMED_OUT : code;
}

static void keep(int signals)
{
    if (replica.launch.pid == 0) {
        end_descendants(&replica.order);
        if (replica.order.files) remove_tree(AT_FDCWD, replica.order.files);
        record_end(replica.launch.code, replica.launch.message);
        return;
    }
    char boot[40] = "-", text[160];
    int file = open("/proc/sys/kernel/random/boot_id", O_RDONLY | O_CLOEXEC);
    if (file >= 0 && read(file, boot, sizeof boot - 1) < 0) boot[0] = '-';
    close(file);
    boot[strcspn(boot, "\n")] = 0;
    snprintf(
        text, sizeof text, "%d %llu %lld %s\n", replica.launch.pid,
        (unsigned long long)creplica_start(replica.launch.pid), (long long)wall_time(), boot);
    record("started", text);
    (void)!write(replica.life, "s", 1);
    int code = look_after(signals);
    end_descendants(&replica.order);
    drain(&replica.output, &replica.launch.output);
    drain(&replica.errors, &replica.launch.errors);
    if (replica.order.files) remove_tree(AT_FDCWD, replica.order.files);
    record_end(code, "");
}

static int shim(void)
{
    close_inherited();
    setsid();
    prctl(PR_SET_NAME, "skep-shim");
    /* The shim ignores signals. It exits with its process, or when the system shuts down. */
    for (int number = 1; number < NSIG; number++)
        if (number != SIGCHLD) signal(number, SIG_IGN);
    signal(SIGCHLD, SIG_DFL);
    if (order_read(STDIN_FILENO, &replica.order) != 0) return EXIT_FAILURE;
    int nothing = open("/dev/null", O_RDWR | O_CLOEXEC);
    dup2(nothing, STDIN_FILENO);
    if (replica.order.records) {
        replica.life = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 3);
        fcntl(replica.life, F_SETFL, O_NONBLOCK);
        dup2(nothing, STDOUT_FILENO);
        if (claim() != 0 || !reserve_records()) return EXIT_FAILURE;
    }
    (void)!chdir("/");
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    sigset_t children;
    sigemptyset(&children);
    sigaddset(&children, SIGCHLD);
    sigprocmask(SIG_SETMASK, &children, NULL);
    int signals = signalfd(-1, &children, SFD_NONBLOCK | SFD_CLOEXEC);
    if (replica.order.records) {
        log_open(&replica.log, replica.records, replica.order.log_size);
        check_mounts();
    }
    if (replica.order.timeout > 0) replica.deadline = ticks() + replica.order.timeout;
    launch(&replica.order, &replica.launch);
    if (replica.order.records == NULL) return probe(signals);
    keep(signals);
    return EXIT_SUCCESS;
}

/* Run before Swift's `main`, whose startup time and memory are too costly for a hundred shims. */
__attribute__((constructor)) static void begin(int count, char **arguments)
{
    if (count == 2 && strcmp(arguments[1], CREPLICA_SHIM) == 0) _exit(shim());
}
