#include "nodes/home/dlna/glib_thread.hpp"

#include "nodes/common/support/monitoring/logging.hpp"

#include <array>
#include <csignal>
#include <gio/gio.h>
#include <map>
#include <mutex>
#include <pthread.h>
#include <thread>
#include <utility>
#include <vector>

namespace hearth::dlna {

namespace {

constexpr std::array log_domains{"gssdp-client",
                                 "gssdp-net",
                                 "gupnp-context",
                                 "gupnp-context-manager",
                                 "gupnp-control-point",
                                 "gupnp-device-info",
                                 "gupnp-resource-factory",
                                 "gupnp-service-info",
                                 "gupnp-service-proxy",
                                 "gupnp-xml-doc",
                                 "libsoup"};
constexpr int final_iterations_max = 100;

void log_glib_message(const char* domain, GLogLevelFlags, const char* message, void*) {
  logs::debug("dlna.library", message, {{"domain", domain}});
}

/// GIO makes the whole process ignore SIGPIPE when its socket class is first used. That choice
/// belongs to the program that embeds us, and GIO sends with MSG_NOSIGNAL anyway.
bool load_socket_class() {
  struct sigaction before {};
  ::sigaction(SIGPIPE, nullptr, &before);
  g_type_class_unref(g_type_class_ref(G_TYPE_SOCKET));
  return ::sigaction(SIGPIPE, &before, nullptr) == 0;
}

}  // namespace

class GlibThread::Impl {
 public:
  void post(std::function<void()> task) {
    const std::lock_guard lock(mutex_);
    if (context_ == nullptr) {
      context_ = g_main_context_new();
      thread_ = std::thread([this] { run(); });
    }
    tasks_.push_back(std::move(task));
    g_main_context_wakeup(context_);
  }

  void stop() {
    if (thread_.joinable()) {
      post([this] { is_stopping_ = true; });
      thread_.join();
      g_main_context_unref(context_);
    }
  }

 private:
  void run() {
    sigset_t all;
    ::sigfillset(&all);
    ::pthread_sigmask(SIG_BLOCK, &all, nullptr);
    [[maybe_unused]] static const bool is_loaded = load_socket_class();
    std::map<const char*, unsigned> handlers;
    for (const auto* domain : log_domains) {
      handlers[domain] = g_log_set_handler(domain, G_LOG_LEVEL_MASK, log_glib_message, nullptr);
    }
    g_main_context_push_thread_default(context_);
    for (run_tasks(); !is_stopping_; run_tasks()) {
      g_main_context_iteration(context_, TRUE);
    }
    // Cancelled operations release their memory in callbacks.
    for (int i = 0; i < final_iterations_max; ++i) {
      run_tasks();
      if (g_main_context_iteration(context_, FALSE) == FALSE) {
        break;
      }
    }
    g_main_context_pop_thread_default(context_);
    for (const auto& [domain, handler] : handlers) {
      g_log_remove_handler(domain, handler);
    }
  }

  void run_tasks() {
    std::unique_lock lock(mutex_);
    auto tasks = std::exchange(tasks_, {});
    lock.unlock();
    for (auto& task : tasks) {
      std::exchange(task, nullptr)();
    }
  }

  std::mutex mutex_;
  std::vector<std::function<void()>> tasks_;
  GMainContext* context_ = nullptr;
  bool is_stopping_ = false;  ///< Only the thread uses it.
  std::thread thread_;
};

GlibThread::GlibThread() : impl_(std::make_unique<Impl>()) {}

GlibThread::~GlibThread() {
  impl_->stop();
}

void GlibThread::post(std::function<void()> task) {
  impl_->post(std::move(task));
}

void GObjectUnref::operator()(void* object) const {
  g_object_unref(object);
}

}  // namespace hearth::dlna
