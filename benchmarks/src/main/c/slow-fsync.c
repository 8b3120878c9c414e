/*
 * An LD_PRELOAD library that makes every fsync, fdatasync, msync and O_DSYNC write take at least SLOW_FSYNC_MICROS.
 * Calls of different threads overlap, as on a cloud volume.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define MAX_FDS (1 << 20)

/* Declares `real` as the definition that this library hides. */
#define REAL(name)                         \
    static __typeof__(name) *_Atomic real; \
    if (!real) real = dlsym(RTLD_NEXT, #name)

static long delay_nanos;

/* Noted at open, because asking the kernel would add a system call to every write. */
static atomic_char is_dsync[MAX_FDS];

__attribute__((constructor)) static void read_delay(void) {
    const char *micros = getenv("SLOW_FSYNC_MICROS");
    delay_nanos = micros ? atol(micros) * 1000 : 0;
}

static struct timespec deadline(void) {
    struct timespec at;
    clock_gettime(CLOCK_MONOTONIC, &at);
    at.tv_nsec += delay_nanos;
    at.tv_sec += at.tv_nsec / 1000000000;
    at.tv_nsec %= 1000000000;
    return at;
}

static void sleep_until(struct timespec at) {
    int saved = errno;
    prctl(PR_SET_TIMERSLACK, 1UL);
    while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &at, NULL) == EINTR) {
    }
    errno = saved;
}

static int note(int fd, int flags) {
    if (fd >= 0 && fd < MAX_FDS) is_dsync[fd] = (flags & O_DSYNC) != 0;
    return fd;
}

static int syncs(int fd) {
    return fd >= 0 && fd < MAX_FDS && is_dsync[fd];
}

#define SLOW(type, name, condition, parameters, arguments) \
    type name parameters {                                 \
        REAL(name);                                        \
        if (!(condition)) return real arguments;           \
        struct timespec at = deadline();                   \
        type result = real arguments;                      \
        sleep_until(at);                                   \
        return result;                                     \
    }

SLOW(int, fsync, 1, (int fd), (fd))
SLOW(int, fdatasync, 1, (int fd), (fd))
SLOW(int, msync, flags & MS_SYNC, (void *address, size_t size, int flags), (address, size, flags))
SLOW(ssize_t, write, syncs(fd), (int fd, const void *bytes, size_t size), (fd, bytes, size))
SLOW(ssize_t, writev, syncs(fd), (int fd, const struct iovec *parts, int count), (fd, parts, count))
SLOW(ssize_t, pwrite, syncs(fd), (int fd, const void *bytes, size_t size, off_t to), (fd, bytes, size, to))
SLOW(ssize_t, pwrite64, syncs(fd), (int fd, const void *bytes, size_t size, off64_t to), (fd, bytes, size, to))

#define OPEN(name, parameters, arguments)                                                       \
    int name parameters {                                                                       \
        REAL(name);                                                                             \
        va_list rest;                                                                           \
        va_start(rest, flags);                                                                  \
        int mode = (flags & O_CREAT) || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(rest, int) : 0; \
        va_end(rest);                                                                           \
        return note(real arguments, flags);                                                     \
    }

OPEN(open, (const char *path, int flags, ...), (path, flags, mode))
OPEN(open64, (const char *path, int flags, ...), (path, flags, mode))
OPEN(openat, (int directory, const char *path, int flags, ...), (directory, path, flags, mode))
OPEN(openat64, (int directory, const char *path, int flags, ...), (directory, path, flags, mode))

int close(int fd) {
    REAL(close);
    return real(note(fd, 0));
}
