/*
 * limited-volume DIRECTORY MEGABYTES MB_PER_SECOND IOPS LATENCY_MICROS DIRTY_MEGABYTES
 *
 * Mounts a new ext4 file system on DIRECTORY that behaves like a cloud volume: a loop device whose file this program
 * serves through FUSE. Each request waits for its share of the bandwidth and of the IOPS, where up to 256 KiB count as
 * one operation, and then for the latency. Requests overlap, and a cache flush is free. The page cache holds at most
 * DIRTY_MEGABYTES for the device, so it cannot hide the limit for long.
 *
 * Prints a line once it is mounted, and removes everything when its standard input closes. Needs root and Linux 6.2.
 */
#define _GNU_SOURCE
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/fuse.h>
#include <linux/loop.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { OPERATION_BYTES = 256 << 10, BLOCK_BYTES = 4096, QUEUE_DEPTH = 32, MAX_WAITING = 1024, FIRST_LOOP = 1000 };

/* A volume that has been idle may serve this much of its budget at once. */
static const int64_t BURST_NANOS = 20 * 1000 * 1000;

struct request {
    int64_t due;
    uint64_t id, offset;
    uint32_t size;
    int is_read;
};

static struct request waiting[MAX_WAITING];
static uint64_t first, next;
static int fuse, backing;
static int64_t size, latency;
static double nanos_per_byte, nanos_per_operation;

static int64_t now(void) {
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return t.tv_sec * 1000000000LL + t.tv_nsec;
}

static int64_t later(int64_t a, int64_t b) { return a > b ? a : b; }

static void reply(uint64_t id, int error, void *body, size_t length) {
    struct fuse_out_header header = {.len = sizeof header + length, .error = -error, .unique = id};
    struct iovec parts[] = {{&header, sizeof header}, {body, length}};
    if (writev(fuse, parts, 2) < 0 && errno != ENOENT && errno != ENODEV) err(1, "reply");
}

/* Requests become due in the order of their arrival. */
static void admit(struct request request) {
    static int64_t bytes_free, operations_free;
    int64_t arrival = now();
    int operations = (request.size + OPERATION_BYTES - 1) / OPERATION_BYTES;
    bytes_free = later(bytes_free, arrival - BURST_NANOS) + request.size * nanos_per_byte;
    operations_free = later(operations_free, arrival - BURST_NANOS) + operations * nanos_per_operation;
    request.due = later(arrival, later(bytes_free, operations_free)) + latency;
    waiting[next++ % MAX_WAITING] = request;
}

static void complete(const struct request *request) {
    static char data[OPERATION_BYTES];
    if (!request->is_read) {
        reply(request->id, 0, &(struct fuse_write_out){.size = request->size}, sizeof(struct fuse_write_out));
    } else if (pread(backing, data, request->size, request->offset) == request->size) {
        reply(request->id, 0, data, request->size);
    } else {
        reply(request->id, EIO, NULL, 0);
    }
}

static void handle(struct fuse_in_header *in) {
    struct fuse_write_in *to_write = (void *)(in + 1);
    struct fuse_read_in *to_read = (void *)(in + 1);
    switch (in->opcode) {
    case FUSE_INIT: {
        struct fuse_init_out out = {
            .major = FUSE_KERNEL_VERSION, .minor = FUSE_KERNEL_MINOR_VERSION,
            .flags = FUSE_ASYNC_READ | FUSE_BIG_WRITES | FUSE_ASYNC_DIO | FUSE_MAX_PAGES,
            .max_background = MAX_WAITING, .congestion_threshold = MAX_WAITING,
            .max_write = OPERATION_BYTES, .max_pages = OPERATION_BYTES / BLOCK_BYTES};
        reply(in->unique, 0, &out, sizeof out);
        break;
    }
    case FUSE_GETATTR: {
        struct fuse_attr_out out = {
            .attr_valid = INT32_MAX, .attr = {.ino = 1, .size = size, .mode = S_IFREG | 0600, .nlink = 1}};
        reply(in->unique, 0, &out, sizeof out);
        break;
    }
    case FUSE_OPEN:
        reply(in->unique, 0, &(struct fuse_open_out){0}, sizeof(struct fuse_open_out));
        break;
    case FUSE_READ:
        admit((struct request){.id = in->unique, .offset = to_read->offset, .size = to_read->size, .is_read = 1});
        break;
    case FUSE_WRITE:
        if (pwrite(backing, to_write + 1, to_write->size, to_write->offset) == to_write->size) {
            admit((struct request){.id = in->unique, .size = to_write->size});
        } else {
            reply(in->unique, EIO, NULL, 0);
        }
        break;
    case FUSE_FORGET:
    case FUSE_BATCH_FORGET:
    case FUSE_INTERRUPT:
        break;
    default:
        reply(in->unique, ENOSYS, NULL, 0);
    }
}

/* Returns once nothing uses the file any more. */
static void *serve(void *unused) {
    static _Alignas(8) char buffer[OPERATION_BYTES + BLOCK_BYTES];
    prctl(PR_SET_TIMERSLACK, 1);
    /* A device does not wait for the cores of its machine. */
    setpriority(PRIO_PROCESS, 0, -20);
    for (;;) {
        while (first < next && waiting[first % MAX_WAITING].due <= now()) complete(&waiting[first++ % MAX_WAITING]);
        int64_t nanos = first < next ? later(0, waiting[first % MAX_WAITING].due - now()) : 0;
        struct timespec timeout = {nanos / 1000000000, nanos % 1000000000};
        struct pollfd readable = {fuse, next - first < MAX_WAITING ? POLLIN : 0, 0};
        if (ppoll(&readable, 1, first < next ? &timeout : NULL, NULL) <= 0) continue;
        if (read(fuse, buffer, sizeof buffer) > 0) {
            handle((void *)buffer);
        } else if (errno == ENODEV) {
            return unused;
        }
    }
}

static void format(void) {
    char path[64];
    int status;
    snprintf(path, sizeof path, "/proc/%d/fd/%d", getpid(), backing);
    if (fork() == 0) {
        execlp("mkfs.ext4", "mkfs.ext4", "-q", "-b4096", "-Elazy_itable_init=0,lazy_journal_init=0", path, NULL);
        err(1, "mkfs.ext4");
    }
    if (wait(&status) < 0 || status != 0) errx(1, "mkfs.ext4 failed");
}

/* The file has no name once this returns. */
static int open_served_file(const char *directory, pthread_t *server) {
    char path[4096], options[128];
    snprintf(path, sizeof path, "%s/served", directory);
    if ((fuse = open("/dev/fuse", O_RDWR | O_NONBLOCK)) < 0) err(1, "/dev/fuse");
    snprintf(options, sizeof options, "fd=%d,rootmode=%o,user_id=0,group_id=0,allow_other", fuse, S_IFREG);
    if (mknod(path, S_IFREG | 0600, 0) < 0 || mount("limited-volume", path, "fuse", 0, options) < 0) err(1, "%s", path);
    pthread_create(server, NULL, serve, NULL);
    int file = open(path, O_RDWR | O_DIRECT);
    if (umount2(path, MNT_DETACH) < 0 || unlink(path) < 0 || file < 0) err(1, "%s", path);
    return file;
}

static void set(dev_t device, const char *name, int64_t value) {
    char path[128];
    snprintf(path, sizeof path, "/sys/dev/block/%u:%u/%s", major(device), minor(device), name);
    FILE *file = fopen(path, "w");
    if (!file || fprintf(file, "%lld", (long long)value) < 0 || fclose(file) != 0) err(1, "%s", path);
}

/* It is a new loop device, because its settings would outlive the volume. */
static int mount_loop(int control, int file, const char *directory, int64_t dirty_bytes) {
    int number = FIRST_LOOP;
    while (ioctl(control, LOOP_CTL_ADD, number) < 0) {
        if (errno != EEXIST) err(1, "/dev/loop-control");
        number++;
    }
    char path[32];
    snprintf(path, sizeof path, "/dev/loop%d", number);
    struct loop_config config = {
        .fd = file, .block_size = BLOCK_BYTES, .info.lo_flags = LO_FLAGS_AUTOCLEAR | LO_FLAGS_DIRECT_IO};
    struct stat device;
    int loop = open(path, O_RDWR);
    if (loop < 0 || ioctl(loop, LOOP_CONFIGURE, &config) < 0 || fstat(loop, &device) < 0) err(1, "%s", path);
    set(device.st_rdev, "queue/max_sectors_kb", OPERATION_BYTES >> 10);
    set(device.st_rdev, "queue/nr_requests", QUEUE_DEPTH);
    set(device.st_rdev, "bdi/max_bytes", dirty_bytes);
    set(device.st_rdev, "bdi/strict_limit", 1);
    if (mount(path, directory, "ext4", MS_NOATIME, "") < 0) err(1, "%s", directory);
    close(loop);
    close(file);
    return number;
}

int main(int argc, char **argv) {
    if (argc != 7) errx(2, "usage: limited-volume DIRECTORY MEGABYTES MB_PER_SECOND IOPS LATENCY_MICROS DIRTY_MEGABYTES");
    const char *directory = argv[1];
    size = atoll(argv[2]) * 1000000 / BLOCK_BYTES * BLOCK_BYTES;
    nanos_per_byte = 1e3 / atof(argv[3]);
    nanos_per_operation = 1e9 / atof(argv[4]);
    latency = atoll(argv[5]) * 1000;
    /* Without this program, the file system could not be unmounted cleanly. */
    signal(SIGINT, SIG_IGN);
    signal(SIGPIPE, SIG_IGN);

    int control = open("/dev/loop-control", O_RDWR);
    if (control < 0) err(1, "/dev/loop-control");
    if ((backing = open(directory, O_RDWR | O_TMPFILE, 0600)) < 0 || ftruncate(backing, size) < 0) err(1, "%s", directory);
    format();
    pthread_t server;
    int number = mount_loop(control, open_served_file(directory, &server), directory, atoll(argv[6]) * 1000000);
    puts("mounted");
    fflush(stdout);

    while (getchar() != EOF) {}
    if (umount2(directory, MNT_DETACH) < 0) err(1, "%s", directory);
    pthread_join(server, NULL);
    while (ioctl(control, LOOP_CTL_REMOVE, number) < 0 && errno == EBUSY) usleep(10000);
    return 0;
}
