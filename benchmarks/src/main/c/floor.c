// floor DIRECTORY PORT: the least that a replicated, fsynced write can cost. Three single-threaded processes make blocking calls.
// The leader accepts one connection at a time on the loopback port. It passes whole length-prefixed frames to two followers; all three
// write them to a preallocated file and fsync; then each frame gets a response of zeros. Nothing is parsed, checksummed or indexed.
// It prints one line when it is ready.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

enum { FOLLOWERS = 2, FILE_BYTES = 64 << 20, FRAMES_MAX = 1024, RESPONSE_BYTES = 64 };

static char frames[4 << 20];
static char responses[FRAMES_MAX][RESPONSE_BYTES];

static long must(long result, const char *what) {
    if (result < 0) {
        perror(what);
        exit(1);
    }
    return result;
}

static int without_delay(int connection) {
    int on = 1;
    must(setsockopt(connection, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on), "setsockopt");
    return connection;
}

// Written in pages, so that the file has no holes and the page cache no large folios, which an fsync would write whole.
static int preallocated(const char *directory) {
    int file = must(open(directory, O_TMPFILE | O_RDWR, 0600), directory);
    for (long at = 0; at < FILE_BYTES; at += 4096) must(pwrite(file, frames, 4096, at), "pwrite");
    must(fsync(file), "fsync");
    return file;
}

// Reads until the bytes end with a whole frame. Returns the number of frames, or 0 at the end of the connection.
static int receive(int from, long *bytes) {
    int count = 0;
    long next = 0;
    *bytes = 0;
    do {
        long got = read(from, frames + *bytes, sizeof frames - *bytes);
        if (got <= 0) return 0;
        for (*bytes += got; next + 4 <= *bytes; count++) {
            uint32_t length;
            memcpy(&length, frames + next, 4);
            next += 4L + ntohl(length);
        }
    } while (next != *bytes);
    return count <= FRAMES_MAX ? count : 0;
}

static void serve(int upstream, int file, const int *followers, int follower_count) {
    static char acknowledgements[sizeof responses];
    long bytes, position = 0;
    for (int count; (count = receive(upstream, &bytes)) > 0; position += bytes) {
        for (int i = 0; i < follower_count; i++) must(write(followers[i], frames, bytes), "write");
        if (position + bytes > FILE_BYTES) position = 0;
        must(pwrite(file, frames, bytes, position), "pwrite");
        must(fdatasync(file), "fdatasync");
        for (int i = 0; i < follower_count; i++) must(recv(followers[i], acknowledgements, count * RESPONSE_BYTES, MSG_WAITALL), "recv");
        must(write(upstream, responses, count * RESPONSE_BYTES), "write");
    }
}

int main(int argc, char **argv) {
    if (argc != 3) {
        fputs("usage: floor DIRECTORY PORT\n", stderr);
        return 2;
    }
    for (int i = 0; i < FRAMES_MAX; i++) responses[i][3] = RESPONSE_BYTES - 4;
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(atoi(argv[2])), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int listener = must(socket(AF_INET, SOCK_STREAM, 0), "socket");
    must(bind(listener, (void *) &address, sizeof address), "bind");
    must(listen(listener, FOLLOWERS), "listen");
    int followers[FOLLOWERS];
    for (int i = 0; i < FOLLOWERS; i++) {
        int upstream = must(socket(AF_INET, SOCK_STREAM, 0), "socket");
        must(connect(upstream, (void *) &address, sizeof address), "connect");
        followers[i] = without_delay(must(accept(listener, NULL, NULL), "accept"));
        int file = preallocated(argv[1]);
        if (must(fork(), "fork") == 0) {
            prctl(PR_SET_PDEATHSIG, SIGKILL);
            serve(without_delay(upstream), file, NULL, 0);
            return 0;
        }
    }
    int file = preallocated(argv[1]);
    puts("ready");
    fflush(stdout);
    for (;;) {
        int client = without_delay(must(accept(listener, NULL, NULL), "accept"));
        serve(client, file, followers, FOLLOWERS);
        close(client);
    }
}
