/* Preloaded into an x86-64 program to record each function the first time that it runs.
 *
 * TRACE_FOLDER/functions lists the function addresses. Each function gets a breakpoint. When the
 * breakpoint is hit, it is removed and its address is appended to TRACE_FOLDER/reached. */
#define _GNU_SOURCE 1

#include <dlfcn.h>
#include <fcntl.h>
#include <link.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <ucontext.h>
#include <unistd.h>

static unsigned char *code;
/* The original bytes that the breakpoints replaced. */
static unsigned char *kept;
static size_t length;
static int reached;

static int find_code(struct dl_phdr_info *program, size_t size, void *context)
{
    (void)size;
    (void)context;
    code = (unsigned char *)program->dlpi_addr;
    for (int index = 0; index < program->dlpi_phnum; index++) {
        const ElfW(Phdr) *part = &program->dlpi_phdr[index];
        if (part->p_type == PT_LOAD && part->p_flags & PF_X) length = part->p_vaddr + part->p_filesz;
    }
    return 1;
}

static void note(int signal, siginfo_t *info, void *context)
{
    (void)signal;
    (void)info;
    greg_t *next = &((ucontext_t *)context)->uc_mcontext.gregs[REG_RIP];
    size_t address = (size_t)(--*next - (greg_t)code);
    code[address] = kept[address];
    char line[17] = {[16] = '\n'};
    for (int place = 15; place >= 0; place--, address >>= 4) line[place] = "0123456789abcdef"[address & 15];
    if (write(reached, line, sizeof line) < 0) _exit(1);
}

/* Prevent the program from dropping its code pages, or from handling or blocking SIGTRAP. */

int madvise(void *start, size_t count, int advice)
{
    (void)start;
    (void)count;
    (void)advice;
    return 0;
}

int sigaction(int signal, const struct sigaction *action, struct sigaction *before)
{
    __typeof__(sigaction) *real = dlsym(RTLD_NEXT, "sigaction");
    return real(signal, signal == SIGTRAP && (action == NULL || action->sa_sigaction != note) ? NULL : action, before);
}

int pthread_sigmask(int how, const sigset_t *set, sigset_t *before)
{
    __typeof__(pthread_sigmask) *real = dlsym(RTLD_NEXT, "pthread_sigmask");
    if (set == NULL) return real(how, NULL, before);
    sigset_t others = *set;
    sigdelset(&others, SIGTRAP);
    return real(how, &others, before);
}

__attribute__((constructor)) static void begin(void)
{
    unsetenv("LD_PRELOAD");
    int folder = open(getenv("TRACE_FOLDER"), O_RDONLY | O_CLOEXEC);
    FILE *functions = fdopen(openat(folder, "functions", O_RDONLY), "r");
    reached = openat(folder, "reached", O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    dl_iterate_phdr(find_code, NULL);
    kept = calloc(length, 1);
    struct sigaction action = {.sa_sigaction = note, .sa_flags = SA_SIGINFO | SA_NODEFER};
    if (functions == NULL || reached < 0 || kept == NULL || sigaction(SIGTRAP, &action, NULL) != 0
        || mprotect(code, length, PROT_READ | PROT_WRITE | PROT_EXEC) != 0) {
        perror("trace");
        _exit(1);
    }
    for (size_t address; fscanf(functions, "%zx", &address) == 1;) {
        kept[address] = code[address];
        code[address] = 0xCC;
    }
    fclose(functions);
}
