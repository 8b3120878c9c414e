/*
 * delay-line SUBNET NODES NODE_MICROS CLIENT_MICROS
 *
 * Creates a network namespace for each node, with the address SUBNET.N on a TUN device, and one more device with
 * SUBNET.254 in the caller's namespace, for clients. Forwards IP packets between them after a one-way delay, so TCP
 * runs end to end. It does the work of netem, which not every kernel has.
 *
 * Prints the path of each namespace, and exits when its standard input closes. The kernel then removes everything.
 */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <poll.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

enum { MAX_NODES = 16, CLIENTS = 254, MTU = 65000, DEVICE_QUEUE = 10000, READS_IN_A_ROW = 32, IP_HEADER = 20 };

/* Beyond this, packets are dropped. */
static const long MAX_QUEUED_BYTES = 256L << 20;

struct packet {
    struct packet *next;
    long due;
    int to;
    int size;
    char bytes[];
};

/* Packets with the same delay, which are therefore due in order. */
struct line {
    long delay;
    struct packet *first, *last;
};

static struct line lines[2];
static long queued_bytes;
static int nodes;

/* The clients' device, those of the nodes, and standard input. */
static struct pollfd inputs[MAX_NODES + 2];

static long now(void) {
    struct timespec at;
    clock_gettime(CLOCK_MONOTONIC, &at);
    return at.tv_sec * 1000000000L + at.tv_nsec;
}

static int check(int result, const char *what) {
    if (result < 0) err(1, "%s", what);
    return result;
}

static void set_address(int control, unsigned long which, struct ifreq *device, const char *text) {
    struct sockaddr_in address = {.sin_family = AF_INET};
    if (inet_pton(AF_INET, text, &address.sin_addr) != 1) errx(1, "not an IPv4 address: %s", text);
    memcpy(&device->ifr_addr, &address, sizeof address);
    check(ioctl(control, which, device), "cannot set an address");
}

static void bring_up(int control, struct ifreq *device) {
    device->ifr_flags = IFF_UP;
    check(ioctl(control, SIOCSIFFLAGS, device), "cannot bring a device up");
}

/* Creates a device in the current namespace. */
static int create_device(const char *subnet, int host) {
    int fd = check(open("/dev/net/tun", O_RDWR | O_NONBLOCK), "cannot open /dev/net/tun");
    struct ifreq device = {.ifr_name = "oddelay%d", .ifr_flags = IFF_TUN | IFF_NO_PI};
    check(ioctl(fd, TUNSETIFF, &device), "cannot create a TUN device (this needs root)");
    int control = check(socket(AF_INET, SOCK_DGRAM, 0), "cannot create a socket");
    char address[INET_ADDRSTRLEN];
    snprintf(address, sizeof address, "%s.%d", subnet, host);
    set_address(control, SIOCSIFADDR, &device, address);
    set_address(control, SIOCSIFNETMASK, &device, "255.255.255.0");
    device.ifr_mtu = MTU;
    check(ioctl(control, SIOCSIFMTU, &device), "cannot set the MTU");
    device.ifr_qlen = DEVICE_QUEUE;
    check(ioctl(control, SIOCSIFTXQLEN, &device), "cannot set the queue length");
    bring_up(control, &device);
    if (host != CLIENTS) bring_up(control, &(struct ifreq){.ifr_name = "lo"});
    close(control);
    return fd;
}

static void receive(int from) {
    static unsigned char bytes[MTU];
    for (int i = 0; i < READS_IN_A_ROW; i++) {
        int size = read(inputs[from].fd, bytes, sizeof bytes);
        if (size < 0) return;
        int host = size >= IP_HEADER && bytes[0] >> 4 == 4 ? bytes[IP_HEADER - 1] : 0;
        if (host == 0 || (host > nodes && host != CLIENTS) || queued_bytes > MAX_QUEUED_BYTES) continue;
        struct packet *packet = malloc(sizeof *packet + size);
        if (!packet) err(1, "cannot queue a packet");
        struct line *line = &lines[from == 0 || host == CLIENTS];
        *packet = (struct packet){.due = now() + line->delay, .to = host == CLIENTS ? 0 : host, .size = size};
        memcpy(packet->bytes, bytes, size);
        *(line->first ? &line->last->next : &line->first) = packet;
        line->last = packet;
        queued_bytes += size;
    }
}

static void deliver_due(struct line *line) {
    while (line->first && line->first->due <= now()) {
        struct packet *packet = line->first;
        line->first = packet->next;
        if (write(inputs[packet->to].fd, packet->bytes, packet->size) < 0) warn("dropped a packet");
        queued_bytes -= packet->size;
        free(packet);
    }
}

static struct timespec until_next_due(void) {
    long wait = 999999999;
    for (int i = 0; i < 2; i++) {
        long left = lines[i].first ? lines[i].first->due - now() : wait;
        if (left < wait) wait = left;
    }
    return (struct timespec){.tv_nsec = wait < 0 ? 0 : wait};
}

int main(int count, char **args) {
    nodes = count == 5 ? atoi(args[2]) : 0;
    if (nodes < 1 || nodes > MAX_NODES) errx(2, "usage: delay-line SUBNET NODES NODE_MICROS CLIENT_MICROS");
    lines[0].delay = atol(args[3]) * 1000;
    lines[1].delay = atol(args[4]) * 1000;
    inputs[0] = (struct pollfd){.fd = create_device(args[1], CLIENTS), .events = POLLIN};
    for (int node = 1; node <= nodes; node++) {
        check(unshare(CLONE_NEWNET), "cannot create a network namespace");
        inputs[node] = (struct pollfd){.fd = create_device(args[1], node), .events = POLLIN};
        printf("/proc/%d/fd/%d\n", getpid(), check(open("/proc/self/ns/net", O_RDONLY), "cannot open a namespace"));
    }
    fflush(stdout);
    inputs[nodes + 1] = (struct pollfd){.fd = STDIN_FILENO, .events = POLLIN};

    /* A wire does not wait for a CPU. */
    setpriority(PRIO_PROCESS, 0, -20);
    prctl(PR_SET_TIMERSLACK, 1UL);
    while (!inputs[nodes + 1].revents) {
        struct timespec wait = until_next_due();
        if (ppoll(inputs, nodes + 2, &wait, NULL) < 0 && errno != EINTR) err(1, "cannot poll");
        for (int from = 0; from <= nodes; from++) {
            if (inputs[from].revents) receive(from);
        }
        deliver_due(&lines[0]);
        deliver_due(&lines[1]);
    }
    return 0;
}
