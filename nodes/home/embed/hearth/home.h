/* libhearth-home runs a Hearth home inside your program.
 *
 *     cc app.c $(pkg-config --cflags --libs hearth-home)
 *
 * Create a home, set its options, add folders and start it. It then serves its page and JSON API on
 * loopback. After hearth_home_join, the devices of an account can play from it anywhere.
 *
 * Errors   A function that returns int gives HEARTH_OK or a negative HEARTH_ERROR_*, which
 *          hearth_last_error explains. No argument may be NULL unless its function says so.
 * Strings  Arguments are copied. Paths are bytes, and other text is UTF-8. A string that the
 *          library returns is never NULL.
 * Threads  Any thread may call any function, but nothing may overlap or follow hearth_home_destroy.
 *          Calls that change a home run one at a time. The library never calls your code. No
 *          function is async-signal-safe.
 * Exit     You may destroy a home in an atexit handler or a global's destructor, or not at all:
 *          exit stops what still runs, and waits up to ten seconds for that.
 * Fork     A child that is forked while a home exists gets HEARTH_ERROR_STATE from every call, and
 *          its hearth_home_destroy and exit leave that home alone.
 * Process  The library prints nothing and reads no configuration file of Hearth. It leaves signal
 *          handlers, resource limits, umask, locale and allocator alone. Its threads block all
 *          asynchronous signals. It starts and reaps child processes, so you may receive SIGCHLD.
 * ABI      Within one major version, nothing is removed or renumbered. Later versions may add
 *          functions, options, errors, states, event types, and fields at the end of structs. So
 *          ignore events that you do not know, and never allocate or copy the structs yourself.
 */
#ifndef HEARTH_HOME_H
#define HEARTH_HOME_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#define HEARTH_MAKE_API_VERSION(major, minor) (0x10000U * (major) + (minor))
/* The version of this header. The major number is that of the SONAME. */
#define HEARTH_API_VERSION HEARTH_MAKE_API_VERSION(1, 0)

/* HEARTH_API_VERSION of the library that is loaded. */
uint32_t hearth_api_version(void);

/* The release of Hearth, as "MAJOR.MINOR.PATCH". */
const char* hearth_version(void);

enum hearth_error {
  HEARTH_OK = 0,
  HEARTH_ERROR_FAILED = -1,     /* None of the others. */
  HEARTH_ERROR_INVALID = -2,    /* A NULL argument, an unknown option or a bad value. */
  HEARTH_ERROR_STATE = -3,      /* The call does not fit the state of the home. */
  HEARTH_ERROR_NOT_FOUND = -4,  /* A folder, file or program is missing. */
  HEARTH_ERROR_CONFLICT = -5,   /* A port, data folder or account name is taken. */
  HEARTH_ERROR_DENIED = -6,     /* File permissions, the server or a person refused. */
  HEARTH_ERROR_NETWORK = -7,    /* The server is unreachable or busy. Try again later. */
  HEARTH_ERROR_TIMEOUT = -8,    /* No event, answer or approval came in time. */
  HEARTH_ERROR_DISK = -9,       /* The data folder is full, failing, damaged or gone. */
  HEARTH_ERROR_RESOURCES = -10, /* Memory, threads or descriptors ran out. */
  HEARTH_ERROR_CANCELLED = -11  /* You cancelled the join or stopped the home. */
};

/* The cause and remedy of the calling thread's last failed call, or "". The text is for people,
 * and is valid until another call fails on that thread. */
const char* hearth_last_error(void);

/* ---- Life cycle ---- */

typedef struct hearth_home hearth_home;

/* Creates a stopped home, and stores it or NULL in *home. Nothing is written yet. `data_dir` will
 * hold its keys and catalogue, and is created if it is missing. Each home needs its own. */
int hearth_home_create(const char* data_dir, hearth_home** home);

/* Sets a key of `hearth home` while the home does not run. A NULL value restores the default, and
 * commas separate the entries of a list. Options are not stored. The usual ones are:
 *
 *   home.name        The name that devices show. The default is the host name.
 *   home.http        HOST:PORT of the page and API, where port 0 picks a free one. The default is
 *                    127.0.0.1:24370, or a free port if that is taken.
 *   home.manage      "true" gives the owner the app's pages for health, folders, phones and
 *                    backups. The default is "false".
 *   home.keep_awake  "false" lets the computer suspend during a play. The default is "true".
 *   home.log_file    A file for the log, which holds no secret. At 1 MiB it replaces FILE.1.
 *
 * Only the library has the last three. docs/configuration.md has the rest. node.data, home.media
 * and log.* are not accepted. */
int hearth_home_set_option(hearth_home* home, const char* key, const char* value);

/* Adds a media folder, at any time. Adding it again does nothing. A new folder must exist, but one
 * that the home served at its last run may be on a drive that is unplugged. If folders overlap,
 * each file is listed once, in the outer one.
 *
 * A new handle has the folders of the last run. If you add folders before you have started the
 * home or removed one, they replace that list at the start, as --media does. With home.manage,
 * those that the owner has added in the app stay. Any other change is stored at once. */
int hearth_home_add_folder(hearth_home* home, const char* path);

/* Removes a media folder and its items from the library, at any time. No file is deleted. */
int hearth_home_remove_folder(hearth_home* home, const char* path);

/* Starts a stopped or failed home, and blocks until it serves its stored library. The scan goes on
 * in the background. A joined home starts without a network too, and connects when it can.
 *
 * A home that has failed because its data folder is gone gives HEARTH_ERROR_DISK until that is
 * back. To begin a new home there, stop it first. */
int hearth_home_start(hearth_home* home);

/* Stops a running or failed home, and cancels a join. It cuts all streams, and returns when the
 * ports and the data folder are free. That takes under a second, unless the home is still loading
 * its library or the disk of the data folder hangs. */
int hearth_home_stop(hearth_home* home);

/* Stops the home if need be, and frees it. NULL is ignored. */
void hearth_home_destroy(hearth_home* home);

/* ---- Joining a server ---- */

/* Begins to join a server, before or after hearth_home_start. `invitation` is the line that
 * `hearth serve` prints, or the name of a file that holds it. If the call succeeds, exactly one
 * HEARTH_EVENT_JOINED or HEARTH_EVENT_JOIN_FAILED follows.
 *
 * If `new_account` is NULL, the home pairs with an existing account: see HEARTH_EVENT_PAIRING_CODE.
 * Otherwise an account of that name is created: see HEARTH_EVENT_RECOVERY_KEY. The keys that manage
 * it are kept in DATA_DIR/manager, so `hearth pair CODE --data DATA_DIR/manager` admits a device.
 *
 * A running home restarts once it has joined, which cuts its open connections. It keeps its URLs,
 * item ids and personal data. A home that is in an account gives HEARTH_ERROR_STATE.
 *
 * A revoked home may join again, with the same account or another. If you pass the name of the
 * account that it created, its manager admits it. It keeps its library, personal data and persons,
 * but gets new keys. So its `id` and public address change, and every login, link, app password and
 * share ends. */
int hearth_home_join(hearth_home* home, const char* invitation, const char* new_account);

/* Ends a join in progress. The final event tells whether it had already succeeded. */
int hearth_home_cancel_join(hearth_home* home);

/* ---- Status ---- */

enum hearth_state {
  HEARTH_STATE_STOPPED = 0,
  HEARTH_STATE_RUNNING = 1,
  HEARTH_STATE_FAILED = 2 /* It has stopped by itself: see HEARTH_EVENT_ERROR. */
};

enum hearth_membership {
  HEARTH_MEMBERSHIP_STANDALONE = 0,
  HEARTH_MEMBERSHIP_JOINING = 1,
  HEARTH_MEMBERSHIP_JOINED = 2,
  HEARTH_MEMBERSHIP_REVOKED = 3 /* Or its account was deleted. The warning "account" tells when. */
};

typedef struct hearth_status {
  int state;      /* An enum hearth_state. */
  int membership; /* An enum hearth_membership. */
  size_t folder_count;
  const char* const* folders; /* Absolute paths. */

  /* The rest is zero or "" unless the home runs. */
  int online;             /* Whether paired devices can reach it. Phones need HTTPS too. */
  int scanning;           /* Whether a scan is in progress. */
  uint64_t scan_done;     /* The files that the current or last scan has looked at. */
  uint64_t scan_total;    /* The files that it has found so far. */
  const char* id;         /* The home's id in the API. */
  const char* url;        /* Such as "http://127.0.0.1:24370". The API is below /api/v1. */
  const char* token;      /* A secret, for "Authorization: Bearer TOKEN". */
  const char* login_link; /* Opens the page in a browser. It contains the token. */
} hearth_status;

/* Stores a snapshot or NULL in *status, without waiting for other calls. You own the snapshot,
 * and it may outlive the home. */
int hearth_home_get_status(hearth_home* home, hearth_status** status);

/* Frees a snapshot with its strings. NULL is ignored. */
void hearth_status_free(hearth_status* status);

/* ---- Events ---- */

enum hearth_event_type {
  HEARTH_EVENT_STARTED = 1,
  HEARTH_EVENT_STOPPED = 2,
  /* The home has stopped by itself, as when its disk fails. You may start it again. */
  HEARTH_EVENT_ERROR = 3,
  /* Something needs attention, and the home goes on. `value` is a code, such as "backup". While the
   * problem lasts, /api/v1/manage/health has a finding with that `check`. */
  HEARTH_EVENT_WARNING = 4,
  /* The scan at start, or one that was asked for, has ended. */
  HEARTH_EVENT_SCAN_FINISHED = 5,
  /* The library has followed a change on the disk. */
  HEARTH_EVENT_LIBRARY_CHANGED = 6,
  /* The folder in `value` is gone. Its items are kept, and are unavailable until it is back. */
  HEARTH_EVENT_FOLDER_MISSING = 7,
  HEARTH_EVENT_FOLDER_BACK = 8,
  /* Show the code in `value` and the words in `detail`. The user types `hearth pair CODE` on a
   * device that manages the account, which must show the same words. */
  HEARTH_EVENT_PAIRING_CODE = 9,
  /* The file in `value` has the new account's recovery key. Have it moved off this machine. */
  HEARTH_EVENT_RECOVERY_KEY = 10,
  /* `value` is the account's name. `detail` has its words, which all its devices show alike. */
  HEARTH_EVENT_JOINED = 11,
  /* The home is as it was. You may join again. */
  HEARTH_EVENT_JOIN_FAILED = 12,
  /* The field `online` of a running home has changed. */
  HEARTH_EVENT_ONLINE = 13,
  HEARTH_EVENT_OFFLINE = 14,
  /* The answer of the API's route in `value` may have changed, so fetch `url` + `value` again. It
   * is /api/v1/manage/health, /api/v1/homes/ID/activity, /api/v1/homes/ID/logins, or
   * /api/v1/https when the public address begins or ends. */
  HEARTH_EVENT_CHANGED = 15
};

typedef struct hearth_event {
  int type;            /* An enum hearth_event_type. */
  int error;           /* The cause of ERROR and JOIN_FAILED, otherwise HEARTH_OK. */
  uint64_t lost;       /* How many events were dropped just before this one. */
  const char* message; /* For people. Do not parse it. */
  const char* value;   /* As the type says, otherwise "". */
  const char* detail;  /* Likewise. */
} hearth_event;

/* Stores the oldest event or NULL in *event. You own the event, and it may outlive the home. Waits
 * up to `timeout_ms`, or without limit if that is negative, and then gives HEARTH_ERROR_TIMEOUT.
 * You need not read events: the queue keeps 256. It drops those of scans first, and those of a join
 * last. */
int hearth_home_next_event(hearth_home* home, int timeout_ms, hearth_event** event);

/* Frees an event with its strings. NULL is ignored. */
void hearth_event_free(hearth_event* event);

/* Returns a descriptor that is readable while events are queued, or a negative error. It is valid
 * until hearth_home_destroy. Poll it, but never read or close it. */
int hearth_home_event_fd(hearth_home* home);

#ifdef __cplusplus
}
#endif

#endif
