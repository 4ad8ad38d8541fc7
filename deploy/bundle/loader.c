/* libhearth-home.so.1 of the bundled tree. It needs only glibc, and passes each call to the real
 * library, which it loads with private copies of GLib, OpenSSL and the rest. So a host program can
 * use its system's versions of these. deploy/README.md explains how they are kept apart. */

#include <dlfcn.h>
#include <hearth/home.h>
#include <stdio.h>

static void* core;
static char failure[1024];

__attribute__((constructor)) static void load_core(void) {
  /* The private libraries name no part of glibc, and find it where the host does. */
  static const char* const glibc[] = {"libm.so.6", "libresolv.so.2", "libpthread.so.0",
                                      "libdl.so.2", "librt.so.1"};
  for (size_t i = 0; i < sizeof glibc / sizeof *glibc; ++i) {
    dlopen(glibc[i], RTLD_NOW | RTLD_GLOBAL);
  }
  /* This is dlopen, but sanitizers would refuse that with RTLD_DEEPBIND. They fear a second malloc,
   * which cannot happen here. */
  core = dlmopen(LM_ID_BASE, "libhearth-core.so", RTLD_NOW | RTLD_LOCAL | RTLD_DEEPBIND);
  if (core == NULL) {
    /* NOLINTNEXTLINE(clang-analyzer-security.insecureAPI.*): glibc has no snprintf_s. */
    snprintf(failure, sizeof failure, "%s: install all of Hearth's folder lib", dlerror());
  }
}

#define CORE(function) ((__typeof__(function)*)dlsym(core, #function))
#define PASS(function, ...) (core == NULL ? HEARTH_ERROR_NOT_FOUND : CORE(function)(__VA_ARGS__))

uint32_t hearth_api_version(void) {
  return HEARTH_API_VERSION;
}
const char* hearth_version(void) {
  return core == NULL ? "" : CORE(hearth_version)();
}
const char* hearth_last_error(void) {
  return core == NULL ? failure : CORE(hearth_last_error)();
}
int hearth_home_create(const char* data_dir, hearth_home** home) {
  if (home != NULL) {
    *home = NULL;
  }
  return PASS(hearth_home_create, data_dir, home);
}
int hearth_home_set_option(hearth_home* home, const char* key, const char* value) {
  return PASS(hearth_home_set_option, home, key, value);
}
int hearth_home_add_folder(hearth_home* home, const char* path) {
  return PASS(hearth_home_add_folder, home, path);
}
int hearth_home_remove_folder(hearth_home* home, const char* path) {
  return PASS(hearth_home_remove_folder, home, path);
}
int hearth_home_start(hearth_home* home) {
  return PASS(hearth_home_start, home);
}
int hearth_home_stop(hearth_home* home) {
  return PASS(hearth_home_stop, home);
}
void hearth_home_destroy(hearth_home* home) {
  if (home != NULL) {
    CORE(hearth_home_destroy)(home);
  }
}
int hearth_home_join(hearth_home* home, const char* invitation, const char* new_account) {
  return PASS(hearth_home_join, home, invitation, new_account);
}
int hearth_home_cancel_join(hearth_home* home) {
  return PASS(hearth_home_cancel_join, home);
}
int hearth_home_get_status(hearth_home* home, hearth_status** status) {
  return PASS(hearth_home_get_status, home, status);
}
void hearth_status_free(hearth_status* status) {
  if (status != NULL) {
    CORE(hearth_status_free)(status);
  }
}
int hearth_home_next_event(hearth_home* home, int timeout_ms, hearth_event** event) {
  return PASS(hearth_home_next_event, home, timeout_ms, event);
}
void hearth_event_free(hearth_event* event) {
  if (event != NULL) {
    CORE(hearth_event_free)(event);
  }
}
int hearth_home_event_fd(hearth_home* home) {
  return PASS(hearth_home_event_fd, home);
}
