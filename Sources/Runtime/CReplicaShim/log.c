#define _GNU_SOURCE 1

#include "parts.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

int64_t wall_time(void)
{
    struct timespec time;
    clock_gettime(CLOCK_REALTIME, &time);
    return (int64_t)time.tv_sec * 1000000000 + time.tv_nsec;
}

void log_open(struct log *log, int directory, int64_t limit)
{
    log->directory = directory;
    log->limit = limit;
    log->is_torn = 0;
    log->size = 0;
    log->file = openat(directory, "log", O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
}

/* Buffers lines for a single write, so that readers see only complete lines. */
static char ready[196608];
static size_t ready_length;

static void flush(struct log *log)
{
    if (ready_length == 0) return;
    if (log->size + (int64_t)ready_length > log->limit && log->size > 0) {
        renameat(log->directory, "log", log->directory, "log.1");
        close(log->file);
        log_open(log, log->directory, log->limit);
    }
    /* After a partial write on a full disk, start a new line. */
    if (log->is_torn && write(log->file, "\n", 1) == 1) log->is_torn = 0;
    ssize_t count = write(log->file, ready, ready_length);
    if (count > 0) log->size += count;
    if (count != (ssize_t)ready_length) log->is_torn = 1;
    ready_length = 0;
}

static void put_line(
    struct log *log, const struct stream *stream, const char *text, size_t length, int64_t time)
{
    if (ready_length + length + 32 > sizeof ready) flush(log);
    char *end = ready + ready_length;
    ready_length += (size_t)snprintf(end, 32, "%lld %c ", (long long)time, stream->kind);
    memcpy(ready + ready_length, text, length);
    ready_length += length;
    ready[ready_length++] = '\n';
}

/* Returns where to split a long line. A partial UTF-8 character moves to the next part. */
static size_t whole_characters(const char *text, size_t length)
{
    size_t end = length;
    while (end > length - 4 && (text[end - 1] & 0xC0) == 0x80) end--;
    return end > length - 4 && (text[end - 1] & 0xC0) == 0xC0 ? end - 1 : length;
}

static void take(
    struct log *log, struct stream *stream, const char *bytes, size_t count, int64_t time)
{
    while (count > 0) {
        const char *end = memchr(bytes, '\n', count);
        size_t part = end ? (size_t)(end - bytes) : count;
        size_t room = sizeof stream->text - stream->length;
        if (part > room) {
            memcpy(stream->text + stream->length, bytes, room);
            size_t kept = whole_characters(stream->text, sizeof stream->text);
            put_line(log, stream, stream->text, kept, time);
            stream->length = sizeof stream->text - kept;
            memmove(stream->text, stream->text + kept, stream->length);
            bytes += room;
            count -= room;
            continue;
        }
        memcpy(stream->text + stream->length, bytes, part);
        stream->length += part;
        if (end == NULL) return;
        put_line(log, stream, stream->text, stream->length, time);
        stream->length = 0;
        bytes += part + 1;
        count -= part + 1;
    }
}

int log_copy(struct log *log, struct stream *stream, int source)
{
    static char bytes[65536];
    ssize_t count = read(source, bytes, sizeof bytes);
    if (count < 0) return errno == EAGAIN || errno == EINTR;
    if (count > 0) take(log, stream, bytes, (size_t)count, wall_time());
    flush(log);
    return count > 0;
}

void log_note(struct log *log, const char *message)
{
    struct stream own = {.kind = 'e'};
    put_line(log, &own, message, strlen(message), wall_time());
    flush(log);
}

void log_finish(struct log *log, struct stream *stream)
{
    if (stream->length > 0) put_line(log, stream, stream->text, stream->length, wall_time());
    stream->length = 0;
    flush(log);
}
