#define _GNU_SOURCE 1

#include "parts.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

extern char **environ;

/*
 * The step at which a launch failed. It is reported through a pipe that a successful exec closes.
 */
enum step { STEP_GROUP, STEP_MOUNTS, STEP_LIMIT, STEP_USER, STEP_DIRECTORY, STEP_PROGRAM };

struct failure {
    int step;
    int error;
};

static _Noreturn void fail(int report, enum step step)
{
    struct failure failure = {step, errno};
    (void)!write(report, &failure, sizeof failure);
    _exit(127);
}

static int write_word(const char *directory, const char *name, const char *word)
{
    char path[4096];
    if (snprintf(path, sizeof path, "%s/%s", directory, name) >= (int)sizeof path) return -1;
    int file = open(path, O_WRONLY | O_CLOEXEC);
    if (file < 0) return -1;
    ssize_t count = write(file, word, strlen(word));
    int error = errno;
    close(file);
    errno = error;
    return count < 0 ? -1 : 0;
}

static int set_limit(const char *text)
{
    int resource = 0;
    long long soft = 0, hard = 0;
    if (sscanf(text, "%d %lld %lld", &resource, &soft, &hard) != 3) return 0;
    struct rlimit limit = {
        soft < 0 ? RLIM_INFINITY : (rlim_t)soft, hard < 0 ? RLIM_INFINITY : (rlim_t)hard};
    return setrlimit((__rlimit_resource_t)resource, &limit);
}

/* Without root privileges, the user stays unchanged. The caller has already checked this case. */
static int become(const struct order *order)
{
    if (order->group >= 0 && geteuid() == 0) {
        if (setgroups(order->group_count, order->groups) != 0) return -1;
        if (setgid((gid_t)order->group) != 0) return -1;
    }
    return order->user >= 0 && geteuid() == 0 ? setuid((uid_t)order->user) : 0;
}

/*
 * Searches PATH as runc does with Go's LookPath. It skips inaccessible directories, for which
 * execvp would report a permission error.
 */
static int find_program(const char *name, char *program, size_t size)
{
    if (strchr(name, '/')) return snprintf(program, size, "%s", name) < (int)size ? 0 : -1;
    const char *directory = getenv("PATH");
    if (directory == NULL) directory = "/usr/bin:/bin";
    while (*name && *directory) {
        int length = (int)strcspn(directory, ":");
        struct stat status;
        int count = snprintf(program, size, "%.*s/%s", length, directory, name);
        int is_whole = length > 0 && count < (int)size;
        if (is_whole && stat(program, &status) == 0 && S_ISREG(status.st_mode)) {
            if (access(program, X_OK) == 0) return 0;
        }
        directory += length + (directory[length] == ':');
    }
    errno = ENOENT;
    return -1;
}

static _Noreturn void run(
    const struct order *order, pid_t shim, int report, int output, int errors)
{
    setsid();
    for (int number = 1; number < NSIG; number++) signal(number, SIG_DFL);
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
    umask(022);
    /* Join the cgroup first, so that all descendants are in it too. */
    if (order->cgroup && write_word(order->cgroup, "cgroup.procs", "0") != 0)
        fail(report, STEP_GROUP);
    (void)write_word("/proc/self", "oom_score_adj", order->oom ? order->oom : "0");
    if (order->beside && mounts_share(order->beside) != 0) fail(report, STEP_MOUNTS);
    if (*order->mounts && mounts_make(order) != 0) fail(report, STEP_MOUNTS);
    for (char **limit = order->limits; *limit; limit++)
        if (set_limit(*limit) != 0) fail(report, STEP_LIMIT);
    /* The replica's user cannot reach its own working directory through skep's state directory. */
    int has_entered = !order->directory || chdir(order->directory) == 0;
    if (become(order) != 0) fail(report, STEP_USER);
    /* Set this after changing the user, which would clear it. */
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != shim) _exit(127);
    if (!has_entered && chdir(order->directory) != 0) fail(report, STEP_DIRECTORY);
    dup2(output, STDOUT_FILENO);
    dup2(errors, STDERR_FILENO);
    environ = order->environment;
    char program[PATH_MAX];
    if (find_program(order->arguments[0], program, sizeof program) == 0)
        execvp(program, order->arguments);
    fail(report, STEP_PROGRAM);
}

/* Uses Docker's exit codes, and runc's messages where they exist. */
static void explain(const struct order *order, struct failure failure, struct launch *result)
{
    const char *name = order->arguments[0], *reason = strerror(failure.error);
    char *message = result->message;
    size_t size = sizeof result->message;
    result->code = failure.error == EACCES || failure.error == ENOEXEC ? 126 : 127;
    switch (failure.step) {
    case STEP_GROUP:
        snprintf(message, size, "cannot enter %s: %s", order->cgroup, reason);
        break;
    case STEP_MOUNTS:
        snprintf(message, size, "cannot mount the replica's files and directories: %s", reason);
        break;
    case STEP_LIMIT:
        snprintf(message, size, "error setting rlimits for ready process: %s", reason);
        break;
    case STEP_USER:
        snprintf(message, size, "unable to set the user: %s", reason);
        break;
    case STEP_DIRECTORY:
        snprintf(message, size, "chdir to cwd (\"%s\"): %s", order->directory, reason);
        break;
    default:
        if (failure.error == ENOENT && strchr(name, '/') == NULL)
            reason = "executable file not found in $PATH";
        if (failure.error == ENOENT && strchr(name, '/') != NULL)
            reason = "stat: no such file or directory";
        if (failure.error == EACCES) reason = "permission denied";
        if (failure.error == ENOEXEC) reason = "exec format error";
        snprintf(message, size, "exec: \"%s\": %s", name, reason);
    }
}

void launch(const struct order *order, struct launch *result)
{
    memset(result, 0, sizeof *result);
    result->output = result->errors = -1;
    int report[2], output[2] = {-1, STDOUT_FILENO}, errors[2] = {-1, STDOUT_FILENO};
    int is_ready = pipe2(report, O_CLOEXEC) == 0;
    if (is_ready && order->records)
        is_ready = pipe2(output, O_CLOEXEC) == 0 && pipe2(errors, O_CLOEXEC) == 0;
    pid_t shim = getpid();
    pid_t child = is_ready ? fork() : -1;
    if (child == 0) run(order, shim, report[1], output[1], errors[1]);
    if (child < 0) {
        result->code = 127;
        const char *reason = strerror(errno);
        snprintf(result->message, sizeof result->message, "cannot start a process: %s", reason);
        return;
    }
    close(report[1]);
    if (order->records) {
        close(output[1]);
        close(errors[1]);
        result->output = output[0];
        result->errors = errors[0];
        fcntl(output[0], F_SETFL, O_NONBLOCK);
        fcntl(errors[0], F_SETFL, O_NONBLOCK);
    }
    struct failure failure;
    ssize_t count;
    do count = read(report[0], &failure, sizeof failure);
    while (count < 0 && errno == EINTR);
    close(report[0]);
    if (count != sizeof failure) {
        result->pid = child;
        return;
    }
    while (waitpid(child, NULL, 0) < 0 && errno == EINTR) {}
    explain(order, failure, result);
}
