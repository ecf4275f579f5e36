#ifndef PARTS_H
#define PARTS_H

#include <stdint.h>
#include <sys/types.h>

/* What a shim was asked for. */
struct order {
    char *folder;
    char **words;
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
    /* What is shown elsewhere, in pairs: "r FROM" or "w FROM", and where. */
    char **places;
    /* A process whose mounts are shared; 0 = none. */
    long beside;
    int64_t log_size;
    int64_t timeout;
};

/* Reads the order on a file; 0 if it is whole. */
int order_read(int file, struct order *order);

/* A program that was started, or why it was not. */
struct launch {
    pid_t pid;
    /* The ends to read, which do not block; -1 for a probe's. */
    int output;
    int errors;
    /* What its exit code would be if it was not started: docker has 127 for what is missing. */
    int code;
    char words[512];
};

void launch(const struct order *order, struct launch *result);

/* Whether a process may have mounts of its own here; the folder is tried. */
int places_are_possible(const char *folder);
/* Gives this process mounts of its own, with what the order shows elsewhere. */
int places_make(const struct order *order);
/* Takes over another process's mounts. */
int places_share(long pid);

/* Kills every process that has come from this one, and waits until they are gone. */
void end_descendants(const struct order *order);

/* Removes a folder and all that is in it; follows no link. */
void remove_tree(int place, const char *name);

/* A bounded log of lines. */
struct stream {
    char kind;
    size_t length;
    char text[16384];
};

struct log {
    int folder;
    int file;
    int is_torn;
    int64_t size;
    int64_t limit;
};

void log_open(struct log *log, int folder, int64_t limit);
/* Takes what a stream has to give now; 0 when its writers are gone. */
int log_copy(struct log *log, struct stream *stream, int source);
/* Writes a line of the shim's own. */
void log_note(struct log *log, const char *words);
/* Writes a line that has no end yet. */
void log_finish(struct log *log, struct stream *stream);

int64_t wall_time(void);

#endif
