#ifndef CNCURSES_INTERNAL_H
#define CNCURSES_INTERNAL_H

#include <stdbool.h>
#include <stddef.h>

/* Marks the terminal as taken over. Writing `sequence` restores it. */
void guard_arm(const char *sequence, size_t length);
/* Marks the terminal as returned to the shell. */
void guard_disarm(void);
/* Whether the terminal has already been restored permanently. */
bool guard_is_gone(void);
/* Saves the shell's line settings. */
void guard_save_line(void);

void keys_define(void);

/* Overrides TERMINFO with `terminfo` unless it is NULL. Returns the previous value. */
char *terminfo_replace(const char *terminfo);
void terminfo_put_back(char *before);
/* Whether the terminal's entry has this string capability. */
bool terminfo_has(const char *name);
/* Whether the terminal has an alternate screen, which preserves the shell's output. */
bool terminfo_has_second_screen(void);
/* Builds the sequence that restores the terminal, and arms the guard with it. */
void restore_arm(bool knows_paste, bool has_mouse, bool has_title);

#endif
