#include "CTOML.h"

#define TOML_EXCEPTIONS 0
#define TOML_ENABLE_FORMATTERS 0
#include <toml++/toml.h>

namespace {

struct Reporter {
    CTOMLHandler handler;
    void *context;

    void report(CTOMLEvent event, std::string_view text = "", int64_t number = 0) const {
        handler(context, event, text.data(), text.size(), number);
    }

    void report(const toml::node &node) const {
        if (const auto *table = node.as_table()) {
            report(CTOMLEventTable);
            for (const auto &[key, value] : *table) {
                report(CTOMLEventKey, key.str());
                report(value);
            }
            report(CTOMLEventEnd);
        } else if (const auto *array = node.as_array()) {
            report(CTOMLEventArray);
            for (const auto &value : *array) report(value);
            report(CTOMLEventEnd);
        } else if (const auto *text = node.as_string()) {
            report(CTOMLEventString, text->get());
        } else if (const auto *number = node.as_integer()) {
            report(CTOMLEventInteger, "", number->get());
        } else {
            report(CTOMLEventOther);
        }
    }
};

}

void ctoml_parse(const char *text, size_t length, CTOMLHandler handler, void *context) {
    const Reporter reporter{handler, context};
    const toml::parse_result result = toml::parse(std::string_view(text, length));
    if (result) {
        reporter.report(result.table());
    } else {
        reporter.report(CTOMLEventError, result.error().description(), result.error().source().begin.line);
    }
}

const char *ctoml_version(void) {
    static const std::string version =
        std::to_string(TOML_LIB_MAJOR) + "." + std::to_string(TOML_LIB_MINOR) + "." + std::to_string(TOML_LIB_PATCH);
    return version.c_str();
}
