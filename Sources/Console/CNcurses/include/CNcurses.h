#ifndef CNCURSES_H
#define CNCURSES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/*
 * Wraps the parts of ncurses that skep uses in plain functions, so that Swift sees no ncurses
 * macros, variadic functions or globals. Call all `cn_…` functions from a single thread, unless
 * noted otherwise.
 */

/* ---- Terminal capabilities ---- */

typedef enum {
    CN_FINE = 0,
    CN_UNKNOWN_TERMINAL, /* terminfo has no entry for this TERM */
    CN_NO_DATABASE,      /* no terminfo database was found */
    CN_TOO_SIMPLE,       /* the terminal cannot position its cursor */
    CN_FAILED
} cn_result;

typedef struct {
    int colors; /* the number of colors in terminfo, or 0 */
    bool direct; /* color numbers are RGB values */
} cn_description;

/*
 * Looks up `term` in terminfo without side effects. `terminfo` overrides TERMINFO unless it is
 * NULL.
 */
cn_result cn_describe(const char *term, const char *terminfo, cn_description *description);

/* Selects the user's locale, or C.UTF-8 if that is plain C. Returns true if the result is UTF-8. */
bool cn_use_utf8_locale(void);

/* Returns the name and version of ncurses. */
const char *cn_version(void);

/* Returns the width of a character in the locale: 0, 1 or 2 columns, or -1 if it is unknown. */
int cn_width(uint32_t scalar);

/* Gets the window size from the kernel. Returns false if the size is unknown. */
bool cn_window_size(int *columns, int *rows);

/* ---- Sessions ---- */

/* Starts ncurses on stdin and stdout. `terminfo` overrides TERMINFO unless it is NULL. */
cn_result cn_open(const char *term, const char *terminfo);
/* Restores the terminal and ends the session. */
void cn_close(void);
/* Restores the terminal temporarily. */
void cn_leave(void);
/* Takes over the terminal again and redraws the whole screen. */
void cn_enter(void);
/* Resizes the ncurses screen. */
void cn_resize(int columns, int rows);
/* Stops the process group, like ^Z. Returns when the user resumes it. */
void cn_stop(void);

/* Enables or disables mouse reporting, if the terminal supports it. */
void cn_use_mouse(bool enabled);
/* Sets the window title. NULL restores the previous title. */
void cn_use_title(const char *text);
/* Writes a control string directly, bypassing ncurses. */
void cn_transmit(const char *text);

int cn_columns(void);
int cn_rows(void);

/* ---- Drawing ---- */

enum { CN_BOLD = 1, CN_UNDERLINE = 2, CN_REVERSE = 4, CN_DIM = 8 };

/* The maximum number of color pairs, or 0 without color support. */
int cn_pair_limit(void);
/* Whether -1 selects the terminal's default colors. */
bool cn_has_default_colors(void);
bool cn_define_pair(int pair, int foreground, int background);

/* Draws one character with its combining marks (at most 5 scalars). */
void cn_put(
    int row, int column, const uint32_t *scalars, int count, unsigned attributes, int pair);
/* A single-column character without combining marks. */
typedef struct {
    uint32_t scalar;
    uint32_t attributes;
    int32_t pair;
} cn_cell;
/* Draws a run of adjacent characters. */
void cn_put_run(int row, int column, const cn_cell *cells, int count);
/* Sets the style of blanks, so that the rest of a line can be erased instead of written. */
void cn_set_background(unsigned attributes, int pair);
void cn_show_cursor(int row, int column);
void cn_hide_cursor(void);
/* Discards the known screen contents, so that the next flush redraws everything. */
void cn_forget(void);
/* Writes the pending changes to the terminal. */
void cn_flush(void);
/* ---- Keys ---- */

typedef enum {
    CN_KEY_NONE = 0,
    CN_KEY_UP, CN_KEY_DOWN, CN_KEY_LEFT, CN_KEY_RIGHT,
    CN_KEY_SHIFT_UP, CN_KEY_SHIFT_DOWN, CN_KEY_SHIFT_LEFT, CN_KEY_SHIFT_RIGHT,
    CN_KEY_HOME, CN_KEY_END, CN_KEY_PAGE_UP, CN_KEY_PAGE_DOWN,
    CN_KEY_ENTER, CN_KEY_BACK_TAB, CN_KEY_BACKSPACE, CN_KEY_DELETE, CN_KEY_INSERT,
    CN_KEY_PASTE_BEGIN, CN_KEY_PASTE_END,
    CN_KEY_MOUSE, /* followed by the bytes of the report, up to an M or m */
    CN_KEY_OTHER,
    CN_KEY_FUNCTION = 100 /* plus the number of the function key */
} cn_key;

typedef enum { CN_NOTHING = 0, CN_BYTE, CN_KEY } cn_input_kind;

/*
 * Reads the next pending input into `value`, as a byte or a `cn_key`. Waits only briefly, for the
 * rest of an escape sequence. It returns bytes instead of characters because ncurses drops a
 * character that arrives in two parts.
 */
cn_input_kind cn_read(int32_t *value);
/* Whether stdin is at end of file, which means that it is readable but has no data. */
bool cn_input_ended(void);

/* ---- Guard: restores the terminal on any exit ---- */

/*
 * Creates a pipe that wakes the terminal thread, and installs the signal handlers. SIGWINCH writes
 * 'W' to the pipe, SIGCONT 'C' and SIGTSTP 'Z'. Returns the descriptor to poll, or -1.
 */
int cn_guard_install(void);
/* Restores the previous signal handlers and closes the pipe. */
void cn_guard_remove(void);
/* Deletes a file if a signal ends the process while the handlers are installed. */
void cn_guard_add_file(const char *path);
/* Cancels `cn_guard_add_file`. */
void cn_guard_drop_file(const char *path);
/* Wakes the terminal thread. Safe to call from any thread. */
void cn_ring(void);

/* ---- Threads ---- */

/* Runs `body(context)` on a new thread. Only one such thread can exist at a time. */
bool cn_thread_start(void (*body)(void *), void *context);
/* Waits for that thread to exit. Does nothing when called on the thread itself. */
void cn_thread_join(void);

#endif
