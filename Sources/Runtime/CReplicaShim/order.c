#define _GNU_SOURCE 1

#include "parts.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static char *read_all(int file, size_t *length)
{
    struct stat status;
    if (fstat(file, &status) != 0 || !S_ISREG(status.st_mode)) return NULL;
    size_t size = (size_t)status.st_size;
    char *text = malloc(size + 1);
    if (text == NULL) return NULL;
    for (*length = 0; *length < size;) {
        ssize_t count = pread(file, text + *length, size - *length, (off_t)*length);
        if (count <= 0) return NULL;
        *length += (size_t)count;
    }
    text[size] = 0;
    return text;
}

/* The number of NUL bytes bounds the number of values. Each list ends with a null pointer. */
static char **new_list(size_t most) { return calloc(most + 1, sizeof(char *)); }

int order_read(int file, struct order *order)
{
    size_t length = 0;
    char *text = read_all(file, &length);
    if (text == NULL) return -1;
    size_t most = 0;
    for (size_t index = 0; index < length; index++) most += text[index] == 0;
    memset(order, 0, sizeof *order);
    order->user = order->group = -1;
    order->arguments = new_list(most);
    order->environment = new_list(most);
    order->limits = new_list(most);
    order->mounts = new_list(most);
    order->groups = calloc(most + 1, sizeof(gid_t));
    if (!order->arguments || !order->environment || !order->limits) return -1;
    if (!order->mounts || !order->groups) return -1;
    size_t arguments = 0, variables = 0, limits = 0, mounts = 0;
    for (char *key = text; key < text + length;) {
        if (strcmp(key, "end") == 0) return arguments > 0 ? 0 : -1;
        char *value = key + strlen(key) + 1;
        if (value >= text + length) return -1;
        if (strcmp(key, "word") == 0) order->arguments[arguments++] = value;
        else if (strcmp(key, "environment") == 0) order->environment[variables++] = value;
        else if (strcmp(key, "limit") == 0) order->limits[limits++] = value;
        else if (strcmp(key, "also") == 0) order->groups[order->group_count++] = (gid_t)atol(value);
        else if (strcmp(key, "show") == 0) order->mounts[mounts++] = value;
        else if (strcmp(key, "at") == 0) order->mounts[mounts++] = value;
        else if (strcmp(key, "beside") == 0) order->beside = atol(value);
        else if (strcmp(key, "folder") == 0) order->records = value;
        else if (strcmp(key, "directory") == 0) order->directory = value;
        else if (strcmp(key, "user") == 0) order->user = atol(value);
        else if (strcmp(key, "group") == 0) order->group = atol(value);
        else if (strcmp(key, "cgroup") == 0) order->cgroup = value;
        else if (strcmp(key, "files") == 0) order->files = value;
        else if (strcmp(key, "oom") == 0) order->oom = value;
        else if (strcmp(key, "log") == 0) order->log_size = atoll(value);
        else if (strcmp(key, "timeout") == 0) order->timeout = atoll(value);
        key = value + strlen(value) + 1;
    }
    return -1;
}
