// A C interface to toml++, which reports a document as a sequence of events.
#pragma once

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

typedef enum __attribute__((enum_extensibility(closed))) {
    CTOMLEventKey,
    CTOMLEventString,
    CTOMLEventInteger,
    /// A value of another type, such as a date.
    CTOMLEventOther,
    CTOMLEventArray,
    CTOMLEventTable,
    /// The end of the innermost array or table.
    CTOMLEventEnd,
    /// A syntax error. Its number is the line.
    CTOMLEventError,
} CTOMLEvent;

/// The text is valid only during the call.
typedef void (*CTOMLHandler)(void *context, CTOMLEvent event, const char *text, size_t length, int64_t number);

/// Reports either one error, or the root table with its keys in alphabetical order.
void ctoml_parse(const char *text, size_t length, CTOMLHandler handler, void *context);

const char *ctoml_version(void);

#ifdef __cplusplus
}
#endif
