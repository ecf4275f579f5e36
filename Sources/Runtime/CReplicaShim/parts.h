#ifndef PARTS_H
#define PARTS_H

#include <stdint.h>
#include <sys/types.h>

/* The launch request that a shim receives. */
struct order {
    char *records;
    char **arguments;
    char **environment;
    char *directory;
    long user;
    long group;
    gid_t *groups;
    size_t group_count;
    char *cgroup;
    char *files;
    char **limits;
    char *oom;
    /* Bind mounts, in pairs: "r FROM" or "w FROM", and the target path. */
    char **mounts;
    /* The process whose mount namespace to join, or 0 for none. */
    long beside;
    int64_t log_size;
    int64_t timeout;
};

/* Reads the request from a file. Returns 0 if it is complete. */
int order_read(int file, struct order *order);

/* A started process, or the reason that it failed to start. */
struct launch {
    pid_t pid;
    /* The nonblocking read ends of the output pipes, or -1 for a probe. */
    int output;
    int errors;
    /* The exit code if the start failed. Docker uses 127 for a missing program. */
    int code;
    char message[512];
};

void launch(const struct order *order, struct launch *result);

/* Returns whether a private mount namespace is available, by trying a mount on the directory. */
int mounts_are_possible(const char *directory);
/* Creates a mount namespace for this process with the requested bind mounts. */
int mounts_make(const struct order *order);
/* Joins another process's mount namespace. */
int mounts_share(long pid);

/* Kills all descendants of this process and waits until they have exited. */
void end_descendants(const struct order *order);

/* Removes a directory recursively without following symbolic links. */
void remove_tree(int parent, const char *name);

/* A size-limited log of lines. */
struct stream {
    char kind;
    size_t length;
    char text[16384];
};

struct log {
    int directory;
    int file;
    int is_torn;
    int64_t size;
    int64_t limit;
};

void log_open(struct log *log, int directory, int64_t limit);
/* Copies a stream's available output to the log. Returns 0 once its writers have closed it. */
int log_copy(struct log *log, struct stream *stream, int source);
/* Writes a message from the shim itself. */
void log_note(struct log *log, const char *message);
/* Writes the last line of a stream if it has no trailing newline. */
void log_finish(struct log *log, struct stream *stream);

int64_t wall_time(void);

#endif
