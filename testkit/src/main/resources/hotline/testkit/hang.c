/*
 * A disk that hangs. In a program that preloads this library, calls on the files below one path
 * wait for as long as a control file exists.
 *
 *   HANG_PREFIX   the start of the affected paths; symbolic links must not lead to them
 *   HANG_CONTROL  the control file. Writes and syncs wait. If it begins with "r", so do reads
 *                 of data and of attributes
 *   HANG_MARKER   a file that is created when a call begins to wait
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static int is_hanging(const char *control, int is_read) {
  char mode = 0;
  int file = open(control, O_RDONLY);
  if (file < 0) return 0;
  syscall(SYS_read, file, &mode, 1);
  close(file);
  return !is_read || mode == 'r';
}

/* Waits for the file with the given path or, if that is NULL, with the given descriptor. */
static void await_file(int descriptor, const char *path, int is_read) {
  const char *prefix = getenv("HANG_PREFIX"), *control = getenv("HANG_CONTROL");
  const char *marker = getenv("HANG_MARKER");
  if (!prefix || !control || !marker || !is_hanging(control, is_read)) return;
  char link[64], target[PATH_MAX] = "";
  snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
  if (!path && readlink(link, target, sizeof target - 1) < 0) return;
  if (strncmp(path ? path : target, prefix, strlen(prefix))) return;
  close(open(marker, O_CREAT | O_WRONLY, 0600));
  while (is_hanging(control, is_read)) usleep(50000);
}

static void await_disk(int descriptor, int is_read) { await_file(descriptor, NULL, is_read); }

int statx(int fd, const char *path, int flags, unsigned mask, struct statx *attributes) {
  await_file(fd, *path ? path : NULL, 1);
  return syscall(SYS_statx, fd, path, flags, mask, attributes);
}

int fsync(int fd) {
  await_disk(fd, 0);
  return syscall(SYS_fsync, fd);
}

int fdatasync(int fd) {
  await_disk(fd, 0);
  return syscall(SYS_fdatasync, fd);
}

ssize_t write(int fd, const void *bytes, size_t length) {
  await_disk(fd, 0);
  return syscall(SYS_write, fd, bytes, length);
}

ssize_t pwrite64(int fd, const void *bytes, size_t length, off64_t offset) {
  await_disk(fd, 0);
  return syscall(SYS_pwrite64, fd, bytes, length, offset);
}

ssize_t read(int fd, void *bytes, size_t length) {
  await_disk(fd, 1);
  return syscall(SYS_read, fd, bytes, length);
}

ssize_t pread64(int fd, void *bytes, size_t length, off64_t offset) {
  await_disk(fd, 1);
  return syscall(SYS_pread64, fd, bytes, length, offset);
}
