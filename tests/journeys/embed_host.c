/* A host program that a test drives. Its standard input is a socket, so that its standard output
 * and error stay empty. A request is a line "SLOT VERB ARGUMENT...", and the reply is a line that
 * ends with the result. Tabs separate the fields, and a missing argument is NULL. */
#define _POSIX_C_SOURCE 200809L /* NOLINT */

#include <hearth/home.h>
#include <locale.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static FILE* replies;

static int show_status(hearth_home* home) {
  hearth_status* status = NULL;
  const int result = hearth_home_get_status(home, &status);
  if (result == HEARTH_OK) {
    fprintf(replies, "%d\t%d\t%d\t%lu\t%s\t", status->state, status->membership, status->online,
            (unsigned long)status->scan_total, status->login_link);
    for (size_t i = 0; i < status->folder_count; ++i) {
      fprintf(replies, "%s\t", status->folders[i]);
    }
  }
  hearth_status_free(status);
  return result;
}

static int show_event(hearth_home* home, const char* timeout_ms) {
  hearth_event* event = NULL;
  const int result = hearth_home_next_event(home, timeout_ms ? atoi(timeout_ms) : 0, &event);
  if (result == HEARTH_OK) {
    fprintf(replies, "%d\t%d\t%lu\t%s\t%s\t%s\t", event->type, event->error,
            (unsigned long)event->lost, event->value, event->detail, event->message);
  }
  hearth_event_free(event);
  return result;
}

static int show_readable(hearth_home* home) {
  struct pollfd events = {hearth_home_event_fd(home), POLLIN, 0};
  if (events.fd < 0) {
    return events.fd;
  }
  fprintf(replies, "%d\t", poll(&events, 1, 0));
  return HEARTH_OK;
}

/* The locale, and each signal that is blocked, ignored or handled. */
static int show_process(void) {
  sigset_t blocked;
  sigprocmask(SIG_BLOCK, NULL, &blocked);
  fprintf(replies, "%s\t", setlocale(LC_ALL, NULL));
  for (int number = 1; number <= SIGRTMAX; ++number) {
    struct sigaction action;
    if (sigaction(number, NULL, &action) == 0 &&
        (action.sa_handler != SIG_DFL || sigismember(&blocked, number))) {
      fprintf(replies, "%d\t", number);
    }
  }
  return HEARTH_OK;
}

static int call(hearth_home** home, const char* verb, const char* first, const char* second) {
  if (strcmp(verb, "create") == 0) {
    return hearth_home_create(first, home);
  }
  if (strcmp(verb, "set") == 0) {
    return hearth_home_set_option(*home, first, second);
  }
  if (strcmp(verb, "add") == 0) {
    return hearth_home_add_folder(*home, first);
  }
  if (strcmp(verb, "remove") == 0) {
    return hearth_home_remove_folder(*home, first);
  }
  if (strcmp(verb, "start") == 0) {
    return hearth_home_start(*home);
  }
  if (strcmp(verb, "stop") == 0) {
    return hearth_home_stop(*home);
  }
  if (strcmp(verb, "join") == 0) {
    return hearth_home_join(*home, first, second);
  }
  if (strcmp(verb, "cancel") == 0) {
    return hearth_home_cancel_join(*home);
  }
  if (strcmp(verb, "status") == 0) {
    return show_status(*home);
  }
  if (strcmp(verb, "event") == 0) {
    return show_event(*home, first);
  }
  if (strcmp(verb, "readable") == 0) {
    return show_readable(*home);
  }
  if (strcmp(verb, "process") == 0) {
    return show_process();
  }
  if (strcmp(verb, "destroy") == 0) {
    hearth_home_destroy(*home);
    *home = NULL;
    return HEARTH_OK;
  }
  abort();
}

int main(void) {
  hearth_home* homes[2] = {NULL, NULL};
  char line[8192];
  replies = fdopen(0, "w");
  if (replies == NULL || hearth_api_version() != HEARTH_API_VERSION || !*hearth_version()) {
    return 1;
  }
  while (fgets(line, sizeof line, stdin) != NULL) {
    const int slot = strtok(line, "\t")[0] == '1';
    const char* verb = strtok(NULL, "\t\n");
    const char* first = strtok(NULL, "\t\n");
    const int result = call(&homes[slot], verb, first, strtok(NULL, "\t\n"));
    if (result != HEARTH_OK) {
      fprintf(replies, "%s\t", hearth_last_error());
    }
    fprintf(replies, "%d\n", result);
    fflush(replies);
  }
  hearth_home_destroy(homes[0]);
  hearth_home_destroy(homes[1]);
  return 0;
}
