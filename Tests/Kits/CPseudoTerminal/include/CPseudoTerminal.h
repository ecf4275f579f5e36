#ifndef C_PSEUDO_TERMINAL_H
#define C_PSEUDO_TERMINAL_H

#include <stdint.h>
#include <sys/types.h>
#include <termios.h>

/// A program running in its own pseudo-terminal.
struct cpt_child {
    pid_t pid;
    /// The leader side of the terminal, from which the program's output is read.
    int leader;
    /// The follower side. It stays open, as in a shell, so that its settings outlive the program.
    int follower;
    /// The terminal's settings before the program started.
    struct termios before;
};

/// Starts a program as the leader of a session on a new terminal.
///
/// `input` and `output` replace the terminal as stdin and stdout unless they are -1. Returns 0, or
/// the errno of the step that failed, including the exec.
int cpt_start(
    const char *path, char *const arguments[], char *const environment[], const char *directory,
    int columns, int rows, int input, int output, struct cpt_child *child);

/// Sets the terminal size. The program receives SIGWINCH.
int cpt_resize(int leader, int columns, int rows);

/// Gets the terminal size.
int cpt_size(int leader, int *columns, int *rows);

/// Returns the terminal's foreground process group, or -1 if there is none.
pid_t cpt_foreground(int leader);

/// Waits for a child. Returns 0 if it is running and 1 if it exited. `waitpid` sets `status`.
int cpt_wait(pid_t pid, int blocking, int *status);

/// Decodes `status` into the exit code or the negated signal number.
int cpt_ending(int status);

/// Returns a character's width according to libc: 0, 1 or 2 columns, or 1 if it is unknown.
int cpt_width(uint32_t scalar);

/// Returns the monotonic time in nanoseconds.
int64_t cpt_now(void);

#endif
