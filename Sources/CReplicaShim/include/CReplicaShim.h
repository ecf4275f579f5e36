#ifndef CREPLICASHIM_H
#define CREPLICASHIM_H

#include <stddef.h>
#include <stdint.h>

/*
 * Looks after one process as containerd's shim does, so that it outlives whoever has asked for it.
 *
 * A program that links this becomes the shim by itself when its first argument is CREPLICA_SHIM: nobody has
 * to call it, and nothing else of the program runs. What to start comes as a file on the standard input:
 * pairs of a key and a value, each with a zero at its end, the last key being "end":
 *
 *     folder       where the records go; without it, it is a probe: output stays on its standard output
 *     word         of the command, in order; the first is looked for on the PATH of the environment
 *     environment  KEY=value, in order
 *     directory    where it runs
 *     user, group  numbers; "also" is one more group; none of them = as whoever asks
 *     cgroup       a folder that the process is put into, and that is emptied and removed at the end
 *     files        a folder that is removed at the end
 *     show, at     "r FROM" or "w FROM", and an absolute path at which the process finds it, where it may
 *                  have mounts of its own; r = it cannot write there
 *     beside       a process whose mounts are taken over, for a probe
 *     limit        "resource soft hard", numbers as setrlimit(2) has them
 *     oom          how soon the kernel kills it, -1000 to 1000
 *     log          bytes at which the log is begun anew; the one before is kept
 *     timeout      milliseconds after which everything is killed; 0 = never
 *
 * In the folder it keeps
 *
 *     claim        made by the first shim; a second one for the same replica does nothing
 *     life         a named pipe, its standard output: open as long as it lives; a byte = look again
 *     orders       a named pipe that it reads: "stop SIGNAL MILLISECONDS\n"
 *     started      "PID START NANOSECONDS BOOT\n": field 22 of /proc/PID/stat, the time, the system's boot_id
 *     ended        "CODE NANOSECONDS WORDS\n", when nothing of the replica is left
 *     log, log.1   "NANOSECONDS o TEXT\n", or e for errors; what is longer than 16 KiB is cut
 */
#define CREPLICA_SHIM "--replica-shim"

/*
 * Starts a program as a shim, in a session of its own.
 *
 * Its order is in memory only; `output` becomes its standard output. Returns its number, or an error's,
 * negative.
 */
int32_t creplica_shim_start(const char *program, const void *order, size_t length, int32_t output);

/* What a probe exits with when its time was over. */
#define CREPLICA_TIMED_OUT 124

/* When a process began, in the kernel's own ticks; 0 if there is none of that number. */
uint64_t creplica_start(int32_t pid);

/*
 * Kills, without asking, every process whose environment had "KEY=value" when it was started, and the one
 * that has this number and start. Returns when none is left.
 */
void creplica_sweep(const char *mark, int32_t pid, uint64_t start);

/* A pipe that no program inherits. */
int32_t creplica_pipe(int32_t ends[2]);

/* Whether the files of a folder are kept in memory: in a tmpfs or ramfs. */
int32_t creplica_is_memory(const char *path);

/* Kills all that is in a cgroup. */
void creplica_end_group(const char *cgroup);

/* Removes a folder and all that is in it; follows no link. */
void creplica_remove(const char *path);

#endif
